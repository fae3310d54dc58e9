#!/usr/bin/env node
// The command `splitbrain`.

import { NotAProgram } from "../go-runtime/refusal.js";
import { Misuse, type Outcome, version } from "./command.js";
import { HELP, OVERVIEW } from "./help.js";

type Name = keyof typeof HELP;

/** Each command is loaded when it is used. */
const COMMANDS: Record<Name, () => Promise<{ run: (args: readonly string[]) => Outcome | Promise<Outcome> }>> = {
  play: () => import("./play.js"),
  test: () => import("./test.js"),
  grade: () => import("./grade.js"),
  merge: () => import("./merge.js"),
  file: () => import("./file.js"),
  check: () => import("./check.js"),
  story: () => import("./story.js"),
};

const isCommand = (word = ""): word is Name => Object.hasOwn(COMMANDS, word);
/** A successful outcome that prints `text`. */
const success = (text: string): Outcome => ({ text, exitCode: 0 });

/** Runs the command that the command-line arguments `argv` name, or returns the help or the version. */
async function run(argv: readonly string[]): Promise<Outcome> {
  const [command, ...args] = argv;
  if (command === undefined || command === "help" || argv.includes("--help") || argv.includes("-h")) {
    const about = command === "help" ? args[0] : command;
    return success(isCommand(about) ? HELP[about] : OVERVIEW);
  }
  if (command === "--version" || command === "-v") return success(version());
  if (!isCommand(command)) throw new Misuse(`There is no command “${command}”. “splitbrain” alone lists the commands.`);
  return (await COMMANDS[command]()).run(args);
}

/** Writes the outcome's text to `stream`, then ends the process and all workers with the outcome's exit code. */
const printAndExit = (stream: NodeJS.WriteStream, { text, exitCode }: Outcome) =>
  stream.write(`${text}\n`, () => process.exit(exitCode));

const args = process.argv.slice(2);
try {
  printAndExit(process.stdout, await run(args));
} catch (error) {
  if (!(error instanceof Misuse || error instanceof NotAProgram)) throw error;
  // For a history, 2 means “undecided”.
  printAndExit(process.stderr, { text: error.message, exitCode: args[0] === "check" ? 3 : 2 });
}
