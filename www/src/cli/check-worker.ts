// The worker of `splitbrain check`: it judges one history.

import { parentPort, workerData } from "node:worker_threads";
import init, { checkHistory, type HistoryReport } from "splitbrain/labs";

export interface Task {
  readonly bytes: Uint8Array<ArrayBuffer>;
  readonly model: string;
  readonly steps: number;
  readonly draws: boolean;
}

/** How far the search is, or its result. */
export type News = { readonly steps: number; readonly decided: number; readonly of: number } | HistoryReport;

const tell = (news: News) => parentPort?.postMessage(news);
const task: Task = workerData;

await init();
tell(
  checkHistory(task.bytes, task.model, task.steps, task.draws, (steps, decided, of) => tell({ steps, decided, of })),
);
