// A worker with an engine. It starts at the first call, and is replaced after a trap or when it does not answer.

import { address } from "virtual:files";
import type { GuestFile } from "@splitbrain/go-host/guest-file.js";
import { type Remote, wrap } from "comlink";
import { missingFeature } from "./browser-support.js";
import { clock, realClock } from "./clock.js";
import { guest } from "./guest.js";
import { loadError } from "./load-error.js";
import { moduleAddresses } from "./modules.js";
import { TRAP, type TrapError, type WorkerHost } from "./worker/contract.js";

/** The engine trapped or did not answer in time. The message is shown to the user. */
export class EngineLost extends Error {}

/** The engine trapped. */
export class Trapped extends EngineLost {}

/** The engine trapped because the browser gave it no more memory. */
export class OutOfMemory extends Trapped {}

/** The user cancelled a call, and the engine was stopped for that. */
export class Cancelled extends EngineLost {}

/**
 * The timeout of an ordinary call. Most calls take milliseconds, but a busy machine can keep a worker waiting for
 * seconds.
 */
const DEFAULT_TIMEOUT_MS = 30_000;

export class Engine {
  /** Whether the engine may run user programs or jobs. A call can then take long, and the user can cancel it. */
  interprets = false;
  /** Comlink's proxy is kept, since Comlink closes the connection when the proxy is garbage-collected. */
  #started: Promise<{ readonly worker: Worker; readonly host: Remote<WorkerHost> }> | null = null;
  /** Is aborted with an `EngineLost` when the worker is lost. */
  #abortController = new AbortController();
  #calledAt: number | null = null;
  /** The guest that the worker has. */
  #sentGuest: GuestFile | null = null;
  /** Whether there will be no worker any more. */
  isOver = false;

  /** `showsProgress` returns true while the user sees the progress of this engine's work, and can act meanwhile. */
  constructor(private readonly showsProgress?: () => boolean) {}

  /**
   * Runs `useWorker` with a timeout of `timeout` milliseconds. It first starts the worker if needed, and sends it the
   * user's own Raft (the guest) if that has changed. Rejects with `EngineLost` if the worker must be replaced, else
   * with the engine's own error.
   */
  async call<T>(useWorker: (host: Remote<WorkerHost>) => Promise<T>, timeout: number = DEFAULT_TIMEOUT_MS): Promise<T> {
    if (this.isOver) throw new Cancelled("the cluster was removed");
    const { signal } = this.#abortController;
    signal.throwIfAborted();
    this.#started ??= this.#start().catch((error: unknown) => {
      this.#started = null;
      throw error;
    });
    const started = this.#started;
    // Makes this call fail, without waiting for the worker's answer.
    let failCall: (reason: EngineLost) => void = () => {};
    const lost = new Promise<never>((_, reject) => {
      failCall = reject;
    });
    const onAbort = () => failCall(signal.reason);
    signal.addEventListener("abort", onAbort);
    const onTimeout = () => failCall(new EngineLost(`no answer for ${Math.round(timeout / 1000)} seconds`));
    const timer = Number.isFinite(timeout) ? realClock.after(timeout, onTimeout) : undefined;
    this.#calledAt = realClock.now();
    try {
      const answer = started.then(async ({ host }) => {
        if (guest.program !== this.#sentGuest) {
          this.#sentGuest = guest.program;
          if (guest.program) await host.setGuest(guest.program);
        }
        return useWorker(host);
      });
      return await clock.track(Promise.race([answer, lost]), this.showsProgress);
    } catch (error) {
      // The worker gives an error the name `TRAP` if a WebAssembly module has crashed.
      if (!(error instanceof Error) || error.name !== TRAP) throw error;
      throw (error as TrapError).isOutOfMemory ? new OutOfMemory(error.message) : new Trapped(error.message);
    } finally {
      realClock.cancel(timer);
      signal.removeEventListener("abort", onAbort);
      this.#calledAt = null;
    }
  }

  /** How long the current call has taken, in milliseconds; 0 if no call is under way. */
  get silence(): number {
    return this.#calledAt === null ? 0 : realClock.now() - this.#calledAt;
  }

  /** Rejects the current call and all later ones, until the worker is replaced. */
  giveUp(): void {
    this.#abortController.abort(new Cancelled("it was cancelled"));
  }

  /** Terminates the worker. All later calls throw `Cancelled`. */
  end(): void {
    this.discard();
    this.isOver = true;
  }

  /** Terminates the worker, and rejects any call under way with `Cancelled`. The next call starts another worker. */
  discard(): void {
    this.giveUp();
    // If the worker could not start, the call that needed it has the error.
    this.#started?.then(({ worker }) => worker.terminate()).catch(() => {});
    this.#started = null;
    this.#sentGuest = null;
    this.interprets = false;
    this.#abortController = new AbortController();
  }

  async #start() {
    if (missingFeature) throw new Error(`${missingFeature.problem} ${missingFeature.advice}`);
    const abortController = this.#abortController;
    const url = (await address("worker")) ?? "";
    const workerUrl = localScript(url);
    // A file from disk and a sandboxed frame can start only a classic worker from a blob.
    const worker = new Worker(workerUrl, { type: url.startsWith("blob:") ? "classic" : "module", name: "splitbrain" });
    worker.addEventListener("error", async ({ message }) => {
      // Only the error of a worker that has started has a message.
      if (message) return abortController.abort(new EngineLost(message));

      abortController.abort(await loadError({ title: "the engine", url, workerUrl, isScript: true }));
      // The next call tries again.
      if (abortController === this.#abortController) this.discard();
    });
    const host = wrap<WorkerHost>(worker);
    void host.locate(await moduleAddresses());
    return { worker, host };
  }
}

/**
 * Returns the URL from which a worker can start. Browsers refuse one of another origin, so that one is imported by a
 * small local script.
 */
function localScript(address: string): string {
  if (address.startsWith("blob:") || new URL(address, location.href).origin === location.origin) return address;
  const code = new Blob([`import ${JSON.stringify(address)};`], { type: "text/javascript" });
  return URL.createObjectURL(code);
}
