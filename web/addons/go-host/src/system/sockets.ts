// The sockets between the processes of one computer. Nothing is lost or reordered, but each message takes a short
// random time. A process learns what happens on a connection by the events "data" and "close", whose next field is the
// connection's name.

import type { EventQueue, Rng } from "./event-queue.js";
import type { Field } from "./fields.js";

export interface Receiver {
  send(...event: readonly Field[]): void;
}

/** One end of a connection. */
interface End<Owner> {
  readonly process: Owner;
  /** When the last event that was sent to this end arrives. */
  arrival: number;
}

export interface Connection<Owner> {
  readonly client: End<Owner>;
  readonly server: End<Owner>;
}

/** The least and the most microseconds that a message takes. */
const LATENCY = [50, 400] as const;

export class Sockets<Owner extends Receiver> {
  /** The process that listens at each address. */
  readonly listeners = new Map<string, Owner>();
  readonly connections = new Map<string, Connection<Owner>>();
  readonly #events: EventQueue;
  readonly #rng: Rng;
  readonly #latency: readonly [number, number];

  constructor(events: EventQueue, rng: Rng, latency: readonly [number, number] = LATENCY) {
    this.#events = events;
    this.#rng = rng;
    this.#latency = latency;
  }

  /**
   * Opens the connection `name`, and tells the listener by the event `announcement`. Returns false if no process
   * listens at the address.
   */
  dial(process: Owner, name: string, address: string, announcement: readonly Field[]): boolean {
    const listener = this.listeners.get(address);
    if (listener === undefined) return false;
    const server = { process: listener, arrival: 0 };
    this.connections.set(name, { client: { process, arrival: 0 }, server });
    this.#carry(server, announcement);
    return true;
  }

  /** Carries data to the other end of a connection, unless that is closed. `delay` is added to its time. */
  write(process: Owner, name: string, data: readonly Field[], delay = 0): void {
    const connection = this.connections.get(name);
    if (connection) this.#carry(peerOf(process, connection), ["data", name, ...data], delay);
  }

  close(process: Owner, name: string): void {
    const connection = this.connections.get(name);
    if (connection === undefined) return;
    this.connections.delete(name);
    this.#carry(peerOf(process, connection), ["close", name]);
  }

  /** Closes the sockets and the connections of a process that has ended. */
  leave(process: Owner): void {
    for (const [address, listener] of this.listeners) if (listener === process) this.listeners.delete(address);
    for (const [name, { client, server }] of this.connections)
      if (client.process === process || server.process === process) this.close(process, name);
  }

  /** Sends an event to one end, to arrive after all that was sent to it before. */
  #carry(to: End<Owner>, event: readonly Field[], delay = 0): void {
    to.arrival = Math.max(to.arrival, this.#events.now + delay + this.#rng.between(...this.#latency));
    this.#events.at(to.arrival, () => to.process.send(...event));
  }
}

const peerOf = <Owner>(process: Owner, { client, server }: Connection<Owner>): End<Owner> =>
  process === client.process ? server : client;
