// Runs a program's `map` for one record, in the page's interpreter and in `stream`.

import init, { run } from "splitbrain/script";
import { beforeAll } from "vitest";
import { keyField, keyText } from "../src/commands/stream/pairs.js";
import { Program, ProgramError } from "../src/commands/stream/program.js";

beforeAll(() => init());

const LATEST_REVISION = 2;

/** The pairs that a map emits for one record, or its error. */
export type Answer = { pairs: string[][] } | { error: string };

export function inPage(code: string, revision = LATEST_REVISION): Answer {
  const { ok, failed } = JSON.parse(
    run(
      JSON.stringify({ code, module: { code, revision }, call: { map: { records: [["k", "v"]], skipping: false } } }),
    ),
  );
  return ok
    ? { pairs: ok.pairs.map(([key, value]: [string, string]) => [key.replace(/\n$/, ""), value]) }
    : { error: failed.message };
}

const asInPage = (field: string) => (field === "null" ? '"null"' : field.replace("\x1f", ""));

export function inStream(code: string): Answer {
  const pairs: string[][] = [];
  try {
    new Program({ code }).map("k", "v", (line) =>
      pairs.push([keyText(keyField(line)), asInPage(line.slice(line.indexOf("\t") + 1, -1))]),
    );
    return { pairs };
  } catch (error) {
    if (!(error instanceof ProgramError)) throw error;
    return { error: error.message };
  }
}

export const withMap = (body: string) => `function map(key, value, emit) { ${body} }\nfunction reduce() {}`;
