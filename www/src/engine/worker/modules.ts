// Loads the WebAssembly modules of a worker. The extras and the interpreter are downloaded when they are first needed.

import { errorText } from "@splitbrain/shared/format.js";
import { isTrap } from "@splitbrain/shared/trap.js";
import * as engine from "splitbrain";
import { once } from "../../model/once.js";
import { type ModuleAddresses, type ModuleError, type PythonFiles, TRAP } from "./contract.js";
import type { Started } from "./python.js";

type ModuleName = ModuleError["module"];

/** The addresses of the WebAssembly files. The page knows them: a worker's own address says nothing about them. */
let addresses: ModuleAddresses = {};

/** Stores the URLs of the WebAssembly files. The page calls this before any module is loaded. */
export function locate(all: ModuleAddresses): void {
  addresses = all;
}

function initOptions(module: ModuleName) {
  const file = addresses[module];
  const headers = { "content-type": "application/wasm" };
  return { module_or_path: file instanceof Blob ? new Response(file, { headers }) : file };
}

const moduleError = (module: ModuleName, message: string): ModuleError => Object.assign(new Error(message), { module });

let memory: WebAssembly.Memory | undefined;

/** Returns the size of the engine's memory. It never shrinks, not even when a run is freed. */
export const memoryBytes = (): number => memory?.buffer.byteLength ?? 0;

/** Loads the engine once, and resolves to that module. Every run opens in it. */
export const loadEngine = once(async () => {
  try {
    ({ memory } = await engine.default(initOptions("splitbrain")));
    return engine;
  } catch (error) {
    throw moduleError("splitbrain", errorText(error));
  }
});

/** Loads the extras once, and resolves to that module: MIT's tests, the searches and the file checkers. */
export const loadExtras = once(async () => {
  try {
    const extras = await import("splitbrain/extras");
    await extras.default(initOptions("labs"));
    return extras;
  } catch {
    throw moduleError(
      "labs",
      "Could not download the engine module for tests, searches and checkers. Check the connection, or reload the page.",
    );
  }
});

/** Loads the engine or the extras. */
export type LoadBinding = typeof loadEngine | typeof loadExtras;

/** Resolves to the interpreters of user programs: `run` for MapReduce, and `runProtocol` for protocols. */
export const loadInterpreter = once(async () => {
  try {
    const { default: init, run, runProtocol } = await import("splitbrain/script");
    await init(initOptions("script"));
    return { run, runProtocol };
  } catch {
    throw moduleError(
      "script",
      "Could not download the JavaScript interpreter. Check the connection, reload the page, or choose a built-in application.",
    );
  }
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
  if (!import.meta.env.WITHOUT_PYTHON && python) started = await (await import("./python.js")).start(python, run);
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
  const message = errorText(error);
  // wasm-bindgen throws these two messages for an object that an earlier crash has left borrowed or freed.
  const hasTrapped = isTrap(error) || /recursive use of an object|null pointer passed to rust/.test(message);
  if (hasTrapped) return Object.assign(new Error(message), { name: TRAP });
  return error instanceof Error ? error : new Error(message);
}
