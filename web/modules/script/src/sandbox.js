// The environment of a program. This file is evaluated before the program. The code is a function that Rust calls with
// three functions: `count` adds to a counter, `random` replaces `Math.random` and throws, and `trace` formats a stack trace.
// It keeps its own references to built-in functions, so that it still works if the program
// changes them.
(count, random, trace) => {
  const { apply, defineProperty, deleteProperty, getPrototypeOf } = Reflect;
  const { parse, stringify } = JSON;
  const { isArray } = Array;
  const { isFinite: isFiniteNumber } = Number;
  const { prototype: plain } = Object;
  const toText = String;
  const slice = String.prototype.slice;
  const wellFormed = String.prototype.toWellFormed;
  const tagOf = Object.prototype.toString;
  const global = globalThis;

  // ---- Removed features ----
  defineProperty(Math, "random", { value: random, writable: true, configurable: true });
  // Without this, a program could create code that is nested too deeply for the stack of the engine's parser.
  deleteProperty(global, "eval");
  const { prototype } = Function;
  // biome-ignore lint/complexity/useArrowFunction: an arrow function is no constructor, and says only that under new.
  const noCode = function () {
    throw new TypeError("a program is one text: no function is made of another text here");
  };
  defineProperty(noCode, "name", { value: "Function", configurable: true });
  defineProperty(noCode, "prototype", { value: prototype, writable: false });
  defineProperty(prototype, "constructor", { value: noCode, writable: true, configurable: true });
  defineProperty(global, "Function", { value: noCode, writable: true, configurable: true });
  for (const made of [function* () {}, async () => {}, async function* () {}])
    deleteProperty(getPrototypeOf(made), "constructor");
  deleteProperty(global, "queueMicrotask");

  // ---- Added functions ----
  defineProperty(global, "count", { value: count, writable: true, configurable: true });

  // ---- Functions for Rust ----
  // A property of a value if it is a text; nothing if it is not, or if reading it throws.
  const read = (value, name) => {
    try {
      const part = value[name];
      return typeof part === "string" ? part : undefined;
    } catch {
      return undefined;
    }
  };
  // Replaces each half of a surrogate pair that stands alone, so that Rust can read the text.
  const whole = (text) => apply(wellFormed, text, []);
  // Shortens a text for an error message.
  const shown = (text) => whole(apply(slice, text, [0, 1000]));
  // Returns the text of a thrown value and its stack trace. Only a real error has a trace.
  const describe = (thrown) => {
    if (typeof thrown === "string") return [thrown === "" ? "an empty text was thrown" : shown(thrown), ""];
    if (thrown === null || (typeof thrown !== "object" && typeof thrown !== "function")) {
      return [`${toText(thrown)} was thrown`, ""];
    }
    let stack;
    try {
      stack = trace(thrown);
    } catch {}
    const name = read(thrown, "name");
    const message = read(thrown, "message");
    let description = message || name;
    if (name && message) description = `${name}: ${message}`;
    if (typeof thrown === "function" || !description)
      description = "something was thrown that has no message: throw new Error(message)";
    return [shown(description), typeof stack === "string" ? whole(stack) : ""];
  };
  // Returns the kind of an object, for an error message.
  const kind = (value) => {
    try {
      return apply(tagOf, value, []);
    } catch {
      return "[object Object]";
    }
  };
  // Whether JSON can hold this value, not looking at what is inside it.
  const isData = (part) => {
    if (typeof part === "number") return isFiniteNumber(part);
    if (typeof part !== "object" || part === null)
      return typeof part === "string" || typeof part === "boolean" || part === null;
    const prototype = getPrototypeOf(part);
    return isArray(part) || prototype === plain || prototype === null;
  };
  // The JSON of a list or a plain object; nothing if JSON would lose a part of it, as it does of a Map.
  const write = (value) => {
    let whole = true;
    const json = stringify(value, (_, part) => {
      whole &&= isData(part);
      return part;
    });
    return whole ? json : undefined;
  };
  // Makes the `emit(key, value)` that a map gets. It calls the Rust function `give`, and passes `write` so that Rust can make the
  // value's JSON under its own stack limit.
  const emitter = (give) =>
    ({
      emit(key, value) {
        give(key, value, write);
      },
    }).emit;
  return [describe, kind, parse, write, emitter];
};
