// `splitbrain check`: judges whether a history is linearizable. A worker searches, so that this thread can tell the progress and take a signal.

import { writeFileSync } from "node:fs";
import { Worker } from "node:worker_threads";
import type { HistoryReport } from "splitbrain/labs";
import { count, errorText } from "../model/format.js";
import type { News, Task } from "./check-worker.js";
import { bytesOf, interruption, Misuse, type Outcome, oneFile, parsed, text } from "./command.js";
import { Progress } from "./progress.js";

const WORKER = new URL("./check-worker.js", import.meta.url);
const EXIT_CODES = { yes: 0, no: 1, undecided: 2 };

export async function run(words: readonly string[]): Promise<Outcome> {
  const { values, positionals } = parsed(words, { model: text, steps: text, porcupine: text });
  const { model = "register", steps = "100000000", porcupine } = values;
  const file = oneFile(positionals, "history", "check history.edn");
  if (!/^\d+$/.test(steps)) throw new Misuse(`--steps is a whole number, not “${steps}”.`);
  const task: Task = { bytes: bytesOf(file), model, steps: Number(steps), draws: porcupine !== undefined };

  const progress = new Progress(`reading ${file}`);
  const ended = await Promise.race([judge(task, progress), interruption()])
    .catch((error: unknown) => {
      throw new Misuse(`${file}: ${errorText(error)}`);
    })
    .finally(() => progress.end());
  if (typeof ended === "number") return { text: `undecided: interrupted (${progress.line})`, exitCode: ended };
  if (porcupine !== undefined) save(porcupine, ended);
  return { text: ended.text.trimEnd(), exitCode: EXIT_CODES[ended.verdict] };
}

const judge = (task: Task, progress: Progress): Promise<HistoryReport> =>
  new Promise((resolve, reject) => {
    const worker = new Worker(WORKER, { workerData: task, transferList: [task.bytes.buffer] });
    worker.on("error", reject).on("message", (news: News) => {
      if ("verdict" in news) resolve(news);
      else progress.show(`${count(news.steps, "step")}, ${news.decided} of ${count(news.of, "key")} linearizable`);
    });
  });

function save(file: string, { drawing, text }: HistoryReport): void {
  try {
    writeFileSync(file, drawing ?? "");
  } catch (error) {
    throw new Misuse(`${text}${file} cannot be written: ${errorText(error)}.`);
  }
}
