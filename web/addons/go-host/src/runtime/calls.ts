// The functions that a Go program calls. Those of the module `gojs` get a place on the Go stack: their arguments begin
// 8 bytes above it, and behind them is room for the results. The functions of `lab` are those of our own file in the
// student's package.

import { HOOK, HOOK_IMPORT } from "./loop-hooks.js";
import type { Machine } from "./machine.js";
import type { Process } from "./process.js";
import { GoFunction, HostError, HostFunction, JsObject, MissingFeature, memberOf, type Value } from "./values.js";

type Calls = Readonly<Record<string, (stack: number) => void>>;

const utf8 = new TextDecoder();
const toUtf8 = new TextEncoder();

/** The imports of a machine's WebAssembly instance. They act on whichever process uses the machine at the time. */
export function callsFor(machine: Machine): { readonly gojs: Calls; readonly lab: WebAssembly.ModuleImports } {
  const process = (): Process => {
    if (machine.user === null) throw new Error("a program must not run without a process");
    return machine.user;
  };
  // The current view of Go's memory. It must be fetched for each use, because growing the memory replaces it.
  const memory = (): DataView => machine.view;

  /** Reads the 64-bit integer at address `at`. Go uses at most 53 of its bits here. */
  const readInteger = (at: number): number => {
    const view = memory();
    return view.getUint32(at, true) + view.getInt32(at + 4, true) * 2 ** 32;
  };
  const writeInteger = (at: number, value: number): void => {
    const view = memory();
    view.setUint32(at, value, true);
    view.setUint32(at + 4, Math.floor(value / 2 ** 32), true);
  };
  /** The bytes of the Go slice or string whose address and length are stored at `at`. */
  const readSlice = (at: number): Uint8Array => {
    const from = readInteger(at);
    return machine.bytes.subarray(from, from + readInteger(at + 8));
  };
  const readString = (at: number): string => {
    const encoded = readSlice(at);
    return shortText(encoded) ?? utf8.decode(encoded);
  };
  const readValue = (at: number): Value => process().references.read(memory(), at);
  /** The values in the Go slice of references that is stored at `at`. */
  const readValues = (at: number): Value[] => {
    const from = readInteger(at);
    return Array.from({ length: readInteger(at + 8) }, (_, i) => readValue(from + 8 * i));
  };
  const writeValue = (at: number, result: Value): void => process().references.write(memory(), at, result);

  /**
   * Runs `call`, and writes its result or error, and a success flag, at `offset` on Go's stack. The stack pointer is
   * read after the call, which may have moved the stack.
   */
  const callAndWriteResult = (offset: number, call: () => Value): void => {
    let result: Value;
    let succeeded = 1;
    try {
      result = call();
    } catch (error) {
      if (!(error instanceof HostError)) throw error;
      result = process().errorValue(error);
      succeeded = 0;
    }
    const stack = machine.stackPointer();
    writeValue(stack + offset, result);
    memory().setUint8(stack + offset + 8, succeeded);
  };
  // Calls a function of the host or of Go with the arguments `given`. Throws a `HostError` if `called` is not a
  // function.
  const call = (called: Value, given: readonly Value[]): Value => {
    if (called instanceof HostFunction) return called.call(process(), given);
    if (called instanceof GoFunction) return process().callGo(called, given);
    throw new MissingFeature("a function of JavaScript", "ENOSYS", "This function does not exist here");
  };
  /**
   * Copies as many bytes as fit. Writes their count to Go's stack, and a flag that is 0 if either value is not a byte
   * array.
   */
  const copyBytes = (stack: number, into: Value, from: Value): void => {
    const isPossible = into instanceof Uint8Array && from instanceof Uint8Array;
    const count = isPossible ? Math.min(into.length, from.length) : 0;
    if (isPossible) into.set(from.subarray(0, count));
    writeInteger(stack + 40, count);
    memory().setUint8(stack + 48, isPossible ? 1 : 0);
  };

  // These follow Go's own `wasm_exec.js`. Each number added to `stack` is the offset of an argument or a result: a
  // number or a reference takes 8 bytes, a string 16, and a slice 24.
  const gojs: Calls = {
    "runtime.wasmExit": (stack) => process().exit(memory().getInt32(stack + 8, true)),
    "runtime.wasmWrite": (stack) => {
      const from = readInteger(stack + 16);
      process().print(machine.bytes.subarray(from, from + memory().getInt32(stack + 24, true)));
    },
    [HOOK_IMPORT]: (hook) => {
      if (hook > 0 && hook <= HOOK.select) machine.named.answer.value = process().answerHook(hook) ? 1 : 0;
      else machine.renewViews();
    },
    "runtime.nanotime1": (stack) => writeInteger(stack + 8, process().readClock()),
    "runtime.walltime": (stack) => {
      const { seconds, nanoseconds } = process().readDate();
      writeInteger(stack + 8, seconds);
      memory().setInt32(stack + 16, nanoseconds, true);
    },
    "runtime.scheduleTimeoutEvent": (stack) =>
      memory().setInt32(stack + 16, process().setTimer(readInteger(stack + 8)), true),
    "runtime.clearTimeoutEvent": (stack) => process().clearTimer(memory().getInt32(stack + 8, true)),
    "runtime.getRandomData": (stack) => process().fillRandom(readSlice(stack + 8)),

    "syscall/js.finalizeRef": (stack) => process().references.drop(memory().getUint32(stack + 8, true)),
    "syscall/js.stringVal": (stack) => writeValue(stack + 24, readString(stack + 8)),
    "syscall/js.valueGet": (stack) => writeValue(stack + 32, memberOf(readValue(stack + 8), readString(stack + 16))),
    "syscall/js.valueSet": (stack) => {
      const object = readValue(stack + 8);
      // A fixed object is shared by all programs, so no program may change it.
      if (object instanceof JsObject && !object.isFixed)
        object.members.set(readString(stack + 16), readValue(stack + 32));
    },
    "syscall/js.valueDelete": (stack) => {
      const object = readValue(stack + 8);
      if (object instanceof JsObject && !object.isFixed) object.members.delete(readString(stack + 16));
    },
    "syscall/js.valueIndex": (stack) => {
      const list = readValue(stack + 8);
      const isList = Array.isArray(list) || list instanceof Uint8Array;
      writeValue(stack + 24, isList ? list[readInteger(stack + 16)] : undefined);
    },
    "syscall/js.valueSetIndex": (stack) => {
      const list = readValue(stack + 8);
      const item = readValue(stack + 24);
      if (Array.isArray(list)) list[readInteger(stack + 16)] = item;
      else if (list instanceof Uint8Array) list[readInteger(stack + 16)] = Number(item);
    },
    "syscall/js.valueLength": (stack) =>
      writeInteger(stack + 16, Number(memberOf(readValue(stack + 8), "length") ?? 0)),
    "syscall/js.valueCall": (stack) =>
      callAndWriteResult(56, () =>
        call(memberOf(readValue(stack + 8), readString(stack + 16)), readValues(stack + 32)),
      ),
    "syscall/js.valueInvoke": (stack) =>
      callAndWriteResult(40, () => call(readValue(stack + 8), readValues(stack + 16))),
    "syscall/js.valueNew": (stack) => callAndWriteResult(40, () => call(readValue(stack + 8), readValues(stack + 16))),
    "syscall/js.valuePrepareString": (stack) => {
      const encoded = toUtf8.encode(String(readValue(stack + 8)));
      writeValue(stack + 16, encoded);
      writeInteger(stack + 24, encoded.length);
    },
    "syscall/js.valueLoadString": (stack) => {
      const encoded = readValue(stack + 8);
      if (encoded instanceof Uint8Array) readSlice(stack + 16).set(encoded);
    },
    // There are no classes in this world.
    "syscall/js.valueInstanceOf": (stack) => memory().setUint8(stack + 24, 0),
    "syscall/js.copyBytesToGo": (stack) => copyBytes(stack, readSlice(stack + 8), readValue(stack + 32)),
    "syscall/js.copyBytesToJS": (stack) => copyBytes(stack, readValue(stack + 8), readSlice(stack + 16)),
  };

  const lab = {
    /** Passes on a record for the engine that the program has written at address `from`. */
    emit: (from: number, length: number) => process().emit(machine.bytes.subarray(from, from + length)),
    /**
     * Moves the waiting event to address `into`, and returns its length; 0 if there is none. An event longer than
     * `capacity` stays in the inbox, so that the program can ask again with a larger buffer.
     */
    recv: (into: number, capacity: number) => {
      const event = process().inbox;
      if (event === null) return 0;
      if (event.length <= capacity) {
        machine.bytes.set(event, into);
        process().inbox = null;
      }
      return event.length;
    },
  };
  return { gojs, lab };
}

/**
 * Decodes ASCII text of at most 24 bytes; null for other text. Nearly all names qualify, and this is several times
 * faster than a `TextDecoder`.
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
