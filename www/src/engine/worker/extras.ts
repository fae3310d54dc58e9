// Carries out the page's calls of the engine and the extras. It finds functions and classes by name, so a new export
// needs no code here.

import { transfer } from "comlink";
import { imported } from "../load-error.js";
import { type Call, type Handle, isHandle, type PythonFiles, type WasmObject } from "./contract.js";
import { allowPrograms, forPage, type LoadBinding, loadEngine, loadExtras } from "./modules.js";
import { loadGuest } from "./stored-guest.js";

/**
 * Functions that the page calls like those of a module. They need a second module, which cannot be sent in a message,
 * or make many calls.
 */
export const additions = {
  splitbrain: {
    ...codeRunner(loadEngine),
    previewPython: onDemand(async () => (await imported(import("./preview.js"))).previewPython),
  },
  extras: {
    ...codeRunner(loadExtras),
    guestCapabilities: onDemand(async () => (await imported(import("./guest.js"))).guestCapabilities),
    runGuestTest: onDemand(async () => (await imported(import("./guest.js"))).runGuestTest),
    runGuestJob: onDemand(async () => (await imported(import("./guest.js"))).runGuestJob),
    takeGuestRefusal: onDemand(async () => (await imported(import("./guest.js"))).takeGuestRefusal),
    takeGuestRemarks: onDemand(async () => (await imported(import("./guest.js"))).takeGuestRemarks),
    readHistory: onDemand(async () => (await imported(import("./read-history.js"))).readHistory),
    measureSeeds: onDemand(async () => (await imported(import("./measurements.js"))).measureSeeds),
    recordRun: onDemand(async () => (await imported(import("./measurements.js"))).recordRun),
  },
};

function codeRunner(load: LoadBinding) {
  return {
    allowPrograms: (python?: PythonFiles): Promise<void> => allowPrograms(load, python),
    loadGuest: (): Promise<void> => loadGuest(load),
  };
}

/** Keeps a function's code out of the first load. */
function onDemand<Values extends unknown[], Result>(load: () => Promise<(...values: Values) => Promise<Result>>) {
  return async (...values: Values): Promise<Result> => (await load())(...values);
}

/** The objects that the page has handles of. */
const objects = new Map<number, WasmObject>();

/**
 * Calls the function at `path` of the object or module `target`, with the arguments `values`.
 * Handles among them stand for objects in this worker. A returned WebAssembly object stays here, and the page gets the
 * handle `result`.
 */
export async function callExtras(
  { target, path, isConstructor, result }: Call,
  ...values: unknown[]
): Promise<unknown> {
  try {
    const name = path.at(-1) ?? "";
    const root = await rootOf(target, path);
    const owner = path.slice(0, -1).reduce((outer, key) => Reflect.get(outer, key), root);
    const member = Reflect.get(owner, name);
    if (typeof member !== "function") return member;
    if (isHandle(target) && name === "free") objects.delete(target.wasmObject);
    const given = values.map((value) => (isHandle(value) ? objectOf(value) : value));
    const returned = isConstructor ? new member(...given) : await member.apply(owner, given);
    // Only an instance of a Rust class has `free`. Any other value is sent to the page.
    if (typeof returned?.free !== "function") return withoutCopies(returned);
    objects.set(result.wasmObject, returned);
    return result;
  } catch (error) {
    throw forPage(error);
  }
}

async function rootOf(target: Call["target"], path: Call["path"]): Promise<object> {
  if (isHandle(target)) return objectOf(target);
  if (path.join(".") in additions[target]) return additions[target];
  return target === "splitbrain" ? loadEngine() : loadExtras();
}

/** Returns the WebAssembly object that a handle from the page stands for. Throws if this worker does not have it. */
function objectOf({ wasmObject }: Handle): WasmObject {
  const object = objects.get(wasmObject);
  if (!object) throw new Error("This object was freed, or belongs to another worker.");
  return object;
}

/**
 * Returns `value`, with the typed arrays among its fields marked so that Comlink moves them to the page instead of
 * copying them.
 */
function withoutCopies(value: unknown): unknown {
  if (typeof value !== "object" || value === null) return value;
  const buffers = Object.values(value).flatMap((field) => (ArrayBuffer.isView(field) ? [field.buffer] : []));
  return transfer(value, buffers);
}
