// `splitbrain check`: judges whether a history is linearizable. A worker searches, so that this thread can tell the progress and take a signal.

import { existsSync, readdirSync, statSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { Worker } from "node:worker_threads";
import type { HistoryModel, HistoryReport } from "splitbrain/extras";
import { count, errorText } from "../parse-and-format/format.js";
import type { News, Task } from "./check-worker.js";
import { bytesOf, interruption, Misuse, type Outcome, oneFile, parsed, text } from "./command.js";
import { Progress } from "./progress.js";

const WORKER = new URL("./check-worker.js", import.meta.url);
const EXIT_CODES = { yes: 0, no: 1, undecided: 2 };

/** Checks the history that the command-line arguments `args` name. Exit code: 0 linearizable, 1 not linearizable, 2 undecided. */
export async function run(args: readonly string[]): Promise<Outcome> {
  const { values, positionals } = parsed(args, {
    model: text,
    initial: text,
    nil: text,
    key: text,
    memory: text,
    steps: text,
    porcupine: text,
  });
  const { model, initial, nil = "absent", key, memory = "1024", steps = "100000000", porcupine } = values;
  const file = oneFile(positionals, "history", "check history.edn");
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
  if (porcupine !== undefined) writeDrawing(porcupine, reportOrExitCode);
  return { text: reportOrExitCode.text.trimEnd(), exitCode: EXIT_CODES[reportOrExitCode.verdict] };
}

/** Parses the value of `--option` as a whole number. Throws a usage error if it is not one. */
function wholeNumber(option: string, value: string): number {
  if (!/^\d+$/.test(value)) throw new Misuse(`--${option} is a whole number, not “${value}”.`);
  return Number(value);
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
const checkInWorker = (task: Task, progress: Progress): Promise<HistoryReport> =>
  new Promise((resolve, reject) => {
    const worker = new Worker(WORKER, { workerData: task, transferList: [task.bytes.buffer] });
    worker.on("error", reject).on("message", (news: News) => {
      if ("verdict" in news) resolve(news);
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
