// Sends the console's operations in order. Within a line or a pasted block, an operation waits until the one before it
// is answered, whichever client sent that. Where keys have versions, a write that names none becomes a get, and then a
// put at the version that was read, as in any client of such a service.

import { count, cut } from "@splitbrain/shared/format.js";
import type { Action, Moment, Node, NodeId } from "@splitbrain/shared/internal/engine.js";
import type { Operation } from "../../model/console-command.js";
import { nodeOf, type View } from "../../model/view.js";

type RunView = Pick<View, "opened" | "config" | "frame" | "operations">;

/** What the outbox needs of a `Connection`. */
interface Run {
  readonly view: RunView | null;
  act(action: Action): Promise<boolean>;
  remark?(text: string): void;
}

/** The state of a client and of the run, just after the client got an operation. */
interface Sent {
  readonly sender: Node | undefined;
  readonly moment: Moment;
  readonly opened: number;
}

interface Request {
  readonly client: NodeId;
  readonly operation: Operation;
}

interface Command extends Request {
  /** The command before it in its line or block. */
  readonly previous?: Command;
  /** The get that reads the version for this write, once it has been sent. */
  read?: Sent | null;
  /** Set once its client has the operation. */
  sent?: Sent | null;
}

export class Outbox {
  unsent: readonly Command[] = [];
  /**
   * The state after the last operation that was sent. The console needs it, because the frame does not show the queue
   * of a sharded service's user.
   */
  lastSent: Sent | null = null;
  #flushed = Promise.resolve(true);

  constructor(private readonly run: Run) {}

  /** Sends the requests of one line or block. Returns false if the run refused an operation. A notice then says why. */
  send(requests: readonly Request[]): Promise<boolean> {
    const commands: Command[] = [];
    for (const request of requests) commands.push({ ...request, previous: commands.at(-1) });
    this.unsent = [...this.unsent, ...commands];
    return this.flush();
  }

  /** Sends all that no longer waits for a version or for another client. Call it when the run has moved on. */
  flush(): Promise<boolean> {
    this.#flushed = this.#flushed.then(() => this.#sendReady());
    return this.#flushed;
  }

  /** Advances the oldest command of each client, if it is next in its line. Returns false at the first one that can never be sent. */
  async #sendReady(): Promise<boolean> {
    for (const one of this.unsent) {
      const oldest = this.unsent.find(({ client }) => client === one.client);
      if (one !== oldest || (one.previous && !one.previous.sent)) continue;

      const canBeSent = await this.#advance(one);
      if (!canBeSent) {
        this.#giveUp(one);
        return false;
      }
    }
    return true;
  }

  /** Drops a command, and those that may depend on it: the later ones of its client, and the rest of their lines. */
  #giveUp(first: Command): void {
    const dropped = new Set<Command>();
    for (const one of this.unsent) {
      if (one.client === first.client || (one.previous && dropped.has(one.previous))) dropped.add(one);
    }
    this.unsent = this.unsent.filter((one) => !dropped.has(one));

    // A line of which nothing was sent goes back into the prompt.
    if (!first.read && !first.previous) return;
    const { operation } = first;
    const rest = dropped.size > 1 ? ` and ${count(dropped.size - 1, "later command")} were` : " was";
    this.run.remark?.(`“${operation.do} ${cut(operation.key, 24)}”${rest} not sent.`);
  }

  /** Sends an operation, or the get that must come before it. Returns false if the operation can never be sent. */
  async #advance(one: Command): Promise<boolean> {
    const { view } = this.run;
    const { client, operation, previous, read } = one;
    const { key } = operation;
    if (!view || nodeOf(view.frame, client)?.status === "down") return false;

    if (read) {
      if (isLost(read, client, view)) return false;
      const answer = answerTo(read, client, key, view);
      if (!answer) return true;

      const value = "value" in operation ? operation.value : "";
      return this.#finish(one, { do: "put-at", key, value, version: answer.version ?? 0 });
    }

    // A client keeps its own operations in order.
    if (previous?.sent && previous.client !== client) {
      if (isLost(previous.sent, previous.client, view)) return false;
      if (!hasFinished(previous.sent, previous.client, view)) return true;
    }

    const needsVersion = view.config.service === "versions" && (operation.do === "put" || operation.do === "delete");
    if (!needsVersion) return this.#finish(one, operation);

    const isSent = await this.#act(client, { do: "get", key });
    if (isSent) one.read = this.lastSent;
    return isSent;
  }

  /** Sends the final form of an operation, and takes the operation out of the outbox. */
  async #finish(one: Command, operation: Operation): Promise<boolean> {
    if (!(await this.#act(one.client, operation))) return false;
    one.sent = this.lastSent;
    this.unsent = this.unsent.filter((other) => other !== one);
    return true;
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

/** Returns true if an operation will never be answered: another run or branch is shown, or its client has crashed. */
function isLost(sent: Sent, client: NodeId, { opened, frame }: RunView): boolean {
  if (sent.opened !== opened || sent.moment.branch !== frame.moment.branch) return true;
  const node = nodeOf(frame, client);
  const isRewound = frame.moment.step < sent.moment.step;
  return !isRewound && (node?.status === "down" || node?.incarnation !== sent.sender?.incarnation);
}

/** Returns true if a client has the answers to all that it was asked for, up to the operation `sent` at least. */
function hasFinished(sent: Sent, id: NodeId, { frame, operations }: RunView): boolean {
  // The frame has no such state for a user of a sharded service.
  const client = nodeOf(frame, id)?.client;
  if (frame.moment.step < sent.moment.step || client?.queued) return false;
  if (client && !client.pending) return true;
  if (client && !client.load) return false;

  // A client under load is rarely idle.
  const newest = operations.find((operation) => operation.client === id && operation.asked);
  return Boolean(newest?.returned && newest.called.step >= sent.moment.step);
}

/** Returns the answer to a client's get of `key`; undefined while it has none. */
function answerTo(read: Sent, client: NodeId, key: string, { operations }: RunView) {
  const since = operations.filter(
    (operation) => operation.client === client && operation.called.step >= read.moment.step,
  );
  const ofKey = since.filter((operation) => (operation.key ?? key) === key);
  const get = ofKey.find(
    ({ asked, returned }) => asked && (returned?.kind === "value" || returned?.kind === "missing"),
  );
  return get?.returned;
}
