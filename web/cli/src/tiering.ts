// Tunes when V8 optimises WebAssembly. That applies to the whole process, so the library never does it.

import { setFlagsFromString } from "node:v8";

/**
 * Makes Node 20 wait as long as later versions before it optimises a function. Otherwise compiling takes a fifth of the
 * time of a Raft's tests, and of Python's start.
 */
export function delayOptimising(): void {
  if (process.versions.node.startsWith("20.")) setFlagsFromString("--wasm-tiering-budget=13000000");
}
