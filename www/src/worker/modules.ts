// The WebAssembly modules of a worker: the engine; the labs, and the interpreter of user programs, which are fetched when they are first
// needed.

import init from "splitbrain";

type Engine = "splitbrain" | "labs" | "script";

/** The addresses of the WebAssembly files. The page knows them: a worker's own address says nothing about them. */
let addresses: Partial<Record<Engine, string | undefined>> = {};

export function locate(all: typeof addresses): void {
  addresses = all;
}

const at = (engine: Engine) => ({ module_or_path: addresses[engine] });

/** Calls `load` once. After a failure the next call tries again. */
function once<T>(load: () => Promise<T>): () => Promise<T> {
  let loading: Promise<T> | undefined;
  return () => {
    loading ??= load().catch((error: unknown) => {
      loading = undefined;
      throw error;
    });
    return loading;
  };
}

/** Resolves when the engine can be called. */
export const loadEngine = once(() => init(at("splitbrain")));

/** Resolves to the course's tests, the stories and the judge of histories. */
export const loadLabs = once(async () => {
  try {
    const labs = await import("splitbrain/extras");
    await labs.default(at("labs"));
    return labs;
  } catch {
    throw new Error("The labs could not be fetched. Check the connection and try again.");
  }
});

/** Resolves to the interpreter of user programs, which the other modules take by `setInterpreter`. */
export const loadInterpreter = once(async () => {
  try {
    const { default: init, run } = await import("splitbrain/script");
    await init(at("script"));
    return run;
  } catch {
    throw new Error(
      "What runs programs of your own could not be fetched. Check the connection and try again, or choose an application that is built in.",
    );
  }
});
