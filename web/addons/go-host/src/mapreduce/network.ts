// The sockets of a job. Go's own sockets work only within a process. So when the user's code listens in one process,
// our file listens at the same address in all others, and the bytes of each connection pass through here. They are also
// decoded as calls of net/rpc.

import { type EventQueue, MILLISECOND, type Rng } from "../system/event-queue.js";
import { type Connection, Sockets } from "../system/sockets.js";
import { RpcStream } from "./gob.js";
import type { JobProcess } from "./process.js";

/** A call through net/rpc. */
export interface Call {
  readonly caller: JobProcess;
  readonly method: string;
  readonly args: string;
  readonly at: number;
  reply: string | null;
}

/** What is known of the traffic on a connection. */
interface RpcStreams {
  readonly requests: RpcStream;
  readonly replies: RpcStream;
  /** The calls without a reply, by their sequence number. */
  readonly calls: Map<number, Call>;
}

/**
 * A worker that asks for work without a pause would make a thousand calls in each virtual second. After this many equal
 * calls with equal replies in quick succession, each further one is delayed by `POLL_DELAY`.
 */
const FREE_POLLS = 10;
const POLL_DELAY = 100 * MILLISECOND;

export class Network {
  readonly #sockets: Sockets<JobProcess>;
  /** The kind of each socket on which the user's code listens, by address. */
  readonly #kinds = new Map<string, string>();
  readonly #streams = new WeakMap<Connection<JobProcess>, RpcStreams>();
  readonly #processes = new Set<JobProcess>();
  /** Each process's last answered call, and how often it has been repeated in quick succession. */
  readonly #polls = new Map<JobProcess, { readonly text: string; readonly at: number; readonly repeats: number }>();
  readonly #events: EventQueue;
  readonly #onCall: (call: Call) => void;

  /** `onCall` hears of each call when it is made, and again when it is answered. */
  constructor(events: EventQueue, rng: Rng, onCall: (call: Call) => void) {
    this.#events = events;
    this.#sockets = new Sockets(events, rng);
    this.#onCall = onCall;
  }

  get unanswered(): Call[] {
    return [...this.#sockets.connections.values()].flatMap((open) => [...this.#streamsOn(open).calls.values()]);
  }

  /** Returns true if the user's code is known to listen at an address. */
  isOpen(address: string): boolean {
    return this.#kinds.has(address);
  }

  /** Lets a new process reach the sockets that exist. */
  join(process: JobProcess): void {
    this.#processes.add(process);
    for (const [address, kind] of this.#kinds) process.send("listen", kind, address);
  }

  /** Closes the sockets and the connections of a process that has ended. */
  leave(process: JobProcess): void {
    this.#processes.delete(process);
    for (const [address, owner] of this.#sockets.listeners) if (owner === process) this.withdraw(address);
    this.#sockets.leave(process);
  }

  /** Lets all processes reach a socket. `kind` is "unix" or "tcp". */
  publish(owner: JobProcess, kind: string, address: string): void {
    this.#sockets.listeners.set(address, owner);
    this.#kinds.set(address, kind);
    for (const process of this.#processes) if (process !== owner) process.send("listen", kind, address);
  }

  /** Makes further dials of an address fail. */
  withdraw(address: string): void {
    this.#sockets.listeners.delete(address);
    if (this.#kinds.delete(address)) for (const process of this.#processes) process.send("unlisten", address);
  }

  /** Opens the connection `name`, which the user's code in `process` has dialed. */
  dial(process: JobProcess, name: string, address: string): void {
    const announcement = ["dial", name, this.#kinds.get(address) ?? "", address];
    if (!this.#sockets.dial(process, name, address, announcement)) process.send("close", name);
  }

  /** Whether `process` is the one that has dialed the connection. */
  isClient(process: JobProcess, name: string): boolean {
    return this.#sockets.connections.get(name)?.client.process === process;
  }

  /** Carries bytes from `process` to the other end of a connection. */
  write(process: JobProcess, name: string, bytes: Uint8Array): void {
    const connection = this.#sockets.connections.get(name);
    if (connection === undefined) return;
    const { requests, replies, calls } = this.#streamsOn(connection);
    let delay = 0;
    if (process === connection.client.process)
      for (const { method, sequence, text } of requests.add(bytes)) {
        const call = { caller: process, method, args: text, at: this.#events.now, reply: null };
        calls.set(sequence, call);
        this.#onCall(call);
      }
    else
      for (const { sequence, text } of replies.add(bytes)) {
        const call = calls.get(sequence);
        if (call === undefined) continue;
        calls.delete(sequence);
        call.reply = text;
        this.#onCall(call);
        delay = this.#delayOf(call);
      }
    this.#sockets.write(process, name, [bytes], delay);
  }

  /** Closes a connection from the side of `process`. */
  close(process: JobProcess, name: string): void {
    this.#sockets.close(process, name);
  }

  #streamsOn(connection: Connection<JobProcess>): RpcStreams {
    const streams = this.#streams.get(connection) ?? {
      requests: new RpcStream(),
      replies: new RpcStream(),
      calls: new Map(),
    };
    this.#streams.set(connection, streams);
    return streams;
  }

  /** Counts an answered call, and returns by how much its reply is delayed. See `FREE_POLLS`. */
  #delayOf({ caller, method, args, reply }: Call): number {
    const text = `${method} ${args} ${reply}`;
    const at = this.#events.now;
    const last = this.#polls.get(caller);
    const repeats = last?.text === text && at - last.at < 1.5 * POLL_DELAY ? last.repeats + 1 : 0;
    this.#polls.set(caller, { text, at, repeats });
    return repeats >= FREE_POLLS ? POLL_DELAY : 0;
  }
}
