// Runs Pyodide's build of CPython without Pyodide's JavaScript. The module can do only what its imports do, and it gets
// none that leads outside.

import type { Exports } from "./exports.js";
import { type FileSystem, MemoryFile } from "./files.js";
import { CURRENT, FROZEN, type Runtime } from "./runtimes.js";
import { NEXT_SEGMENT, withGuards } from "./stack/guards.js";
import { Segments } from "./stack/segments.js";
import { type Calendar, clockCalls } from "./system/clock.js";
import { randomCalls } from "./system/random.js";

const environmentWith = (hashSeed: number) => ({
  PYTHONHOME: "/",
  PYTHONPATH: "/lib",
  PYTHONHASHSEED: String(hashSeed),
  PYTHONIOENCODING: "utf-8",
  PYTHONDONTWRITEBYTECODE: "1",
  PYTHONNOUSERSITE: "1",
  LANG: "C.UTF-8",
  HOME: "/",
});

export const MAX_MEMORY_MIB = 512;
/**
 * The interpreter checks for signals after this many calls and backward jumps. Functions such as `str` check each time.
 */
const STEPS_PER_CHECK = 50;
const PAGE_BYTES = 1 << 16;
const GROWTH_BYTES = 16 << 20;

type Import = (...values: unknown[]) => unknown;

/** All that a process can observe. */
export interface System extends FileSystem, Calendar {
  /** The seed of its random bytes, if it has its own. */
  readonly seed?: number | undefined;
  onRandom(): void;
  /** Counts steps. Returns a signal for the process, or 0. */
  tick(steps: number): number;
}

/** Returns a system for our own code, which has no input and no limits. */
export function unlimitedSystem(stdout: MemoryFile, stderr: MemoryFile): System {
  return {
    files: new Map(),
    streams: [{}, { write: (bytes) => stdout.write(bytes) }, { write: (bytes) => stderr.write(bytes) }],
    charge() {},
    onMissing() {},
    onCreated() {},
    onRandom() {},
    onDate() {},
    tick: () => 0,
  };
}

export class Exit extends Error {
  constructor(readonly status: number) {
    super(`Python has exited with status ${status}`);
  }
}

/** A process has called an import that the module does not get. The message is the system call's name. */
export class Unsupported extends Error {}

/**
 * Runs `code` in a fresh process that has imported `modules`. Throws `Exit`, `Unsupported`, a trap, or what `system`
 * throws; none of them affects the next process.
 */
type Run = (modules: readonly string[], code: string, system: System) => void;

/** The two runtimes. Each starts when it is first used. */
export interface Machine {
  /** Python hashes its own names as it starts, so each hash seed needs another start. */
  current(hashSeed: number): Run;
  /** The runtime of release 1.1, which replays the runs that were saved with it. */
  readonly frozen: Run;
}

/** Returns all imports of a module. A function that is not among the `fixed` ones is made by `forward`. */
function importsFor(
  module: WebAssembly.Module,
  fixed: WebAssembly.ModuleImports,
  forward: (name: string) => Import,
): WebAssembly.Imports {
  const imports: WebAssembly.Imports = {};
  for (const { module: from, name, kind } of WebAssembly.Module.imports(module)) {
    imports[from] ??= { ...fixed };
    imports[from][name] ??= kind === "global" ? new WebAssembly.Global({ value: "i32", mutable: true }) : forward(name);
  }
  return imports;
}

export async function startMachine(wasm: BufferSource, stdlib: Uint8Array): Promise<Machine> {
  const bytes = ArrayBuffer.isView(wasm)
    ? new Uint8Array(wasm.buffer, wasm.byteOffset, wasm.byteLength)
    : new Uint8Array(wasm);
  const guarded = await WebAssembly.compile(withGuards(bytes));
  const current: Run[] = [];
  let frozen: Run | undefined;
  return {
    current(hashSeed) {
      current[hashSeed] ??= start(CURRENT, guarded, stdlib, hashSeed);
      return current[hashSeed];
    },
    get frozen() {
      frozen ??= start(FROZEN, new WebAssembly.Module(wasm), stdlib, 0);
      return frozen;
    },
  };
}

function start(runtime: Runtime, module: WebAssembly.Module, stdlib: Uint8Array, hashSeed: number): Run {
  const library = new Map(runtime.files).set("/lib/python314.zip", stdlib.subarray(0, runtime.archiveBytes));
  /** The system of the running process. */
  let system: System;
  /** The imports that belong to the running process. */
  let calls: Record<string, Import> = {};
  /** A cache of the module's table of functions. */
  const functions: Import[] = [];

  /** What an import has thrown to end the running process. It is thrown again in each outer segment of the stack. */
  let thrown: unknown;

  function end(error: unknown): never {
    thrown = error;
    throw error;
  }
  const exit = (status: number) => end(new Exit(status));
  const nextSegment = (guard: unknown) => {
    if (!segments.next(guard as number)) throw thrown;
  };
  const fixed = {
    // CPython calls many functions with more arguments than they take, which only JavaScript allows.
    _PyEM_TrampolineCall_JS(index: number, a: number, b: number, c: number) {
      functions[index] ??= python.__indirect_function_table.get(index) as Import;
      return functions[index](a, b, c);
    },
    _Py_CheckEmscriptenSignals_Helper() {
      // A countdown that has just started again means that a whole interval has passed. Any other check is one step.
      const steps = countdown() === STEPS_PER_CHECK ? STEPS_PER_CHECK : 1;
      try {
        return system.tick(steps);
      } catch (error) {
        return end(error);
      }
    },
    emscripten_resize_heap(wanted: number) {
      const size = Math.ceil((wanted >>> 0) / GROWTH_BYTES) * GROWTH_BYTES;
      if (size > MAX_MEMORY_MIB << 20) return false;
      const pages = (size - memory.buffer.byteLength) / PAGE_BYTES;
      return memory.grow(pages) > 0;
    },
    // With this error the C library starts without variables.
    environ_sizes_get: () => 1,
    // Start-up calls these, and needs no answer.
    __hiwire_deduplicate_new: () => 0,
    _try_fcntl64: () => 0,
    _emscripten_get_progname: () => 0,
    // `import selectors` calls these, and needs no answer either.
    _maybe_poll_async: () => null,
    _Py_emscripten_runtime: () => 0,
    __syscall_getuid32_js: () => 0,
    exit,
    proc_exit: exit,
  };

  function forward(name: string): Import {
    return (...values) => {
      try {
        return calls[name] ? calls[name](...values) : refuse(name);
      } catch (error) {
        return end(error);
      }
    };
  }

  function refuse(name: string): never {
    const call = name.replace(/^_*(?:syscall_|emscripten_)?|_js$/g, "");
    if (runtime.refusalOf && python.Py_IsInitialized()) {
      // CPython releases its lock around most system calls.
      python.PyGILState_Ensure();
      python.PyRun_SimpleString(cString(runtime.refusalOf(call)));
    }
    throw new Unsupported(call);
  }

  const instance = new WebAssembly.Instance(module, importsFor(module, fixed, forward));
  const python = instance.exports as unknown as Exports;
  const { memory, __stack_pointer: stackPointer } = python;
  const segments = new Segments(python);
  const emptyStack = stackPointer.value;
  functions.length = python.__indirect_function_table.length;

  let words = new Int32Array();
  const countdownAt = python._Py_emscripten_signal_clock.value / 4;
  const countdown = () => {
    // When the memory grows, its views become empty.
    if (words.length === 0) words = new Int32Array(memory.buffer);
    return words[countdownAt];
  };

  /** Connects the imports to the system of a new process. */
  function attach(next: System): void {
    system = next;
    thrown = undefined;
    for (const [path, bytes] of library) system.files.set(path, new MemoryFile(bytes));
    calls = {
      ...runtime.fileCalls(memory, system),
      ...clockCalls(memory, system),
      ...randomCalls(memory, system.seed, system.onRandom),
      [NEXT_SEGMENT]: nextSegment,
    };
  }

  function cString(text: string): number {
    const bytes = new TextEncoder().encode(`${text}\0`);
    const at = python.malloc(bytes.length);
    new Uint8Array(memory.buffer).set(bytes, at);
    return at;
  }

  /**
   * Calls `before`, runs our own code, and returns a snapshot of the memory, which is the whole state of the
   * interpreter.
   */
  function prepare(code: string, before: () => void): Uint8Array {
    const errors = new MemoryFile();
    attach(unlimitedSystem(new MemoryFile(), errors));

    before();
    if (python.PyRun_SimpleString(cString(code)) !== 0) throw new Error(new TextDecoder().decode(errors.bytes));
    return new Uint8Array(memory.buffer).slice(0, python.sbrk(0));
  }

  function restore(snapshot: Uint8Array): void {
    stackPointer.value = emptyStack;
    const bytes = new Uint8Array(memory.buffer);
    // The last process may have used memory beyond the snapshot.
    bytes.fill(0, snapshot.length, python.sbrk(0));
    bytes.set(snapshot);
  }

  const started = prepare("import _splitbrain", () => {
    python.__wasm_call_ctors();
    for (const [name, value] of Object.entries(environmentWith(hashSeed)))
      python.setenv(cString(name), cString(value), 1);
    python.Py_Initialize();
    if (runtime.hasGuards) segments.install();
    new Uint8Array(memory.buffer)[python.Py_EMSCRIPTEN_SIGNAL_HANDLING.value] = 1;
  });
  // To import a program's modules takes longer than most of its tasks.
  let imported = { names: "", snapshot: started };

  return (modules, code, system) => {
    const names = JSON.stringify(modules);
    if (names !== imported.names) {
      const snapshot = prepare(`_splitbrain.preload(${names})`, () => restore(started));
      imported = { names, snapshot };
    }

    restore(imported.snapshot);
    attach(system);
    if (python.PyRun_SimpleString(cString(code)) !== 0) exit(1);
    python.Py_Finalize();
  };
}
