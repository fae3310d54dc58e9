// `splitbrain check`: judges whether a history is linearizable, or hands files that are no history to the judge of logs. A worker searches, so
// that this thread can tell the progress and take a signal.

import { existsSync, readdirSync, statSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { Worker } from "node:worker_threads";
import init, { History, type HistoryModel, type HistoryReport } from "splitbrain/extras";
import { count, errorText } from "../parse-and-format/format.js";
import { checkLogs, LOG_OPTIONS } from "./check-logs.js";
import type { News, Refusal, Task } from "./check-worker.js";
import { bytesOf, interruption, Misuse, type Outcome, oneFile, parsed, text, wholeNumber } from "./command.js";
import { Progress } from "./progress.js";

const WORKER = new URL("./check-worker.js", import.meta.url);
const EXIT_CODES = { yes: 0, no: 1, undecided: 2 };
const HISTORY_OPTIONS = {
  model: text,
  initial: text,
  nil: text,
  key: text,
  memory: text,
  steps: text,
  porcupine: text,
};

type Given = Partial<Record<keyof typeof HISTORY_OPTIONS, string>>;

/** Checks the history or the logs that the command-line arguments `args` name. Exit code: 0 holds, 1 broken, 2 undecided. */
export async function run(args: readonly string[]): Promise<Outcome> {
  const { values, positionals } = parsed(args, { ...HISTORY_OPTIONS, ...LOG_OPTIONS });
  const [forHistory, forLogs] = [HISTORY_OPTIONS, LOG_OPTIONS].map((known) =>
    Object.keys(values).find((name) => name in known),
  );
  if (forHistory && forLogs)
    throw new Misuse(`--${forHistory} is for a history, and --${forLogs} is for logs: use one of them.`);
  if (forLogs && positionals.length === 0)
    throw new Misuse("Which logs? Name their files, as in “splitbrain check s1.log s2.log s3.log”.");
  if (forLogs || (!forHistory && positionals.length > 1)) {
    const files = positionals.map((name) => ({ name, bytes: bytesOf(name) }));
    const otherwise = forLogs
      ? `--${forLogs} is for the logs of Raft servers, and no line of such a log was found.`
      : `One history at a time: “${positionals.slice(1).join(" ")}” is too much.`;
    if (!forLogs && (await isHistory(files[0]?.bytes))) throw new Misuse(otherwise);
    return checkLogs(files, values, otherwise);
  }
  const name = oneFile(positionals, "history", "check history.edn");
  const checked = await checkHistory(name, values);
  if (!("refusal" in checked)) return checked;
  const refusal = `${name}: ${checked.refusal}`;
  if (forHistory) throw new Misuse(refusal);
  return checkLogs([{ name, bytes: checked.bytes }], {}, refusal);
}

/** Returns true if the bytes are a history with operations. A Jepsen log can also have lines of Raft. */
async function isHistory(bytes = new Uint8Array()): Promise<boolean> {
  await init();
  try {
    return History.open(bytes, {}).operations().length > 0;
  } catch {
    return false;
  }
}

/** Judges the history in `file`, or returns why that cannot be done. */
async function checkHistory(file: string, given: Given): Promise<Outcome | Refusal> {
  const { model, initial, nil = "absent", key, memory = "1024", steps = "100000000", porcupine } = given;
  if (nil !== "absent" && nil !== "unknown") throw new Misuse(`--nil is absent or unknown, not “${nil}”.`);
  const task: Task = {
    options: {
      model: model as HistoryModel | undefined,
      initial,
      nilIsUnknown: nil === "unknown",
      key,
      memory: Math.min(wholeNumber("memory", memory), 2 ** 32),
    },
    // `--model` names a built-in model, or a JavaScript file with the user's own.
    code: model && /\.[cm]?js$/.test(model) ? new TextDecoder().decode(bytesOf(model)) : undefined,
    steps: wholeNumber("steps", steps),
    draws: porcupine !== undefined,
    bytes: readHistory(file),
  };

  const progress = new Progress(`reading ${file}`);
  // `interruption` resolves to an exit code at Ctrl+C or SIGTERM.
  const reportOrExitCode = await Promise.race([checkInWorker(task, progress), interruption()])
    .catch((error: unknown) => {
      throw new Misuse(`${file}: ${errorText(error)}`);
    })
    .finally(() => progress.end());
  if (typeof reportOrExitCode === "number")
    return { text: `undecided: interrupted (${progress.line})`, exitCode: reportOrExitCode };
  if ("refusal" in reportOrExitCode) return reportOrExitCode;
  if (porcupine !== undefined) writeDrawing(porcupine, reportOrExitCode);
  return { text: reportOrExitCode.text.trimEnd(), exitCode: EXIT_CODES[reportOrExitCode.verdict] };
}

/** Reads a file, or joins the files of all clients in the folder of a report of etcd. */
function readHistory(path: string): Uint8Array<ArrayBuffer> {
  if (!existsSync(path) || !statSync(path).isDirectory()) return bytesOf(path);
  const files = readdirSync(path)
    .sort()
    .map((client) => join(path, client, "operations.json"))
    .filter(existsSync);
  if (files.length === 0)
    throw new Misuse(`${path} is a folder without */operations.json, as a report of etcd has: name a file.`);
  return new Uint8Array(Buffer.concat(files.map(bytesOf)));
}

/** Checks the history in a worker thread, shows the progress, and resolves to the final report. */
const checkInWorker = (task: Task, progress: Progress): Promise<HistoryReport | Refusal> =>
  new Promise((resolve, reject) => {
    const worker = new Worker(WORKER, { workerData: task, transferList: [task.bytes.buffer] });
    worker.on("error", reject).on("message", (news: News) => {
      if ("verdict" in news || "refusal" in news) resolve(news);
      else progress.show(`${count(news.steps, "step")}, ${news.decided} of ${count(news.of, "key")} linearizable`);
    });
  });

/** Writes the report's data for the Porcupine visualizer to a file. If that fails, the error still includes the verdict's text. */
function writeDrawing(file: string, { drawing, text }: HistoryReport): void {
  try {
    writeFileSync(file, drawing ?? "");
  } catch (error) {
    throw new Misuse(`${text}${file} cannot be written: ${errorText(error)}.`);
  }
}
