// Stages a demonstration of Raft or the key/value service: it sends operations, and plays slowly while their messages
// travel.

import { inWords, list } from "@splitbrain/shared/format.js";
import type { Flight, Micros, NodeId, OperationId, Server, Way } from "splitbrain";
import type { Producer } from "../../../engine/demonstrations/runner.js";
import {
  CannotStage,
  type Found,
  isViolated,
  type Outline,
  type Script,
  Staging,
} from "../../../engine/demonstrations/staging.js";
import type { Operation } from "../../../model/console-command.js";
import type { View } from "../../../model/view.js";
import { switchOff } from "./cluster.js";

export type Scene = Pick<View, "config" | "frame" | "now" | "operations">;

export interface Demonstration extends Outline {
  /** The rules besides `rule` whose absence the script explains. */
  readonly otherRules?: readonly string[];
  /** Plays up to the decisive moment, and returns the conclusion. Throws `CannotStage`. */
  script(staging: ServiceStaging): Script<string>;
}

/**
 * The real milliseconds for which a message travels, if the user is to follow it, to notice it, or only to wait for it.
 */
const MESSAGE_MS = { slow: 400, brisk: 90, fast: 25 } as const;
type Pace = keyof typeof MESSAGE_MS;
/** The real milliseconds for the longest election timeout, while the cluster only waits for a timer. */
const TIMEOUT_MS = 900;
/** A wait is given up after this many election timeouts. */
const MAX_TIMEOUTS = 30;

export const PRODUCER: Producer<ServiceStaging> = { stage: (...all) => new ServiceStaging(...all) };

export class ServiceStaging extends Staging<Demonstration, Scene> {
  /** The operation whose log entries the conclusion cites, if that is not the newest one. */
  cited: OperationId | null = null;

  /** The server whose disk and memory the card lists. */
  inspected: NodeId | null = null;

  protected *play(): Script<string> {
    if (this.without) yield* switchOff(this, this.without);
    const conclusion = yield* this.demonstration.script(this);
    this.#rejectUnexplainedViolation();
    return conclusion;
  }

  override *stepDone(sentence: string): Script {
    this.#rejectUnexplainedViolation();
    yield* super.stepDone(sentence);
  }

  /** A script's sentences may be false once a rule that it takes for granted is broken. */
  #rejectUnexplainedViolation(): void {
    const { config, frame } = this.scene;
    // Local reads falsify nothing, because every script quotes what a get has returned.
    const missing = frame.rulesOff.filter((rule) => rule !== "reads-through-the-log");
    if (missing.length === 0 || !isViolated(frame)) return;
    const explained = [this.demonstration.rule?.(config), ...(this.demonstration.otherRules ?? [])];
    if (frame.rulesOff.some((rule) => explained.includes(rule))) return;
    const names = missing.map((rule) => `“${inWords(rule)}”`);
    throw new CannotStage(`without ${list(names)}, a property was violated`);
  }

  isOff(rule: string): boolean {
    return this.scene.frame.rulesOff.includes(rule);
  }

  /** Returns the state of a server that the script has not crashed. */
  server(id: NodeId): Server {
    const { server } = this.node(id);
    if (!server) throw new CannotStage(`${this.name(id)} crashed`);
    return server;
  }

  /** Plays until the first of these messages is halfway to its receiver, so that a stop shows them. */
  *halfway(isMeant: (flight: Flight) => boolean): Script {
    const flights = this.scene.frame.flights.filter(isMeant);
    const middles = flights.map(({ sentAt, arrivesAt }) => Math.floor((sentAt + (arrivesAt ?? sentAt)) / 2));
    if (middles.length > 0) yield* this.playTo(Math.min(...middles));
  }

  *playTo(at: Micros): Script {
    const left = () => at - this.scene.now;
    const stride = (realMs: number) => Math.min(left(), this.#stride(realMs, "slow"));
    yield* this.wait(() => left() <= 0, "time stood still", left(), stride);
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

  /**
   * Plays until `find` returns something, and returns that. `failure` is the reason if it never does. The messages of
   * the node `watched` are shown at `pace`, as those of operations and elections always are.
   */
  until<T>(find: () => T, failure: string, pace: Pace = "slow", watched?: NodeId): Script<Found<T>> {
    const patience = MAX_TIMEOUTS * this.scene.config.electionTimeout[1];
    return this.wait(find, failure, patience, (realMs) => this.#stride(realMs, pace, watched));
  }

  #stride(realMs: number, pace: Pace, watched?: NodeId): Micros {
    const { config, frame, now } = this.scene;
    const distance = Math.max(0, ...(config.topology?.roundTrips.flat() ?? [])) / 2;
    const message = Math.max(config.topology ? 100 : 1_000, (config.latency[0] + config.latency[1] + distance) / 2);
    // A stop must come before the next message arrives, however slow the machine is.
    const longest = pace === "slow" ? message / 2 : Number.POSITIVE_INFINITY;
    const followed = Math.min(longest, (realMs * message) / MESSAGE_MS[pace]);
    const isWatchedWriting = watched !== undefined && this.node(watched).writes.length > 0;
    const isWatchedBusy =
      isWatchedWriting || frame.flights.some(({ from, to, lost }) => !lost && (from === watched || to === watched));
    if (isWatchedBusy || now - this.#lastActivity() < 2 * (distance + config.latency[1] + config.diskLatency[1]))
      return followed;
    // A timer may begin something that must be followed, so no stride passes one.
    const timers = frame.nodes.flatMap((node) => node.timers).filter(({ firesAt }) => firesAt >= now);
    const idle = (realMs * config.electionTimeout[1]) / TIMEOUT_MS;
    return Math.max(followed, Math.min(idle, ...timers.map(({ firesAt }) => firesAt - now)));
  }

  /** Returns the time of the last action, or of the last event of an operation that can cause further ones. */
  #lastActivity(): Micros {
    const events = this.scene.operations.flatMap((way) => (way.returned ? [] : (way.path.at(-1) ?? [])));
    const alive = events.filter(({ kind }) => kind !== "request-lost" && kind !== "reply-lost");
    return Math.max(this.actedAt, ...alive.map(({ at }) => at));
  }
}
