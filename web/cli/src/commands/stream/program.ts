// A MapReduce program in Node's own engine, which is many times faster than the page's interpreter. It follows the rules of
// web/script/src/program.rs, without the limits on steps and memory.

import { types } from "node:util";
import { promiseHooks } from "node:v8";
import type { Place } from "../../jobs/problem.js";
import { fieldOf, valueIn } from "./pairs.js";
import { createRealm, evaluate, explained, type Realm } from "./realm.js";
import { asField, asText, describeText, describeValue, TEXTS, VALUES } from "./values.js";

const FILE = "splitbrain-program";
/** A place in a stack trace. A syntax error has only the line, at the start of the trace. */
const PLACE = new RegExp(`${FILE}:(\\d+)(?::(\\d+))?`);
const SHAPE =
  "a program defines map(key, value, emit) and reduce(key, values), and may define combine(key, values) and partition(key, n)";
const MAX_COUNTERS = 1_000;
const MAX_COUNTER_NAME_BYTES = 100;
const MAX_MESSAGE_LENGTH = 1_000;

type Callable = (key: string, input: unknown, emit?: unknown) => unknown;

/** The program has thrown an error, or has broken a rule. */
export class ProgramError extends Error implements Place {
  constructor(
    message: string,
    readonly line: number | null = null,
    readonly column: number | null = null,
  ) {
    super(message);
  }
}

/** The constructor and the calls throw `ProgramError`. */
export class Program {
  /** The sums of what the program has counted in the calls that succeeded. */
  readonly counters = new Map<string, number>();
  readonly hasCombiner: boolean;
  readonly hasPartitioner: boolean;

  readonly #realm: Realm = createRealm(
    (name, by) => this.#count(name, by),
    () => this.#isRepeating,
  );
  // These are taken before the program runs, since it can replace them.
  readonly #plain = this.#realm.Object.prototype;
  readonly #parse = this.#realm.JSON.parse;
  readonly #Array = this.#realm.Array;
  readonly #TypeError = this.#realm.TypeError;

  readonly #functions: Readonly<Record<"map" | "reduce", Callable> & { combine?: Callable }>;
  readonly #countsOfCall = new Map<string, number>();
  #isRunning = false;
  #isRepeating = false;
  #hasLeftWork = false;
  #write: ((line: string) => void) | undefined;
  /** The last error that this class has thrown to the program. Its message is shown without the name of its class. */
  #complaint: unknown;

  constructor(code: string) {
    // Each `then` and `await` creates a promise that has a parent.
    promiseHooks.onInit((promise, parent) => {
      if (parent !== undefined && !(promise instanceof Promise)) this.#hasLeftWork = true;
    });
    const [map, reduce, combine, partition] = this.#guarded(() => {
      evaluate(this.#realm, code, FILE);
      this.#refuseLeftWork("the program");
      return ["map", "reduce", "combine", "partition"].map((name) => this.#lookUp(name));
    });
    if (!map || !reduce) throw new ProgramError(`the function ${map ? "reduce" : "map"} is missing: ${SHAPE}`);
    this.#functions = { map, reduce, combine };
    this.hasCombiner = combine !== undefined;
    this.hasPartitioner = partition !== undefined;
  }

  /** Maps a record, and passes the line of each pair to `write`. */
  map(key: string, value: string, write: (line: string) => void): void {
    this.#write = write;
    try {
      const returned = this.#call("map", this.#functions.map, key, value, this.#emit);
      if (returned !== undefined && types.isGeneratorObject(returned))
        throw new ProgramError("map returned a generator, which has not run: it calls emit instead of yield");
      this.#keepCounts();
    } finally {
      this.#write = undefined;
    }
  }

  /** Returns the field of the combined value. What the combiner counts is dropped, because it runs any number of times. */
  combine(key: string, values: unknown[]): string {
    const returned = this.#call("combine", this.#functions.combine as Callable, key, values);
    const field = this.#guarded(() => asField(returned, this.#plain));
    if (field === undefined)
      throw new ProgramError(`combine returned ${describeValue(returned)}: it returns ${VALUES}`);
    return field;
  }

  reduce(key: string, values: unknown[]): string {
    const returned = this.#call("reduce", this.#functions.reduce, key, values);
    const text = asText(returned);
    if (text === undefined) throw new ProgramError(`reduce returned ${describeText(returned)}: it returns ${TEXTS}`);
    this.#keepCounts();
    return text;
  }

  /** Makes an earlier call again, as the page does at the end of a task. Throws if the function `name` has kept state since then. */
  checkSameAnswer(name: string, first: string, callAgain: () => string): void {
    this.#isRepeating = true;
    try {
      if (callAgain() === first) return;
    } catch (error) {
      if (!(error instanceof ProgramError)) throw error;
    } finally {
      this.#isRepeating = false;
    }
    throw new ProgramError(
      `${name} gave two answers for the same input: a program must not keep anything between calls, since any of them may be made again, in another order and elsewhere`,
    );
  }

  /** Returns an empty array for which `instanceof Array` holds in the program. */
  newList(): unknown[] {
    return new this.#Array();
  }

  valueIn(field: string): unknown {
    return valueIn(field, this.#parse);
  }

  #lookUp(name: string): Callable | undefined {
    const found = evaluate(this.#realm, `typeof ${name} === "undefined" ? undefined : ${name}`, "splitbrain");
    if (found === undefined || typeof found === "function") return found as Callable | undefined;
    throw new ProgramError(`${name} is not a function: ${SHAPE}`);
  }

  #call(name: string, callee: Callable, key: string, input: unknown, emit?: unknown): unknown {
    if (this.#countsOfCall.size > 0) this.#countsOfCall.clear();
    this.#isRunning = true;
    this.#hasLeftWork = false;
    let returned: unknown;
    try {
      returned = emit ? callee(key, input, emit) : callee(key, input);
    } catch (thrown) {
      throw this.#errorFor(thrown);
    } finally {
      this.#isRunning = false;
    }
    if (typeof returned === "object" && types.isPromise(returned)) {
      // Node would end the process if the promise is rejected.
      returned.catch(() => {});
      throw new ProgramError(
        `${name} returned a promise: it does all of its work before it returns, without async and await`,
      );
    }
    this.#refuseLeftWork(name);
    return returned;
  }

  #refuseLeftWork(name: string): void {
    if (this.#hasLeftWork)
      throw new ProgramError(
        `${name} left work for later: it does all of its work before it returns, without promises, async, await and import()`,
      );
  }

  readonly #emit = (key: unknown, value: unknown): void => {
    if (!this.#write) this.#complain("emit can be called only while the map runs that it was given to");
    const text = asText(key);
    if (text === undefined) this.#complain(`the key given to emit is ${describeText(key)}: it takes ${TEXTS}`);
    const field = asField(value, this.#plain);
    if (field === undefined) this.#complain(`the value given to emit is ${describeValue(value)}: it takes ${VALUES}`);
    this.#write(`${fieldOf(text)}\t${field}\n`);
  };

  #count(name: unknown, by: unknown = 1): void {
    if (!this.#isRunning) this.#complain("count can be called only while map, combine, partition or reduce runs");
    if (typeof name !== "string") this.#complain('count takes a name first, which is a text: count("words")');
    if (typeof by !== "number" || !Number.isSafeInteger(by) || by < 0)
      this.#complain('count takes a whole number second, zero or more: count("letters", word.length)');
    this.#countsOfCall.set(name, (this.#countsOfCall.get(name) ?? 0) + by);
  }

  #keepCounts(): void {
    if (this.#countsOfCall.size === 0 || this.#isRepeating) return;
    for (const [name, by] of this.#countsOfCall) {
      const sum = this.counters.get(name);
      if (
        sum === undefined &&
        (this.counters.size === MAX_COUNTERS || Buffer.byteLength(name) > MAX_COUNTER_NAME_BYTES)
      )
        throw new ProgramError(
          `it counted too many things: at most ${MAX_COUNTERS} names of at most ${MAX_COUNTER_NAME_BYTES} bytes; a count of each word is for emit`,
        );
      this.counters.set(name, Math.min((sum ?? 0) + by, Number.MAX_SAFE_INTEGER));
    }
  }

  #complain(message: string): never {
    this.#complaint = new this.#TypeError(message);
    throw this.#complaint;
  }

  /** Runs work in which code of the program can run, such as a getter. */
  #guarded<Value>(work: () => Value): Value {
    try {
      return work();
    } catch (thrown) {
      throw thrown instanceof ProgramError ? thrown : this.#errorFor(thrown);
    }
  }

  #errorFor(thrown: unknown): ProgramError {
    if (typeof thrown === "string") return new ProgramError(thrown || "an empty text was thrown");
    if (Object(thrown) !== thrown) return new ProgramError(`${String(thrown)} was thrown`);
    const [name, message, stack = ""] = ["name", "message", "stack"].map((field) => textIn(thrown, field));
    const parts = thrown === this.#complaint ? [message] : [name, message];
    const text = parts.filter(Boolean).join(": ").slice(0, MAX_MESSAGE_LENGTH);
    const [, line, column] = PLACE.exec(stack) ?? [];
    return new ProgramError(
      explained(text || "something was thrown that has no message: throw new Error(message)"),
      line ? Number(line) : null,
      column ? Number(column) : null,
    );
  }
}

function textIn(thrown: unknown, field: string): string | undefined {
  try {
    const value = (thrown as Record<string, unknown>)[field];
    return typeof value === "string" ? value : undefined;
  } catch {
    return undefined;
  }
}
