// The sockets of a job. Go's own sockets work only within a process. So when the user's code listens in one process, our file listens at the
// same address in all others, and the bytes of each connection pass through here. As on one computer, nothing is lost or reordered.

import { type Agenda, type Chance, MILLISECOND } from "./event-queue.js";
import { RpcStream } from "./gob.js";
import type { Member } from "./process.js";

/** A call through net/rpc. */
export interface Call {
  readonly caller: Member;
  readonly method: string;
  readonly args: string;
  readonly at: number;
  reply: string | null;
}

/** One end of a connection. */
interface End {
  readonly member: Member;
  /** What this end has sent. */
  readonly stream: RpcStream;
  /** When the last thing that was sent to this end arrives. */
  arrival: number;
}

interface Connection {
  readonly client: End;
  readonly server: End;
  /** The calls without a reply, by their sequence number. */
  readonly calls: Map<number, Call>;
}

/**
 * A worker that asks for work without a pause would make a thousand calls in each virtual second. After this many equal calls with equal
 * replies in quick succession, each further one is delayed by `POLL_DELAY`.
 */
const FREE_POLLS = 10;
const POLL_DELAY = 100 * MILLISECOND;

export class Network {
  /** The sockets on which the user's code listens, by address. */
  readonly sockets = new Map<string, { readonly kind: string; readonly owner: Member }>();
  readonly #connections = new Map<string, Connection>();
  readonly #members = new Set<Member>();
  /** Each member's last answered call, and how often it has been repeated in quick succession. */
  readonly #polls = new Map<Member, { readonly text: string; readonly at: number; readonly repeats: number }>();
  readonly #agenda: Agenda;
  readonly #chance: Chance;
  readonly #onCall: (call: Call) => void;

  /** `onCall` hears of each call when it is made, and again when it is answered. */
  constructor(agenda: Agenda, chance: Chance, onCall: (call: Call) => void) {
    this.#agenda = agenda;
    this.#chance = chance;
    this.#onCall = onCall;
  }

  get unanswered(): Call[] {
    return [...this.#connections.values()].flatMap(({ calls }) => [...calls.values()]);
  }

  /** Lets a new process reach the sockets that exist. */
  join(member: Member): void {
    this.#members.add(member);
    for (const [address, { kind }] of this.sockets) member.send("listen", kind, address);
  }

  /** Closes the sockets and the connections of a process that has ended. */
  leave(member: Member): void {
    this.#members.delete(member);
    for (const [address, { owner }] of this.sockets) if (owner === member) this.withdraw(address);
    for (const [name, { client, server }] of this.#connections)
      if (client.member === member || server.member === member) this.close(member, name);
  }

  /** Lets all processes reach a socket. `kind` is "unix" or "tcp". */
  publish(owner: Member, kind: string, address: string): void {
    this.sockets.set(address, { kind, owner });
    for (const member of this.#members) if (member !== owner) member.send("listen", kind, address);
  }

  /** Makes further dials of an address fail. */
  withdraw(address: string): void {
    if (this.sockets.delete(address)) for (const member of this.#members) member.send("unlisten", address);
  }

  /** Opens the connection `name`, which the user's code in `member` has dialed. */
  dial(member: Member, name: string, address: string): void {
    const socket = this.sockets.get(address);
    if (socket === undefined) {
      member.send("close", name);
      return;
    }
    const end = (member: Member): End => ({ member, stream: new RpcStream(), arrival: 0 });
    const server = end(socket.owner);
    this.#connections.set(name, { client: end(member), server, calls: new Map() });
    this.#carry(server, 0, ["dial", name, socket.kind, address]);
  }

  /** Whether `member` is the one that has dialed the connection. */
  isClient(member: Member, name: string): boolean {
    return this.#connections.get(name)?.client.member === member;
  }

  /** Carries bytes from `member` to the other end of a connection. */
  write(member: Member, name: string, bytes: Uint8Array): void {
    const connection = this.#connections.get(name);
    if (connection === undefined) return;
    const { client, server, calls } = connection;
    let delay = 0;
    if (member === client.member)
      for (const { method, sequence, text } of client.stream.add(bytes)) {
        const call = { caller: member, method, args: text, at: this.#agenda.now, reply: null };
        calls.set(sequence, call);
        this.#onCall(call);
      }
    else
      for (const { sequence, text } of server.stream.add(bytes)) {
        const call = calls.get(sequence);
        if (call === undefined) continue;
        calls.delete(sequence);
        call.reply = text;
        this.#onCall(call);
        delay = this.#delayOf(call);
      }
    this.#carry(member === client.member ? server : client, delay, ["data", name, bytes]);
  }

  /** Closes a connection from the side of `member`. */
  close(member: Member, name: string): void {
    const connection = this.#connections.get(name);
    if (connection === undefined) return;
    this.#connections.delete(name);
    this.#carry(member === connection.client.member ? connection.server : connection.client, 0, ["close", name]);
  }

  /** Counts an answered call, and returns by how much its reply is delayed. See `FREE_POLLS`. */
  #delayOf({ caller, method, args, reply }: Call): number {
    const [text, at] = [`${method} ${args} ${reply}`, this.#agenda.now];
    const last = this.#polls.get(caller);
    const repeats = last?.text === text && at - last.at < 1.5 * POLL_DELAY ? last.repeats + 1 : 0;
    this.#polls.set(caller, { text, at, repeats });
    return repeats >= FREE_POLLS ? POLL_DELAY : 0;
  }

  /** Sends an event to one end, to arrive after all that was sent to it before. */
  #carry(to: End, delay: number, event: readonly (string | Uint8Array)[]): void {
    to.arrival = Math.max(to.arrival, this.#agenda.now + delay + this.#chance.between(50, 400));
    this.#agenda.at(to.arrival, () => to.member.send(...event));
  }
}
