// Rewrites a Go program's WebAssembly module, so that the host can save it, bound it and use its memory again:
// - all its mutable globals are exported. With the memory, they are all that an idle Go program consists of;
// - it counts its work (see `code.ts`), and the memory has an upper limit;
// - its goroutines can be made to take turns (see `preemption.ts`), and can be parked in a loop (see `loop-hooks.ts`);
// - it sees a memory size of its own. A WebAssembly memory cannot shrink, so a memory that served another process
//   before may be larger than a new one. The program must not notice, since Go's behaviour depends on the size.

import { unsupportedWrappers } from "../system/unsupported.js";
import { MalformedModule, Reader, SECTION, type Section, sectionsOf, Writer } from "./binary.js";
import { type Additions, rewriteBody, signed } from "./code.js";
import { functionNames, nameSection } from "./crash.js";
import { EMPTY, I32, I64, OP, skipOperands } from "./instructions.js";
import { HOOK, HOOK_GLOBALS, HOOK_IMPORT, LoopHooks } from "./loop-hooks.js";
import { GOROUTINE, get, nextTurn, STACK_POINTER, set, wrappersOf } from "./preemption.js";

export const PAGE = 65_536;
const MAX_PAGES = (256 * 1024 * 1024) / PAGE;

/** The work that a program gets beyond its limit, to come back to a loop of the user. */
const EXTRA_WORK = 200_000_000;

/** The name under which Go's loop over the calls of the running goroutine is exported. */
export const MAIN_LOOP = "wasm_pc_f_loop";
/** Go's global that makes this loop return. */
const PAUSE = 7;

const FUNCTION = 0;
const GLOBAL = 3;

/**
 * The globals that are added to a program, with their types. `pages` is the size of the memory as the program sees it.
 * The program is stopped at once in the `positions` code positions from `from` on, and `at` says where it was stopped.
 * `unsupported.ts` explains `unsupported`, and `TurnGlobals` explains the others.
 */
const ADDED = {
  pages: I32,
  work: I64,
  from: I32,
  positions: I32,
  at: I32,
  turns: I32,
  caller: I64,
  runner: I64,
  excluded: I64,
  unsupported: I32,
  ...HOOK_GLOBALS,
};

/** The number of each added global. */
type Added = Readonly<Record<keyof typeof ADDED, number>>;

export interface Import {
  readonly module: string;
  readonly name: string;
}

export interface Rewritten {
  readonly bytes: Uint8Array<ArrayBuffer>;
  /** The numbers of the program's mutable globals, with the added ones that a snapshot must save. */
  readonly globals: readonly number[];
  /** The numbers of the added globals, of those with the running goroutine and the stack pointer, and of `PAUSE`. */
  readonly named: Added & { readonly goroutine: number; readonly stack: number; readonly pause: number };
}

/** The name under which a global is exported. Go has no names with a space, so it is free. */
export const exportName = (global: number): string => `global ${global}`;

const leb128 = (value: number): Uint8Array => new Writer().number(value).written;

/**
 * Lists the module's imports, each with the name of the module that it comes from. The list ends at the first that is
 * no function.
 */
export function importsOf(sections: readonly Section[]): Import[] {
  const imports: Import[] = [];
  const reader = new Reader(sections.find(({ id }) => id === SECTION.import)?.body ?? new Uint8Array([0]));
  for (let count = reader.number(); count > 0; count--) {
    imports.push({ module: reader.name(), name: reader.name() });
    // A Go program imports functions only, whatever the host. Others are refused by their module's name before this
    // matters.
    if (reader.byte() !== FUNCTION) return imports;
    reader.skipNumber();
  }
  return imports;
}

/**
 * Returns the module with the changes listed at the top of this file, and the numbers of the globals that it exports.
 */
export function rewrite(bytes: Uint8Array): Rewritten {
  const sections = sectionsOf(bytes);
  /**
   * Returns a new reader at the start of the section `id`. Throws `MalformedModule` unless there is exactly one such
   * section.
   */
  const body = (id: number): Reader => {
    const found = sections.filter((section) => section.id === id);
    if (found.length !== 1 || found[0] === undefined) throw new MalformedModule(`there must be one section ${id}`);
    return new Reader(found[0].body);
  };
  // Such a function would run while the file is read, before there is a limit.
  if (sections.some(({ id }) => id === SECTION.start)) throw new MalformedModule("a Go program has no start function");
  const firstFunction = importsOf(sections).length;
  const functionCount = firstFunction + body(SECTION.function).number();
  const typeCount = body(SECTION.type).number();
  const initialPages = readInitialPages(body(SECTION.memory));
  const mutable = mutableGlobals(body(SECTION.global));
  // The new globals get the numbers after the existing ones.
  const firstAdded = body(SECTION.global).number();
  const globals = Object.fromEntries(Object.keys(ADDED).map((name, i) => [name, firstAdded + i])) as Added;
  const { pages, work } = globals;
  // Each global is its type, 1 for “mutable”, and its initial value.
  const declarations = Object.entries(ADDED).flatMap(([name, type]) => {
    const initial = signed(name === "pages" ? initialPages : 0);
    return [type, 1, type === I32 ? OP.i32Const : OP.i64Const, ...initial, OP.end];
  });
  const names = functionNames(nameSection(sections) ?? new Uint8Array());
  const host = importsOf(sections).findIndex(({ name }) => name === HOOK_IMPORT);
  const hooks = LoopHooks.of(names, globals, host);
  const wrappers = [
    ...wrappersOf(names, globals, hooks?.hook(HOOK.block) ?? []),
    ...unsupportedWrappers(names, globals.unsupported),
  ];
  // The new functions get the numbers after the existing ones, in this order.
  const added = [growFunction(leb128(pages)), stopsFunction(globals), ...wrappers.map(({ body }) => body)];
  const additions: Additions = {
    work: leb128(work),
    pages: leb128(pages),
    grow: leb128(functionCount),
    stops: leb128(functionCount + 1),
    insertions: (functionIndex, locals) => hooks?.insertionsFor(firstFunction + functionIndex, functionIndex, locals),
    wrapperCall: (called, functionIndex) => {
      const found = wrappers.findIndex(
        ({ callee, from }) => callee === called && from.test(names.get(firstFunction + functionIndex) ?? ""),
      );
      return found < 0 ? undefined : leb128(functionCount + 2 + found);
    },
  };

  const typesOfAdded = added.flatMap(() => [...leb128(typeCount)]);
  const changed = new Map<number, Uint8Array>([
    // One new type, (i32) -> i32, which all new functions have.
    [SECTION.type, withItemsAppended(body(SECTION.type), 1, [0x60, 1, I32, 1, I32])],
    [SECTION.function, withItemsAppended(body(SECTION.function), added.length, typesOfAdded)],
    // One memory, which now has a maximum.
    [SECTION.memory, new Writer().append([1, 1]).number(initialPages).number(MAX_PAGES).written],
    [SECTION.global, withItemsAppended(body(SECTION.global), Object.keys(ADDED).length, declarations)],
    [SECTION.export, exportAll(body(SECTION.export), [...mutable, ...Object.values(globals)], names)],
    [SECTION.code, rewriteCode(body(SECTION.code), additions, added)],
  ]);

  // The buffer has an eighth more room for the added code. The first 8 bytes are the module's magic number and version.
  const out = new Writer(bytes.length + (bytes.length >> 3)).append(bytes.subarray(0, 8));
  for (const { id, body } of sections) out.byte(id).sized(changed.get(id) ?? body);
  return {
    bytes: new Uint8Array(out.written),
    globals: [...mutable, pages, globals.hooks, globals.passes, globals.polls],
    named: { ...globals, goroutine: GOROUTINE, stack: STACK_POINTER, pause: PAUSE },
  };
}

/** Returns a copy of a section that is a list, with `more` items appended. `items` are their encoded bytes. */
function withItemsAppended(section: Reader, more: number, items: Uint8Array | readonly number[]): Uint8Array {
  const count = section.number();
  const rest = section.bytes.subarray(section.at, section.end);
  return new Writer(rest.length + 64)
    .number(count + more)
    .append(rest)
    .append(items).written;
}

/**
 * Returns a copy of the export section that also exports the globals with these numbers, and the function `MAIN_LOOP`.
 */
function exportAll(section: Reader, globals: readonly number[], names: ReadonlyMap<number, string>): Uint8Array {
  const items = new Writer();
  for (const global of globals)
    items
      .sized(new TextEncoder().encode(exportName(global)))
      .byte(GLOBAL)
      .number(global);
  const loops = [...names].filter(([, name]) => name === MAIN_LOOP).slice(0, 1);
  for (const [number, name] of loops) items.sized(new TextEncoder().encode(name)).byte(FUNCTION).number(number);
  return withItemsAppended(section, globals.length + loops.length, items.written);
}

/**
 * Reads the initial size of the memory, in pages, from the memory section. Throws `MalformedModule` if Go would not
 * have made that section.
 */
function readInitialPages(section: Reader): number {
  const memories = section.number();
  const flags = section.byte();
  const pages = section.number();
  if (memories !== 1 || flags > 1 || pages > MAX_PAGES) throw new MalformedModule("the memory is not as Go makes it");
  return pages;
}

/** The numbers of the globals that can change. Go imports none, so the first one has the number 0. */
function mutableGlobals(section: Reader): number[] {
  const mutable: number[] = [];
  const count = section.number();
  for (let global = 0; global < count; global++) {
    // A global is its type, 1 if it is mutable, and the instructions for its initial value.
    section.byte();
    if (section.byte() === 1) mutable.push(global);
    for (let op = section.byte(); op !== OP.end; op = section.byte()) skipOperands(op, section);
  }
  return mutable;
}

/** The code section, with each function rewritten to count its work, and with the function bodies `more` added. */
function rewriteCode(section: Reader, additions: Additions, more: readonly (readonly number[])[]): Uint8Array {
  const count = section.number();
  const out = new Writer(section.end + (section.end >> 3)).number(count + more.length);
  const body = new Writer(1 << 16);
  for (let i = 0; i < count; i++) {
    body.length = 0;
    rewriteBody(section.part(section.number()), i, additions, body);
    out.sized(body.written);
  }
  for (const added of more) out.sized(new Uint8Array(added));
  return out.written;
}

/**
 * Returns the body of a WebAssembly function that decides whether a program without work left stops at a code position.
 * The parameters are numbers of globals. A program with a turn left goes on. Otherwise the function stores the position
 * in `at`, and returns true if it is among the `positions` positions from `from` on, or if `EXTRA_WORK` more work is
 * used up too. That is because a user's endless loop spends most of its time in Go's own loops.
 */
function stopsFunction(globals: Added): readonly number[] {
  const { work, from, positions, at } = globals;
  return [
    // No local variables.
    ...[0, ...nextTurn(globals)],
    // at = position
    ...[OP.localGet, 0, ...set(at)],
    // position - from < positions, unsigned
    ...[OP.localGet, 0, ...get(from), OP.i32Sub, ...get(positions), OP.i32LtU],
    // or work < -EXTRA_WORK
    ...[...get(work), OP.i64Const, 0, OP.i64Const, ...signed(EXTRA_WORK), OP.i64Sub, OP.i64LtS, OP.i32Or, OP.end],
  ];
}

/**
 * Returns the body of a WebAssembly function that replaces `memory.grow`. It raises the size that the program sees (the
 * global `pages`), and grows the real memory only if that is too small. The host has filled the memory beyond that size
 * with zeros.
 */
function growFunction(pages: Uint8Array): readonly number[] {
  // The indexes of the function's local variables.
  const wanted = 0;
  const before = 1;
  const max = [OP.i32Const, ...signed(MAX_PAGES)];
  // If the condition holds, returns -1 (0x7f in signed LEB128).
  const refuse = [OP.if, EMPTY, OP.i32Const, 0x7f, OP.return, OP.end];
  return [
    // One local variable, `before`. `wanted` is the parameter: the number of pages to add.
    ...[1, 1, I32],
    // More than the limit is refused before the addition, which could overflow.
    ...[OP.localGet, wanted, ...max, OP.i32GtU, ...refuse],
    // before = pages; wanted += before; refuse if wanted > MAX_PAGES
    ...[OP.globalGet, ...pages, OP.localTee, before, OP.localGet, wanted, OP.i32Add, OP.localTee, wanted],
    ...[...max, OP.i32GtU, ...refuse],
    // If wanted > memory.size, grow by the difference, and refuse if that fails.
    ...[OP.localGet, wanted, OP.memorySize, 0, OP.i32GtU, OP.if, EMPTY],
    ...[OP.localGet, wanted, OP.memorySize, 0, OP.i32Sub, OP.memoryGrow, 0, OP.i32Const, 0x7f, OP.i32Eq, ...refuse],
    // pages = wanted; return before
    ...[OP.end, OP.localGet, wanted, OP.globalSet, ...pages, OP.localGet, before, OP.end],
  ];
}
