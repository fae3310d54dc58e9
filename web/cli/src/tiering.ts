// Tunes when V8 optimises code. That applies to the whole process, so the library never does it.

import { setFlagsFromString } from "node:v8";
import { isMainThread } from "node:worker_threads";

/**
 * Makes Node 20 wait as long as later versions before it optimises a function. Otherwise compiling takes a fifth of the
 * time of a Raft's tests, and of Python's start.
 */
export function delayOptimising(): void {
  if (process.versions.node.startsWith("20.")) setFlagsFromString("--wasm-tiering-budget=13000000");
}

/**
 * Makes the threads that start from now on optimise their JavaScript themselves. Otherwise V8 does that in background
 * tasks, for which the end of the process waits without a limit, even in `process.exit`.
 */
export function optimiseInOwnThread(): void {
  // A command that runs in a thread of another program does not end the process.
  if (isMainThread) setFlagsFromString("--no-concurrent-recompilation");
}
