// The worker of `splitbrain check`: it judges one history.

import { parentPort, workerData } from "node:worker_threads";
import init, { History, type HistoryOptions, type HistoryReport } from "splitbrain/extras";

export interface Task {
  readonly bytes: Uint8Array<ArrayBuffer>;
  readonly options: HistoryOptions;
  /** The user's own model. */
  readonly code: string | undefined;
  readonly steps: number;
  readonly draws: boolean;
}

/** How far the search is, or its result. */
export type News = { readonly steps: number; readonly decided: number; readonly of: number } | HistoryReport;

/** Sends the progress or the result to the main thread. */
const postToMain = (news: News) => parentPort?.postMessage(news);
const task: Task = workerData;

/** Compiles the user's JavaScript model with the same interpreter as the page, so that both give the same verdict. */
async function modelOf(code: string) {
  const script = await import("splitbrain/script");
  await script.default();
  return new script.Model(code);
}

await init();
const history = History.open(task.bytes, task.options, task.code === undefined ? undefined : await modelOf(task.code));
postToMain(history.report(task.steps, task.draws, (steps, decided, of) => postToMain({ steps, decided, of })));
