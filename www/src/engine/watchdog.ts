// A worker with an engine. It starts at the first call, and is replaced after a trap or when it does not answer.

import { address } from "virtual:files";
import { type Remote, wrap } from "comlink";
import type { WorkerHost } from "../worker/worker.js";
import { type OwnRaft, own } from "./guest.js";
import { TRAP } from "../worker/contract.js";

/** The engine trapped or did not answer in time. The message is shown to the user. */
export class EngineLost extends Error {}

/** The user cancelled a call, and the engine was stopped for that. */
export class GivenUp extends EngineLost {}

/** The time-out of an ordinary call. Most calls have a budget of about a hundredth of this. */
const PATIENCE_MS = 8_000;

export class Engine {
  /** Whether the engine may run user programs. A call can then take long. */
  interprets = false;
  /** Comlink's proxy is kept, since Comlink closes the connection when the proxy is garbage-collected. */
  #started: Promise<{ readonly worker: Worker; readonly host: Remote<WorkerHost> }> | null = null;
  #lose: (reason: EngineLost) => void = () => {};
  /** Rejects when the worker is lost. */
  #lost: Promise<never> = this.#promise();
  #calledAt: number | null = null;
  /** The visitor's own Raft that the worker has. */
  #seated: OwnRaft | null = null;
  /** Whether there will be no worker any more. */
  isOver = false;

  /** Makes one call. Rejects with `EngineLost` when the worker must be replaced, else with the engine's own error. */
  async call<T>(make: (host: Remote<WorkerHost>) => Promise<T>, patience: number = PATIENCE_MS): Promise<T> {
    if (this.isOver) throw new GivenUp("the cluster was removed");
    this.#started ??= this.#start().catch((error: unknown) => {
      this.#started = null;
      throw error;
    });
    const started = this.#started;
    let timer: ReturnType<typeof setTimeout> | undefined;
    this.#calledAt = performance.now();
    const timeout = new Promise<never>((_, reject) => {
      if (patience === Number.POSITIVE_INFINITY) return;
      const reason = `no answer for ${Math.round(patience / 1000)} seconds`;
      timer = setTimeout(() => reject(new EngineLost(reason)), patience);
    });
    try {
      const answer = started.then(async ({ host }) => {
        if (own.raft !== this.#seated) {
          this.#seated = own.raft;
          if (own.raft) await host.seat(own.raft);
        }
        return make(host);
      });
      return await Promise.race([answer, timeout, this.#lost]);
    } catch (error) {
      if (error instanceof Error && error.name === TRAP) throw new EngineLost(error.message);
      throw error;
    } finally {
      clearTimeout(timer);
      this.#calledAt = null;
    }
  }

  /** How long the current call has taken, in milliseconds. */
  get silence(): number {
    return this.#calledAt === null ? 0 : performance.now() - this.#calledAt;
  }

  /** Rejects the current call and all later ones, until the worker is replaced. */
  giveUp(): void {
    this.#lose(new GivenUp("it was cancelled"));
  }

  /** Ends the worker for good. */
  end(): void {
    this.discard();
    this.isOver = true;
  }

  /** Ends the worker. The next call starts another one. */
  discard(): void {
    this.giveUp();
    void this.#started?.then(({ worker }) => worker.terminate());
    this.#started = null;
    this.#seated = null;
    this.interprets = false;
    this.#lost = this.#promise();
  }

  async #start() {
    const lose = this.#lose;
    const code = await address("worker");
    const worker = workerAt(code ?? "");
    worker.addEventListener("error", (event) =>
      lose(new EngineLost(event.message || "the engine could not be loaded")),
    );
    const host = wrap<WorkerHost>(worker);
    const [splitbrain, labs, script] = await Promise.all([address("splitbrain"), address("labs"), address("script")]);
    void host.locate({ splitbrain, labs, script });
    return { worker, host };
  }

  #promise(): Promise<never> {
    const lost = new Promise<never>((_, reject) => {
      this.#lose = reject;
    });
    lost.catch(() => {});
    return lost;
  }
}

/** A browser starts a worker only from the page's own origin. That worker can then import its code from another one. */
function workerAt(address: string): Worker {
  const options = { type: "module", name: "splitbrain" } as const;
  if (address.startsWith("blob:") || new URL(address, location.href).origin === location.origin)
    return new Worker(address, options);
  const code = new Blob([`import ${JSON.stringify(address)};`], { type: "text/javascript" });
  return new Worker(URL.createObjectURL(code), options);
}
