// Runs of the key/value service, made by the engine in Node. A test opens one by a link, paused at the moment that
// matters.

import init, {
  type Action,
  type Config,
  type Frame,
  type NodeId,
  Playground,
} from "@splitbrain/shared/internal/engine.js";
import { encoded } from "./code.js";

await init();

const BUDGET_MS = 30_000;
const MAX_STEPS = 100_000;

export class ServiceRun {
  readonly #run: Playground;
  readonly #place: string;
  readonly clients: NodeId[];

  /** Starts three servers and two clients, unless `config` says otherwise, and waits for a leader. */
  constructor(config: Partial<Config> = {}, place: "kv" | "raft" = "kv") {
    this.#place = place;
    this.#run = Playground.open({ servers: 3, clients: 2, workers: 0, seed: 1, ...config });
    this.clients = this.frame.nodes.filter(({ kind }) => kind === "client").map(({ id }) => id);
    this.until(({ leader }) => leader !== null).wait(50);
  }

  get frame(): Frame {
    return this.#run.frame();
  }

  get leader(): NodeId {
    return this.frame.leader as NodeId;
  }

  get follower(): NodeId {
    return this.leader === 0 ? 1 : 0;
  }

  act(...actions: Action[]): this {
    for (const action of actions) this.#run.act(action);
    return this;
  }

  wait(ms: number): this {
    this.#run.runUntil(this.frame.moment.at + ms * 1000, BUDGET_MS);
    return this;
  }

  until(holds: (frame: Frame) => boolean): this {
    for (let steps = 0; !holds(this.frame); steps++) {
      if (steps > MAX_STEPS) throw new Error(`The run never came to ${holds}`);
      this.#run.step();
    }
    return this;
  }

  /** Lets the client number `position` put a key, and waits for the answer. */
  put(key: string, value: string, position = 0): this {
    return this.act({ do: "put", client: this.clients[position] as NodeId, key, value }).answered(position);
  }

  answered(position = 0): this {
    return this.until(({ nodes }) => !nodes[this.clients[position] as NodeId]?.client?.pending);
  }

  /**
   * Lets C1 append "b" to x. The leader's answer is dropped and the leader is cut off, so the next leader logs the
   * retry again.
   */
  loseReply(): this {
    const answerIn = ({ flights }: Frame) => flights.find(({ kind, letter }) => kind === "answer" && letter === "+");
    this.act({ do: "append", client: this.clients[0] as NodeId, key: "x", value: "b" }).until(
      (frame) => !!answerIn(frame),
    );
    return this.act(
      { do: "flight", flight: answerIn(this.frame)?.id ?? 0, fate: "drop" },
      { do: "isolate", node: this.leader },
    );
  }

  /** Returns the fragment of a link to this moment, in the run's place and the view Service. */
  async link(): Promise<string> {
    return `#run=${await encoded(this.#run.script())}&place=${this.#place}&view=service`;
  }
}
