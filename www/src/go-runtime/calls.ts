// The functions that a Go program calls. Those of the module `gojs` get a place on the Go stack: their arguments begin 8 bytes above it, and
// behind them is room for the results. The functions of `lab` are those of our own file in the student's package.

import type { Machine } from "./machine.js";
import type { Process } from "./process.js";
import { GoFunction, HostError, HostFunction, memberOf, Thing, type Value } from "./values.js";

type Calls = Readonly<Record<string, (stack: number) => void>>;

const utf8 = new TextDecoder();
const toUtf8 = new TextEncoder();

/** The imports of a machine's WebAssembly instance. They act on whichever process uses the machine at the time. */
export function callsFor(machine: Machine): { readonly gojs: Calls; readonly lab: WebAssembly.ModuleImports } {
  // The process that runs on the machine now.
  const user = (): Process => {
    if (machine.user === null) throw new Error("a program must not run without a process");
    return machine.user;
  };
  // The current view of Go's memory. It must be fetched for each use, because growing the memory replaces it.
  const memory = (): DataView => machine.view;

  /** Reads the 64-bit integer at address `at`. Go uses at most 53 of its bits here. */
  const integer = (at: number): number => {
    const view = memory();
    return view.getUint32(at, true) + view.getInt32(at + 4, true) * 2 ** 32;
  };
  // Writes a 64-bit integer at address `at`.
  const setInteger = (at: number, value: number): void => {
    const view = memory();
    view.setUint32(at, value, true);
    view.setUint32(at + 4, Math.floor(value / 2 ** 32), true);
  };
  /** The bytes of the Go slice or string whose address and length are stored at `at`. */
  const bytes = (at: number): Uint8Array => {
    const from = integer(at);
    return machine.bytes.subarray(from, from + integer(at + 8));
  };
  // Decodes the Go string whose address and length are stored at `at`.
  const text = (at: number): string => {
    const encoded = bytes(at);
    return shortText(encoded) ?? utf8.decode(encoded);
  };
  /** The value whose reference is stored at `at`. */
  const value = (at: number): Value => user().references.read(memory(), at);
  /** The values in the Go slice of references that is stored at `at`. */
  const values = (at: number): Value[] => {
    const from = integer(at);
    return Array.from({ length: integer(at + 8) }, (_, i) => value(from + 8 * i));
  };
  // Stores a reference to `result` at address `at`.
  const setValue = (at: number, result: Value): void => user().references.write(memory(), at, result);

  /**
   * Runs `call`, and writes its result or error, and a success flag, at `offset` on Go's stack. The stack pointer is read after the call,
   * which may have moved the stack.
   */
  const answer = (offset: number, call: () => Value): void => {
    let result: Value;
    let isDone = 1;
    try {
      result = call();
    } catch (error) {
      if (!(error instanceof HostError)) throw error;
      result = error.value;
      isDone = 0;
    }
    const stack = machine.stackPointer();
    setValue(stack + offset, result);
    memory().setUint8(stack + offset + 8, isDone);
  };
  // Calls a function of the host or of Go with the arguments `given`. Throws a `HostError` if `called` is not a function.
  const call = (called: Value, given: readonly Value[]): Value => {
    if (called instanceof HostFunction) return called.call(user(), given);
    if (called instanceof GoFunction) return user().callGo(called, given);
    throw new HostError("ENOSYS", "This function does not exist here");
  };
  /** Copies as many bytes as fit. Writes their count to Go's stack, and a flag that is 0 if either value is not a byte array. */
  const copy = (stack: number, into: Value, from: Value): void => {
    const isPossible = into instanceof Uint8Array && from instanceof Uint8Array;
    const count = isPossible ? Math.min(into.length, from.length) : 0;
    if (isPossible) into.set(from.subarray(0, count));
    setInteger(stack + 40, count);
    memory().setUint8(stack + 48, isPossible ? 1 : 0);
  };

  const gojs: Calls = {
    "runtime.wasmExit": (stack) => user().exit(memory().getInt32(stack + 8, true)),
    "runtime.wasmWrite": (stack) => {
      const from = integer(stack + 16);
      user().print(machine.bytes.subarray(from, from + memory().getInt32(stack + 24, true)));
    },
    "runtime.resetMemoryDataView": () => machine.renewViews(),
    "runtime.nanotime1": (stack) => setInteger(stack + 8, user().readClock()),
    "runtime.walltime": (stack) => {
      const { seconds, nanoseconds } = user().readDate();
      setInteger(stack + 8, seconds);
      memory().setInt32(stack + 16, nanoseconds, true);
    },
    "runtime.scheduleTimeoutEvent": (stack) => memory().setInt32(stack + 16, user().setTimer(integer(stack + 8)), true),
    "runtime.clearTimeoutEvent": (stack) => user().clearTimer(memory().getInt32(stack + 8, true)),
    "runtime.getRandomData": (stack) => user().fillWithChance(bytes(stack + 8)),

    "syscall/js.finalizeRef": (stack) => user().references.drop(memory().getUint32(stack + 8, true)),
    "syscall/js.stringVal": (stack) => setValue(stack + 24, text(stack + 8)),
    "syscall/js.valueGet": (stack) => setValue(stack + 32, memberOf(value(stack + 8), text(stack + 16))),
    "syscall/js.valueSet": (stack) => {
      const thing = value(stack + 8);
      if (thing instanceof Thing && !thing.isFixed) thing.members.set(text(stack + 16), value(stack + 32));
    },
    "syscall/js.valueDelete": (stack) => {
      const thing = value(stack + 8);
      if (thing instanceof Thing && !thing.isFixed) thing.members.delete(text(stack + 16));
    },
    "syscall/js.valueIndex": (stack) => {
      const list = value(stack + 8);
      const isList = Array.isArray(list) || list instanceof Uint8Array;
      setValue(stack + 24, isList ? list[integer(stack + 16)] : undefined);
    },
    "syscall/js.valueSetIndex": (stack) => {
      const list = value(stack + 8);
      const item = value(stack + 24);
      if (Array.isArray(list)) list[integer(stack + 16)] = item;
      else if (list instanceof Uint8Array) list[integer(stack + 16)] = Number(item);
    },
    "syscall/js.valueLength": (stack) => setInteger(stack + 16, Number(memberOf(value(stack + 8), "length") ?? 0)),
    "syscall/js.valueCall": (stack) =>
      answer(56, () => call(memberOf(value(stack + 8), text(stack + 16)), values(stack + 32))),
    "syscall/js.valueInvoke": (stack) => answer(40, () => call(value(stack + 8), values(stack + 16))),
    "syscall/js.valueNew": (stack) => answer(40, () => call(value(stack + 8), values(stack + 16))),
    "syscall/js.valuePrepareString": (stack) => {
      const encoded = toUtf8.encode(String(value(stack + 8)));
      setValue(stack + 16, encoded);
      setInteger(stack + 24, encoded.length);
    },
    "syscall/js.valueLoadString": (stack) => {
      const encoded = value(stack + 8);
      if (encoded instanceof Uint8Array) bytes(stack + 16).set(encoded);
    },
    // There are no classes in this world.
    "syscall/js.valueInstanceOf": (stack) => memory().setUint8(stack + 24, 0),
    "syscall/js.copyBytesToGo": (stack) => copy(stack, bytes(stack + 8), value(stack + 32)),
    "syscall/js.copyBytesToJS": (stack) => copy(stack, value(stack + 8), bytes(stack + 16)),
  };

  const lab = {
    /** Passes on a record for the engine that the program has written at address `from`. */
    emit: (from: number, length: number) => user().emit(machine.bytes.subarray(from, from + length)),
    /**
     * Moves the waiting event to address `into`, and returns its length; 0 if there is none. An event longer than `room` stays in the
     * inbox, so that the program can ask again with a larger buffer.
     */
    recv: (into: number, room: number) => {
      const event = user().inbox;
      if (event === null) return 0;
      if (event.length <= room) {
        machine.bytes.set(event, into);
        user().inbox = null;
      }
      return event.length;
    },
  };
  return { gojs, lab };
}

/**
 * Decodes ASCII text of at most 24 bytes; null for other text. Nearly all names qualify, and this is several times faster than a
 * `TextDecoder`.
 */
function shortText(encoded: Uint8Array): string | null {
  if (encoded.length > 24) return null;
  let text = "";
  for (const byte of encoded) {
    if (byte >= 0x80) return null;
    text += String.fromCharCode(byte);
  }
  return text;
}
