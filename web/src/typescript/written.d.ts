// The types that only TypeScript can express. They become a part of each module's declarations, and use its other types.

/** One thing done to the cluster. A job is submitted by a method of its own. */
export type Action = Fault | Act;

/** A move of a job that is driven by hand. */
export type JobMove = Extract<Act, { do: "ask-for-task" | "run-task" | "time-out-task" | "time-out-worker" }>;

/** The settings of a preset. */
export type Preset = Pick<
  Config,
  "latency" | "diskLatency" | "electionTimeout" | "bandwidth" | "diskBandwidth" | "topology"
>;

/** A node's number, or its name: `S1`, `C1`, `coordinator`, `store`, `W1`, `leader`. A partition or a link also takes `others`. */
export type NodeRef = NodeId | string;

/** An argument in which each node may be given by its name. */
export type WithNames<T> = {
  [K in keyof T]: K extends "node" | "client" | "from" | "to" | "vote"
    ? T[K] | string
    : K extends "voters"
      ? NodeRef[]
      : K extends "between"
        ? [NodeRef, NodeRef] | null
        : K extends "groups"
          ? NodeRef[][]
          : WithNames<T[K]>;
};

/** What a call throws if it cannot use its arguments. The call has then changed nothing. */
export class EngineError extends Error {
  constructor(code: EngineErrorCode, message: string);
  code: EngineErrorCode;
  /** For `invalid-story`: the line, from 1, and the message without it. */
  line?: number;
  reason?: string;
  /** For a story that has failed while it ran: the warnings about its lines, which may explain the failure. */
  warnings?: Warning[];
}
