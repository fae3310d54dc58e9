// The program that `job` and `stream` run: an example by its name, or a user's file.

import { isUtf8 } from "node:buffer";
import { existsSync } from "node:fs";
import { codeOf, EXAMPLES, type Example, exampleNamed, type Records } from "@splitbrain/shared/jobs/programs.js";
import { UsageError } from "../command.js";
import { decodeText, MAX_TEXT, nameOf, readBytes, STANDARD_INPUT } from "../io/input.js";

export interface ProgramSource {
  /** Its name in messages. */
  readonly name: string;
  /** Null for the test programs of MIT's course, which only the engine has. */
  readonly code: string | null;
  /** Null for a user's file. */
  readonly example: Example | null;
}

/** Finds the program. The name of an example wins over a file with that name, which `./name` reaches. Throws `UsageError`. */
export function programNamed(word: string, pattern: string | undefined): ProgramSource {
  const example = exampleNamed(word) ?? null;
  if (example?.name === "grep" && !pattern) throw new UsageError("What should grep look for? Add --pattern <text>.");
  if (example?.name !== "grep" && pattern !== undefined) throw new UsageError("--pattern is only for grep.");
  if (example) return { name: word, code: codeOf(example, pattern), example };
  if (word !== STANDARD_INPUT && !/[./\\]/.test(word) && !existsSync(word)) {
    const names = EXAMPLES.filter(({ code }) => code !== null).map(({ name }) => name);
    throw new UsageError(`There is no program “${word}”. Name a .js file, or one of these: ${names.join(", ")}.`);
  }
  const bytes = readBytes(word, MAX_TEXT);
  // The engine's decoder would cost `stream` the start of a WebAssembly module.
  const isPlain = isUtf8(bytes) && !bytes.includes(0);
  return { name: nameOf(word), code: isPlain ? new TextDecoder().decode(bytes) : decodeText(word, bytes), example };
}

/** Parses `--records`. Throws `UsageError`. */
export function recordsIn(given: string | undefined): Records | undefined {
  if (given === undefined || given === "lines" || given === "whole") return given;
  throw new UsageError(`--records is lines or whole, not “${given}”.`);
}
