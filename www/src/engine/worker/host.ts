// The worker's side of the open run. It owns the engine's `Playground`, and answers with all that the page needs to
// draw.

import type {
  Config,
  GuestState,
  Micros,
  NodeId,
  Playground,
  Preset,
  PresetName,
  Printed,
} from "@splitbrain/shared/internal/engine.js";
import { configIn } from "@splitbrain/shared/saved-run.js";
import type { ProxyMarked } from "comlink";
import type { View } from "../../model/view.js";
import type { Answer, EngineSettings, Progress, PythonFiles, Text, ViewRequest } from "./contract.js";
import { JobHost } from "./jobs.js";
import { allowPrograms, guarded, loadEngine, memoryBytes } from "./modules.js";
import { panelsOf } from "./panels.js";
import { loadGuest } from "./stored-guest.js";
import { TaskChanges } from "./task-changes.js";
import { Versions } from "./versions.js";

/**
 * A new run starts when its first leader is elected. The search for that takes strides of this length, up to this
 * limit.
 */
const SETTLE_WITHIN: Micros = 3_000_000;
const SETTLE_STRIDE: Micros = 10_000;

/** How far the page looks ahead, and for how many milliseconds it may search. */
const HORIZON: Micros = 1_000_000;
const AHEAD_BUDGET_MS = 5;

/** The size of a log in bytes at which servers take a snapshot. It is reached after some thirty operations. */
export const SNAPSHOT_NEAR = 1_500;

export class Host {
  #playground: Playground | undefined;
  /** Whether the last answer said that a reply is to be dropped. */
  #wasDropping = false;
  readonly #tasks = new TaskChanges();
  readonly #checks = new Versions<View["checks"]>();
  readonly #config = new Versions<Config>();

  /**
   * Lets the page call any method of the open run. An error after which the engine is unusable gets the name `TRAP`.
   */
  readonly run = new Proxy({} as Playground & ProxyMarked, {
    get:
      (_, method) =>
      (...values: unknown[]) =>
        guarded(() => Reflect.apply(Reflect.get(this.#openRun(), method), this.#openRun(), values)),
  });

  /** Answers questions about the job of the open run. */
  readonly jobs = new JobHost() as JobHost & ProxyMarked;

  async settings(): Promise<EngineSettings> {
    const { Playground } = await loadEngine();
    const defaults = { ...Playground.defaultConfig(), maxRaftState: SNAPSHOT_NEAR };
    return { defaults, fields: Playground.formFields() };
  }

  async preset(name: PresetName): Promise<Preset> {
    const { Playground } = await loadEngine();
    return guarded(() => Playground.preset(name));
  }

  async freshSeed(): Promise<number> {
    const { freshSeed } = await loadEngine();
    return guarded(freshSeed);
  }

  /**
   * Opens a new run, and advances a Raft until it has a leader, for at most `SETTLE_WITHIN`. Returns the data that
   * `request` requests.
   */
  async open(config: Config, request: ViewRequest): Promise<Answer> {
    const { Playground } = await engineFor(config, { mayRun: true });
    return guarded(() => {
      // The settings may be those of a saved run, but a new run has every fix.
      const { revision: _revision, stableFingerprint: _stable, ...settings } = config;
      this.#replaceRun(Playground.open({ ...settings, longPoll: config.workers !== 0 }));
      const engine = this.#openRun();
      const settleUntil = config.protocol || (config.servers === 0 && config.workers > 0) ? 0 : SETTLE_WITHIN;
      for (let at = SETTLE_STRIDE; at <= settleUntil && engine.frame().leader === null; at += SETTLE_STRIDE) {
        // 1000 is the budget in real milliseconds.
        engine.runUntil(at, 1000);
      }
      return this.#answer(request, true);
    });
  }

  /**
   * Opens the saved run `json`. `texts` are the input files of its jobs, and `programs` is true if its user programs
   * may run, after `interpret`.
   */
  async openSavedRun(json: string, texts: Text[], programs: boolean, request: ViewRequest): Promise<Answer> {
    const { Playground } = await engineFor(configIn(json), { mayRun: programs });
    return guarded(() => {
      this.#replaceRun(Playground.fromScript(json, texts, programs));
      return this.#answer(request, true);
    });
  }

  /**
   * Returns the state and the goroutine stacks of a server that runs the visitor's own Raft in Go; null if it is down
   * or runs our Raft.
   */
  async guestState(node: NodeId): Promise<GuestState | null> {
    const { guestState } = await loadEngine();
    return guarded(() => guestState(this.#openRun(), node));
  }

  /** Returns the console output of a server that runs the visitor's own Raft in Go. */
  async printed(node: NodeId): Promise<Printed[]> {
    const { printed } = await loadEngine();
    return guarded(() => printed(this.#openRun(), node));
  }

  /** Loads the interpreters of user programs. */
  async interpret(python?: PythonFiles): Promise<void> {
    await allowPrograms(loadEngine, python);
  }

  /**
   * Returns the data that `request` requests about the current moment. With `changed`, it adds the saved run.
   */
  read(request: ViewRequest, changed = false): Answer {
    return guarded(() => this.#answer(request, changed));
  }

  /**
   * Moves the run towards a time and step, for at most `budget` real milliseconds. `done` in the answer says whether it
   * arrived.
   */
  seek(at: Micros, step: number | undefined, budget: number, request: ViewRequest): Answer {
    const { done, fraction } = this.seekUnseen(at, step, budget);
    return { ...guarded(() => this.#answer(request)), done, fraction };
  }

  /** Moves the run like `seek`, but says only how far it has come. */
  seekUnseen(at: Micros, step: number | undefined, budget: number): Progress {
    return guarded(() => {
      const { done, thousandths } = this.#openRun().seek(at, step, budget);
      return { done, fraction: thousandths / 1000, memoryBytes: memoryBytes() };
    });
  }

  #openRun(): Playground {
    if (this.#playground === undefined) throw new Error("No run is open yet.");
    return this.#playground;
  }

  #replaceRun(next: Playground): void {
    this.jobs.follow(next);
    this.#playground?.free();
    this.#playground = next;
  }

  /**
   * Collects the cluster's state and the data that `request` requests. Steps and marks that the page has already are left
   * out.
   */
  #answer(request: ViewRequest, changed = false): Answer {
    const engine = this.#openRun();
    const { query, versions } = request;
    const frame = engine.frameFor(query.focus);
    const answer: Answer = {
      ...this.#tasks.since(versions.tasks, frame),
      nextEventAt: engine.nextEventAt(),
      done: true,
      fraction: 1,
      memoryBytes: memoryBytes(),
    };
    if (query.flow) answer.flow = this.jobs.flowSince(versions.flow);
    if (request.rules) answer.rules = engine.rules();
    // The engine records the drop of a reply by itself, which changes the run as an action does.
    const hasDropped = this.#wasDropping && frame.dropping === null;
    this.#wasDropping = frame.dropping !== null;
    if (changed || hasDropped) {
      answer.changed = { script: engine.script() };
      answer.config = this.#config.unlessKnown(versions.config, withPlainOthers(engine.config()));
    }
    // The notable events that will follow if the user does nothing more to the cluster.
    if (request.ahead) answer.ahead = engine.ahead(frame.moment.at + HORIZON, AHEAD_BUDGET_MS);
    // A drop in the past begins a branch, and the branches come with the panels' data.
    if (!request.whole && !hasDropped) return answer;
    const branch = frame.moment.branch;
    answer.panels = panelsOf(engine, frame, query);
    answer.checks = this.#checks.unlessKnown(versions.checks, engine.checks());

    const pageHasUntil =
      request.steps.branch === branch && request.steps.after <= frame.moment.step ? request.steps.after : 0;
    const after = Math.max(pageHasUntil, frame.moment.step - request.steps.limit, 0);
    answer.steps = { branch, after, list: engine.stepsSince(after, request.steps.limit) };

    const marksFrom = request.marks.branch === branch ? request.marks.from : 0;
    answer.marks = { branch, from: marksFrom, list: engine.marks(marksFrom) };
    return answer;
  }
}

/** Loads the engine, with what the nodes of a run need. `mayRun` is true if users' JavaScript may run. */
async function engineFor(config: Partial<Config>, { mayRun }: { mayRun: boolean }): ReturnType<typeof loadEngine> {
  const [engine] = await Promise.all([
    loadEngine(),
    config.protocol && mayRun && allowPrograms(loadEngine),
    config.program && loadGuest(loadEngine),
  ]);
  return engine;
}

/** The engine returns `others` as a `Map`, although it takes an object and declares one. */
const withPlainOthers = (config: Config): Config =>
  config.others instanceof Map ? { ...config, others: Object.fromEntries(config.others) } : config;
