// Stages a demonstration in a running cluster. It only looks at the run and says what to do next, so the page and the tests drive it alike.

import type { Action, Config, Frame, Micros, Node, NodeId, OperationId, ReplyDrop, Way } from "splitbrain";
import type { Operation } from "../../../model/console-command.js";
import { nameIn, nodeOf, type View } from "../../../model/view.js";

/** What a demonstration sees of the run. */
export type Scene = Pick<View, "config" | "frame" | "now" | "operations">;

/** What the driver must do next: apply actions, have the next reply dropped, or let virtual time pass. */
export type Move = { readonly act: Action[] } | { readonly drop: ReplyDrop } | { readonly play: Micros };

/** A part of a demonstration. It is resumed after each move. */
export type Script<Result = void> = Generator<Move, Result, void>;

export interface Demonstration {
  readonly title: string;
  readonly steps: readonly string[];
  /** Returns the name of the rule without which it ends badly. */
  rule?(config: Config): string;
  /** Plays up to the decisive moment, and returns the conclusion. Throws `CannotStage`. */
  script(staging: Staging): Script<string>;
}

export const isViolated = ({ verdict, linearizability }: Frame): boolean =>
  verdict.broken > 0 || linearizability.verdict === "violated";

/** Its message tells the user why. */
export class CannotStage extends Error {}

/** The real milliseconds for which a message travels, if the user is to follow it, to notice it, or only to wait for it. */
const MESSAGE_MS = { slow: 400, brisk: 90, fast: 25 } as const;
type Pace = keyof typeof MESSAGE_MS;
/** The real milliseconds for the longest election time-out, while the cluster only waits for a timer. */
const TIME_OUT_MS = 900;
/** A wait plays faster and faster. After this much real time it has twice its speed. */
const TWICE_AS_FAST_MS = 2_000;
/** The run stands still for this long after a step, so that the user can read it. */
const READING_MS = 450;
/** A wait is given up after this many election time-outs. */
const MAX_TIME_OUTS = 30;

export class Staging {
  /** The virtual time at which each step was done. */
  readonly doneAt: Micros[] = [];
  /** Set at the decisive moment. */
  conclusion: string | null = null;
  /** The actions that give back what the demonstration has suspended. */
  readonly restore: Action[] = [];
  /** False as long as there is nothing to repair. */
  hasActed = false;
  /** The operation whose log entries the conclusion cites, if that is not the newest one. */
  cited: OperationId | null = null;
  readonly #script: Script<string>;
  #realMs = 0;
  #actedAt: Micros = 0;

  constructor(
    readonly demonstration: Demonstration,
    public scene: Scene,
    prelude?: (staging: Staging) => Script,
  ) {
    this.#script = this.#play(prelude);
  }

  *#play(prelude?: (staging: Staging) => Script): Script<string> {
    if (prelude) yield* prelude(this);
    return yield* this.demonstration.script(this);
  }

  /** Returns the next move, or null at the decisive moment. `realMs` is the real time since the last call. */
  next(scene: Scene, realMs: number): Move | null {
    this.scene = scene;
    this.#realMs = realMs;
    const next = this.#script.next();
    if (!next.done) {
      this.hasActed ||= !("play" in next.value);
      return next.value;
    }
    this.conclusion = next.value;
    this.doneAt.push(scene.frame.moment.at);
    return null;
  }

  // What scripts are made of

  node(id: NodeId): Node {
    return nodeOf(this.scene.frame, id) as Node;
  }

  name(id: NodeId): string {
    return nameIn(this.scene.frame, id);
  }

  *act(...actions: Action[]): Script {
    this.#actedAt = this.scene.now;
    if (actions.length > 0) yield { act: actions };
  }

  /** Lets an idle client send an operation. Returns a function that finds the operation in the latest scene. */
  *send(client: NodeId, operation: Operation): Script<() => Way> {
    yield* this.until(() => this.node(client).client?.pending === null, `${this.name(client)} stayed busy`, "brisk");
    const { life, next } = this.node(client).client ?? {};
    yield* this.act({ ...operation, client });
    const find = () =>
      this.scene.operations.find((one) => one.client === client && one.life === life && one.number === next);
    // A client that has just restarted begins only after it has saved its new session.
    yield* this.until(find, `${this.name(client)} did not send its operation`, "brisk");
    return () => {
      const way = find();
      if (!way || this.node(client).client?.life !== life) throw new CannotStage(`${this.name(client)} crashed`);
      return way;
    };
  }

  /** Ticks off a step. The last one is ticked off by the conclusion. */
  *stepDone(): Script {
    this.doneAt.push(this.scene.frame.moment.at);
    for (let waited = 0; waited < READING_MS; waited += this.#realMs) yield { play: 0 };
  }

  /**
   * Plays until `find` returns something, and returns that. `failure` is the reason if it never does. The messages of the node `watched`
   * are shown at `pace`, as those of operations and elections always are.
   */
  *until<T>(
    find: () => T,
    failure: string,
    pace: Pace = "slow",
    watched?: NodeId,
  ): Script<Exclude<NonNullable<T>, false>> {
    const deadline = this.scene.now + MAX_TIME_OUTS * this.scene.config.electionTimeout[1];
    for (let waited = 0; ; waited += this.#realMs) {
      const found = find();
      if (found !== undefined && found !== null && found !== false) return found as Exclude<NonNullable<T>, false>;
      if (this.scene.now > deadline) throw new CannotStage(failure);
      const realMs = this.#realMs * (1 + (waited / TWICE_AS_FAST_MS) ** 2);
      yield { play: Math.ceil(this.#stride(realMs, pace, watched)) };
    }
  }

  #stride(realMs: number, pace: Pace, watched?: NodeId): Micros {
    const { config, frame, now } = this.scene;
    const message = Math.max(1_000, (config.latency[0] + config.latency[1]) / 2);
    const followed = (realMs * message) / MESSAGE_MS[pace];
    const isWatchedBusy = frame.flights.some(({ from, to, lost }) => !lost && (from === watched || to === watched));
    if (isWatchedBusy || now - this.#lastActivity() < 2 * (config.latency[1] + config.diskLatency[1])) return followed;
    // A timer may begin something that must be followed, so no stride passes one.
    const timers = frame.nodes.flatMap((node) => node.timers).filter(({ firesAt }) => firesAt > now);
    const idle = (realMs * config.electionTimeout[1]) / TIME_OUT_MS;
    return Math.max(followed, Math.min(idle, ...timers.map(({ firesAt }) => firesAt - now)));
  }

  /** Returns the time of the last action, or of the last event of an operation that can cause further ones. */
  #lastActivity(): Micros {
    const events = this.scene.operations.flatMap((way) => (way.returned ? [] : (way.path.at(-1) ?? [])));
    const alive = events.filter(({ kind }) => kind !== "request-lost" && kind !== "reply-lost");
    return Math.max(this.#actedAt, ...alive.map(({ at }) => at));
  }
}
