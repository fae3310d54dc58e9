// `splitbrain check` for the logs of Raft servers: reads them, and decides what is printed and the exit code.

import { setImmediate as yieldToSignals } from "node:timers/promises";
import { count, errorText, sentence } from "@splitbrain/shared/format.js";
import { isTrap } from "@splitbrain/shared/trap.js";
import { type LogsReport, ServerLogs } from "splitbrain/extras";
import { interruptible, type Outcome, UsageError, wholeNumber } from "../../command.js";
import { nameOf, readText } from "../../io/input.js";
import { outputFile } from "../../io/output.js";
import { Progress } from "../../io/progress.js";
import { isStory, withChecksum } from "../../io/recognisers.js";
import { escapeLine } from "../../io/terminal.js";
import { draftPatterns, playLines, reportLines } from "./logs-text.js";

const EXIT_CODES = { holds: 0, broken: 1, unknown: 2, unread: 3 };
/** Between two looks at the signals, so many bytes are read. */
const SLICE = 1 << 20;

interface Options {
  readonly patterns?: string | undefined;
  readonly part?: string | undefined;
  readonly story?: string | undefined;
}

export interface LogFile {
  readonly name: string;
  readonly bytes: Uint8Array;
}

/** Checks logs. `otherwise` says why the files are not checked as a history: it is the error if they are not logs either. */
export async function checkLogs(files: readonly LogFile[], options: Options, otherwise: string): Promise<Outcome> {
  const logs = new ServerLogs();
  const { patterns, part, story } = options;
  if (patterns !== undefined) {
    const text = readText(patterns);
    orUsageError(
      () => logs.teach(text),
      (why) => `${nameOf(patterns)}: ${why}`,
    );
  }
  const writeStory = story === undefined ? undefined : outputFile(story, isStory);
  // A single file without options was meant as a history as likely as not.
  const mayBeHistory = files.length === 1 && (patterns ?? part ?? story) === undefined;
  for (const { name, bytes } of files)
    orUsageError(
      () => logs.add(name, bytes),
      (why) => (mayBeHistory ? otherwise : why),
    );
  return interruptible(async (signal) => {
    await readAll(logs, signal);
    return logs.report().files.some(({ facts }) => facts > 0)
      ? checked(logs, options, writeStory)
      : unread(logs, options, otherwise);
  });
}

/** Returns true if a text has a line of a Raft server in a known format. */
export function hasFacts({ name, bytes }: LogFile): boolean {
  const logs = new ServerLogs();
  logs.add(name, bytes);
  while (logs.advance(SLICE) < 1);
  return logs.report().files.some(({ facts }) => facts > 0);
}

/** Runs `work`, and turns its error into a usage error with the message that `explain` returns. */
function orUsageError<T>(work: () => T, explain: (why: string) => string): T {
  try {
    return work();
  } catch (error) {
    throw isTrap(error) ? error : new UsageError(explain(errorText(error)));
  }
}

async function readAll(logs: ServerLogs, signal: AbortSignal): Promise<void> {
  const progress = new Progress("reading the logs");
  try {
    for (let share = logs.advance(SLICE); share < 1; share = logs.advance(SLICE)) {
      progress.show(`reading the logs: ${Math.floor(share * 100)} %`);
      await yieldToSignals();
      signal.throwIfAborted();
    }
  } finally {
    progress.end();
  }
}

/** The outcome for logs in which facts were found. */
function checked(logs: ServerLogs, { part, story = "" }: Options, writeStory?: (text: string) => void): Outcome {
  choosePart(logs, part);
  const report = logs.report();
  const outcome = overall(report);
  const play = writeStory && orUsageError(() => logs.play(), sentence);
  if (play) writeStory(withChecksum(play.story));
  const { file, line } = logs.facts();
  const events = report.story.map((beat) => ({
    ...beat,
    place: { file: file[beat.fact] ?? 0, line: line[beat.fact] ?? 0 },
  }));
  return {
    lines: [...reportLines(logs, report, events), ...(play ? playLines(report, play, story) : [])],
    json: { kind: "logs", outcome, ...report, story: events, play },
    exitCode: EXIT_CODES[outcome],
  };
}

/** Chooses the part with the number `given`, or else the first in which something is broken. */
function choosePart(logs: ServerLogs, given: string | undefined): void {
  const { parts, part } = logs.report();
  const broken = parts.findIndex(({ broken }) => broken);
  const chosen = given === undefined ? (broken < 0 ? part : broken) : wholeNumber("part", given) - 1;
  if (!parts[chosen])
    throw new UsageError(`There is no part ${given}: these logs have ${count(parts.length, "part")}, from 1.`);
  logs.choose(chosen);
}

/** Combines the verdicts. Hardly any log has evidence for every property, so the logs hold if one property holds and nothing looks like a violation. */
function overall({ verdicts }: LogsReport): "holds" | "broken" | "unknown" {
  if (verdicts.some(({ outcome }) => outcome === "broken")) return "broken";
  const isInDoubt = verdicts.some(({ findings }) => findings.length > 0);
  return !isInDoubt && verdicts.some(({ outcome }) => outcome === "holds") ? "holds" : "unknown";
}

/** The outcome for files without facts: a draft pattern file, if some of their sentences sound like Raft. */
function unread(logs: ServerLogs, { patterns }: Options, otherwise: string): Outcome {
  const draft = draftPatterns(logs);
  const why = patterns === undefined ? otherwise : `No line of the logs matches a pattern in ${nameOf(patterns)}.`;
  const { files, remarks } = logs.report();
  if (draft.length === 0)
    throw new UsageError(
      files.length > 1 && patterns === undefined ? `${why} Read as logs, the files contain no Raft events.` : why,
      patterns === undefined ? [] : remarks,
    );
  const head = [
    patterns === undefined ? "# These files are neither a history nor logs in a known format." : `# ${why}`,
    "# Below is a draft pattern file. Save it, correct it, and pass it with --patterns FILE.",
    ...(patterns === undefined && files.length === 1 ? [`# (${otherwise})`] : []),
    ...remarks.map((remark) => `# ${remark}`),
  ];
  const lines = [...head, "", ...draft];
  return {
    lines,
    json: { kind: "logs", outcome: "unread", files, remarks, lesson: lines.map(escapeLine).join("\n") },
    exitCode: EXIT_CODES.unread,
  };
}
