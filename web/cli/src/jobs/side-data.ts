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

/**
 * Reads the side files: those of `--file`, and the inputs that the code names. Also returns the other inputs. Throws
 * `UsageError`.
 */
export function sideDataOf(
  code: string | null,
  paths: readonly string[],
  { file = [], param = [], encoding }: Options,
): { side: SideData; inputs: string[] } {
  const params = Object.fromEntries(param.map(paramIn));
  const ofInput = separated(code, paths, params);
  const ofOption = separated(code, file, params);

  const inputs = ofInput.inputs.map(({ name }) => name);
  if (inputs.length < paths.length) {
    const sideFiles = [...ofInput.side.values()];
    void printNote(
      sideFiles.map(({ name }) => `${name} is a side file of the program, so map does not get its lines.`),
    );
  }

  // The program can read a file of `--file` by its base name, and any side file by the name that the code has for it.
  const pathsByName = new Map(file.map((path) => [basename(path), path]));
  for (const [wanted, { name }] of [...ofInput.side, ...ofOption.side]) pathsByName.set(wanted, name);
  const texts = [...pathsByName].map(([name, path]) => [name, readSideFile(path, encoding)]);
  return { side: { files: Object.fromEntries(texts), params }, inputs };
}

function readSideFile(path: string, encoding: string | undefined): string {
  const bytes = readBytes(path, MAX_TEXT);
  if (encoding && (!isUtf8(bytes) || bytes.includes(0)))
    throw new UsageError(`--encoding does not apply to side files. Convert ${path} to UTF-8 with iconv.`);
  return decodeText(path, bytes).normalize();
}

/** Takes the side files that the code names out of `paths`. Throws `UsageError`. */
function separated(code: string | null, paths: readonly string[], params: SideData["params"]) {
  const files = paths.map((name) => ({ name }));
  try {
    return separate(code ?? "", files, params);
  } catch (error) {
    throw new UsageError(errorText(error));
  }
}

function paramIn(word: string): [string, string] {
  const [, name, value = ""] = /^([^=]+)=(.*)$/s.exec(word) ?? [];
  if (name === undefined) throw new UsageError(`--param is a name and a value, as in k=3, not “${word}”.`);
  return [name, value.normalize()];
}
