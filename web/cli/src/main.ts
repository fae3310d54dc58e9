#!/usr/bin/env node
// The command `splitbrain`.

import { type Arguments, helpOf, overview, parseArguments, refuseCommand } from "./arguments.js";
import { errorLines, type Outcome, version } from "./command.js";
import { type CommandName, declarationOf, EXIT_USAGE, isCommand } from "./commands/table.js";
import { setEncoding } from "./io/encoding.js";
import { print, printNote } from "./io/terminal.js";

type Loader<Name extends CommandName> = () => Promise<{ run(args: Arguments<Name>): Outcome | Promise<Outcome> }>;

/** Each command is loaded when it is used. */
const LOADERS: { [Name in CommandName]: Loader<Name> } = {
  play: () => import("./commands/play.js"),
  job: () => import("./commands/job/job.js"),
  stream: () => import("./commands/stream/stream.js"),
  story: () => import("./commands/story.js"),
  copy: () => import("./commands/copy.js"),
  completion: () => import("./commands/completion.js"),
  test: () => import("./addons/go-labs/test/test.js"),
  file: () => import("./addons/go-labs/file.js"),
  grade: () => import("./addons/go-labs/grade/grade.js"),
  merge: () => import("./addons/go-labs/grade/merge.js"),
  check: () => import("./addons/histories/check.js"),
  search: () => import("./addons/workshop/search.js"),
};

/** Runs the command that the words name, or returns the help or the version. */
async function run(words: readonly string[]): Promise<Outcome> {
  const [first, ...rest] = words;
  if (first === undefined || first === "help" || words.includes("--help") || words.includes("-h")) {
    const about = first === "help" ? rest[0] : first;
    return { lines: isCommand(about) ? helpOf(about) : overview(), exitCode: 0 };
  }
  if (first === "--version" || first === "-v") return { lines: [version()], exitCode: 0 };
  return isCommand(first) ? runCommand(first, rest) : refuseCommand(first);
}

async function runCommand<Name extends CommandName>(name: Name, words: readonly string[]): Promise<Outcome> {
  const args = parseArguments(name, words);
  const { encoding } = args.values as { encoding?: string };
  if (encoding !== undefined) setEncoding(encoding);
  const outcome = await (await LOADERS[name]()).run(args);
  if (!args.given.includes("json")) return outcome;
  return { ...outcome, lines: JSON.stringify(outcome.json, null, 2).split("\n") };
}

/** The milliseconds after which the process is ended although a worker or a server still runs. */
const EXIT_DELAY = 100;

/**
 * Ends the process after the standard error has taken these lines and all earlier ones. Only the first call counts.
 *
 * On Node 24, an immediate `process.exit` can hang for ever: it waits for V8's background compiler, which may be
 * waiting for this thread to collect garbage. So the event loop runs on, and usually ends by itself.
 */
async function exit(code: number, lines: readonly string[] = []): Promise<void> {
  if (process.exitCode !== undefined) return;
  process.exitCode = code;
  await printNote(lines);
  setTimeout(() => process.exit(), EXIT_DELAY).unref();
}

const words = process.argv.slice(2);
const [name] = words;
// Node's own exit code for an error is 1, which is a verdict of every command.
const fail = (error: unknown) =>
  exit((isCommand(name) ? declarationOf(name).usageExitCode : undefined) ?? EXIT_USAGE, errorLines(error));
process.on("uncaughtException", fail);

run(words)
  .then(async ({ lines, exitCode }) => {
    if (process.exitCode === undefined) await print(lines);
    await exit(exitCode);
  })
  .catch(fail);
