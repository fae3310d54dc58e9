// The contract between the page and a worker: all that the page may ask, and what comes back. The other files of this
// folder run in the worker, and the page imports none of them.

import type * as engine from "@splitbrain/shared/internal/engine.js";
import type {
  Ahead,
  Config,
  FormField,
  Frame,
  MachineQuery,
  Mark,
  Micros,
  OperationId,
  Step,
} from "@splitbrain/shared/internal/engine.js";
import type * as extras from "@splitbrain/shared/internal/extras.js";
import type { View } from "../../model/view.js";
import type { additions } from "./extras.js";

export type { WorkerHost } from "./worker.js";

// ── The run that is shown ──────────────────────────────────────────────────────────────────────────────────────────

/** What the engine says about the settings of a new run. */
export interface EngineSettings {
  /** The default configuration, with snapshots switched on. */
  defaults: Config;
  /** The fields of the form. */
  fields: FormField[];
}

/** An input file of a job. */
export interface Text {
  name: string;
  text: string;
}

/** What the parts of the page can need besides the frame. */
export interface Query {
  /** The system that the user looks at, which the hint suits. */
  readonly focus: "raft" | "kv" | "mapreduce" | null;
  /** The first log index in view, or "latest" for the end of the logs. */
  readonly logsFrom: number | "latest";
  /** The number of log indexes in view. */
  readonly logsCount: number;
  /** The number of the latest operations of clients. */
  readonly operations: number;
  /** The number of operations that the user asked for, however many a load has made since. */
  readonly askedOperations: number;
  /** One more operation, as long as the engine keeps it. */
  readonly pinned: OperationId | null;
  /** The keys that are drawn of each server's state machine. */
  readonly machines: MachineQuery | null;
  /** The keys that the user searches for in the stores. */
  readonly storeSearch: MachineQuery | null;
  /** The range of time whose operations are wanted, and their largest number. */
  readonly history: { readonly from: Micros; readonly to: Micros; readonly limit: number } | null;
  /** How clients were served over time, and in total since this time. */
  readonly service: Micros | null;
  /** Whether the flow of the job is wanted. */
  readonly flow: boolean;
}

/** A request: what the page needs, and what it has already. */
export interface ViewRequest {
  readonly query: Query;
  /** At most `limit` steps after this number. The page has the earlier ones. */
  steps: { branch: number; after: number; limit: number };
  /** The timeline marks of a branch from this place on. */
  marks: { branch: number; from: number };
  /** The versions that the page has; 0 for none. That of the flow is the `serial` of its last update. */
  versions: { tasks: number; flow: number; checks: number; config: number };
  /** Whether the descriptions of the rules are wanted. They are the same in all runs. */
  rules: boolean;
  /** Whether the marks that will follow are wanted. */
  ahead: boolean;
  /** Whether anything besides the frame is wanted now. */
  whole: boolean;
}

/** A value that seldom changes. An answer has it only if the page has another version. */
export interface Versioned<T> {
  readonly version: number;
  readonly value: T;
}

/** Tasks of a job, by their numbers. */
export type ChangedTasks = ReadonlyMap<number, engine.Task>;

/** How far a seek has come. */
export interface Progress {
  done: boolean;
  fraction: number;
  /** The size of the engine's memory. */
  memoryBytes: number;
}

export interface Answer extends Progress {
  frame: Frame;
  /** With `changed`, the frame's job has no tasks: the others are those of the version in the request. */
  tasks: { version: number; changed: { maps: ChangedTasks; reduces: ChangedTasks } | null };
  /** The time before which no step is taken, unless the user acts. */
  nextEventAt: number;
  /** What the panels show, if it is wanted now. */
  panels?: Pick<
    View,
    "logs" | "achieved" | "branches" | "operations" | "service" | "machines" | "storeSearch" | "history"
  >;
  rules?: View["rules"];
  checks?: Versioned<View["checks"]>;
  config?: Versioned<Config>;
  /** The changes of the job's flow; null if the run has no workers. */
  flow?: engine.FlowUpdate | null;
  steps?: { branch: number; after: number; list: Step[] };
  marks?: { branch: number; from: number; list: Mark[] };
  /** The run after a change: its saved run, from which a new engine can be started. */
  changed?: { script: string };
  ahead?: Ahead;
}

// ── The modules ────────────────────────────────────────────────────────────────────────────────────────────────────

/** All that the engine exports, and the worker's `additions` to it, as the page calls them. */
export type Splitbrain = Remote<typeof engine & typeof additions.splitbrain>;

/** The same for the extras: `await new extras.GuidedSearch(run, 1)`. */
export type Extras = Remote<typeof extras & typeof additions.extras>;

/** The calls that let a module run users' code. Each module keeps its own interpreters. */
export type CodeRunner = Pick<Splitbrain, "allowPrograms" | "loadGuest">;

/**
 * An object that stays in its worker. Its methods and constructors return promises, and a getter is called like a
 * method.
 */
export type Remote<T> = {
  readonly [K in keyof T]: T[K] extends (...values: infer A) => infer R
    ? (...values: AllOnPage<A>) => Promise<OnPage<Awaited<R>>>
    : T[K] extends { prototype: WasmObject }
      ? Remote<T[K]> & RemoteConstructor<T[K]>
      : () => Promise<T[K]>;
};
type RemoteConstructor<T> = T extends new (
  ...values: infer A
) => infer R
  ? new (
      ...values: AllOnPage<A>
    ) => Promise<Remote<R>>
  : unknown;
type OnPage<T> = T extends WasmObject ? Remote<T> : T;
type AllOnPage<A> = { [I in keyof A]: OnPage<A[I]> };

/** An instance of a class in Rust. It lives until `free` is called or its worker ends. */
export interface WasmObject {
  free(): void;
}

/** Stands for a `WasmObject` in a message. */
export interface Handle {
  readonly wasmObject: number;
}

/** Whether a value in a message is a handle, which stands for an object that stays in the worker. */
export const isHandle = (value: unknown): value is Handle => typeof (value as Handle | null)?.wasmObject === "number";

/** A call of a module, or of one of its objects. */
export interface Call {
  /** The object that is called, or the module. */
  readonly target: Handle | "splitbrain" | "extras";
  /** The names that lead from the target to the function, such as `["History", "ofRun"]`. */
  readonly path: readonly string[];
  readonly isConstructor: boolean;
  /**
   * The handle of the result, if that is a `WasmObject`. The page chooses it, so that a new worker never repeats one.
   */
  readonly result: Handle;
}

/** The interpreter of Python. A message does not copy blobs. */
export interface PythonFiles {
  readonly wasm: Blob;
  readonly stdlib: Blob;
}

/** The name of the error after which the worker must be replaced. */
export const TRAP = "EngineTrap";

export interface TrapError extends Error {
  readonly isOutOfMemory?: boolean;
}

export type ModuleName = "splitbrain" | "labs" | "script";

/** The address of each module, or its bytes if the page has downloaded them. */
export type ModuleAddresses = Partial<Record<ModuleName, string | ArrayBuffer | undefined>>;
