// The worker's side of the questions about a job. The module that has opened the run answers them.

import type { Config, JobInput, JobReader, NodeId, Playground, RecordQuery, RecordSource, TaskRef } from "splitbrain";
import type { JobReader as ExtrasReader } from "splitbrain/extras";
import { type EngineModule, guarded, loadEngine, loadExtras } from "./modules.js";

export class JobHost {
  #open: { readonly run: Playground; readonly reader: JobReader } | null = null;

  /** Turns to a new run, which `module` has opened. */
  follow(run: Playground, module: EngineModule): void {
    this.#open?.reader.free();
    this.#open = module.JobReader ? { run, reader: new module.JobReader() } : null;
  }

  readonly flowSince = (serial: number) => this.#read((reader, run) => reader.flowSince(run, serial));
  readonly records = (query: RecordQuery) => this.#read((reader, run) => reader.records(run, query));
  readonly files = (node: NodeId, offset: number, limit: number) =>
    this.#read((reader, run) => reader.files(run, { node, offset, limit }));
  readonly fileText = (source: RecordSource, offset: number, limit: number) =>
    this.#read((reader, run) => reader.fileText(run, { source, offset, limit }));
  readonly allRecords = (limit: number) => this.#read((reader, run) => reader.allRecords(run, limit));
  readonly heaviestKeys = (reduce: number, limit: number) =>
    this.#read((reader, run) => reader.heaviestKeys(run, reduce, limit));
  readonly lineage = (key: string, budgetMs: number, afresh: boolean) =>
    this.#read((reader, run) => reader.lineage(run, key, budgetMs, afresh));
  readonly problems = () => this.#read((reader, run) => reader.problems(run));
  /** Only the extras have the trial. A run in another module has no user's program to try. */
  readonly trial = (budgetMs: number) =>
    this.#read((reader, run) => (reader as Partial<ExtrasReader>).trial?.(run, budgetMs) ?? null);
  readonly task = (task: TaskRef) => this.#read((reader, run) => reader.task(run, task));

  async findProblem(job: JobInput) {
    const { findJobProblem } = await loadExtras();
    return guarded(() => findJobProblem(job));
  }

  async needsWholeFiles(job: JobInput) {
    const { needsWholeFiles } = await loadExtras();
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
