// An open history: its source, its operations and the verdict.

import { count } from "@splitbrain/shared/format.js";
import type {
  CheckedHistory,
  History,
  HistoryOperation,
  HistoryOptions,
  LabTest,
  TestRecord,
} from "@splitbrain/shared/internal/extras.js";
import type { Connection } from "../../../engine/connection.js";
import { prepare } from "../../../engine/extras.js";
import { Search } from "../../../engine/search.js";
import { Trapped } from "../../../engine/watchdog.js";
import type { Extras, Remote } from "../../../engine/worker/contract.js";
import { nameIn, type View } from "../../../model/view.js";

/** Each stream of a concurrent load is a process of its own: its client's, plus a multiple of this number. */
const PROCESSES_PER_STREAM = 2 ** 40;

/** In the history of a run, a process is the client's node plus this number for each restart of the client. */
const PROCESSES_PER_RESTART = 65_536;

/** The steps of a search before the user is asked whether to continue. */
const FIRST_STEPS = 5_000_000;

export type HistoryFormat = "edn" | "lines" | "porcupine";

export type Source =
  /** A run up to the moment at which it was saved. */
  | {
      readonly kind: "run";
      readonly script: string;
      /** Whether the user has allowed its programs to run. */
      readonly programs: boolean;
      /** The run's number, and its nodes for their names. */
      readonly view: Pick<View, "opened" | "frame">;
    }
  /** A file, a sample, or what was pasted. `code`: the user's own model, if it is checked against that. */
  | {
      readonly kind: "text";
      readonly name: string;
      readonly file: Blob;
      readonly options: HistoryOptions;
      readonly code: string | null;
    };

export class Histories extends Search {
  source: Source | null = null;
  operations: readonly HistoryOperation[] = [];
  /** What the record of a test has besides its operations; null for any other history. */
  record: TestRecord | null = null;
  /** MIT's tests as we have them, if there is a record. */
  tests: readonly LabTest[] = [];
  judged: CheckedHistory | null = null;
  /**
   * The last verdict with its operations. Unlike `judged`, it stays while a later moment of the same run is checked.
   */
  lastVerdict: { readonly judged: CheckedHistory; readonly operations: readonly HistoryOperation[] } | null = null;
  stopped = false;

  protected override readonly timeoutMs = Number.POSITIVE_INFINITY;
  protected override readonly keepsWorkers = true;
  #maxSteps = FIRST_STEPS;
  /** The history that was read last, with its source and the worker that has it. */
  #opened: { readonly history: Remote<History>; readonly source: Source; readonly extras: Extras } | null = null;

  /** Whether times are microseconds, and not only numbers that count up. */
  get isTimed(): boolean {
    return this.source?.kind === "run" || (this.record !== null && this.record.times !== "order");
  }

  /**
   * Names a process of the history. A client of a run is a new process after each restart: `C1`, then `C1'2`. Its
   * stream 7 is `C1.7`.
   */
  readonly processName = (process: number): string => {
    // A test's record has its own number for each client.
    if (this.record) return `C${this.record.clients[process]}`;
    if (this.source?.kind !== "run") return String(process);
    const incarnation = Math.floor((process % PROCESSES_PER_STREAM) / PROCESSES_PER_RESTART) + 1;
    const stream = Math.floor(process / PROCESSES_PER_STREAM);
    return `${nameIn(this.source.view.frame, process % PROCESSES_PER_RESTART)}${incarnation > 1 ? `'${incarnation}` : ""}${stream ? `.${stream}` : ""}`;
  };

  /**
   * Checks the history of a run up to the moment shown. With `keepsOld`, an earlier moment of that run is shown
   * meanwhile.
   */
  async openRun(connection: Connection, keepsOld = false): Promise<void> {
    const { view } = connection;
    // The connection has shown any error as a notice.
    const savedRun = await connection.savedRun().catch(() => null);
    if (!view || savedRun === null) return;
    const isLater = keepsOld && this.source?.kind === "run" && this.source.view.opened === view.opened;
    await this.open({ kind: "run", script: savedRun, programs: connection.programs === "run", view }, isLater);
  }

  /** Closes the open history, so that its verdict is not taken for another's. `problem` says why that did not open. */
  close(problem: string | null = null): void {
    super.cancel();
    this.#forget();
    Object.assign(this, { source: null, problem });
    this.redraw();
  }

  #forget(): void {
    Object.assign(this, { operations: [], record: null, tests: [], judged: null, lastVerdict: null });
  }

  /**
   * Reads a history and checks its linearizability. With `isLater` (a later moment of the same run) the old one is
   * shown meanwhile.
   */
  open(source: Source, isLater = false): Promise<void> {
    this.source = source;
    if (!isLater) this.#forget();
    this.#maxSteps = FIRST_STEPS;
    return this.check();
  }

  /** Checks the history again from the beginning, with ten times the limit on search steps. */
  searchLonger(): Promise<void> {
    this.#maxSteps *= 10;
    return this.check();
  }

  /** Searches for a linearization of the history from the beginning, and stores the verdict in `judged`. */
  check(): Promise<void> {
    this.stopped = false;
    return this.work(async ([extras]) => {
      const history = await this.#loadHistory(extras);
      // A test of Raft has no operations. To call that linearizable would sound as if the test had passed.
      if (this.record && this.operations.length === 0) return;
      const maxSteps = this.#maxSteps;
      this.report({ words: "Checking it", done: 0, of: maxSteps });
      this.judged = await history.judge(maxSteps, (done, decided, keys) => {
        // `done` counts the steps of the search. `decided` of the history's `keys` have a verdict so far.
        const ofKeys = keys > 1 ? `, ${decided} of ${keys} keys decided` : "";
        this.report({ words: `Checking it: ${count(done, "step")}${ofKeys}`, done, of: maxSteps });
      });
      this.lastVerdict = { judged: this.judged, operations: this.operations };
    });
  }

  /** Returns the history as the text of a file in the format `format`; undefined after an error or a cancellation. */
  write(format: HistoryFormat): Promise<string | undefined> {
    return this.work(async ([extras]) => {
      const history = await this.#loadHistory(extras);
      const maxSteps = this.#maxSteps;
      this.report({ words: "Writing the file" });
      return history.write(format, maxSteps, (done) =>
        this.report({ words: "Checking it again, for the file", done, of: maxSteps }),
      );
    });
  }

  /** Stops the search, and sets `stopped` if there is no verdict yet. The operations are kept. */
  override cancel(): void {
    this.stopped = this.judged === null;
    // The next search takes ten times as many steps as this number.
    this.#maxSteps = Math.max(FIRST_STEPS, this.judged?.steps ?? 0);
    super.cancel();
  }

  /**
   * Terminates the worker to free its memory. The operations and the verdict are kept, and the next search starts a new
   * worker.
   */
  releaseWorker(): void {
    super.cancel();
  }

  /** Puts an error into a sentence for the user. A trap of the engine is reported as a lack of memory. */
  protected override explain(error: unknown): string {
    if (error instanceof Trapped) return "There was not enough memory for this history. Try a shorter part of it.";
    return super.explain(error);
  }

  /**
   * Returns the worker's object for the history in `source`. If the worker lacks it, reads it, fills `operations`,
   * `record` and `tests`, and clears the verdict. Throws if there is no source.
   */
  async #loadHistory(extras: Extras): Promise<Remote<History>> {
    const { source } = this;
    if (!source) throw new Error("No history is open.");
    // A history lives in the memory of one worker, so it is gone if that worker was replaced.
    const earlier = this.#opened?.extras === extras ? this.#opened : null;
    if (earlier?.source === source) return earlier.history;
    this.report({ words: "Reading the history" });
    this.#opened = null;
    await earlier?.history.free();
    // Shows the progress of replaying a run to collect its operations.
    const showReplayProgress = (done: number, _: number, of: number) =>
      this.report({ words: "Running it again", done, of });
    const history =
      source.kind === "text"
        ? await extras.readHistory(source.file, source.options, source.code)
        : await extras.History.ofRun(source.script, await prepare(extras, source), source.programs, showReplayProgress);
    const [operations, record] = await Promise.all([history.operations(), history.record()]);
    Object.assign(this, { operations, record, tests: record?.test ? await extras.tests() : [], judged: null });
    this.#opened = { history, source, extras };
    return history;
  }
}

/** The history in the place Histories. */
export const usersHistories = new Histories();

const historiesByConnection = new WeakMap<Connection, Histories>();

/** Returns the history of a cluster's run, and creates it at the first call. It outlives the panel's element. */
export function historiesOf(connection: Connection): Histories {
  const histories = historiesByConnection.get(connection) ?? new Histories();
  historiesByConnection.set(connection, histories);
  return histories;
}
