/// <reference lib="esnext.disposable" />
/* tslint:disable */
/* eslint-disable */

/**
 * A user's model of an object, for `History.open` in `splitbrain/extras`. States and operations are JSON.
 */
export class Model {
    free(): void;
    [Symbol.dispose](): void;
    /**
     * Returns the state before the first operation.
     *
     * @internal This is meant for Splitbrain's own page and command. It keeps working, but no manual describes it.
     */
    initial(): string;
    /**
     * Loads a model: JavaScript that says how an object such as a queue behaves, by defining `initial` and
     * `step(state, operation)`.
     */
    constructor(code: string);
    /**
     * Returns true if the model says that an operation changes no state.
     *
     * @internal This is meant for Splitbrain's own page and command. It keeps working, but no manual describes it.
     */
    reads(operation: string): boolean;
    /**
     * Returns the state after an operation; nothing if its answer is impossible.
     *
     * @internal This is meant for Splitbrain's own page and command. It keeps working, but no manual describes it.
     */
    step(state: string, operation: string): string | undefined;
}

/**
 * Runs one call of a user's MapReduce program, such as to map a list of records. The request has the code
 * and the call; both it and the answer are JSON.
 */
export function run(request: string): string;

/**
 * Does one task of a user's protocol, such as to call a handler. The request (code, number of nodes, task)
 * and the answer are postcard bytes. Pass this function to `setProtocolInterpreter` in `splitbrain`;
 * both modules must be of the same release.
 */
export function runProtocol(request: Uint8Array | number[]): Uint8Array;

export type InitInput = RequestInfo | URL | Response | BufferSource | WebAssembly.Module;

export interface InitOutput {
    readonly memory: WebAssembly.Memory;
    readonly hypot: (a: number, b: number) => number;
    readonly atan2: (a: number, b: number) => number;
    readonly pow: (a: number, b: number) => number;
    readonly cbrt: (a: number) => number;
    readonly log1p: (a: number) => number;
    readonly log10: (a: number) => number;
    readonly log2: (a: number) => number;
    readonly log: (a: number) => number;
    readonly expm1: (a: number) => number;
    readonly exp: (a: number) => number;
    readonly atanh: (a: number) => number;
    readonly acosh: (a: number) => number;
    readonly asinh: (a: number) => number;
    readonly tanh: (a: number) => number;
    readonly cosh: (a: number) => number;
    readonly sinh: (a: number) => number;
    readonly atan: (a: number) => number;
    readonly acos: (a: number) => number;
    readonly asin: (a: number) => number;
    readonly tan: (a: number) => number;
    readonly cos: (a: number) => number;
    readonly sin: (a: number) => number;
    readonly __rquickjs_host_now_us: () => number;
    readonly __wbg_model_free: (a: number, b: number) => void;
    readonly model_initial: (a: number) => [number, number, number, number];
    readonly model_new: (a: number, b: number) => [number, number, number];
    readonly model_reads: (a: number, b: number, c: number) => [number, number, number];
    readonly model_step: (a: number, b: number, c: number, d: number, e: number) => [number, number, number, number];
    readonly run: (a: number, b: number) => [number, number];
    readonly runProtocol: (a: number, b: number) => [number, number, number, number];
    readonly __wbindgen_externrefs: WebAssembly.Table;
    readonly __externref_table_dealloc_command_export: (a: number) => void;
    readonly __wbindgen_free_command_export: (a: number, b: number, c: number) => void;
    readonly __wbindgen_malloc_command_export: (a: number, b: number) => number;
    readonly __wbindgen_realloc_command_export: (a: number, b: number, c: number, d: number) => number;
    readonly __wbindgen_start: () => void;
}

export type SyncInitInput = BufferSource | WebAssembly.Module;

/**
 * Instantiates the given `module`, which can either be bytes or
 * a precompiled `WebAssembly.Module`.
 *
 * @param {{ module: SyncInitInput }} module - Passing `SyncInitInput` directly is deprecated.
 *
 * @returns {InitOutput}
 */
export function initSync(module: { module: SyncInitInput } | SyncInitInput): InitOutput;

/**
 * If `module_or_path` is {RequestInfo} or {URL}, makes a request and
 * for everything else, calls `WebAssembly.instantiate` directly.
 *
 * @param {{ module_or_path: InitInput | Promise<InitInput> }} module_or_path - Passing `InitInput` directly is deprecated.
 *
 * @returns {Promise<InitOutput>}
 */
export default function __wbg_init (module_or_path?: { module_or_path: InitInput | Promise<InitInput> } | InitInput | Promise<InitInput>): Promise<InitOutput>;
