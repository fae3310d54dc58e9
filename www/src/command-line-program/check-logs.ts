// `splitbrain check` for the logs of Raft servers: reads them, and decides what is printed and the exit code.

import { existsSync, realpathSync, writeFileSync } from "node:fs";
import { setImmediate as yieldToSignals } from "node:timers/promises";
import init, { type LogPlay, type LogsReport, ServerLogs } from "splitbrain/extras";
import { decodeText } from "../parse-and-format/decode.js";
import { count, errorText, sentence } from "../parse-and-format/format.js";
import { bytesOf, interruptible, Misuse, type Outcome, text, wholeNumber } from "./command.js";
import { lessonDraft, playLines, printable, reportLines } from "./logs-text.js";
import { Progress } from "./progress.js";

export const LOG_OPTIONS = { lesson: text, part: text, story: text, json: { type: "boolean" } } as const;

const EXIT_CODES = { holds: 0, broken: 1, unknown: 2, unread: 3 };
/** Between two looks at the signals, so many bytes are read. */
const SLICE = 1 << 20;

interface Options {
  readonly lesson?: string | undefined;
  readonly part?: string | undefined;
  readonly story?: string | undefined;
  readonly json?: boolean | undefined;
}

interface File {
  readonly name: string;
  readonly bytes: Uint8Array;
}

/** Judges logs. `otherwise` says why the files are not judged as a history: it is the error if they are no logs either. */
export async function checkLogs(files: readonly File[], options: Options, otherwise: string): Promise<Outcome> {
  await init();
  const logs = new ServerLogs();
  const { lesson, story } = options;
  if (story !== undefined) refuseToOverwrite(story, [...files.map(({ name }) => name), ...(lesson ? [lesson] : [])]);
  if (lesson !== undefined) {
    const bytes = bytesOf(lesson);
    orMisuse(
      () => logs.teach(decodeText(bytes)),
      (why) => `${lesson}: ${why}`,
    );
  }
  // A single file without options was meant as a history as likely as not.
  const mayBeHistory = files.length === 1 && Object.keys(options).length === 0;
  for (const { name, bytes } of files)
    orMisuse(
      () => logs.add(name, bytes),
      (why) => (mayBeHistory ? otherwise : why),
    );
  return interruptible(async (signal) => {
    await readAll(logs, signal);
    return logs.report().files.some(({ facts }) => facts > 0)
      ? judged(logs, options)
      : unread(logs, options, otherwise);
  });
}

/** Runs `work`, and turns its error into a usage error with the message that `explain` returns. */
function orMisuse<T>(work: () => T, explain: (why: string) => string): T {
  try {
    return work();
  } catch (error) {
    throw new Misuse(explain(errorText(error)));
  }
}

/** Refuses a story file that would replace a log or the lesson, as in `--story *.log`. */
function refuseToOverwrite(story: string, inputs: readonly string[]): void {
  if (!existsSync(story)) return;
  const isInput = inputs.some((input) => existsSync(input) && realpathSync(input) === realpathSync(story));
  const beginning = new TextDecoder().decode(bytesOf(story).subarray(0, 6));
  if (isInput || !["", "title "].includes(beginning))
    throw new Misuse(`${story} is no story, and --story would replace it: name another file.`);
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
function judged(logs: ServerLogs, { part, story, json }: Options): Outcome {
  choosePart(logs, part);
  const report = logs.report();
  const outcome = overall(report);
  const play = story === undefined ? undefined : writeStory(logs, story);
  const { file, line } = logs.facts();
  const events = report.story.map((beat) => ({
    ...beat,
    place: { file: file[beat.fact] ?? 0, line: line[beat.fact] ?? 0 },
  }));
  if (json)
    return {
      text: JSON.stringify({ outcome, ...report, story: events, play }, null, 2),
      exitCode: EXIT_CODES[outcome],
    };
  const lines = [...reportLines(logs, report, events), ...(play ? playLines(report, play, story ?? "") : [])];
  return { text: lines.map(printable).join("\n"), exitCode: EXIT_CODES[outcome] };
}

/** Chooses the part with the number `given`, or else the first in which something is broken. */
function choosePart(logs: ServerLogs, given: string | undefined): void {
  const { parts, part } = logs.report();
  const broken = parts.findIndex(({ broken }) => broken);
  const chosen = given === undefined ? (broken < 0 ? part : broken) : wholeNumber("part", given) - 1;
  if (!parts[chosen])
    throw new Misuse(`There is no part ${given}: these logs have ${count(parts.length, "part")}, from 1.`);
  logs.choose(chosen);
}

/** Sums the verdicts up. Hardly any log tells of every property, so the logs hold if one property holds and nothing looks like a breach. */
function overall({ verdicts }: LogsReport): "holds" | "broken" | "unknown" {
  if (verdicts.some(({ outcome }) => outcome === "broken")) return "broken";
  const isInDoubt = verdicts.some(({ findings }) => findings.length > 0);
  return !isInDoubt && verdicts.some(({ outcome }) => outcome === "holds") ? "holds" : "unknown";
}

function writeStory(logs: ServerLogs, file: string): LogPlay {
  const play = orMisuse(() => logs.play(), sentence);
  orMisuse(
    () => writeFileSync(file, play.story),
    (why) => `${file} cannot be written: ${why}.`,
  );
  return play;
}

/** The outcome for files without facts: the beginning of a lesson, if some of their sentences sound like Raft. */
function unread(logs: ServerLogs, { lesson, json }: Options, otherwise: string): Outcome {
  const draft = lessonDraft(logs);
  const why = lesson === undefined ? otherwise : `No line of the logs fits an example in ${lesson}.`;
  const { files } = logs.report();
  if (draft.length === 0)
    throw new Misuse(
      files.length > 1 && lesson === undefined ? `${why} As logs, the files tell nothing of Raft.` : why,
    );
  const head = [
    lesson === undefined ? "# These logs are in no known form, and are no history." : `# ${why}`,
    "# Below is a guess at a lesson. Save it, correct it, and give it with --lesson FILE.",
    ...(lesson === undefined && files.length === 1 ? [`# (${otherwise})`] : []),
  ];
  const text = [...head, "", ...draft].map(printable).join("\n");
  return {
    text: json ? JSON.stringify({ outcome: "unread", files, lesson: text }, null, 2) : text,
    exitCode: EXIT_CODES.unread,
  };
}
