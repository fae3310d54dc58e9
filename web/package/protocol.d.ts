// The API of protocols that are written in JavaScript. The page's editor reads this file for completion and help.
// protocol-all.d.ts has the rest of the API.

/** The name of a node, such as `"N1"`. */
type NodeName = string;
/** A request of the client, such as `"r1"`. Keep it for a later `answer`. It stays the same when the client asks another node. */
type RequestName = string;

/** A request that the client has made. */
interface Asked {
  /** Its name, as its handler gets it: `"r1"`. */
  request: RequestName;
  /** The node that was asked first. */
  node: NodeName;
  /** What was asked for. */
  name: string;
  /** The value that came with it. */
  value: any;
  /** Whether an answer has reached the client. */
  answered: boolean;
  /** The first answer; null until it has come. */
  answer: any;
  /** The node that answered; null until then. */
  by: NodeName | null;
  /** The milliseconds until the answer came; null until then. */
  waited: number | null;
  /** Its position in the order of all requests and answers. `a.ended < b.began` means that a was answered before b was asked. */
  began: number;
  /** The position of its answer in that order; Infinity until it has come. */
  ended: number;
}

interface SplitbrainAt {
  /** The nodes that have this handler: a name, a role, or a list of them. Other nodes may have another one of the same name. */
  at?: string | readonly string[];
}

interface SplitbrainRetry {
  /** `false`: the client asks only once. Without an answer, the outcome stays unknown. */
  retry?: boolean;
}

/** State that survives a crash. What a handler changes here is on the disk before any of its messages leaves. */
declare function disk<State extends object>(initial: State): State;
/** State that is lost in a crash: the node restarts with these values. */
declare function memory<State extends object>(initial: State): State;

/** Sets the handler that runs when a node starts, and again after every crash. */
declare function start(handler: () => void, options?: SplitbrainAt): void;
/** Sets the handler for messages of this name. */
declare function on(name: string, handler: (body: any, from: NodeName) => void, options?: SplitbrainAt): void;
/** Sets the handler that runs when this timer expires. `after` starts the timer. */
declare function timer(name: string, handler: () => void, options?: SplitbrainAt): void;
/** Sets the handler for the client's requests of this name. Without an answer within a second, the client asks the next node. */
declare function ask(name: string, handler: (value: any, request: RequestName) => void, options?: SplitbrainAt): void;
/** Plans a request: after so many milliseconds the client asks this node. Write it outside of all handlers. A search may move it, or leave it out. */
declare function client(at: number, node: NodeName, name: string, value?: unknown, options?: SplitbrainRetry): void;
/** The label under each node, and a whole number, or true or false, that gives the node its colour. */
declare function show(label: () => unknown, colour?: () => number | boolean): void;

/** The names of all nodes, in order. */
declare const nodes: readonly NodeName[];
/** The smallest number of nodes that are more than half of them. */
declare const majority: number;
/** The name of this node. */
declare const me: NodeName;
/** The names of all other nodes. */
declare const others: readonly NodeName[];

/** Sends a message to a node, or to each node of an array. It may be lost, delayed or duplicated, even one that a node sends to itself. */
declare function send(to: NodeName | readonly NodeName[], name: string, body?: unknown): void;
/** Sends a message to the node whose message is being handled. */
declare function reply(name: string, body?: unknown): void;
/** Answers a request, now or later, from any node. */
declare function answer(request: RequestName, value?: unknown): void;
/** Starts a timer, or starts it again: in so many milliseconds, or at a random time between two such numbers. A crash stops all timers. */
declare function after(delay: number | readonly number[], timer: string): void;
/** Stops a timer. */
declare function stop(timer: string): void;
/** A whole number from 0 to `below` - 1. The run's seed decides which. */
declare function random(below: number): number;
/** The milliseconds on this node's clock, which may drift. In a property, outside of `everywhere`: true time. */
declare function now(): number;
/** Shows a note beside the step. In a property, it explains the violation. `console.log` does the same. */
declare function note(...parts: unknown[]): void;
/** A deep copy of an array or an object. Two fields of a state must not hold the same one. */
declare function structuredClone<Value>(value: Value): Value;

/** Declares an invariant: it must be true after every step. */
declare function always(name: string, holds: () => boolean): void;
/** Declares a liveness property: it must be true ten seconds after the last fault and the last request. */
declare function eventually(name: string, holds: () => boolean): void;
/** In a property: the value of an expression at each node. A node that is down has the state with which it would restart. */
declare function everywhere<Seen>(look: () => Seen): Seen[];
/** In a property: all requests of the client so far, with their answers. */
declare const asked: Asked[];
