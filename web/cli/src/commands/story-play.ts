// Runs a story in the engine, with the interpreters that it needs.

import { errorText, sentence } from "@splitbrain/shared/format.js";
import {
  attemptStory,
  EngineError,
  type Story,
  setInterpreter,
  storyJobModules,
  storyProgram,
} from "@splitbrain/shared/internal/extras.js";
import { languageOf } from "@splitbrain/shared/jobs/language.js";
import type { StoredProgram } from "@splitbrain/shared/saved-run.js";
import { isTrap } from "@splitbrain/shared/trap.js";
import type { Outcome } from "../command.js";
import { loadInterpreter, loadScript } from "../engine.js";
import { readSource, type Source } from "../io/source.js";
import { printNote } from "../io/terminal.js";

interface StoryError {
  readonly error: string;
  readonly warnings: Story["warnings"];
}

/** Returns what the engine returns, or its message about an error in the story. A trap of the engine is thrown. */
export function orError<Value>(work: () => Value): { value: Value } | StoryError {
  try {
    return { value: work() };
  } catch (error) {
    if (isTrap(error)) throw error;
    return { error: errorText(error), warnings: error instanceof EngineError ? error.warnings : [] };
  }
}

/** Runs a story up to its end or its failed line, with the program `protocol` if one is named. Prints its warnings. */
export async function playStory(
  file: string,
  text: string,
  protocol: Source | undefined,
): Promise<{ value: Story } | StoryError> {
  const code = protocol && readSource(protocol);
  const program = orError(() => storyProgram(text, code, protocol?.nodes));
  const jobModules = storyJobModules(text);
  if (("value" in program && program.value) || jobModules) await loadInterpretersFor(jobModules ?? []);

  // `true` allows the story's own code to run.
  const result = "error" in program ? program : orError(() => attemptStory(text, true, code, protocol?.nodes));
  const { warnings = [] } = "error" in result ? result : result.value;
  await printNote(warnings.map(({ line, text }) => `${file}: line ${line}: warning: ${sentence(text)}`));
  return result;
}

export const failureText = ({ line, reason }: NonNullable<Story["failure"]>): string => `line ${line}: ${reason}`;

/** Returns the outcome for a story that does not hold. */
export const refusal = (file: string, { error, warnings = [] }: StoryError): Outcome => ({
  lines: [`${file}: ${error}`, "", "The story does not hold."],
  json: { file, holds: false, error, warnings },
  exitCode: 1,
});

let hasPython = false;

/** Loads the interpreter of JavaScript, and that of Python if one of the programs needs it. */
export async function loadInterpretersFor(programs: readonly StoredProgram[]): Promise<void> {
  if (hasPython) return;
  loadInterpreter();
  if (!programs.map(languageOf).includes("python")) return;

  hasPython = true;
  const { withPython } = await import("@splitbrain/python/interpreter.js");
  const { loadPython } = await import("../python.js");
  // The engine says only that a story's job has failed, so a timeout is also printed.
  const python = await loadPython((message) => void printNote([`Python was stopped: ${message}.`]));
  setInterpreter(withPython(loadScript().run, python));
}
