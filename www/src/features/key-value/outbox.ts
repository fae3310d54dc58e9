// Sends the console's operations in order. Where keys have versions, a write that names none becomes a get, and then a put at the version
// that was read, as in any client of such a service.

import type { Action, Moment, Node, NodeId } from "splitbrain";
import type { Operation } from "../../model/console-command.js";
import { nodeOf, type View } from "../../model/view.js";

/** What the outbox needs of a `Connection`. */
interface Run {
  readonly view: Pick<View, "opened" | "config" | "frame" | "operations"> | null;
  readonly recorded: string | null;
  act(action: Action): Promise<void>;
  say?(text: string): void;
}

interface Sent {
  readonly sender: Node | undefined;
  readonly moment: Moment;
  readonly opened: number;
}

interface Unsent {
  readonly client: NodeId;
  readonly operation: Operation;
  /** Set once the get for its version has been sent. */
  read?: Sent | null;
}

export class Outbox {
  unsent: readonly Unsent[] = [];
  /** The last sender as it was then, and the position of the run. The frame does not show the queue of a sharded service's user. */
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
    this.#flushed = this.#flushed.then(async () => {
      for (const one of this.unsent) {
        if (one !== this.unsent.find(({ client }) => client === one.client) || (await this.#advance(one))) continue;
        // The client's later operations may depend on this one.
        this.unsent = this.unsent.filter(({ client }) => client !== one.client);
        if (one.read)
          this.run.say?.(`The write to “${one.operation.key}” was not sent, nor were the client's later commands.`);
        return false;
      }
      return true;
    });
    return this.#flushed;
  }

  /** Returns false if the operation can never be sent. */
  async #advance(one: Unsent): Promise<boolean> {
    const { view } = this.run;
    const { client, operation, read } = one;
    const { key } = operation;
    if (!view || nodeOf(view.frame, client)?.status === "down") return false;
    let ready = operation;
    if (read) {
      if (read.opened !== view.opened || read.moment.branch !== view.frame.moment.branch) return false;
      if (read.sender?.incarnation !== nodeOf(view.frame, client)?.incarnation) return false;
      const answer = view.operations
        .filter((way) => way.client === client && way.called.step >= read.moment.step && (way.key ?? key) === key)
        .find(({ asked, returned }) => asked && (returned?.kind === "value" || returned?.kind === "missing"))?.returned;
      if (!answer) return true;
      ready = { do: "put-at", key, value: "value" in operation ? operation.value : "", version: answer.version ?? 0 };
    } else if (view.config.service === "versions" && (operation.do === "put" || operation.do === "delete")) {
      const isSent = await this.#act(client, { do: "get", key });
      one.read = this.lastSent;
      return isSent;
    }
    const isSent = await this.#act(client, ready);
    this.unsent = this.unsent.filter((other) => other !== one);
    return isSent;
  }

  async #act(client: NodeId, operation: Operation): Promise<boolean> {
    const before = this.run.recorded;
    await this.run.act({ ...operation, client }).catch(() => {});
    const { view, recorded } = this.run;
    if (!view || recorded === before) return false;
    this.lastSent = { sender: nodeOf(view.frame, client), moment: view.frame.moment, opened: view.opened };
    return true;
  }
}
