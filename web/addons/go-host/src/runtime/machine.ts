// A WebAssembly instance of a program, with its memory. It serves one process after another, since browsers limit how
// many memories may exist, and free them late. A process cannot tell whether its machine is new.

import { callsFor } from "./calls.js";
import { EMPTY, type Image, putImage, sizeOf, takeImage } from "./image.js";
import type { Process } from "./process.js";
import { exportName, MAIN_LOOP, PAGE, type Rewritten } from "./rewrite.js";

/** Everything that a machine holds of an idle process. */
export interface Contents {
  readonly image: Image;
  readonly globals: readonly (number | bigint)[];
}

export class Machine {
  /**
   * `run` starts the program with `argc` command-line arguments, whose addresses are listed at `argv`. `resume` goes on
   * after an event. Both return when all of the program waits.
   */
  readonly run: (argc: number, argv: number) => void;
  readonly resume: () => void;
  /** Where the stack of the current goroutine ends in memory. */
  readonly stackPointer: () => number;

  /** The process that uses the machine now. */
  user: Process | null = null;

  /**
   * Whether the program has returned although some goroutines can run. It then takes no event until `proceed` is
   * called.
   */
  isSuspended = false;

  /** The memory. Both views are new after it has grown. */
  bytes = new Uint8Array();
  view = new DataView(new ArrayBuffer(0));

  /** Undefined for a program without the names of its functions. */
  readonly #mainLoop: (() => void) | undefined;
  readonly #memory: WebAssembly.Memory;
  readonly #globals: readonly WebAssembly.Global[];
  /**
   * The globals that the host reads and sets. `pages` is the size of the memory as the program sees it; beyond it all
   * bytes are zero.
   */
  readonly named: Record<keyof Rewritten["named"], WebAssembly.Global>;

  /**
   * Instantiates a rewritten module. The second argument has the numbers of its globals: those that a snapshot saves,
   * and those that the host reads and sets.
   */
  constructor(module: WebAssembly.Module, { globals, named }: Omit<Rewritten, "bytes">) {
    const { exports } = new WebAssembly.Instance(module, callsFor(this));
    const exported = <T>(name: string, hasType: (value: unknown) => value is T): T => {
      const value: unknown = exports[name];
      if (!hasType(value)) throw new TypeError(`the program exports no ${name}`);
      return value;
    };
    this.run = exported("run", isFunction);
    this.resume = exported("resume", isFunction);
    this.stackPointer = exported("getsp", isFunction) as () => number;
    this.#mainLoop = MAIN_LOOP in exports ? exported(MAIN_LOOP, isFunction) : undefined;
    this.#memory = exported("mem", (value) => value instanceof WebAssembly.Memory);
    const globalAt = (number: number) => exported(exportName(number), isGlobal);
    this.#globals = globals.map(globalAt);
    const entries = Object.entries(named).map(([name, number]) => [name, globalAt(number)]);
    this.named = Object.fromEntries(entries);
    this.renewViews();
  }

  /** Points `bytes` and `view` at the memory again. Growing the memory makes the old views unusable. */
  renewViews(): void {
    this.bytes = new Uint8Array(this.#memory.buffer);
    this.view = new DataView(this.#memory.buffer);
  }

  /** The number of bytes that the program uses. */
  get size(): number {
    return Number(this.named.pages.value) * PAGE;
  }

  /** How many bytes of code the program may still go through in loops until it is stopped. */
  get work(): number {
    return Number(this.named.work.value);
  }

  set work(bytes: number) {
    this.named.work.value = BigInt(bytes);
  }

  /**
   * How many times the program's work is still renewed, each time with a request to the running goroutine to yield.
   */
  get turns(): number {
    return this.named.turns.value;
  }

  set turns(count: number) {
    this.named.turns.value = count;
  }

  /** Whether some goroutine, “the runner”, has come to the end of a turn, and has neither waited nor ended since. */
  get hasRunner(): boolean {
    return this.named.runner.value !== 0n;
  }

  /** Makes the program trap at the end of the runner's next turn. */
  stopRunner(): void {
    this.named.excluded.value = this.named.runner.value;
  }

  /**
   * Like `resume`, for an event that answers the running goroutine's call of the host. Returns as soon as the event is
   * handled.
   */
  answerCaller(): void {
    const { caller, goroutine } = this.named;
    // Another goroutine may have yielded in the middle of its own event.
    const outer = caller.value;
    caller.value = goroutine.value;
    try {
      this.resume();
    } finally {
      caller.value = outer;
    }
  }

  /**
   * Makes the program return at its next switch of goroutines, which must come before it waits. It does nothing while
   * the program handles the answer to a call of the host, because that call must return first.
   */
  suspend(): void {
    if (this.#mainLoop === undefined || this.named.caller.value !== 0n) return;
    this.named.pause.value = 1;
    this.isSuspended = true;
  }

  /** Lets a suspended program go on, until all of it waits or it is suspended again. */
  proceed(): void {
    this.isSuspended = false;
    this.#mainLoop?.();
  }

  /**
   * Sets the range of code positions in which an endless loop is stopped at once. `load` resets the range to all code.
   */
  stopWithin({ from, to }: { readonly from: number; readonly to: number }): void {
    this.named.from.value = from;
    this.named.positions.value = to - from;
  }

  /**
   * Where an endless loop was stopped: the function's number in the upper 16 bits, and the block's number in the lower.
   */
  get stoppedAt(): number {
    return this.named.at.value;
  }

  /** Which missing function of Go's library the program has called last; 0 for none. See `system/unsupported.ts`. */
  get unsupported(): number {
    return this.named.unsupported.value;
  }

  /** Copies the memory and the globals. Pages that have not changed are shared with `before`. */
  save(before: Image = EMPTY): Contents {
    return {
      image: takeImage(this.#memory.buffer, this.size, before),
      globals: this.#globals.map((global): number | bigint => global.value),
    };
  }

  /** Replaces the memory and the globals by saved ones, and clears what the last process left beyond them. */
  load({ image, globals }: Contents): void {
    this.stopWithin({ from: 0, to: 2 ** 31 });
    this.turns = 0;
    this.named.restores.value = 0;
    this.isSuspended = false;
    this.named.unsupported.value = 0;
    this.named.runner.value = 0n;
    this.named.excluded.value = 0n;
    const used = this.size;
    const size = sizeOf(image);
    const missing = size - this.#memory.buffer.byteLength;
    if (missing > 0) this.#memory.grow(missing / PAGE);
    this.renewViews();
    putImage(image, this.#memory.buffer);
    this.bytes.fill(0, size, Math.max(size, used));
    for (const [i, global] of this.#globals.entries()) global.value = globals[i];
  }
}

const isFunction = (value: unknown): value is () => void => typeof value === "function";
const isGlobal = (value: unknown): value is WebAssembly.Global => value instanceof WebAssembly.Global;
