// A MapReduce program in Node's own engine, which is many times faster than the page's interpreter. It hosts the same
// scripts as that does, without the limits on steps and memory.

import { promiseHooks } from "node:v8";
import advice from "../../../../modules/script/src/module/advice.js?raw";
import builtIns from "../../../../modules/script/src/module/built-ins.js?raw";
import collation from "../../../../modules/script/src/module/collation.js?raw";
import utcDate from "../../../../modules/script/src/module/date.js?raw";
import type {
  Advised,
  Call,
  Host,
  Load,
  MakeAdvisor,
  MakeCollation,
  MakeNumberFormat,
  MakeTableReader,
  MakeWatcher,
  Module,
  Position,
  Prepare,
  ReplaceBuiltIns,
  Step,
  UtcDate,
} from "../../../../modules/script/src/module/host.js";
import load from "../../../../modules/script/src/module/load.js?raw";
import numberFormat from "../../../../modules/script/src/module/number-format.js?raw";
import prepare from "../../../../modules/script/src/module/step.js?raw";
import table from "../../../../modules/script/src/module/table.js?raw";
import watch from "../../../../modules/script/src/module/watch.js?raw";
import type { Place } from "../../jobs/problem.js";
import { fieldOf, fieldOfJsonKey, fieldOfValue, keyIn, keyText, valueIn } from "./pairs.js";
import { createRealm, evaluate, explained, type Realm } from "./realm.js";

export type { Module, Position };

const FILE = "splitbrain-program";
/** A place in a stack trace. A syntax error has only the line, at the start of the trace. */
const PLACE = new RegExp(`${FILE}:(\\d+)(?::(\\d+))?`);
const MAX_COUNTERS = 1_000;
const MAX_COUNTER_NAME_BYTES = 100;
const MAX_MESSAGE_LENGTH = 1_000;

export interface Plan {
  readonly steps: { name: string; rounds: number | null }[];
  readonly next?: Position | null;
  readonly advice: string[];
}

export const isChain = ({ steps }: Plan): boolean => steps.length > 1 || steps[0]?.rounds !== 1;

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

let hasLeftWork = false;
// Each `then` and `await` creates a promise that has a parent.
promiseHooks.onInit((promise, parent) => {
  if (parent !== undefined && !(promise instanceof Promise)) hasLeftWork = true;
});

/** The constructor and the calls throw `ProgramError`. */
export class Program {
  /** The sums of what the program has counted in the calls that succeeded. */
  readonly counters = new Map<string, number>();
  readonly notes = new Set<string>();
  readonly plan: Plan;
  readonly hasCombiner: boolean;
  readonly hasPartitioner: boolean;

  readonly #realm: Realm = createRealm(
    (name, by) => this.#count(name, by),
    () => this.#isRepeating,
  );
  // These are taken before the program runs, since it can replace them.
  readonly #parse = this.#realm.JSON.parse;
  readonly #Array = this.#realm.Array;
  readonly #TypeError = this.#realm.TypeError;

  readonly #step: Step;
  readonly #countsOfCall = new Map<string, number>();
  /** For each function, its first call that has emitted, returned or counted something; until then, its first call. */
  readonly #advisedCalls = new Map<Advised, Call>();
  #isRunning = false;
  #isRepeating = false;
  /** Whether the present call has emitted. */
  #hasWritten = false;
  #write: ((line: string) => void) | undefined;
  /** The last error that this class has thrown to the program. Its message is shown without the name of its class. */
  #failure: unknown;

  constructor(module: Module) {
    const ours = (code: string) => evaluate(this.#realm, code, "splitbrain");
    const script = <Value>(code: string) => ours(`"use strict";${code.replace("\nexport default ", "\n")}`) as Value;
    const write = (line: string) => {
      if (!this.#write) this.#fail("emit can be called only while the function runs that it was given to");
      this.#hasWritten = true;
      this.#write(line);
    };
    const host: Host = {
      module,
      evaluate: (code) => evaluate(this.#realm, code, FILE),
      lookUp(name) {
        try {
          return ours(name);
        } catch {
          return undefined;
        }
      },
      refuse: (message) => this.#fail(message),
      note: (text) => this.notes.add(text),
      advisor: () => script<MakeAdvisor>(advice)(script<MakeWatcher>(watch)),
      givePair: (key, isJsonKey, value, isJsonValue) =>
        write(`${isJsonKey ? fieldOfJsonKey(key) : fieldOf(key)}\t${fieldOfValue(value, isJsonValue)}\n`),
      giveLine: (line) => write(`${line}\n`),
    };
    script<ReplaceBuiltIns>(builtIns)(
      host,
      () => script<MakeCollation>(collation),
      () => script<MakeNumberFormat>(numberFormat),
    );
    const stepOf = script<Prepare>(prepare)(host);
    const loadProgram = () => script<Load>(load)(host, script<UtcDate>(utcDate), script<MakeTableReader>(table));
    this.#step = this.#guarded("the program", () => stepOf(loadProgram()));
    this.plan = JSON.parse(this.#guarded("until", this.#step.check));
    for (const text of this.plan.advice) this.notes.add(text);
    this.hasCombiner = this.#step.combine !== undefined;
    this.hasPartitioner = this.#step.partition !== undefined;
  }

  /** Maps a record, and passes the line of each pair to `write`. */
  map(key: string, value: string, write: (line: string) => void): void {
    this.#track("map", key, value, false);
    this.#call("map", () => this.#step.map(key, value, this.#step.emit), write);
    this.#track("map", key, value, this.#hasWritten || this.#countsOfCall.size > 0);
    this.#keepCounts();
  }

  /**
   * Returns the field of the combined value. What the combiner counts is dropped, because it runs any number of times.
   */
  combine(keyField: string, values: unknown[]): string {
    const [text = "", isJson = false] =
      this.#call("combine", () => this.#step.combine?.(keyIn(keyField, this.#parse), values)) ?? [];
    return fieldOfValue(text, isJson);
  }

  /** Returns the key's lines of output. With `isPlain`, a single result is written as the page and `job` write it. */
  reduce(keyField: string, values: unknown[], isPlain: boolean): string {
    const lines: string[] = [];
    const key = keyIn(keyField, this.#parse);
    // The program may empty its array. No copy is needed once a call has given something.
    const original = this.#advisedCalls.get("reduce")?.hasGiven ? values : values.slice();
    this.#track("reduce", key, original, false);
    const result = this.#call(
      "reduce",
      () => this.#step.reduce(key, values),
      (line) => lines.push(line),
    );
    this.#track("reduce", key, original, result !== undefined || this.#hasWritten || this.#countsOfCall.size > 0);
    this.#keepCounts();
    if (result === undefined) return lines.join("");
    return isPlain ? `${keyText(keyField)} ${result}\n` : `${keyField}\t${fieldOf(result)}\n`;
  }

  /** Returns the reduce task that the simulated cluster chooses for a key. Its hash is FNV-1a without the sign bit. */
  partition(keyField: string, tasks: number): number {
    const { partition } = this.#step;
    if (!partition)
      return (
        (Buffer.from(keyText(keyField)).reduce((hash, byte) => Math.imul(hash ^ byte, 0x01000193), 0x811c9dc5) &
          0x7fffffff) %
        tasks
      );
    const task = this.#call("partition", () => partition(keyIn(keyField, this.#parse), tasks));
    if (typeof task === "number" && Number.isInteger(task) && task >= 0 && task < tasks) return task;
    throw new ProgramError(`partition must return a whole number from 0 to n - 1, which is ${tasks - 1}`);
  }

  /**
   * Makes an earlier call again, as the page does at the end of a task. Throws if the function `name` has kept state
   * since then.
   */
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
      `${name} gave two answers for the same input: a program must not keep anything between calls, ` +
        "since any of them may be made again, in another order and elsewhere",
    );
  }

  /** Returns a sentence for each function whose calls so far show a mistake. It may call the functions again. */
  advice(): string[] {
    const advise = (call: Call) => this.#call(call.name, () => this.#step.advise(call), dropLine) ?? [];
    this.#isRepeating = true;
    try {
      // As in the page, a map that has given something is left alone.
      const calls = [...this.#advisedCalls.values()].filter(({ name, hasGiven }) => name !== "map" || !hasGiven);
      return calls.flatMap(advise);
    } catch (error) {
      // The task has its output, and advice must not fail it.
      if (!(error instanceof ProgramError)) throw error;
      return [];
    } finally {
      this.#isRepeating = false;
    }
  }

  /** Returns an empty array for which `instanceof Array` holds in the program. */
  newList(): unknown[] {
    return new this.#Array();
  }

  valueIn(field: string): unknown {
    return valueIn(field, this.#parse);
  }

  /** Calls a function of the program, which may count, and may emit if there is a `write`. */
  #call<Value>(name: string, work: () => Value, write?: (line: string) => void): Value {
    if (this.#countsOfCall.size > 0) this.#countsOfCall.clear();
    this.#isRunning = true;
    this.#hasWritten = false;
    this.#write = write;
    try {
      return this.#guarded(name, work);
    } finally {
      this.#isRunning = false;
      this.#write = undefined;
    }
  }

  #track(name: Advised, key: unknown, data: unknown, hasGiven: boolean): void {
    const known = this.#advisedCalls.get(name);
    if (known && (known.hasGiven || !hasGiven)) return;
    this.#advisedCalls.set(name, { name, key, data, emit: this.#step.emit, hasGiven });
  }

  #count(name: unknown, by: unknown = 1): void {
    if (!this.#isRunning) this.#fail("count can be called only while map, combine, partition or reduce runs");
    if (typeof name !== "string") this.#fail('count takes a name first, which is a text: count("words")');
    if (typeof by !== "number" || !Number.isSafeInteger(by) || by < 0)
      this.#fail('count takes a whole number second, zero or more: count("letters", word.length)');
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

  #fail(message: string): never {
    this.#failure = new this.#TypeError(message);
    throw this.#failure;
  }

  /** Runs code of the program. `name` is what an error blames. */
  #guarded<Value>(name: string, work: () => Value): Value {
    hasLeftWork = false;
    try {
      const value = work();
      if (!hasLeftWork) return value;
    } catch (thrown) {
      throw this.#errorFor(thrown);
    }
    throw new ProgramError(
      `${name} left work for later: it does all of its work before it returns, without promises, async, await and import()`,
    );
  }

  #errorFor(thrown: unknown): ProgramError {
    if (typeof thrown === "string") return new ProgramError(thrown || "an empty text was thrown");
    if (Object(thrown) !== thrown) return new ProgramError(`${String(thrown)} was thrown`);
    const [name, message, stack = ""] = ["name", "message", "stack"].map((field) => textIn(thrown, field));
    const parts = thrown === this.#failure ? [message] : [name, message];
    const text = parts.filter(Boolean).join(": ").slice(0, MAX_MESSAGE_LENGTH);
    const [, line, column] = PLACE.exec(stack) ?? [];
    return new ProgramError(
      explained(text || "something was thrown that has no message: throw new Error(message)"),
      line ? Number(line) : null,
      column ? Number(column) : null,
    );
  }
}

function dropLine(): void {}

function textIn(thrown: unknown, field: string): string | undefined {
  try {
    const value = (thrown as Record<string, unknown>)[field];
    return typeof value === "string" ? value : undefined;
  } catch {
    return undefined;
  }
}
