// Loads the WebAssembly modules of a worker. The extras and the interpreter are downloaded when they are first needed.

import { errorText } from "@splitbrain/shared/format.js";
import { isTrap } from "@splitbrain/shared/trap.js";
import init, { decodeTextFile, freshSeed, JobReader, Playground } from "splitbrain";
import { once } from "../../model/once.js";
import { type ModuleAddresses, type ModuleError, type PythonFiles, TRAP } from "./contract.js";
import type { Started } from "./python.js";

type Engine = ModuleError["module"];

/** The addresses of the WebAssembly files. The page knows them: a worker's own address says nothing about them. */
let addresses: ModuleAddresses = {};

/** Stores the URLs of the WebAssembly files. The page calls this before any module is loaded. */
export function locate(all: ModuleAddresses): void {
  addresses = all;
}

const initOptions = (engine: Engine) => ({ module_or_path: addresses[engine] });

const moduleError = (module: Engine, message: string): ModuleError => Object.assign(new Error(message), { module });

/** The memories of the loaded modules in which a run can open. */
const memories: WebAssembly.Memory[] = [];

/** Returns the size of the engine's memory. It never shrinks, not even when a run is freed. */
export const memoryBytes = (): number => memories.reduce((sum, { buffer }) => sum + buffer.byteLength, 0);

/** What the worker uses of the first module. Naming it lets the bundler drop the rest. */
const firstModule = { decodeTextFile, freshSeed, JobReader, Playground };

/** A module in which a run can open. The player has no `JobReader`. */
export type EngineModule = Omit<typeof firstModule, "JobReader"> & { readonly JobReader?: typeof JobReader };

const loadFirstModule = once(() =>
  init(initOptions("splitbrain")).then(
    ({ memory }) => {
      memories.push(memory);
      return firstModule;
    },
    (error: unknown) => Promise.reject(moduleError("splitbrain", errorText(error))),
  ),
);

const loadPlayer = once(async () => {
  try {
    const player = await import("splitbrain/internal/player");
    const { memory } = await player.default(initOptions("player"));
    memories.push(memory);
    return player;
  } catch {
    throw moduleError("player", "Could not download the engine. Check the connection, or reload the page.");
  }
});

/** Loads the module in which a run opens, unless it needs the extras. */
export const loadEngine = (): Promise<EngineModule> =>
  addresses.player && !addresses.splitbrain ? loadPlayer() : loadFirstModule();

export const loadPlayerOrExtras = (): Promise<object> => (addresses.player ? loadPlayer() : loadExtras());

/**
 * Loads the extras once, and resolves to that module: users' programs, MIT's tests, the searches and the history
 * checker.
 */
export const loadExtras = once(async () => {
  try {
    const extras = await import("splitbrain/extras");
    const { memory } = await extras.default(initOptions("labs"));
    memories.push(memory);
    return extras;
  } catch {
    throw moduleError(
      "labs",
      "Could not download the engine module for programs, tests, searches and checkers. Check the connection, or reload the page.",
    );
  }
});

export type ExtrasModule = Awaited<ReturnType<typeof loadExtras>>;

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

/** Gives the extras the interpreters of user programs. Python stays for later calls. */
export async function allowPrograms(python?: PythonFiles): Promise<void> {
  const [extras, { run, runProtocol }] = await Promise.all([loadExtras(), loadInterpreter()]);
  if (!import.meta.env.WITHOUT_PYTHON && python) started = await (await import("./python.js")).start(python, run);
  extras.setInterpreter(started?.runEither ?? run);
  extras.setProtocolInterpreter(runProtocol);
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
