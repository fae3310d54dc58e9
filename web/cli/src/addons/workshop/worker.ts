// The worker of `splitbrain search`. The user's program runs only here, so that the main thread can always take a
// signal.

import { parentPort, workerData } from "node:worker_threads";
import { errorText } from "@splitbrain/shared/format.js";
import {
  type ProtocolTrial,
  protocolNodes,
  type SearchBatch,
  type SearchFind,
  Shrinker,
  type SmallRun,
  searchProtocol,
  tryProtocol,
} from "@splitbrain/shared/internal/extras.js";
import { isTrap, trapText } from "@splitbrain/shared/trap.js";
import { loadEngine, loadInterpreter } from "../../engine.js";
import type { Seeds } from "./options.js";

export type Request =
  /** `nodes` applies unless the program states its own number. */
  | { readonly do: "try"; readonly nodes: number }
  | { readonly do: "search"; readonly nodes: number; readonly seeds: Seeds; readonly without: string | null }
  /** A worker shrinks only one run, a little further at each request. */
  | { readonly do: "shrink"; readonly found: SearchFind };

export interface Answers {
  try: ProtocolTrial & { readonly nodes: number };
  search: SearchBatch;
  /** `small` is null while there is more to try. */
  shrink: { readonly acts: number; readonly small: SmallRun | null };
}

/** The engine's message about a request that it cannot carry out. */
export interface Refusal {
  readonly refusal: string;
}

const SHRINK_SLICE_MS = 200;

const code: string = workerData;
let shrinker: Shrinker | undefined;

function answer(request: Request): Answers[keyof Answers] {
  switch (request.do) {
    case "try": {
      const nodes = protocolNodes(code) ?? request.nodes;
      return { ...tryProtocol(code, nodes), nodes };
    }
    case "search":
      return searchProtocol(code, request.nodes, { ...request.seeds, without: request.without });
    case "shrink": {
      shrinker ??= new Shrinker(request.found.script, request.found.property);
      const hasMore = shrinker.advanceFor(SHRINK_SLICE_MS);
      return { acts: shrinker.acts, small: hasMore ? null : shrinker.result() };
    }
  }
}

loadEngine();
loadInterpreter();
parentPort?.on("message", (request: Request) => {
  try {
    parentPort?.postMessage(answer(request));
  } catch (error) {
    if (isTrap(error)) throw new Error(`The engine has stopped: ${trapText(error)}.`);
    parentPort?.postMessage({ refusal: errorText(error) } satisfies Refusal);
  }
});
