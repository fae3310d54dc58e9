// Loads the engine into this thread. A command that runs it only in workers loads it first too: without enough memory
// that throws, whereas the start of a thread can abort the process.

import { readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { watchMemory } from "@splitbrain/shared/trap.js";
import { initSync, setInterpreter, setProtocolInterpreter } from "splitbrain/extras";

let isLoaded = false;

/**
 * Loads the engine unless that is done. The package's `init` would also make Node load `fetch`, which costs about 0.1 s
 * and the addresses of one more WebAssembly instance.
 */
export function loadEngine(): void {
  if (isLoaded) return;
  const module = readFileSync(createRequire(import.meta.url).resolve("splitbrain/labs_bg.wasm"));
  watchMemory(initSync({ module }));
  isLoaded = true;
}

/** Loads the interpreter of protocols and MapReduce programs. The engine must be loaded. */
export async function loadInterpreter(): Promise<void> {
  const script = await import("splitbrain/script");
  watchMemory(await script.default());
  setInterpreter(script.run);
  setProtocolInterpreter(script.runProtocol);
}
