// Sends the console's operations in order. Where keys have versions, a write that names none becomes a get, and then a
// put at the version that was read, as in any client of such a service.

import type { Action, Moment, Node, NodeId } from "splitbrain";
import type { Operation } from "../../model/console-command.js";
import { nodeOf, type View } from "../../model/view.js";

type RunView = Pick<View, "opened" | "config" | "frame" | "operations">;

/** What the outbox needs of a `Connection`. */
interface Run {
  readonly view: RunView | null;
  act(action: Action): Promise<boolean>;
  say?(text: string): void;
}

/** The state of a client and of the run, just after the client got an operation. */
interface Sent {
  readonly sender: Node | undefined;
  readonly moment: Moment;
  readonly opened: number;
}

interface Unsent {
  readonly client: NodeId;
  readonly operation: Operation;
  /** The get that reads the version for this write, once it has been sent. */
  read?: Sent | null;
}

export class Outbox {
  unsent: readonly Unsent[] = [];
  /**
   * The state after the last operation that was sent. The console needs it, because the frame does not show the queue
   * of a sharded service's user.
   */
  lastSent: Sent | null = null;
  #flushed = Promise.resolve(true);

  constructor(private readonly run: Run) {}

  /** Returns false if the run refused an operation. A notice then says why. */
  send(requests: readonly Unsent[]): Promise<boolean> {
    this.unsent = [...this.unsent, ...requests];
    return this.flush();
  }

  /** Sends all that no longer waits for a version. Call it when the run has moved on. */
  flush(): Promise<boolean> {
    this.#flushed = this.#flushed.then(() => this.#sendReady());
    return this.#flushed;
  }

  /** Advances the oldest operation of each client. Returns false at the first one that can never be sent. */
  async #sendReady(): Promise<boolean> {
    for (const one of this.unsent) {
      const oldest = this.unsent.find(({ client }) => client === one.client);
      if (one !== oldest) continue;

      const canBeSent = await this.#advance(one);
      if (!canBeSent) {
        this.#giveUp(one);
        return false;
      }
    }
    return true;
  }

  /** Drops an operation, and the later ones of its client, which may depend on it. */
  #giveUp({ client, operation, read }: Unsent): void {
    this.unsent = this.unsent.filter((other) => other.client !== client);
    if (read) this.run.say?.(`The write to “${operation.key}” was not sent, nor were the client's later commands.`);
  }

  /** Sends an operation, or the get that must come before it. Returns false if the operation can never be sent. */
  async #advance(one: Unsent): Promise<boolean> {
    const { view } = this.run;
    const { client, operation, read } = one;
    const { key } = operation;
    if (!view || nodeOf(view.frame, client)?.status === "down") return false;

    if (read) {
      if (isLost(read, client, view)) return false;
      const answer = answerTo(read, client, key, view);
      if (!answer) return true;

      const value = "value" in operation ? operation.value : "";
      return this.#finish(one, { do: "put-at", key, value, version: answer.version ?? 0 });
    }

    const needsVersion = view.config.service === "versions" && (operation.do === "put" || operation.do === "delete");
    if (!needsVersion) return this.#finish(one, operation);

    const isSent = await this.#act(client, { do: "get", key });
    one.read = this.lastSent;
    return isSent;
  }

  /** Sends the final form of an operation, and takes the operation out of the outbox. */
  async #finish(one: Unsent, operation: Operation): Promise<boolean> {
    const isSent = await this.#act(one.client, operation);
    this.unsent = this.unsent.filter((other) => other !== one);
    return isSent;
  }

  /**
   * Gives an operation to a client. Returns false if the engine or a lesson's task refused it. A notice then says why.
   */
  async #act(client: NodeId, operation: Operation): Promise<boolean> {
    const isApplied = await this.run.act({ ...operation, client }).catch(() => false);
    const { view } = this.run;
    if (!isApplied || !view) return false;

    this.lastSent = { sender: nodeOf(view.frame, client), moment: view.frame.moment, opened: view.opened };
    return true;
  }
}

/** Returns true if a get will never be answered: another run or branch is shown, or its client has restarted. */
function isLost(read: Sent, client: NodeId, { opened, frame }: RunView): boolean {
  const isElsewhere = read.opened !== opened || read.moment.branch !== frame.moment.branch;
  return isElsewhere || read.sender?.incarnation !== nodeOf(frame, client)?.incarnation;
}

/** Returns the answer to a client's get of `key`; undefined while it has none. */
function answerTo(read: Sent, client: NodeId, key: string, { operations }: RunView) {
  const since = operations.filter((way) => way.client === client && way.called.step >= read.moment.step);
  const ofKey = since.filter((way) => (way.key ?? key) === key);
  const get = ofKey.find(
    ({ asked, returned }) => asked && (returned?.kind === "value" || returned?.kind === "missing"),
  );
  return get?.returned;
}
