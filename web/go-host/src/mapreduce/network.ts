// The sockets of a job. Go's own sockets work only within a process. So when the user's code listens in one process, our file listens at the
// same address in all others, and the bytes of each connection pass through here. As on one computer, nothing is lost or reordered.

import { type EventQueue, MILLISECOND, type Rng } from "../system/event-queue.js";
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

/** One end of a connection. */
interface End {
  readonly process: JobProcess;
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
  readonly sockets = new Map<string, { readonly kind: string; readonly owner: JobProcess }>();
  readonly #connections = new Map<string, Connection>();
  readonly #processes = new Set<JobProcess>();
  /** Each process's last answered call, and how often it has been repeated in quick succession. */
  readonly #polls = new Map<JobProcess, { readonly text: string; readonly at: number; readonly repeats: number }>();
  readonly #events: EventQueue;
  readonly #rng: Rng;
  readonly #onCall: (call: Call) => void;

  /** `onCall` hears of each call when it is made, and again when it is answered. */
  constructor(events: EventQueue, rng: Rng, onCall: (call: Call) => void) {
    this.#events = events;
    this.#rng = rng;
    this.#onCall = onCall;
  }

  get unanswered(): Call[] {
    return [...this.#connections.values()].flatMap(({ calls }) => [...calls.values()]);
  }

  /** Lets a new process reach the sockets that exist. */
  join(process: JobProcess): void {
    this.#processes.add(process);
    for (const [address, { kind }] of this.sockets) process.send("listen", kind, address);
  }

  /** Closes the sockets and the connections of a process that has ended. */
  leave(process: JobProcess): void {
    this.#processes.delete(process);
    for (const [address, { owner }] of this.sockets) if (owner === process) this.withdraw(address);
    for (const [name, { client, server }] of this.#connections)
      if (client.process === process || server.process === process) this.close(process, name);
  }

  /** Lets all processes reach a socket. `kind` is "unix" or "tcp". */
  publish(owner: JobProcess, kind: string, address: string): void {
    this.sockets.set(address, { kind, owner });
    for (const process of this.#processes) if (process !== owner) process.send("listen", kind, address);
  }

  /** Makes further dials of an address fail. */
  withdraw(address: string): void {
    if (this.sockets.delete(address)) for (const process of this.#processes) process.send("unlisten", address);
  }

  /** Opens the connection `name`, which the user's code in `process` has dialed. */
  dial(process: JobProcess, name: string, address: string): void {
    const socket = this.sockets.get(address);
    if (socket === undefined) {
      process.send("close", name);
      return;
    }
    const end = (process: JobProcess): End => ({ process, stream: new RpcStream(), arrival: 0 });
    const server = end(socket.owner);
    this.#connections.set(name, { client: end(process), server, calls: new Map() });
    this.#carry(server, 0, ["dial", name, socket.kind, address]);
  }

  /** Whether `process` is the one that has dialed the connection. */
  isClient(process: JobProcess, name: string): boolean {
    return this.#connections.get(name)?.client.process === process;
  }

  /** Carries bytes from `process` to the other end of a connection. */
  write(process: JobProcess, name: string, bytes: Uint8Array): void {
    const connection = this.#connections.get(name);
    if (connection === undefined) return;
    const { client, server, calls } = connection;
    let delay = 0;
    if (process === client.process)
      for (const { method, sequence, text } of client.stream.add(bytes)) {
        const call = { caller: process, method, args: text, at: this.#events.now, reply: null };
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
    this.#carry(process === client.process ? server : client, delay, ["data", name, bytes]);
  }

  /** Closes a connection from the side of `process`. */
  close(process: JobProcess, name: string): void {
    const connection = this.#connections.get(name);
    if (connection === undefined) return;
    this.#connections.delete(name);
    this.#carry(process === connection.client.process ? connection.server : connection.client, 0, ["close", name]);
  }

  /** Counts an answered call, and returns by how much its reply is delayed. See `FREE_POLLS`. */
  #delayOf({ caller, method, args, reply }: Call): number {
    const [text, at] = [`${method} ${args} ${reply}`, this.#events.now];
    const last = this.#polls.get(caller);
    const repeats = last?.text === text && at - last.at < 1.5 * POLL_DELAY ? last.repeats + 1 : 0;
    this.#polls.set(caller, { text, at, repeats });
    return repeats >= FREE_POLLS ? POLL_DELAY : 0;
  }

  /** Sends an event to one end, to arrive after all that was sent to it before. */
  #carry(to: End, delay: number, event: readonly (string | Uint8Array)[]): void {
    to.arrival = Math.max(to.arrival, this.#events.now + delay + this.#rng.between(50, 400));
    this.#events.at(to.arrival, () => to.process.send(...event));
  }
}
