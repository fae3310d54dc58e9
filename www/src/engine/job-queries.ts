// Questions about the latest job at the moment shown, and runs of a program without a cluster. None of them changes
// the run. An answer is null if there is no job.

import type { Config, JobInput, NodeId } from "@splitbrain/shared/internal/engine.js";
import type { StoredProgram } from "@splitbrain/shared/saved-run.js";
import type { Remote } from "comlink";
import type { Lineage, Problem, RecordQuery, RecordSource, TaskRef } from "../model/job.js";
import { type CallQueue, LONG_CALL_MS } from "./call-queue.js";
import type { WorkerHost } from "./worker/contract.js";

/** The real time for which a trial or the search for a lineage works before other calls get their turn. */
const SLICE_MS = 25;

type Jobs = Remote<WorkerHost>["jobs"];

interface LineageOptions {
  readonly signal?: AbortSignal;
  /** Gets a number from 0 to 1. */
  readonly progress?: (fraction: number) => void;
}

/** Returns a job's program; nothing for a built-in one. */
export const programsOf = ({ app }: JobInput): StoredProgram[] =>
  typeof app === "string" || "grep" in app ? [] : ["module" in app ? app.module : app.script];

export class JobQueries {
  /** The engine searches for one lineage at a time. */
  #lastSearch: Promise<unknown> = Promise.resolve();

  /** `admitPrograms` loads the interpreter, or throws if the user has refused programs. */
  constructor(
    private readonly queue: CallQueue,
    private readonly admitPrograms: (programs: readonly StoredProgram[]) => Promise<void>,
  ) {}

  readonly records = (query: RecordQuery) => this.#ask("reading records", (jobs) => jobs.records(query));
  readonly files = (node: NodeId, offset: number, limit: number) =>
    this.#ask("listing files", (jobs) => jobs.files(node, offset, limit));
  /** `offset` and `limit` are in bytes. Also null if there is no such file. */
  readonly fileText = (source: RecordSource, offset: number, limit: number) =>
    this.#ask("reading a file", (jobs) => jobs.fileText(source, offset, limit));
  /** Also null if the job has more than `limit` input lines or pairs. */
  readonly allRecords = (limit = 400) => this.#ask("reading records", (jobs) => jobs.allRecords(limit));
  readonly heaviestKeys = (reduce: number, limit = 10) =>
    this.#ask("counting keys", (jobs) => jobs.heaviestKeys(reduce, limit));
  readonly problems = () => this.#ask("reading bad records", (jobs) => jobs.problems());
  /** Continues the trial of a module's finished job for a short time. Call it again until the answer has `trial`. */
  readonly trial = () => this.#ask("checking the program", (jobs) => jobs.trial(SLICE_MS));
  readonly task = ({ phase, number }: TaskRef) => this.#ask("reading a task", (jobs) => jobs.task({ phase, number }));
  /** Returns the timeout that the tasks of such a job meet, and the racks for a job as in the paper. */
  readonly needs = (config: Config, splitSizes: number[], reduceTasks: number) =>
    this.#ask("planning the job", (jobs) => jobs.needs(config, splitSizes, reduceTasks));

  /** Follows a key through the job. Also null if `signal` has aborted the search. */
  lineage(key: string, { signal, progress }: LineageOptions = {}): Promise<Lineage | null> {
    const search = this.#lastSearch.then(async () => {
      for (let restart = true; !signal?.aborted; restart = false) {
        const answer = await this.#ask("following a key", (jobs) => jobs.lineage(key, SLICE_MS, restart));
        if (answer === null || signal?.aborted) break;
        if (answer.lineage) return answer.lineage;
        progress?.(answer.fraction);
      }
      return null;
    });
    this.#lastSearch = search.catch(() => {});
    return search;
  }

  /** Runs a job outside the cluster. Returns the problem that would make it fail, if there is one. */
  readonly tryJob = (job: JobInput): Promise<Problem | undefined> =>
    this.#try(job, async (jobs) => (await jobs.findProblem(job)) ?? undefined);
  /** Runs a program in JavaScript on the first `limit` records and keys, outside the cluster. */
  readonly preview = (job: JobInput, limit: number) => this.#try(job, (jobs) => jobs.preview(job, limit));
  /** Returns true if the job's mapper in Python gives other pairs on splits than on whole files. */
  readonly needsWholeFiles = (job: JobInput) => this.#try(job, (jobs) => jobs.needsWholeFiles(job));

  #try<T>(job: JobInput, call: (jobs: Jobs) => Promise<T>): Promise<T> {
    return this.queue.exclusive("trying the program", async () => {
      await this.admitPrograms(programsOf(job));
      return this.queue.engine.call((host) => call(host.jobs), LONG_CALL_MS);
    });
  }

  #ask<T>(label: string, call: (jobs: Jobs) => Promise<T>): Promise<T> {
    return this.queue.query(label, (host) => call(host.jobs), LONG_CALL_MS);
  }
}
