// Loads the engine into this thread. A command that runs it only in workers loads it first too: without enough memory
// that throws, whereas the start of a thread can abort the process.

import { readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { initSync, setInterpreter, setProtocolInterpreter } from "@splitbrain/shared/internal/extras.js";
import { watchMemory } from "@splitbrain/shared/trap.js";
import * as script from "splitbrain/script";

const loaded = new Set<string>();

/**
 * Loads a WebAssembly module of the package, unless that is done.
 *
 * The package's `init` is avoided. It makes Node load `fetch`, which costs about 0.1 s and the addresses of one more
 * WebAssembly instance. And while it compiles, the event loop is empty, so Node waits for every background task of the
 * process, without a limit.
 */
function load(file: string, instantiate: (options: { module: BufferSource }) => { memory: WebAssembly.Memory }): void {
  if (loaded.has(file)) return;
  const module = readFileSync(createRequire(import.meta.url).resolve(`splitbrain/${file}`));
  watchMemory(instantiate({ module }));
  loaded.add(file);
}

export function loadEngine(): void {
  load("labs_bg.wasm", initSync);
}

/** Loads and returns the interpreter of JavaScript, without connecting it to the engine. */
export function loadScript(): typeof script {
  load("script_bg.wasm", script.initSync);
  return script;
}

/** Gives the engine, which must be loaded, the interpreter of protocols and MapReduce programs. */
export function loadInterpreter(): void {
  loadScript();
  setInterpreter(script.run);
  setProtocolInterpreter(script.runProtocol);
}
