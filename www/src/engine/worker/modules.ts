// Loads the WebAssembly modules of a worker. The extras and the interpreter are downloaded when they are first needed.

import { errorText } from "@splitbrain/shared/format.js";
import * as engine from "@splitbrain/shared/internal/engine.js";
import { isOutOfMemory, isTrap, OUT_OF_MEMORY, watchMemory } from "@splitbrain/shared/trap.js";
import { once } from "../../model/once.js";
import { imported, loadError } from "../load-error.js";
import { type ModuleAddresses, type ModuleName, type PythonFiles, TRAP } from "./contract.js";
import type { Started } from "./python.js";

/** The addresses of the WebAssembly files. The page knows them: a worker's own address says nothing about them. */
let addresses: ModuleAddresses = {};

/** Stores the URLs of the WebAssembly files. The page calls this before any module is loaded. */
export function locate(all: ModuleAddresses): void {
  addresses = all;
}

type Init = (options: { module_or_path: Response | string | undefined }) => Promise<{ memory: WebAssembly.Memory }>;

/** Downloads and starts a module, and returns its memory. Throws a `LoadError` that names it as `title`. */
async function instantiate(module: ModuleName, title: string, init: Init): Promise<WebAssembly.Memory> {
  const file = addresses[module];
  const headers = { "content-type": "application/wasm" };
  try {
    const instance = await init({
      module_or_path: file instanceof ArrayBuffer ? new Response(file, { headers }) : file,
    });
    watchMemory(instance);
    return instance.memory;
  } catch (error) {
    throw await loadError({ title, url: file instanceof ArrayBuffer ? undefined : file }, error);
  }
}

let memory: WebAssembly.Memory | undefined;

/** Returns the size of the engine's memory. It never shrinks, not even when a run is freed. */
export const memoryBytes = (): number => memory?.buffer.byteLength ?? 0;

/** Loads the engine once, and resolves to that module. Every run opens in it. */
export const loadEngine = once(async () => {
  memory = await instantiate("splitbrain", "the engine", engine.default);
  return engine;
});

/** Loads the extras once, and resolves to that module: MIT's tests, the searches and the file checkers. */
export const loadExtras = once(async () => {
  const extras = await imported(import("@splitbrain/shared/internal/extras.js"));
  await instantiate("labs", "the engine module for tests, searches and checkers", extras.default);
  return extras;
});

/** Loads the engine or the extras. */
export type LoadBinding = typeof loadEngine | typeof loadExtras;

/** Resolves to the interpreters of user programs: `run` for MapReduce, and `runProtocol` for protocols. */
export const loadInterpreter = once(async () => {
  const { default: init, run, runProtocol } = await imported(import("splitbrain/script"));
  await instantiate("script", "the JavaScript interpreter", init);
  return { run, runProtocol };
});

let started: Started | undefined;

/** Returns the Python that `allowPrograms` has started. */
export function startedPython(): Started["python"] {
  if (!started) throw new Error("Python is not loaded.");
  return started.python;
}

/** Gives a module the interpreters of user programs. Python stays for later calls. */
export async function allowPrograms(load: LoadBinding, python?: PythonFiles): Promise<void> {
  const [module, { run, runProtocol }] = await Promise.all([load(), loadInterpreter()]);
  if (!import.meta.env.WITHOUT_PYTHON && python)
    started = await (await imported(import("./python.js"))).start(python, run);
  module.setInterpreter(started?.runEither ?? run);
  module.setProtocolInterpreter(runProtocol);
}

/** Calls into a WebAssembly module. An error is thrown again, with the name `TRAP` if the module has crashed. */
export function guarded<T>(call: () => T): T {
  try {
    return call();
  } catch (error) {
    throw forPage(error);
  }
}

/**
 * Converts an error for the page. Its name is `TRAP` if the module has crashed, now or in an earlier call, so that the
 * worker must be replaced.
 */
export function forPage(error: unknown): Error {
  if (isOutOfMemory(error)) return Object.assign(new Error(OUT_OF_MEMORY), { name: TRAP, isOutOfMemory: true });

  const message = errorText(error);
  // wasm-bindgen throws these two messages for an object that an earlier crash has left borrowed or freed.
  const hasTrapped = isTrap(error) || /recursive use of an object|null pointer passed to rust/.test(message);
  if (hasTrapped) return Object.assign(new Error(message), { name: TRAP });
  return error instanceof Error ? error : new Error(message);
}
