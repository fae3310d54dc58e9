// The transport of a `Connection`: one task at a time uses the engine, and its errors become notices.

import { sentence } from "@splitbrain/shared/format.js";
import type { Micros } from "@splitbrain/shared/internal/engine.js";
import type { StoredProgram } from "@splitbrain/shared/saved-run.js";
import type { Remote } from "comlink";
import type { Busy } from "../model/view.js";
import { realClock, tracked } from "./clock.js";
import { Handled, type Notices } from "./notices.js";
import type { Watcher } from "./shared-download.js";
import { Cancelled, Engine, EngineLost } from "./watchdog.js";
import type { Answer, ViewRequest, WorkerHost } from "./worker/contract.js";

export type Run = Remote<WorkerHost>["run"];

/** After this many milliseconds a call that runs user programs, or work in another worker, can be cancelled. */
const SLOW_MS = 700;
/** Work that reports no progress gets its bar only after this long, because mostly it waits for the engine to load. */
const SILENT_MS = 5_000;
/** The timeout for opening a run or a job, which may have to read megabytes. */
export const LONG_CALL_MS = 60_000;

export class CallQueue {
  engine = this.#newEngine();
  waiting = 0;
  /** The result of the last task in the queue, until that task starts. */
  lastWaiting: Promise<unknown> | null = null;
  /** Whether the user has cancelled. A task that makes many calls resets this, and checks it between calls. */
  cancelled = false;
  /** How often the user has cancelled. Work that consists of several tasks compares this between them. */
  cancellations = 0;
  /** Whether a new engine is restoring the run of a lost one. */
  isRecovering = false;
  /** Cancels the download for which the running task waits. */
  download: AbortController | undefined;
  /**
   * The time shown, if playback has gone on to it without the engine. The next task first brings the engine there, so
   * that it acts on the moment that the user sees.
   */
  pendingSeek: Micros | null = null;
  #last: Promise<unknown> = Promise.resolve();
  /** Whether a fresh engine is opening a run. */
  #isOpening = false;
  /** Is aborted when the user cancels, and then replaced. */
  #cancellation = new AbortController();

  /** `recover` replaces an engine that crashed, hung or was cancelled during the task named `label`. */
  constructor(
    readonly notices: Notices,
    private readonly recover: (label: string, lost: EngineLost) => Promise<void>,
  ) {}

  /**
   * Runs `task` after all earlier tasks. `label` names it in notices. On an error it shows a notice, replaces the
   * engine if it was lost, and rejects with `Handled`.
   */
  exclusive<T>(label: string, task: () => Promise<T>): Promise<T> {
    this.waiting++;
    const result: Promise<T> = this.#last
      .then(() => {
        if (this.lastWaiting === result) this.lastWaiting = null;
      })
      .then(() => this.#catchUp())
      .then(() => this.#withProgressBar(label, task))
      .catch(async (error: unknown) => {
        if (error instanceof EngineLost) await this.#restore(label, error);
        else this.notices.reportError(error);
        this.notices.setBusy(null);
        throw new Handled(error);
      });
    // Passed for a failure too, this handles the error: a notice has shown it, so callers need not catch it.
    const markDone = () => this.waiting--;
    this.lastWaiting = result;
    this.#last = result.then(markDone, markDone);
    return result;
  }

  /** Resolves when all tasks that are queued now have ended, even if one has failed. */
  async settled(): Promise<void> {
    await this.#last;
  }

  /** Queues a task of one call. */
  query<T>(label: string, call: (host: Remote<WorkerHost>) => Promise<T>, timeout?: number): Promise<T> {
    return this.exclusive(label, () => this.engine.call(call, timeout));
  }

  /** Within a task: calls `act` on the run, then fetches the data in `request` and, with `changed`, the saved run. */
  after(act: (run: Run) => Promise<unknown>, request: ViewRequest, timeout?: number, changed = false): Promise<Answer> {
    return this.engine.call(async (host) => {
      await act(host.run);
      return host.read(request, changed);
    }, timeout);
  }

  /** Within a task: lets the engine run these programs. */
  async loadInterpreters(programs: readonly StoredProgram[]): Promise<void> {
    this.engine.interprets = true;
    await (await tracked(import("./interpreters.js"))).loadInterpreters(this, programs);
  }

  /**
   * The timeout of a call that advances the run: long if user programs or jobs may run, else undefined for the default.
   */
  get timeout(): number | undefined {
    return this.engine.interprets ? LONG_CALL_MS : undefined;
  }

  /**
   * Opens a run in a new engine, for example because its user programs may take long or make it trap. If that fails,
   * the old run stays open.
   */
  async inFreshEngine<T>(open: () => Promise<T>): Promise<T> {
    const old = this.engine;
    this.engine = this.#newEngine();
    this.engine.interprets = true;
    this.#isOpening = true;
    try {
      const opened = await open();
      old.discard();
      return opened;
    } catch (error) {
      this.engine.discard();
      this.engine = old;
      if (!(error instanceof EngineLost)) throw error;
      const why = error instanceof Cancelled ? "Cancelled" : `The engine stopped (${error.message})`;
      throw new Error(`${why} before the run was open. The previous run is still open.`);
    } finally {
      this.#isOpening = false;
    }
  }

  /**
   * Runs `work`, which uses another worker and so does not wait in the queue. If it is slow, a progress bar named `label`
   * shows what it reports. Cancel aborts its signal.
   */
  async withProgress<T>(label: string, work: (watcher: Required<Watcher>) => Promise<T>): Promise<T> {
    const started = realClock.now();
    let fraction = 0;
    let bar: Busy | null = null;
    const showBar = () => {
      bar = { label, fraction };
      this.notices.setBusy(bar);
    };
    const progress = (reported: number) => {
      // Work with several passes reports each from zero.
      fraction = Math.max(fraction, reported);
      if (realClock.now() - started > SLOW_MS) showBar();
    };

    const timer = realClock.after(SILENT_MS, showBar);
    try {
      return await work({ progress, signal: this.#cancellation.signal });
    } finally {
      realClock.cancel(timer);
      if (this.notices.busy === bar) this.notices.setBusy(null);
    }
  }

  /** Cancels the running task, such as opening a run, seeking or running ahead, and the work beside it. */
  cancel(): void {
    this.cancellations++;
    this.#cancellation.abort();
    this.#cancellation = new AbortController();
    this.download?.abort();
    // `giveUp` rejects the current call, so that `inFreshEngine` goes back to the old engine.
    if (this.#isOpening) {
      this.engine.giveUp();
      return;
    }
    this.cancelled = true;
    // If the engine that restores the run were stopped too, the run would be lost.
    if (this.isRecovering) return;
    // A user program cannot be interrupted, so its engine is stopped. The run is then restored in a new one.
    if (this.engine.interprets && this.engine.silence > SLOW_MS) this.engine.giveUp();
  }

  async #catchUp(): Promise<void> {
    const at = this.pendingSeek;
    this.pendingSeek = null;
    if (at !== null) await this.engine.call((host) => host.run.seek(at), this.timeout);
  }

  async #restore(label: string, lost: EngineLost): Promise<void> {
    this.isRecovering = true;
    if (lost instanceof Cancelled) this.notices.setBusy({ label: "Restoring the run", fraction: 0 });
    await this.recover(label, lost);
    this.isRecovering = false;
  }

  #newEngine(): Engine {
    return new Engine(() => this.notices.busy !== null);
  }

  /** Runs `task`. If it is slow while user programs may run, shows a progress bar, so that the user can cancel. */
  async #withProgressBar<T>(label: string, task: () => Promise<T>): Promise<T> {
    let isBarShown = false;
    const showBar = () => {
      // The task may show a bar of its own at first, and go on after that.
      timer = realClock.after(SLOW_MS, showBar);
      if (!this.engine.interprets || this.notices.busy !== null) return;
      isBarShown = true;
      // `sentence` adds a capital letter and a full stop. The label needs only the capital letter.
      this.notices.setBusy({ label: sentence(label).slice(0, -1), fraction: 0 });
    };
    let timer = realClock.after(SLOW_MS, showBar);
    try {
      return await task();
    } finally {
      realClock.cancel(timer);
      if (isBarShown) this.notices.setBusy(null);
    }
  }
}
