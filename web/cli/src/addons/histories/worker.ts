// The worker of `splitbrain check`: it checks one history.

import { parentPort, workerData } from "node:worker_threads";
import { errorText } from "@splitbrain/shared/format.js";
import { History, type HistoryOptions, type HistoryReport } from "@splitbrain/shared/internal/extras.js";
import { isOutOfMemory, isTrap, OUT_OF_MEMORY, watchInput } from "@splitbrain/shared/trap.js";
import { loadEngine, loadScript } from "../../engine.js";

export interface Task {
  readonly bytes: Uint8Array<ArrayBuffer>;
  readonly options: HistoryOptions;
  /** The user's own model. */
  readonly code: string | undefined;
  readonly steps: number;
  readonly draws: boolean;
}

/**
 * Why the file cannot be checked as a history. Its bytes come back, because they may be logs, and a pipe cannot be read
 * twice.
 */
export interface Refusal {
  readonly refusal: string;
  readonly bytes: Uint8Array<ArrayBuffer>;
}

/** How far the search is, or its result. */
export type WorkerMessage =
  | { readonly steps: number; readonly decided: number; readonly of: number }
  | HistoryReport
  | Refusal;

const postToMain = (message: WorkerMessage) => parentPort?.postMessage(message);
const task: Task = workerData;

/** Compiles the user's JavaScript model with the same interpreter as the page, so that both give the same verdict. */
function modelOf(code: string) {
  const { Model } = loadScript();
  return new Model(code);
}

loadEngine();
try {
  const history = History.open(
    watchInput(task.bytes),
    task.options,
    task.code === undefined ? undefined : modelOf(task.code),
  );
  postToMain(history.report(task.steps, task.draws, (steps, decided, of) => postToMain({ steps, decided, of })));
} catch (error) {
  if (isOutOfMemory(error)) throw new Error(OUT_OF_MEMORY);
  if (isTrap(error)) throw error;
  parentPort?.postMessage({ refusal: errorText(error), bytes: task.bytes } satisfies Refusal, [task.bytes.buffer]);
}
