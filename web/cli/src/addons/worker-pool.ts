// Distributes requests among worker threads, and replaces a worker that crashes or hangs.

import { on } from "node:events";
import type { Worker } from "node:worker_threads";
import { count, errorText } from "@splitbrain/shared/format.js";
import { NO_MEMORY, UsageError } from "../command.js";

/** The exit code of a worker that gets no memory for WebAssembly. */
export const EXIT_NO_MEMORY = 12;

/** Why a worker has not answered: it reached the limit of real time, or it died. */
export interface NoAnswer {
  readonly unfinished: "timeout" | "crash";
  readonly why: string;
}

/** A message that a worker may send before its answer: what it has found so far. */
export interface Interim<Answer> {
  readonly interim: Answer;
}

export interface WorkerPool {
  readonly size: number;
  /** The seconds after which a worker that does not answer is replaced. */
  readonly timeout: number;
  readonly startWorker: () => Worker;
  /** Ends all workers when it aborts. */
  readonly signal?: AbortSignal;
}

/**
 * Sends each request to one of `size` workers, and passes its answer to `onAnswer`. A worker that crashes or hangs is
 * replaced. When the signal aborts or `onAnswer` throws, all workers end, and requests in progress have no answer.
 * `onInterim` gets what a worker reports before its answer.
 */
export async function askAll<Request, Answer extends object>(
  requests: Iterable<Request>,
  { size, timeout, startWorker, signal }: WorkerPool,
  onAnswer: (request: Request, answer: Answer | NoAnswer) => void,
  onInterim?: (request: Request, interim: Answer) => void,
): Promise<void> {
  // Each worker that is free takes the next request from here.
  const queue = requests[Symbol.iterator]();
  const finished = new AbortController();
  const stop = signal ? AbortSignal.any([signal, finished.signal]) : finished.signal;
  // Keeps one worker busy until the queue is empty, and replaces it after a crash or a timeout.
  const keepWorkerBusy = async () => {
    let worker: Worker | null = null;
    try {
      for (let next = queue.next(); !next.done && !stop.aborted; next = queue.next()) {
        worker ??= startWorker();
        const request = next.value;
        const answer = await ask<Answer>(worker, request, timeout, stop, (interim) => onInterim?.(request, interim));
        if (stop.aborted) return;
        if ("unfinished" in answer) {
          await worker.terminate();
          worker = null;
        }
        onAnswer(request, answer);
      }
    } finally {
      if (worker) await endWorker(worker, signal);
    }
  };
  await Promise.all(Array.from({ length: size }, keepWorkerBusy)).finally(() => finished.abort());
}

/**
 * Ends a worker. After `signal` has aborted it does not wait: a worker that compiles a program ends only seconds later.
 */
export async function endWorker(worker: Worker, signal: AbortSignal | undefined): Promise<void> {
  const ended = worker.terminate();
  if (!signal?.aborted) await ended;
}

/**
 * Sends a request to a worker and waits at most `timeout` seconds, or until `stop` aborts. Throws `UsageError` if the
 * computer has no memory for the worker. `onInterim` gets what the worker reports before its answer.
 */
export async function ask<Answer extends object>(
  worker: Worker,
  request: unknown,
  timeout: number,
  stop: AbortSignal,
  onInterim?: (interim: Answer) => void,
): Promise<Answer | NoAnswer> {
  const limit = timeLimit(timeout);
  const exited = new AbortController();
  const onExit = (code: number) => exited.abort(code);
  worker.once("exit", onExit);
  let messages: AsyncIterator<unknown> | undefined;
  try {
    worker.postMessage(request);
    // These also end with an error of the worker.
    messages = on(worker, "message", { signal: AbortSignal.any([limit.signal, exited.signal, stop]) });
    for (;;) {
      const [message]: [Answer | Interim<Answer>] = (await messages.next()).value;
      if (!("interim" in message)) return message;
      onInterim?.(message.interim);
    }
  } catch (error) {
    // A worker throws a `RangeError` only while it loads the engine. It wraps the errors of its runs.
    const cannotStart =
      error instanceof RangeError || (error as NodeJS.ErrnoException).code === "ERR_WORKER_INIT_FAILED";
    if (cannotStart || exited.signal.reason === EXIT_NO_MEMORY) throw new UsageError(NO_MEMORY);
    if (limit.signal.aborted)
      return {
        why: `The run was stopped after ${count(timeout, "second")} of real time. --timeout allows more.`,
        unfinished: "timeout",
      };
    // A worker that throws also exits, sometimes before this line runs.
    const isSilent = (error as Error).name === "AbortError";
    return { why: isSilent ? "The thread ended without an answer." : errorText(error), unfinished: "crash" };
  } finally {
    await messages?.return?.();
    worker.off("exit", onExit);
    limit.cancel();
  }
}

/** The longest wait of a timer, in milliseconds. A longer one would end at once. */
const MAX_TIMER_MS = 2 ** 31 - 1;

/**
 * Returns a signal that aborts after `seconds`. Node 20 can lose the timer of `AbortSignal.timeout` inside
 * `AbortSignal.any`.
 */
export function timeLimit(seconds: number): { signal: AbortSignal; cancel: () => void } {
  const limit = new AbortController();
  const timer = setTimeout(() => limit.abort(), Math.min(seconds * 1000, MAX_TIMER_MS));
  return { signal: limit.signal, cancel: () => clearTimeout(timer) };
}
