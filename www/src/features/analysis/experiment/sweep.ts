// Plays the runs of one experiment in workers, and keeps their results while the user watches one of them.

import { count } from "@splitbrain/shared/format.js";
import type { Connection } from "../../../engine/connection.js";
import { pythonFor } from "../../../engine/interpreters.js";
import { programsOf } from "../../../engine/job-queries.js";
import { Search } from "../../../engine/search.js";
import type { Extras } from "../../../engine/worker/contract.js";
import type { Metric, Setup } from "../../../model/measurements/setup.js";
import type { RunPlace } from "../../../model/places.js";
import { jobStateOf } from "../../mapreduce/state.js";
import type { Experiment, Sources } from "./experiment.js";
import { type Batch, batchesOf, firstPlan, type Plan, type Point, pointsOf } from "./points.js";
import { savedExperiment, saveExperiment, signatureOf } from "./storage.js";

/** The runs of the application. */
export interface Places {
  runOf(place: RunPlace): Promise<Connection>;
  visit(place: RunPlace): Promise<{ readonly connection: Connection }>;
}

const PLACE_OF = { election: "raft", service: "kv", job: "mapreduce" } as const;
/** Each worker holds a copy of a job, so an input of more characters gets only one. */
const MAX_PARALLEL_INPUT = 20_000_000;

export class Sweep extends Search {
  plan: Plan | null = null;
  points: readonly Point[] = [];
  /** The metric that the user has chosen to see. */
  metric: Metric | null = null;
  /** The user's answer to the experiment's question. */
  guess: number | null = null;

  protected override readonly maxWorkers = 4;
  protected override readonly keepsWorkers = true;
  /** One call is a whole job of any size. */
  protected override readonly timeoutMs = 3_600_000;

  /** The state of the user's run for which the plan holds. */
  #origin: readonly unknown[] = [];
  #signature = "";
  #download = new AbortController();

  constructor(
    readonly name: string,
    readonly experiment: Experiment,
    private readonly places: Places,
  ) {
    super();
  }

  get done(): number {
    return this.points.reduce((sum, { measurements }) => sum + measurements.length, 0);
  }

  get total(): number {
    return this.points.reduce((sum, { seeds }) => sum + seeds, 0);
  }

  get tally(): string {
    return `${this.done.toLocaleString("en")} of ${count(this.total, "run")}`;
  }

  /** Goes on where the user has left, unless they have changed the run that is the base. */
  async resume(): Promise<void> {
    const { place, question, design } = this.experiment;
    const isReady = await this.work(async ([worker]) => {
      const connection = place && (await this.places.runOf(place));
      const origin = this.#originIn(connection);
      const hasOriginChanged = origin.some((part, i) => part !== this.#origin[i]);

      if (!this.plan || hasOriginChanged) {
        const isFirstVisit = !this.plan;
        this.plan = null;
        this.points = [];
        this.metric = null;

        const sources: Sources = { connection, network: (name) => worker.Playground.preset(name) };
        const designed = await design(sources);
        this.#signature = signatureOf(designed, await worker.version());
        const saved = isFirstVisit ? savedExperiment(this.name, designed, this.#signature) : null;
        if (saved) Object.assign(this, saved);
        else this.#follow(firstPlan(designed));
        this.#origin = origin;
      }
      return this.isRunning;
    });

    // An experiment with a question waits for the guess, unless it has begun already.
    if (isReady && (!question || this.done > 0)) await this.run();
  }

  /** Plays the runs that are missing. Another `plan` discards the results, which would not be comparable. */
  async run(plan = this.plan): Promise<void> {
    if (plan && plan !== this.plan) this.#follow(plan);
    const batches = batchesOf(this.points);
    const isLarge = this.points.some(({ setup }) => inputLength(setup) > MAX_PARALLEL_INPUT);

    await this.work((workers) => {
      const used = isLarge ? workers.slice(0, 1) : workers;
      return Promise.all(used.map((worker) => this.#runBatches(worker, batches)));
    });

    // After an error in one worker the others may still be busy.
    if (this.problem) this.cancel();
  }

  /** Goes to the run with this seed. The user can go back to the run that it replaces. */
  async open({ setup }: Point, seed: number): Promise<void> {
    const savedRun = await this.work(async ([worker]) => {
      await this.#allowProgram(worker, setup);
      this.report({ words: `Opening the run with seed ${seed}…` });
      return worker.recordRun(setup, seed);
    });
    if (!savedRun) return;
    const { connection } = await this.places.visit(PLACE_OF[setup.kind]);
    await connection.openFound(savedRun, "run");
    // Such a run is no new base, so Back leads to the same results.
    this.#origin = this.#originIn(connection);
  }

  /** Keeps the choices and the results so far for a reload. */
  save(): void {
    const { plan, points, metric, guess } = this;
    if (plan) saveExperiment(this.name, { plan, points, metric, guess }, this.#signature);
  }

  override cancel(): void {
    this.#download.abort();
    this.#download = new AbortController();
    super.cancel();
  }

  /** Takes batches from a queue that all workers share, until it is empty or the user cancels. */
  async #runBatches(worker: Extras, queue: Batch[]): Promise<void> {
    for (let batch = queue.shift(); batch && this.isRunning; batch = queue.shift()) {
      const { point, seeds } = batch;
      await this.#allowProgram(worker, point.setup);
      this.report({ words: this.tally, done: this.done, of: this.total });

      const measurements = await worker.measureSeeds(point.setup, seeds);
      point.measurements.push(...measurements);
    }
  }

  /** A program comes from the user's draft, which never holds code that they have refused. */
  async #allowProgram(worker: Extras, setup: Setup): Promise<void> {
    const programs = setup.kind === "job" ? programsOf(setup.job) : [];
    if (programs.length === 0) return;
    const progress = (done: number) => this.report({ words: "Downloading Python…", done, of: 1 });
    await worker.allowPrograms(await pythonFor(programs, { progress, signal: this.#download.signal }));
  }

  #follow(plan: Plan): void {
    this.points = pointsOf(plan);
    this.plan = plan;
  }

  /** Returns the parts of the user's run on which the base depends: which run it is, its rules and its job. */
  #originIn(connection: Connection | undefined): readonly unknown[] {
    if (!connection?.view) return [];
    const { opened, frame } = connection.view;
    const draft = this.experiment.place === "mapreduce" && jobStateOf(connection).draft;
    return [opened, frame.rulesOff.join(), draft];
  }
}

const inputLength = (setup: Setup): number =>
  setup.kind === "job" ? setup.job.inputs.reduce((sum, { text }) => sum + text.length, 0) : 0;
