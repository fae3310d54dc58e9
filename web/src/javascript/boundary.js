// The part of the binding that Rust cannot express: a subclass of `Error`, and a copy that reads through proxies.

/** Each module has its own copy of the class. The symbol is shared, so that `instanceof` accepts the errors of all. */
const IS_ENGINE_ERROR = Symbol.for("splitbrain.EngineError");

export class EngineError extends Error {
  /**
   * @param {string} code
   * @param {string} message
   */
  constructor(code, message) {
    super(message);
    this.code = code;
  }

  get [IS_ENGINE_ERROR]() {
    return true;
  }

  /**
   * @override
   * @param {unknown} value
   */
  static [Symbol.hasInstance](value) {
    // biome-ignore lint/complexity/noThisInStatic: a subclass inherits this method, and must keep the usual test.
    return this === EngineError ? IS_ENGINE_ERROR in Object(value) : super[Symbol.hasInstance](value);
  }
}

/**
 * Rust's `JsError` can only create a plain `Error`.
 * @type {(error: Error) => void}
 */
export function makeEngineError(error) {
  Object.setPrototypeOf(error, EngineError.prototype);
}

/**
 * Like `structuredClone`, which refuses the proxies in which Vue and Svelte keep their state.
 * @type {(value: unknown) => unknown}
 */
export function copyAsPlainData(value) {
  try {
    return structuredClone(value);
  } catch (error) {
    if (Object(error).name !== "DataCloneError") throw error;
    return structuredClone(withoutProxies(value, new Map()));
  }
}

/**
 * Copies the objects, arrays and maps in a value. `copies` has those that were seen, so that a cycle ends.
 * @type {(value: unknown, copies: Map<object, unknown>) => unknown}
 */
function withoutProxies(value, copies) {
  if (typeof value !== "object" || value === null) return value;
  if (copies.has(value)) return copies.get(value);
  const isRecord = Object.prototype.toString.call(value) === "[object Object]";
  if (!isRecord && !Array.isArray(value) && !(value instanceof Map)) return value;

  // Without a prototype, `__proto__` is an ordinary key.
  const copy = Array.isArray(value) ? new Array(value.length) : Object.create(null);
  copies.set(value, copy);
  const entries = value instanceof Map ? value : Object.entries(value);
  for (const [key, item] of entries) copy[key] = withoutProxies(item, copies);
  return copy;
}
