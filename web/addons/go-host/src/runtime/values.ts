// The JavaScript values that a Go program sees. Go's standard library expects a JavaScript world with files, a process
// and so on. We do not give it the real one: a program could reach the page, the network and the clock through it, and
// its values could not be saved.

import type { Caller } from "../system/globals.js";

/** Our stand-in for a JavaScript object: named members that a Go program can read and, unless it is fixed, set. */
export class JsObject {
  readonly members: Map<string, Value>;
  /** A fixed object is the same for all programs, so a program cannot change it. */
  readonly isFixed: boolean;

  constructor(members: Readonly<Record<string, Value>> = {}, isFixed = false) {
    this.members = new Map(Object.entries(members));
    this.isFixed = isFixed;
  }
}

/** A function or constructor of ours that Go can call. `call` gets the calling process and the arguments. */
export class HostFunction {
  constructor(readonly call: (caller: Caller, values: readonly Value[]) => Value) {}
}

/** A Go function that the program has handed out (`js.FuncOf`). */
export class GoFunction {
  constructor(readonly id: number) {}
}

export type Value =
  | undefined
  | null
  | boolean
  | number
  | string
  | Uint8Array
  | Value[]
  | JsObject
  | HostFunction
  | GoFunction;

/** An error that the Go program receives as an `error`. The code is one of POSIX, e.g. "ENOENT". */
export class HostError extends Error {
  readonly value: JsObject;

  /** Also builds `value`, the error object that is handed to Go. */
  constructor(code: string, message = code) {
    super(message);
    this.value = new JsObject({ code, message });
  }
}

/**
 * An error that a real computer would not give. `feature` is a phrase for what the program has asked for, such as
 * "symbolic links".
 */
export class MissingFeature extends HostError {
  constructor(
    readonly feature: string,
    code = "ENOSYS",
    message = code,
  ) {
    super(code, message);
  }
}

/**
 * Reads `value[name]` for a Go program: a member of an object, or the length of a text or a list. Anything else is
 * undefined.
 */
export function memberOf(value: Value, name: string): Value {
  if (value instanceof JsObject) return value.members.get(name);
  const hasLength = typeof value === "string" || value instanceof Uint8Array || Array.isArray(value);
  return hasLength && name === "length" ? value.length : undefined;
}

/**
 * Makes deep copies of values. An object that occurs twice is copied once. Functions and fixed objects are shared,
 * because they cannot change.
 */
export function copyValues(values: readonly Value[]): Value[] {
  const copies = new Map<Value, Value>();
  /** Copies one value deeply, or returns the copy that was already made of it. */
  const copy = (value: Value): Value => {
    if (typeof value !== "object" || value === null) return value;
    if (value instanceof HostFunction || value instanceof GoFunction) return value;
    if (value instanceof JsObject && value.isFixed) return value;
    const known = copies.get(value);
    if (known !== undefined) return known;
    if (value instanceof Uint8Array) {
      const bytes = value.slice();
      copies.set(value, bytes);
      return bytes;
    }
    if (Array.isArray(value)) {
      const list: Value[] = [];
      copies.set(value, list);
      for (const item of value) list.push(copy(item));
      return list;
    }
    const object = new JsObject();
    copies.set(value, object);
    for (const [name, member] of value.members) object.members.set(name, copy(member));
    return object;
  };
  return values.map(copy);
}
