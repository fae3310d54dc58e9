// The engine and the extras, as the page calls them beside the open run. They run in a worker, and their objects stay
// there:
//
//     const search = await new extras.GuidedSearch(await openRun(extras, start), seed);
//     const progress = await search.advance(200);

import type { Difference, Playground } from "@splitbrain/shared/internal/extras.js";
import { proxy } from "comlink";
import type { RunPosition } from "../model/narration.js";
import { allowProgramsIn } from "./interpreters.js";
import { textsIn } from "./texts.js";
import { Cancelled, Engine, EngineLost } from "./watchdog.js";
import {
  type Call,
  type CodeRunner,
  type Extras,
  type Handle,
  isHandle,
  type Remote,
  type Splitbrain,
} from "./worker/contract.js";

/** The handle behind each remote object, and the number of handles so far. */
const handles = new WeakMap<object, Handle>();
let handleCount = 0;

/**
 * A worker for other work than the open run. It starts at the first call, and loads only the modules that are called.
 * After a trap or a timeout the next call starts another one.
 */
export class ExtrasWorker {
  readonly engine: Engine;
  readonly splitbrain = this.#makeProxy("splitbrain", []) as Splitbrain;
  readonly extras = this.#makeProxy("extras", []) as Extras;

  /** `timeout` is the timeout of each call in milliseconds. The worker of a search shows its progress. */
  constructor(
    readonly timeout = 60_000,
    { showsProgress = false } = {},
  ) {
    this.engine = new Engine(() => showsProgress);
  }

  /** Returns a proxy that forwards calls to the worker. `path` lists the property names from `target`. */
  #makeProxy(target: Call["target"], path: readonly string[]): object {
    return new Proxy(class {}, {
      // Without `then`, `await` does not take the proxy for a promise.
      get: (_, name) =>
        typeof name === "symbol" || name === "then" ? undefined : this.#makeProxy(target, [...path, name]),
      apply: (_, _this, args) => this.#call({ target, path, isConstructor: false }, args),
      construct: (_, args) => this.#call({ target, path, isConstructor: true }, args),
    });
  }

  /**
   * Calls a function of a module in the worker. `args` are the arguments: plain data, remote objects of this worker,
   * or callbacks that return nothing. After a trap or a timeout the worker is discarded, and the error is thrown.
   */
  async #call(call: Omit<Call, "result">, args: readonly unknown[]): Promise<unknown> {
    let hasAnswered = false;
    const transferable = args.map((value) => {
      if (typeof value !== "function") return value;
      // A callback has a channel of its own, so its message can come after the answer. It is ignored then.
      return handles.get(value) ?? proxy((...callbackArgs: unknown[]) => void (hasAnswered || value(...callbackArgs)));
    });
    try {
      // If the call returns a WebAssembly object, the worker keeps it under this handle and answers with the handle.
      const result = { wasmObject: ++handleCount };
      const answer = await this.engine.call(
        (host) => host.callExtras({ ...call, result }, ...transferable),
        this.timeout,
      );
      if (!isHandle(answer)) return answer;
      const object = this.#makeProxy(answer, []);
      handles.set(object, answer);
      return object;
    } catch (error) {
      // `Cancelled` means that the call was cancelled. The worker is not at fault then, and may have been replaced
      // already.
      if (error instanceof EngineLost && !(error instanceof Cancelled)) this.engine.discard();
      throw error;
    } finally {
      hasAnswered = true;
    }
  }
}

const shared = new ExtrasWorker();

/** The modules for short calls, such as those of stories. Long work belongs in a `Search`. */
export const { splitbrain, extras } = shared;

export const cancelExtras = (): void => shared.engine.discard();

/**
 * Runs `work`, which calls the shared modules, and stops their worker when `signal` is aborted. All elements of a page
 * share that worker, so `work` begins again if it was stopped for another one.
 */
export async function untilAborted<T>(signal: AbortSignal, work: () => Promise<T>): Promise<T> {
  let stop = () => {};
  // `work` may be waiting for a download, which the end of the worker does not reject.
  const aborted = new Promise<never>((_, reject) => {
    stop = () => {
      cancelExtras();
      reject(new Cancelled("it was cancelled"));
    };
  });
  signal.addEventListener("abort", stop);
  try {
    for (;;) {
      try {
        return await Promise.race([work(), aborted]);
      } catch (error) {
        if (signal.aborted || !(error instanceof Cancelled)) throw error;
      }
    }
  } finally {
    signal.removeEventListener("abort", stop);
  }
}

/** A saved run. `programs` is true if the user programs in it may run. */
export interface RunWithConsent {
  readonly script: string;
  readonly programs: boolean;
}

/** A run, and the moment in it from which a search starts. */
export interface Start extends RunWithConsent {
  readonly place: RunPosition;
}

/**
 * Loads the user's lab in Go into a module, and the interpreter if the run's user programs may run. Returns the
 * bundled input texts that the run's jobs read.
 */
export async function prepare(module: CodeRunner, { script, programs }: RunWithConsent): Promise<string[]> {
  await module.loadGuest();
  if (programs) await allowProgramsIn(module, script);
  return (await textsIn(script)).map(({ text }) => text);
}

/**
 * Opens a run in a worker, and replays it to the moment `place`. It first loads the user's own Raft (the guest), if
 * there is one.
 */
export async function openRun(extras: Extras, { script, programs, place }: Start): Promise<Remote<Playground>> {
  await extras.loadGuest();
  if (programs) await allowProgramsIn(extras, script);
  const run = await extras.Playground.fromScript(script, await textsIn(script), programs);
  await seek(run, place);
  return run;
}

/** Takes a run in a worker to a moment. */
export async function seek(run: Remote<Playground>, { at, step }: RunPosition): Promise<void> {
  // Each call works for at most 1000 ms of real time.
  while (!(await run.seek(at, step, 1000)).done);
}

/**
 * Returns the first difference between two branches, given as saved runs; null if there is none. `programs`: their user
 * programs may run.
 */
export async function firstDifference(here: string, there: string, programs: boolean): Promise<Difference | null> {
  // Both saved runs are passed as one JSON list, so that `prepare` finds the input texts of both.
  return extras.difference(here, there, await prepare(extras, { script: `[${here},${there}]`, programs }), programs);
}
