// The side files and the parameters of `job` and `stream`.

import { isUtf8 } from "node:buffer";
import { basename } from "node:path";
import { errorText } from "@splitbrain/shared/format.js";
import { separate } from "@splitbrain/shared/jobs/side-data.js";
import { UsageError } from "../command.js";
import { decodeText, MAX_TEXT, readBytes } from "../io/input.js";
import { printNote } from "../io/terminal.js";

export interface SideData {
  readonly files: Record<string, string>;
  readonly params: Record<string, string>;
}

interface Options {
  readonly file: readonly string[] | undefined;
  readonly param: readonly string[] | undefined;
  readonly encoding?: string | undefined;
}

/** Reads the side files: those of `--file`, and the inputs that the code names. Also returns the other inputs. Throws `UsageError`. */
export function sideDataOf(
  code: string | null,
  paths: readonly string[],
  { file = [], param = [], encoding }: Options,
): { side: SideData; inputs: string[] } {
  const params = Object.fromEntries(param.map(paramIn));
  const [ofInput, ofOption] = [separated(code, paths, params), separated(code, file, params)];
  const inputs = ofInput.inputs.map(({ name }) => name);
  if (inputs.length < paths.length)
    void printNote(
      [...ofInput.side.values()].map(
        ({ name }) => `${name} is a side file of the program, so map does not get its lines.`,
      ),
    );
  const named = new Map(file.map((path) => [basename(path), path]));
  for (const [wanted, { name }] of [...ofInput.side, ...ofOption.side]) named.set(wanted, name);
  const textOf = (path: string) => {
    const bytes = readBytes(path, MAX_TEXT);
    if (encoding && (!isUtf8(bytes) || bytes.includes(0)))
      throw new UsageError(`--encoding does not apply to side files. Convert ${path} to UTF-8 with iconv.`);
    return decodeText(path, bytes).normalize();
  };
  const files = Object.fromEntries([...named].map(([name, path]) => [name, textOf(path)]));
  return { side: { files, params }, inputs };
}

function separated(code: string | null, paths: readonly string[], params: SideData["params"]) {
  try {
    return separate(
      code ?? "",
      paths.map((name) => ({ name })),
      params,
    );
  } catch (error) {
    throw new UsageError(errorText(error));
  }
}

function paramIn(word: string): [string, string] {
  const [, name, value = ""] = /^([^=]+)=(.*)$/s.exec(word) ?? [];
  if (name === undefined) throw new UsageError(`--param is a name and a value, as in k=3, not “${word}”.`);
  return [name, value.normalize()];
}
