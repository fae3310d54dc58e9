// The calls of the worker for the run. It owns the engine's `Playground`, and answers with all that the page needs to draw.

import type { ProxyMarked } from "comlink";
import type { Ahead, Config, Frame, Mark, Micros, NodeId, ToldStep } from "splitbrain";
import { freshSeed, Playground, setInterpreter } from "splitbrain";
import type { Inside, Printed } from "splitbrain/extras";
import { isTrap, TRAP } from "./contract.js";
import type { View } from "../engine/view.js";
import { errorText } from "../model/format.js";
import { loadEngine, loadInterpreter, loadLabs } from "./modules.js";
import { offer } from "./guest.js";

export interface Text {
  name: string;
  text: string;
}

/** What an answer holds besides the frame. */
export interface Ask {
  /** The window of log indexes in view. */
  logs: { from: number | "latest"; count: number };
  /** At most `limit` steps after this number. The page has the earlier ones. */
  steps: { branch: number; after: number; limit: number };
  /** The timeline marks of a branch from this place on. */
  marks: { branch: number; from: number };
  /** The number of client operations. */
  operations: number;
  /** How clients were served over time. */
  service: boolean;
  /** The attempts at the job's tasks. */
  attempts: boolean;
  /** Whether the marks that will follow are wanted. */
  ahead: boolean;
  /** Whether anything besides the frame is wanted now. */
  whole: boolean;
}

export interface Answer {
  frame: Frame;
  done: boolean;
  fraction: number;
  /** What the panels show, if it is wanted now. */
  panels?: Pick<View, "logs" | "checks" | "rules" | "feats" | "branches" | "operations" | "attempts" | "service">;
  steps?: { branch: number; after: number; list: ToldStep[] };
  marks?: { branch: number; from: number; list: Mark[] };
  /** The run after a change: its configuration, and its script, from which a new engine can be started. */
  changed?: { config: Config; script: string };
  ahead?: Ahead;
}

/** A new run starts when its first leader is elected. The search for that takes strides of this length, up to this limit. */
const SETTLE_WITHIN: Micros = 3_000_000;
const SETTLE_STRIDE: Micros = 10_000;

/** How far the page looks ahead, and for how many milliseconds it may search. */
const HORIZON: Micros = 1_000_000;
const AHEAD_BUDGET_MS = 5;

/** The size of a log in bytes at which servers take a snapshot. It is reached after some thirty operations. */
const SNAPSHOT_NEAR = 1_500;

export class Host {
  #playground: Playground | undefined;

  /** The run itself. An error that poisons the engine is marked as such. */
  readonly run = new Proxy({} as Playground & ProxyMarked, {
    get:
      (_, method) =>
      (...values: unknown[]) =>
        guarded(() => Reflect.apply(Reflect.get(this.#engine(), method), this.#engine(), values)),
  });

  async defaults(): Promise<Config> {
    await loadEngine();
    return { ...Playground.defaultConfig(), maxRaftState: SNAPSHOT_NEAR };
  }

  async freshSeed(): Promise<number> {
    await loadEngine();
    return guarded(freshSeed);
  }

  /** A new run, taken to the moment its first leader is elected. */
  async open(config: Config, ask: Ask): Promise<Answer> {
    const { Playground } = await engineFor(config);
    return guarded(() => {
      this.#replace(Playground.open(config));
      const engine = this.#engine();
      for (let at = SETTLE_STRIDE; at <= SETTLE_WITHIN && engine.frame().leader === null; at += SETTLE_STRIDE) {
        engine.runUntil(at, 1000);
      }
      return this.#answer(ask, true);
    });
  }

  /** `programs`: whether user programs in the script may run. */
  async openScript(json: string, texts: Text[], programs: boolean, ask: Ask): Promise<Answer> {
    const { Playground } = await engineFor(configIn(json));
    if (programs) setInterpreter(await loadInterpreter());
    return guarded(() => {
      this.#replace(Playground.fromScript(json, texts, programs));
      return this.#answer(ask, true);
    });
  }

  /** What the program of a server says of itself, if the servers run the visitor's own Raft. */
  async inside(node: NodeId): Promise<Inside | null> {
    const { inside } = await loadLabs();
    return guarded(() => inside(this.#engine(), node));
  }

  async printed(node: NodeId): Promise<Printed[]> {
    const { printed } = await loadLabs();
    return guarded(() => printed(this.#engine(), node));
  }

  /** Fetches the interpreter of user programs. */
  async interpret(): Promise<void> {
    setInterpreter(await loadInterpreter());
  }

  /** `changed`: whether the run was changed since the last answer. */
  look(ask: Ask, changed = false): Answer {
    return guarded(() => this.#answer(ask, changed));
  }

  seek(at: Micros, step: number | undefined, budget: number, ask: Ask): Answer {
    return guarded(() => {
      const { done, thousandths } = this.#engine().seek(at, step, budget);
      return { ...this.#answer(ask), done, fraction: thousandths / 1000 };
    });
  }

  #engine(): Playground {
    if (this.#playground === undefined) throw new Error("No run is open yet.");
    return this.#playground;
  }

  #replace(next: Playground): void {
    this.#playground?.free();
    this.#playground = next;
  }

  #answer(ask: Ask, changed = false): Answer {
    const engine = this.#engine();
    const frame = engine.frame();
    const answer: Answer = { frame, done: true, fraction: 1 };
    if (changed) answer.changed = { config: engine.config(), script: engine.script() };
    if (ask.ahead) answer.ahead = engine.ahead(frame.moment.at + HORIZON, AHEAD_BUDGET_MS);
    if (!ask.whole) return answer;
    const branch = frame.moment.branch;

    const longest = Math.max(0, ...frame.nodes.map((node) => node.server?.lastIndex ?? node.durable?.lastIndex ?? 0));
    const from = ask.logs.from === "latest" ? Math.max(1, longest - ask.logs.count + 1) : ask.logs.from;
    answer.panels = {
      logs: { from, longest, rows: engine.logs(from, ask.logs.count) },
      checks: engine.checks(),
      rules: engine.rules(),
      feats: engine.feats(),
      branches: engine.branches(),
      operations: ask.operations > 0 ? engine.operations(ask.operations) : [],
      attempts: ask.attempts ? engine.attempts() : [],
      service: ask.service ? engine.service() : null,
    };

    const known = ask.steps.branch === branch && ask.steps.after <= frame.moment.step ? ask.steps.after : 0;
    const after = Math.max(known, frame.moment.step - ask.steps.limit, 0);
    answer.steps = { branch, after, list: engine.stepsSince(after, ask.steps.limit) };

    const marksFrom = ask.marks.branch === branch ? ask.marks.from : 0;
    answer.marks = { branch, from: marksFrom, list: engine.marks(marksFrom) };
    return answer;
  }
}

/** The module that runs a cluster. The labs also run the visitor's own Raft, and are larger. */
async function engineFor(config: Partial<Config>): Promise<{ Playground: typeof Playground }> {
  await loadEngine();
  if (!config.program) return { Playground };
  const labs = await loadLabs();
  await offer(labs);
  return labs;
}

/** The configuration in a script. The engine itself tells what is wrong with one that has none. */
function configIn(json: string): Partial<Config> {
  try {
    return (JSON.parse(json) as { config?: Partial<Config> }).config ?? {};
  } catch {
    return {};
  }
}

/** Runs a call into the engine, telling a trap (after which the instance is poisoned) from an ordinary error. */
function guarded<T>(call: () => T): T {
  try {
    return call();
  } catch (error) {
    if (isLost(error)) {
      const trap = new Error(errorText(error));
      trap.name = TRAP;
      throw trap;
    }
    throw error instanceof Error ? error : new Error(String(error));
  }
}

/** Besides traps: the binding's own refusals once an earlier call has trapped. */
const isLost = (error: unknown): boolean =>
  isTrap(error) ||
  (error instanceof Error && /recursive use of an object|null pointer passed to rust/.test(error.message));
