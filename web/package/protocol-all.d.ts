// The whole protocol API: protocol.d.ts and the names below. These have a file of their own, because a declaration here
// would clash with a protocol that uses one of them for something else.
/// <reference path="./protocol.d.ts" />

type SplitbrainPredicate = () => boolean;

interface SplitbrainAssumptions {
  /** `"fifo"`: each link delivers in the order of sending. */
  links?: "fifo" | "any";
  /** `false`: no message is lost, unless its receiver is down. A partition holds messages back. */
  loss?: boolean;
  /** `false`: no message arrives twice. */
  duplicates?: boolean;
  /** The most nodes that are down at once. */
  crashes?: number | boolean;
  /** `false`: a crashed node stays down. */
  restarts?: boolean;
  /** `false`: no node pauses or slows down, and no disk stalls. */
  pauses?: boolean;
  /** `false`: no link is cut. */
  partitions?: boolean;
  /** The most milliseconds that a message takes on a working link. */
  delay?: number;
  /** `"punctual"`: timers run out neither early nor late. */
  timers?: "punctual" | "any";
  /** Bounds on the nodes' clocks. */
  clocks?: SplitbrainClocks;
}

interface SplitbrainClocks {
  /** The most by which a clock runs fast or slow: 0.05 for 5%. */
  drift?: number;
  /** The most milliseconds by which two clocks differ. */
  offset?: number;
}

interface SplitbrainRegister {
  /** The request that writes its value. Any answer means that it is done. */
  write?: string;
  /** The request that is answered with the register's value. */
  read?: string;
  /** The request for a compare-and-set. Its value is `[expected, new]`, and its answer true or false. */
  cas?: string;
  /** The value before the first write; null by default. */
  initial?: unknown;
  /** Returns the key of a request. Each key is a register of its own. It needs `value` too. */
  key?: (request: Asked) => unknown;
  /** Returns the value of a write or a compare-and-set; by default the whole value of the request. */
  value?: (request: Asked) => unknown;
}

/** In a property: false if the node has crashed. A paused node is up. */
declare function isUp(node: NodeName): boolean;
/** In a property: whether these requests are linearizable as a register. One without an answer may have happened or not. It notes the wrong answer. */
declare function linearizable(requests: readonly Asked[], register: SplitbrainRegister): boolean;

/** States what the protocol assumes of its world. The plain run and every search obey it. */
declare function assume(assumptions: SplitbrainAssumptions | SplitbrainPredicate): void;
/** Assumes that a predicate, written like a property, is true after every step once all nodes have started. A search discards other runs. The name is optional. */
declare function assume(name: string, holds: () => boolean): void;

/** States the nodes: `5`, `["Alice", "Bob"]`, or by role, `{ lock: ["Lock"], worker: ["Alice", "Bob"] }`. Write it before any use of their names. */
declare function cluster(nodes: number | readonly NodeName[] | Record<string, readonly NodeName[]>): void;
/** The role that `cluster` gives this node. */
declare const role: string;
/** The names of the nodes with this role. */
declare function nodesOf(role: string): readonly NodeName[];
