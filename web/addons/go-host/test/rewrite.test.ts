// The host of Go programs, tested with small WebAssembly modules that are made by hand in the form that Go gives to its
// own.

import { expect, test } from "vitest";
import { Writer } from "../src/runtime/binary.js";
import type { Instance } from "../src/runtime/instance.js";
import { EMPTY, I32, OP } from "../src/runtime/instructions.js";
import { Program, UnsuitableProgram } from "../src/runtime/program.js";
import { RECORD } from "../src/runtime/records.js";

const utf8 = (text: string) => new TextEncoder().encode(text);

const section = (id: number, items: readonly (readonly number[])[]): number[] => {
  const body = new Writer().number(items.length).append(items.flat()).written;
  return [id, ...new Writer().sized(body).written];
};
const name = (text: string): number[] => [...new Writer().sized(utf8(text)).written];

interface Made {
  /** The modules from which a function is imported. */
  readonly modules?: readonly string[];
  /** The code of the functions that Go exports. Function 0 is the first import. */
  readonly run?: readonly number[];
  readonly resume?: readonly number[];
  readonly data?: string;
}

/** A module with a memory of one page, and a global that can change. Its imports take two numbers. */
function made({ modules = ["gojs", "lab"], run = [], resume = [], data = "" }: Made): Uint8Array {
  const imported: Readonly<Record<string, string>> = { gojs: "runtime.resetMemoryDataView", lab: "emit" };
  const first = modules.length;
  const body = (code: readonly number[]) => [...new Writer().sized(new Uint8Array([0, ...code, OP.end])).written];
  const exported = (text: string, kind: number, place: number) => [...name(text), kind, place];
  return new Uint8Array([
    ...[0, 0x61, 0x73, 0x6d, 1, 0, 0, 0],
    ...section(1, [
      [0x60, 2, I32, I32, 0],
      [0x60, 0, 0],
      [0x60, 0, 1, I32],
    ]),
    ...section(
      2,
      modules.map((module) => [...name(module), ...name(imported[module] ?? "any"), 0, 0]),
    ),
    ...section(3, [[0], [1], [2]]),
    ...section(5, [[0, 1]]),
    ...section(6, [[I32, 1, OP.i32Const, 0, OP.end]]),
    ...section(7, [
      exported("run", 0, first),
      exported("resume", 0, first + 1),
      exported("getsp", 0, first + 2),
      exported("mem", 2, 0),
    ]),
    ...section(10, [body(run), body(resume), body([OP.i32Const, 0])]),
    ...section(11, [[0, OP.i32Const, 0, OP.end, ...name(data)]]),
  ]);
}

const RENEW = 0;
const EMIT = 1;
const STORE = [0x36, 2, 0];

/** Adds one to the global, and emits it with the results of `memory.size` and `memory.grow`. */
const COUNTS = [
  ...[OP.globalGet, 0, OP.i32Const, 1, OP.i32Add, OP.globalSet, 0],
  ...[OP.i32Const, 0, OP.globalGet, 0, ...STORE],
  ...[OP.i32Const, 4, OP.memorySize, 0, ...STORE],
  ...[OP.i32Const, 8, OP.i32Const, 16, OP.memoryGrow, 0, ...STORE],
  // Go tells the host after the memory has grown.
  ...[OP.i32Const, 0, OP.i32Const, 0, OP.call, RENEW],
  ...[OP.i32Const, 0, OP.i32Const, 12, OP.call, EMIT],
];

/** The records of an answer: what each is, and its bytes. */
function recordsIn(answer: Uint8Array): { readonly kind: number; readonly bytes: Uint8Array }[] {
  const records = [];
  const view = new DataView(answer.buffer);
  for (let at = 0; at < answer.length; ) {
    const length = view.getUint32(at, true);
    records.push({ kind: answer[at + 4] ?? 0, bytes: answer.slice(at + 4, at + 4 + length) });
    at += 4 + length;
  }
  return records;
}

const EVENT = new Uint8Array(25).fill(1);
const counts = (instance: Instance) =>
  recordsIn(instance.feed(0, EVENT)).map(({ bytes }) => [...new Int32Array(bytes.buffer, 0, 3)]);

const refusal = (bytes: Uint8Array): string => {
  try {
    Program.read(bytes);
  } catch (error) {
    if (error instanceof UnsuitableProgram) return error.message;
    throw error;
  }
  return "";
};

test.each([
  ["nothing", new Uint8Array(), /empty/],
  ["Go source code", utf8("// My Raft\npackage raft\n\nimport (\n"), /source code.*GOOS=js GOARCH=wasm/],
  ["another text", utf8("hello"), /a text/],
  ["a web page", utf8("<!DOCTYPE html><html>"), /a web page/],
  ["a program for Linux", new Uint8Array([0x7f, 0x45, 0x4c, 0x46, 2, 1]), /for this computer/],
  ["a program for macOS", new Uint8Array([0xcf, 0xfa, 0xed, 0xfe, 7]), /for this computer/],
  ["a program for Windows", new Uint8Array([0x4d, 0x5a, 0x90, 0]), /for this computer/],
  ["an archive", new Uint8Array([0x50, 0x4b, 3, 4]), /archive \(zip\)/],
  ["a compressed file", new Uint8Array([0x1f, 0x8b, 8]), /archive \(gzip\)/],
  ["a package that is not main", utf8("!<arch>\n__.PKGDEF"), /compiled Go package/],
  ["other bytes", new Uint8Array([1, 2, 3, 4]), /not a WebAssembly/],
  ["the start of a program", made({}).slice(0, 40), /incomplete/],
  ["a program of an old Go", made({ modules: ["go"] }), /older than 1\.21/],
  ["a program for WASI", made({ modules: ["wasi_snapshot_preview1"] }), /WASI/],
  ["a program of another language", made({ modules: ["env"] }), /not made by Go/],
  ["a program with functions of its own", made({ modules: ["gojs", "mine"] }), /“mine”/],
  ["a Go program without our file and without tests", made({ modules: ["gojs"] }), /splitbrain_test\.go/],
])("%s is refused, and the reason says what to do", (_, bytes, reason) => {
  expect(refusal(bytes)).toMatch(reason);
});

test("a program says whether it can be a server, and whether it has tests", () => {
  expect(Program.read(made({}))).toMatchObject({ serves: true, tests: false });
  const tested = made({ modules: ["gojs"], data: "… testing.(*M).Run …" });
  expect(Program.read(tested)).toMatchObject({ serves: false, tests: true });
});

test("a damaged program is refused, or it does what it can", () => {
  const whole = made({ resume: COUNTS });
  for (let at = 8; at < whole.length; at++) {
    for (const value of [0, 1, 0x7f, 0x80, 0xff]) {
      const damaged = whole.slice();
      damaged[at] = value;
      expect(() => refusal(damaged)).not.toThrow();
    }
    expect(() => refusal(whole.slice(0, at))).not.toThrow();
  }
});

test("an endless loop is stopped", () => {
  const endless = [OP.loop, EMPTY, OP.branch, 0, OP.end];
  const instance = Program.read(made({ run: endless })).boot(1);
  expect(recordsIn(instance.feed(0, EVENT)).map(({ kind }) => kind)).toEqual([RECORD.spent]);
  expect(instance.feed(1, EVENT)).toEqual(new Uint8Array());
});

test("Go's jumps arrive where its branch table sends them, forward and backward", () => {
  const jump = (to: number, label: number) => [OP.i32Const, to, OP.localSet, 0, OP.branch, label];
  const emit = (length: number) => [OP.i32Const, 0, OP.i32Const, length, OP.call, EMIT];
  const blocks = [0, 1, 2, 3, 4].flatMap(() => [OP.block, EMPTY]);
  const run = [
    ...[OP.i32Const, 0, OP.localSet, 0, OP.loop, EMPTY, ...blocks],
    // The numbers 1 and 2 both lead behind the second block.
    ...[OP.localGet, 0, OP.branchTable, 5, 0, 1, 1, 2, 3, 4, OP.end],
    ...[...emit(1), OP.i32Const, 1, OP.if, EMPTY, ...jump(4, 5), OP.end, OP.end],
    ...[...emit(2), ...jump(3, 3), OP.end],
    ...[...emit(3), ...jump(5, 2), OP.end],
    ...[...emit(4), ...jump(2, 1), OP.end],
    ...[...emit(5), OP.end],
  ];
  const records = recordsIn(Program.read(made({ run })).boot(1).feed(0, EVENT));
  expect(records.map(({ bytes }) => bytes.length)).toEqual([1, 4, 2, 3, 5]);
});

test("a crash is told with its reason", () => {
  const instance = Program.read(made({ run: [OP.unreachable] })).boot(1);
  expect(recordsIn(instance.feed(0, EVENT)).map(({ kind }) => kind)).toEqual([RECORD.broken]);
});

test("a restored process goes on like the original", () => {
  const program = Program.read(made({ resume: COUNTS }));
  const instance = program.boot(1);
  expect(counts(instance)).toEqual([[1, 1, 1]]);
  const saved = instance.save();
  const next = [
    [2, 17, 17],
    [3, 33, 33],
  ];
  expect(counts(instance)).toEqual(next);
  expect(counts(program.restore(saved))).toEqual(next);
  expect(counts(program.restore(saved))).toEqual(next);
});

test("a process cannot tell whether its memory has served another one", () => {
  const program = Program.read(made({ resume: COUNTS }));
  const first = program.boot(1);
  const reported = [counts(first), counts(first)];
  first.release();
  const second = program.boot(1);
  expect([counts(second), counts(second)]).toEqual(reported);
});

test("the memory ends at 256 megabytes", () => {
  const instance = Program.read(made({ resume: COUNTS })).boot(1);
  let last: number[] | undefined;
  while (last?.[2] !== -1) last = counts(instance).at(-1);
  expect(instance.bytes).toBeLessThanOrEqual(256 * 1024 * 1024);
  expect(instance.bytes).toBeGreaterThan(250 * 1024 * 1024);
});

test("a save shares with the one before it what has not changed", () => {
  const instance = Program.read(made({ resume: COUNTS })).boot(1);
  counts(instance);
  const arguments_ = 4096;
  expect(instance.save().bytes).toBe(4096 + arguments_);
  expect(instance.save().bytes).toBe(0);
  counts(instance);
  expect(instance.save().bytes).toBe(4096);
});
