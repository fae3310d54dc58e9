// The program that `job` and `stream` run: an example by its name, or a user's file.

import { existsSync, statSync } from "node:fs";
import { basename } from "node:path";
import { EXERCISES } from "@splitbrain/shared/jobs/exercises.js";
import { missingTable } from "@splitbrain/shared/jobs/join-tables.js";
import { type Language, languageOf, type Program } from "@splitbrain/shared/jobs/language.js";
import { codeOf, EXAMPLES, type Example, exampleNamed, type Records } from "@splitbrain/shared/jobs/programs.js";
import { isBuiltIn, joinScripts } from "@splitbrain/shared/jobs/scripts.js";
import { UsageError } from "../command.js";
import { nameOf, readText, STANDARD_INPUT } from "../io/input.js";
import { unknownExample } from "../io/source.js";

export interface ProgramSource {
  /** Its name in messages. */
  readonly name: string;
  /** Null for the test programs of MIT's course, which only the engine has. */
  readonly code: string | null;
  readonly language: Language;
  /** Null for a user's file. */
  readonly example: Example | null;
}

export const programOf = ({ code, language }: ProgramSource): Program => ({ code: code ?? "", language });

/** A script may be followed by its arguments, as in Hadoop's `-mapper`. */
const SCRIPT = /^(.+?\.py)( .*)?$/i;

/**
 * Takes the program from the front of the operands. A program in Python is all the scripts there. Throws `UsageError`.
 */
export function programIn(
  operands: readonly string[],
  pattern: string | undefined,
): { source: ProgramSource; named: string[] } {
  const count = [...operands, ""].findIndex((word) => !SCRIPT.test(word) && !isBuiltInScript(word));
  if (count === 0) return { source: programNamed(operands[0] ?? "", pattern), named: operands.slice(1) };
  const scripts = operands.slice(0, count).map((word) => {
    if (isBuiltIn(word)) return { name: word, text: "" };
    const [, path = "", args = ""] = SCRIPT.exec(word) ?? [];
    return { name: basename(path) + args, text: programNamed(path, pattern).code ?? "" };
  });
  const name = scripts.map(({ name }) => name).join(", ");
  return {
    source: { name, code: joinScripts(scripts), language: "python", example: null },
    named: operands.slice(count),
  };
}

/** A file named `cat` in the current folder stays an input, and `/bin/cat` then reaches the command. */
const isBuiltInScript = (word: string): boolean => isBuiltIn(word) && (word.startsWith("/") || !existsSync(word));

/** Finds the program. Throws `UsageError`. */
function programNamed(word: string, pattern: string | undefined): ProgramSource {
  // An example wins over a file with its name, which `./name` reaches. The names of the exercises have always meant the
  // file.
  const isFile = Object.hasOwn(EXERCISES, word) && existsSync(word) && statSync(word).isFile();
  const example = isFile ? null : (exampleNamed(word) ?? null);
  if (example?.name === "grep" && !pattern) throw new UsageError("What should grep look for? Add --pattern <text>.");
  if (example?.name !== "grep" && pattern !== undefined) throw new UsageError("--pattern is only for grep.");
  if (example) return { name: word, code: codeOf(example, pattern), language: example.language, example };
  if (word !== STANDARD_INPUT && !/[./\\]/.test(word) && !existsSync(word)) {
    const names = EXAMPLES.map(({ name }) => name);
    throw unknownExample(word, "program", names, "“splitbrain job --help” lists the examples.");
  }
  if (/\.(java|jar|go|scala|rb)$/.test(word))
    throw new UsageError(`${word} cannot run here: a MapReduce program is written in JavaScript or Python.`);
  const code = readText(word);
  // The standard input and a file without an extension state no language.
  const language = /\.[cm]?js$/i.test(word) ? "javascript" : languageOf({ code });
  return { name: nameOf(word), code, language, example };
}

/** Throws `UsageError` if these inputs lack a table that the example needs. */
export function requireTables({ example }: ProgramSource, inputs: readonly string[]): void {
  const missing = missingTable(example, inputs);
  if (missing) throw new UsageError(missing);
}

/** Parses `--records`. Throws `UsageError`. */
export function recordsIn(given: string | undefined): Records | undefined {
  if (given === undefined || given === "lines" || given === "whole") return given;
  throw new UsageError(`--records is lines or whole, not “${given}”.`);
}
