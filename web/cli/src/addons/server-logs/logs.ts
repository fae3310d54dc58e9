// `splitbrain check` for the logs of Raft servers: reads them, and decides what is printed and the exit code.

import { resolve } from "node:path";
import { setImmediate as yieldToSignals } from "node:timers/promises";
import { isUnderstood, overall } from "@splitbrain/shared/addons/server-logs/answer.js";
import { count, errorText, sentence } from "@splitbrain/shared/format.js";
import { type LogsReport, ServerLogs } from "@splitbrain/shared/internal/extras.js";
import { isTrap } from "@splitbrain/shared/trap.js";
import { interruptible, type Outcome, UsageError, wholeNumber } from "../../command.js";
import { declarationOf } from "../../commands/table.js";
import { nameOf, readText } from "../../io/input.js";
import { outputFile } from "../../io/output.js";
import { Progress } from "../../io/progress.js";
import { escapeLine } from "../../io/terminal.js";
import { isStory, withChecksum } from "../recognisers.js";
import { addLogs, type LogFile } from "./log-files.js";
import { draftPatterns, playLines, type ReportOptions, reportLines, section } from "./logs-text.js";
import { type ReportWriter, reportWriter } from "./saved-report.js";

const EXIT_CODES = { holds: 0, broken: 1, unknown: 2, unread: 3 };
/** Between two looks at the signals, so many bytes are read. */
const SLICE = 1 << 20;

interface Options extends ReportOptions {
  readonly patterns?: string | undefined;
  readonly part?: string | undefined;
  readonly story?: string | undefined;
  readonly report?: string | undefined;
}

interface Writers {
  readonly writeStory: ((text: string) => void) | undefined;
  readonly writeReport: ReportWriter | undefined;
}

/**
 * Checks logs. `otherwise` says why the files are not checked as a history: it is the error if they are not logs
 * either. `withoutDraft` replaces that error for a text from which no patterns can be drafted.
 */
export async function checkLogs(
  files: readonly LogFile[],
  options: Options,
  otherwise: string,
  withoutDraft = otherwise,
): Promise<Outcome> {
  const logs = new ServerLogs();
  const { patterns, part, story, report, base } = options;
  // A single file without options was meant as a history as likely as not.
  const mayBeHistory = files.length === 1 && (patterns ?? part ?? story ?? report) === undefined;
  const wanted = files.filter(
    ({ path, isInFolder }) => !(isInFolder && patterns && resolve(path) === resolve(patterns)),
  );
  const leftOut = addLogs(logs, wanted, mayBeHistory ? otherwise : undefined);
  if (patterns !== undefined) {
    const text = readText(patterns);
    orUsageError(
      () => logs.setPatterns(text),
      (why) => `${nameOf(patterns)}: ${why}`,
    );
  }
  const writeStory = story === undefined ? undefined : outputFile(story, isStory);
  const writeReport = report === undefined ? undefined : reportWriter(report, base);
  return interruptible(async (signal) => {
    await readAll(logs, signal);
    const first = logs.report();
    return isUnderstood(first)
      ? checked(logs, reportOnPart(logs, first, part), options, leftOut, { writeStory, writeReport })
      : unread(logs, options, leftOut, otherwise, withoutDraft);
  });
}

/** Returns true if a text has a line of a Raft server in a known format. */
export function hasFacts(bytes: Uint8Array): boolean {
  const logs = new ServerLogs();
  try {
    logs.add("", bytes);
  } catch (error) {
    if (isTrap(error)) throw error;
    return false;
  }
  while (logs.advance(SLICE) < 1);
  const { files } = logs.report();
  logs.free();
  return files.some(({ facts }) => facts > 0);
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

/** The outcome for logs in which facts or a failed start were found. */
async function checked(
  logs: ServerLogs,
  report: LogsReport,
  { story = "", base, verbose }: Options,
  leftOut: readonly string[],
  { writeStory, writeReport }: Writers,
): Promise<Outcome> {
  report.remarks.unshift(...leftOut);
  const outcome = overall(report);
  const play = writeStory && orUsageError(() => logs.play(), sentence);
  if (play) writeStory(withChecksum(play.story));
  const saved = await writeReport?.(logs, report);
  const events = report.story.map((event) => ({ ...event, place: logs.place(event.fact) }));
  const hasLinks =
    verbose && report.incident.outages.length > 0 && base === declarationOf("check").options.base?.default;
  const partHint = report.parts.length > 1 ? " It also lists the parts, of which --part chooses one." : "";
  return {
    lines: [
      ...reportLines(logs, report, { base, verbose }),
      ...(play ? playLines(report, play, story) : []),
      ...(saved ? section("Saved", saved) : []),
      ...(hasLinks ? ["", "The links to lessons open while “splitbrain play” runs."] : []),
      ...(verbose || report.parts.length === 0
        ? []
        : ["", `--verbose adds all leaders, causes, warnings and events.${partHint}`]),
    ],
    json: { kind: "logs", outcome, ...report, story: events, play, saved },
    exitCode: EXIT_CODES[outcome],
  };
}

/** Chooses the part with the number `given`. `first` is the report on the part that the engine has chosen. */
function reportOnPart(logs: ServerLogs, first: LogsReport, given: string | undefined): LogsReport {
  if (given === undefined) return first;
  const chosen = wholeNumber("part", given) - 1;
  if (!first.parts[chosen])
    throw new UsageError(`There is no part ${given}: these logs have ${count(first.parts.length, "part")}, from 1.`);
  logs.choose(chosen);
  return logs.report();
}

/** The outcome for files without facts: a draft pattern file, if some of their sentences sound like Raft. */
function unread(
  logs: ServerLogs,
  { patterns }: Options,
  leftOut: readonly string[],
  otherwise: string,
  withoutDraft: string,
): Outcome {
  const draft = draftPatterns(logs);
  const why = patterns === undefined ? withoutDraft : `No line of the logs matches a pattern in ${nameOf(patterns)}.`;
  const { files, remarks } = logs.report();
  remarks.unshift(...leftOut);
  if (draft.length === 0)
    throw new UsageError(
      files.length > 1 && patterns === undefined ? `${why} Read as logs, the files contain no Raft events.` : why,
      remarks,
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
