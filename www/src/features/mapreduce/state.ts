// What the parts of the MapReduce place share: the next job, the followed key, and the part of the job that is opened.

import type { ReactiveController, ReactiveControllerHost } from "lit";
import type { JobInput, Text } from "splitbrain";
import type { Connection } from "../../engine/connection.js";
import { perConnection } from "../../engine/per-connection.js";
import type { Draft } from "../../ui/drafts/draft.js";
import { draftAt } from "../../ui/drafts/store.js";
import { splitsOf } from "./input/splits.js";
import { FIRST_DRAFT, type JobDraft } from "./job-draft.js";

export { type Cluster, clusterOf, type JobDraft } from "./job-draft.js";

/** A part of the job whose details are shown. */
export type Opened =
  | { readonly kind: "split"; readonly index: number }
  | { readonly kind: "task"; readonly phase: "map" | "reduce"; readonly index: number }
  | { readonly kind: "intermediate"; readonly map: number; readonly reduce: number }
  | { readonly kind: "output"; readonly index: number }
  /** A map's pairs before the combiner, and a reduce's groups. */
  | { readonly kind: "emitted" | "groups"; readonly index: number }
  /** The files for one reduce task. With `map`, their list shows that map's file first. */
  | { readonly kind: "partition"; readonly index: number; readonly map?: number }
  | {
      readonly kind: "temporary";
      readonly phase: "map" | "reduce";
      readonly index: number;
      readonly attempt: number;
      readonly part: number;
    }
  /** The output of the whole job. */
  | { readonly kind: "result" };

export class JobState {
  /** The user's own program. */
  readonly code: Draft;
  readonly pasted: Draft;

  #draft = FIRST_DRAFT;
  #followedKey: string | null = null;
  #opened: Opened | null = null;
  #splits: { readonly from: readonly unknown[]; readonly texts: Promise<Text[]> } | null = null;
  readonly #listeners = new Set<() => void>();

  constructor(scope: string) {
    this.code = draftAt(`splitbrain.job-program/${scope}`);
    this.pasted = draftAt(`splitbrain.job-text/${scope}`);
    for (const { listeners } of [this.code, this.pasted]) listeners.add(() => this.change({}));
  }

  get draft(): JobDraft {
    return this.#draft;
  }

  get followedKey(): string | null {
    return this.#followedKey;
  }

  get opened(): Opened | null {
    return this.#opened;
  }

  change(change: Partial<JobDraft>): void {
    this.#draft = { ...this.#draft, ...change };
    this.#notify();
  }

  chooseProgram(program: string): void {
    this.change({ program });
  }

  follow(key: string | null): void {
    this.#followedKey = key;
    this.#notify();
  }

  open(opened: Opened | null): void {
    this.#opened = opened;
    this.#notify();
  }

  /** Returns the draft's splits. The promise is the same one until the input changes. It rejects with an error for the user. */
  inputs(): Promise<Text[]> {
    const { input, files, brought, skipHeader, records } = this.#draft;
    const from = [input, files, brought, skipHeader, records, this.pasted.text];
    if (!this.#splits?.from.every((value, i) => value === from[i]))
      this.#splits = { from, texts: splitsOf(this.#draft, this.pasted.text) };
    return this.#splits.texts;
  }

  /** Returns what Run would submit. */
  async job(): Promise<JobInput> {
    const { program, pattern, reduceTasks, records, combine, skipBadRecords } = this.#draft;
    const own = program === "script" ? { script: { code: this.code.text } } : (program as JobInput["app"]);
    const app = program === "grep" ? { grep: { pattern } } : own;
    return { app, reduceTasks, records, combine, skipBadRecords, inputs: await this.inputs() };
  }

  /** Calls `listener` after every change. Returns a function that ends this. */
  subscribe(listener: () => void): () => void {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }

  #notify(): void {
    for (const listener of this.#listeners) listener();
  }
}

export const jobStateOf = perConnection(({ draftScope }) => new JobState(draftScope));

/** Redraws its element whenever the state of the element's connection changes. */
export class JobStateController implements ReactiveController {
  #watched: JobState | null = null;
  #unsubscribe = () => {};

  constructor(private readonly host: ReactiveControllerHost & { readonly connection: Connection }) {
    host.addController(this);
  }

  get state(): JobState {
    return jobStateOf(this.host.connection);
  }

  /** The state may have changed while the element was out of the page. */
  hostConnected(): void {
    this.host.requestUpdate();
  }

  hostUpdate(): void {
    if (this.#watched === this.state) return;
    this.#unsubscribe();
    this.#watched = this.state;
    this.#unsubscribe = this.state.subscribe(() => this.host.requestUpdate());
  }

  hostDisconnected(): void {
    this.#unsubscribe();
    this.#watched = null;
  }
}
