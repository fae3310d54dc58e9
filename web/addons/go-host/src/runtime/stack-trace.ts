// Parses Go's stack traces, in which each call has two lines: the function, then its file and line.

export interface Frame {
  /** The function with its package and its arguments, such as `6.5840/raft.(*Raft).ticker(0x1400)`. */
  readonly call: string;
  readonly path: string;
  readonly line: number;
}

/** Returns the calls in one or more traces, the innermost first. */
export const framesIn = (traces: string): Frame[] =>
  [...traces.matchAll(/^(.*)\n\t(.+\.go):(\d+)/gm)].map(([, call = "", path = "", line]) => ({
    call,
    path,
    line: Number(line),
  }));
