// The history in the history panel: its source, its operations and the verdict. It has an engine of its own, so that a long search blocks
// nothing else and can be cancelled at any time.

import { proxy, type Remote } from "comlink";
import type {
  HistoryOperation,
  HistoryOptions,
  HistoryProgress,
  JudgedHistory,
  LabTest,
  TestRecord,
} from "splitbrain/extras";
import { count, errorText, sentence } from "../model/format.js";
import { collectionsIn } from "../model/saved.js";
import type { WorkerHost } from "../worker/worker.js";
import type { Connection } from "./connection.js";
import { textsOf } from "./texts.js";
import { isTrap } from "../worker/contract.js";
import { Engine } from "./watchdog.js";

/** The largest history that the engine reads, in bytes. */
export const LONGEST = 512 << 20;

/** The steps of a search before the user is asked whether to continue. */
const FIRST_STEPS = 5_000_000;

const AS_LONG_AS_IT_TAKES = Number.POSITIVE_INFINITY;

export type Form = "edn" | "lines" | "porcupine";

export type Source =
  /** A run up to the moment at which its script was saved. `programs`: whether its programs may run. */
  | { readonly kind: "run"; readonly script: string; readonly step: number; readonly programs: boolean }
  /** A file, a sample, or what was pasted. `code`: the user's own model, if it is judged by that. */
  | {
      readonly kind: "text";
      readonly name: string;
      readonly file: Blob;
      readonly options: HistoryOptions;
      readonly code: string | null;
    };

class Histories {
  source: Source | null = null;
  operations: readonly HistoryOperation[] = [];
  /** What the record of a test tells besides its operations; null for any other history. */
  record: TestRecord | null = null;
  /** Our own tests, if there is a record. */
  tests: readonly LabTest[] = [];
  judged: JudgedHistory | null = null;
  /** The current work in words and its progress, from 0 to 1; null if the progress is unknown. */
  running: { readonly words: string; readonly part: number | null } | null = null;
  /** An error, as a sentence for the user. */
  problem: string | null = null;
  /** Whether the user stopped the search. */
  stopped = false;
  /** Called whenever any of this changed. */
  changed: () => void = () => {};

  readonly #engine = new Engine();
  #steps = FIRST_STEPS;
  #turn = 0;
  /** Whether the engine has the history open. */
  #isOpen = false;

  /** Reads a history and judges it. It replaces the previous one: at once, or when it is read if it is a later moment of the same run. */
  async open(source: Source, isLater = false): Promise<void> {
    if (this.running) this.#discard();
    this.#turn++;
    this.source = source;
    if (!isLater) Object.assign(this, { operations: [], record: null, tests: [], judged: null });
    this.stopped = false;
    this.#steps = FIRST_STEPS;
    this.#isOpen = false;
    await this.#work(async () => {
      await this.#read();
      await this.#judge();
    });
  }

  /** Judges the history again with ten times as many steps. */
  async goOn(): Promise<void> {
    this.#steps *= 10;
    await this.judge();
  }

  async judge(): Promise<void> {
    this.stopped = false;
    await this.#work(async () => {
      await this.#read();
      await this.#judge();
    });
  }

  /** Returns the history as a file, or null if that failed. */
  async write(form: Form): Promise<string | null> {
    let text: string | null = null;
    await this.#work(async () => {
      await this.#read();
      this.#say("Writing the file", null);
      text = await this.#ask(
        (host, progress) => host.writeHistory(form, this.#steps, progress),
        (steps) => this.#say("Judging it again, for the file", steps / this.#steps),
      );
    });
    return text;
  }

  /** Stops the search. The operations stay. */
  cancel(): void {
    if (!this.running) return;
    this.#discard();
    this.stopped = this.judged === null;
    // The next search takes ten times as many steps as this number.
    this.#steps = Math.max(FIRST_STEPS, this.judged?.steps ?? 0);
    this.running = null;
    this.changed();
  }

  async #read(): Promise<void> {
    const source = this.source;
    if (this.#isOpen || !source) return;
    this.#say("Reading the history", null);
    const read = async () => {
      if (source.kind === "text")
        return this.#engine.call(
          (host) => host.readHistory(source.file, source.options, source.code),
          AS_LONG_AS_IT_TAKES,
        );
      const texts = (await textsOf(collectionsIn(source.script))).map((one) => one.text);
      return this.#ask(
        (host, progress) => host.historyOfRun(source.script, texts, source.programs, progress),
        (done, _, of) => this.#say("Running it again", done / of),
      );
    };
    const { operations, record, tests } = await read();
    Object.assign(this, { operations, record, tests, judged: null });
    this.#isOpen = true;
    this.changed();
  }

  async #judge(): Promise<void> {
    // A test of Raft has no operations. To call that linearizable would sound as if the test had passed.
    if (this.record && this.operations.length === 0) return;
    this.#say("Judging it", 0);
    this.judged = await this.#ask(
      (host, progress) => host.judgeHistory(this.#steps, progress),
      (steps, decided, of) =>
        this.#say(
          `Judging it: ${count(steps, "step")}${of > 1 ? `, ${decided} of ${of} keys decided` : ""}`,
          steps / this.#steps,
        ),
    );
  }

  async #work(work: () => Promise<void>): Promise<void> {
    const turn = ++this.#turn;
    this.problem = null;
    try {
      await work();
    } catch (error) {
      // An error of a cancelled search is not shown.
      if (turn !== this.#turn) return;
      this.problem = isTrap(error)
        ? "There was not enough memory for this history. Try a shorter part of it."
        : sentence(errorText(error));
      // An engine that trapped is of no use any more.
      if (isTrap(error)) this.#discard();
    }
    if (turn !== this.#turn) return;
    this.running = null;
    this.changed();
  }

  /** Asks what takes long and says how far it is. Words come by a way of their own: one that comes after the answer, or after the
   * work was given up, is not heard. */
  async #ask<T>(
    ask: (host: Remote<WorkerHost>, progress: HistoryProgress) => Promise<T>,
    hear: HistoryProgress,
  ): Promise<T> {
    const turn = this.#turn;
    let answered = false;
    const progress = proxy((...said: Parameters<HistoryProgress>) => {
      if (!answered && turn === this.#turn) hear(...said);
    });
    try {
      return await this.#engine.call((host) => ask(host, progress), AS_LONG_AS_IT_TAKES);
    } finally {
      answered = true;
    }
  }

  #say(words: string, part: number | null): void {
    this.running = { words, part };
    this.changed();
  }

  /** Ends the worker until the next history is opened. What was found stays. */
  rest(): void {
    this.#discard();
    this.running = null;
  }

  #discard(): void {
    this.#turn++;
    this.#isOpen = false;
    this.#engine.discard();
  }
}

const known = new WeakMap<Connection, Histories>();

/** The history of a cluster. It is kept when another panel is shown. */
export function historiesOf(connection: Connection): Histories {
  const histories = known.get(connection) ?? new Histories();
  known.set(connection, histories);
  return histories;
}
