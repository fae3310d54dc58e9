// The worker's side of the questions about a job.

import type {
  Config,
  JobInput,
  NodeId,
  Playground,
  RecordQuery,
  RecordSource,
  TaskRef,
} from "@splitbrain/shared/internal/engine.js";
import { JobReader } from "@splitbrain/shared/internal/engine.js";
import { guarded, loadEngine } from "./modules.js";

export class JobHost {
  #open: { readonly run: Playground; readonly reader: JobReader } | null = null;

  /** Turns to a new run. */
  follow(run: Playground): void {
    this.#open?.reader.free();
    this.#open = { run, reader: new JobReader() };
  }

  readonly progress = () => this.#read((reader, run) => reader.progress(run));
  readonly flowSince = (serial: number) => this.#read((reader, run) => reader.flowSince(run, serial));
  readonly records = (query: RecordQuery) => this.#read((reader, run) => reader.records(run, query));
  readonly files = (node: NodeId, offset: number, limit: number) =>
    this.#read((reader, run) => reader.files(run, { node, offset, limit }));
  readonly fileText = (source: RecordSource, offset: number, limit: number) =>
    this.#read((reader, run) => reader.fileText(run, { source, offset, limit }));
  readonly allRecords = (limit: number) => this.#read((reader, run) => reader.allRecords(run, limit));
  readonly heaviestKeys = (reduce: number, limit: number) =>
    this.#read((reader, run) => reader.heaviestKeys(run, reduce, limit));
  readonly lineage = (key: string, budgetMs: number, restart: boolean) =>
    this.#read((reader, run) => reader.lineage(run, key, budgetMs, restart));
  readonly problems = () => this.#read((reader, run) => reader.problems(run));
  readonly trial = (budgetMs: number) => this.#read((reader, run) => reader.trial(run, budgetMs));
  readonly task = (task: TaskRef) => this.#read((reader, run) => reader.task(run, task));

  async findProblem(job: JobInput) {
    const { findJobProblem } = await loadEngine();
    return guarded(() => findJobProblem(job));
  }

  async preview(job: JobInput, limit: number) {
    const { previewJob } = await loadEngine();
    return guarded(() => previewJob(job, limit));
  }

  async needsWholeFiles(job: JobInput) {
    const { needsWholeFiles } = await loadEngine();
    return guarded(() => needsWholeFiles(job));
  }

  async needs(config: Config, splitSizes: number[], reduceTasks: number) {
    const { Playground } = await loadEngine();
    return guarded(() => ({
      taskTimeout: Playground.taskTimeout(config, splitSizes, reduceTasks),
      racks: Playground.preset("racks").topology,
    }));
  }

  #read<T>(ask: (reader: JobReader, run: Playground) => T): T | null {
    const open = this.#open;
    return open && guarded(() => ask(open.reader, open.run));
  }
}
