// Finds the lines of the user's code in Go's stack traces. `ourFile` is the path that splitbrain_test.go has in those
// traces: the user's files are the others in its folder, or below it.

import { framesIn } from "../runtime/stack-trace.js";

/**
 * Returns where the first goroutine of a trace is, as “a.go:1, called from b.go:2”; empty if none of the user's code is
 * in it.
 */
export function locationIn(trace: string, ourFile: string): string {
  const folder = ourFile.slice(0, ourFile.lastIndexOf("/") + 1);
  const [frames = ""] = trace.slice(Math.max(0, trace.search(/^goroutine \d+/m))).split(/\n\n|\ncreated by /);
  return framesIn(frames)
    .filter(({ path }) => path.startsWith(folder) && path !== ourFile)
    .map(({ path, line }) => `${path.slice(folder.length)}:${line}`)
    .slice(0, 2)
    .join(", called from ");
}

/** A goroutine of the user that waits. */
export interface Waiting {
  readonly on: "lock" | "channel" | "condition";
  readonly location: string;
}

/**
 * Lists the goroutines in the result of `runtime.Stack` that wait for another goroutine, in a call that the user's code
 * has made.
 */
export function waitingIn(stacks: string, ourFile: string): Waiting[] {
  return stacks.split("\n\n").flatMap((trace): Waiting[] => {
    const location = locationIn(trace, ourFile);
    // A call through net/rpc waits on a channel too, but for another process.
    if (location === "" || /^net\/(rpc\.\(\*Client\)|rpc\.Dial|http\.ReadResponse)/m.test(trace)) return [];
    if (/^sync\.\(\*(RW)?Mutex\)\.R?Lock/m.test(trace)) return [{ on: "lock", location }];
    if (/^sync\.\(\*(Cond|WaitGroup)\)\.Wait/m.test(trace)) return [{ on: "condition", location }];
    return /^goroutine \d+ \[(chan |select)/.test(trace) ? [{ on: "channel", location }] : [];
  });
}
