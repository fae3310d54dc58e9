// The one query for the followed key's lineage, which the column, the pictures and the headline share.

import type { ReactiveController, ReactiveControllerHost } from "lit";
import { clock, sleep } from "../../../engine/clock.js";
import type { Connection } from "../../../engine/connection.js";
import { perConnection } from "../../../engine/per-connection.js";
import type { Lineage } from "../../../model/job.js";
import { flowKeyOf } from "../../../model/jobs.js";
import { programOfJob } from "../job-program.js";
import { jobStateOf } from "../state.js";
import { headlineOf } from "./sentence.js";

/** While the run plays, the engine gets this many times a query's duration for itself before the next one. */
const PAUSE_FACTOR = 3;

/** Returns a string as Python's `json.dumps` writes it. */
const pythonJson = (text: string): string =>
  JSON.stringify(text).replace(/[^ -~]/g, (unit) => `\\u${unit.charCodeAt(0).toString(16).padStart(4, "0")}`);

/**
 * Returns what a typed key may stand for in a job in Python. mrjob writes a word in quotes, and a key of several fields
 * has tabs, which cannot be typed into a field.
 */
export const otherSpellings = (typed: string): string[] =>
  [pythonJson(typed), typed.replaceAll(" ", "\t")].filter((spelling) => spelling !== typed);

class LineageQuery {
  /**
   * The latest answer about the followed key and the job in view. It stays until that of a newer moment has arrived.
   */
  value: Lineage | null = null;
  /** How far the first answer is, from 0 to 1; null if none is awaited. */
  progress: number | null = null;
  readonly hosts = new Set<ReactiveControllerHost>();

  /** The key and the job that `value` is about. */
  #subject = "";
  #askedVersion: string | null = null;
  #underWay: AbortController | null = null;

  constructor(private readonly connection: Connection) {}

  /** Asks the engine if the key, the job or the answer may have changed. */
  refresh(): void {
    const { connection } = this;
    const key = this.hosts.size > 0 ? jobStateOf(connection).followedKey : null;
    const { view } = connection;
    const job = view?.flow?.job;
    const subject = key !== null && job ? JSON.stringify([key, flowKeyOf(view)]) : "";
    if (subject !== this.#subject) {
      this.#underWay?.abort();
      this.#underWay = null;
      this.#subject = subject;
      this.#askedVersion = null;
      this.value = null;
      this.progress = subject ? 0 : null;
    }
    if (key !== null && job && !this.#underWay && job.version !== this.#askedVersion) void this.#ask(key, job.version);
    connection.setSubject(this.value && view ? headlineOf(this.value, view) : null);
  }

  async #ask(key: string, version: string): Promise<void> {
    const underWay = new AbortController();
    const { signal } = underWay;
    this.#underWay = underWay;
    this.#askedVersion = version;
    const progress = (fraction: number) => {
      if (this.value || signal.aborted) return;
      this.progress = fraction;
      this.#redraw();
    };
    const start = clock.now();
    // A notice has shown any error. The next version of the job is asked again.
    const answer = await this.connection.jobs.lineage(key, { signal, progress }).catch(() => null);
    const isPython = programOfJob(this.connection.view?.frame.job)?.language === "python";
    const spellings = isPython && answer && !answer.found ? otherSpellings(key) : [];
    for (const spelling of spellings) {
      const other = await this.connection.jobs.lineage(spelling, { signal, progress }).catch(() => null);
      if (other?.found) return jobStateOf(this.connection).follow(spelling);
    }
    if (signal.aborted) return;
    this.value = answer;
    this.progress = null;
    // The run may have moved before the engine got the question.
    this.#askedVersion = answer?.version ?? version;
    this.#redraw();
    const pause = this.connection.playing ? PAUSE_FACTOR * (clock.now() - start) : 0;
    await sleep(pause);
    if (signal.aborted) return;
    this.#underWay = null;
    this.refresh();
  }

  #redraw(): void {
    for (const host of this.hosts) host.requestUpdate();
  }
}

const queryOf = perConnection((connection) => new LineageQuery(connection));

/** Gives an element the lineage of the followed key, and redraws the element when the key or the answer changes. */
export class LineageController implements ReactiveController {
  #query: LineageQuery | null = null;
  #unsubscribe = () => {};

  constructor(private readonly host: ReactiveControllerHost & HTMLElement & { readonly connection: Connection }) {
    host.addController(this);
  }

  /** Null while no key is followed, no job is in view, or the first answer is awaited. */
  get value(): Lineage | null {
    // An element may read this in `willUpdate`, which comes before `hostUpdate`.
    const value = this.#query?.value ?? null;
    return value?.key === jobStateOf(this.host.connection).followedKey ? value : null;
  }

  get progress(): number | null {
    return this.#query?.progress ?? null;
  }

  hostConnected(): void {
    this.host.requestUpdate();
  }

  hostUpdate(): void {
    const { host } = this;
    if (!host.isConnected) return;
    const query = queryOf(host.connection);
    if (query !== this.#query) {
      this.hostDisconnected();
      this.#query = query;
      this.#unsubscribe = jobStateOf(host.connection).subscribe(() => host.requestUpdate());
      query.hosts.add(host);
    }
    query.refresh();
  }

  hostDisconnected(): void {
    this.#unsubscribe();
    this.#query?.hosts.delete(this.host);
    this.#query?.refresh();
    this.#query = null;
  }
}
