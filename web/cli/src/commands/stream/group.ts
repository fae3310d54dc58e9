// The values of one key, and the calls of combine and reduce on them.

import { type QuotedRecord, VALUES_QUOTED } from "../../jobs/problem.js";
import { jsonKeyIn, keyText } from "./pairs.js";
import type { Task } from "./task.js";

export class Group {
  /** A rough upper limit for the bytes that the values take in memory. */
  weight = 0;
  readonly #values: unknown[];
  /**
   * The program can change the values, so the first ones are also kept as text, to quote them and to repeat the call.
   */
  readonly #firstFields: string[] = [];
  #count = 0;

  constructor(
    private readonly task: Task,
    readonly keyField: string,
  ) {
    this.#values = task.program.newList();
  }

  get count(): number {
    return this.#count;
  }

  /** Adds the value in a field, and returns its weight. */
  add(field: string): number {
    const value = this.task.program.valueIn(field);
    this.#values.push(value);
    if (this.#count++ < VALUES_QUOTED) this.#firstFields.push(field);
    const weight = typeof value === "number" ? 20 : 64 + field.length * (typeof value === "string" ? 2 : 8);
    this.weight += weight;
    return weight;
  }

  /** Returns the field of the combined value. A failure ends the task, as in the page: no single record is to blame. */
  combine(): string {
    try {
      return this.#call("combine");
    } catch (error) {
      return this.task.fail(error, this.quoted());
    }
  }

  /** Returns the lines of output; none if the key is skipped. */
  reduce(isPlain: boolean): string {
    try {
      return this.#call("reduce", isPlain);
    } catch (error) {
      this.task.skipOrFail(error, this.quoted());
      return "";
    }
  }

  quoted(): QuotedRecord {
    return { kind: "group", key: keyText(this.keyField), values: this.#firstFields, count: this.#count };
  }

  #call(name: "combine" | "reduce", isPlain = false): string {
    const { task, keyField: key } = this;
    const answer = task.program[name](key, this.#values, isPlain);
    // As in the page, only the first call is repeated, and not for an array: after a secondary sort, reduce may keep a
    // running total.
    if (task.calls++ === 0 && !jsonKeyIn(key) && this.#count === this.#firstFields.length)
      task.rememberCall(name, this.quoted(), answer, () => {
        const values = task.program.newList();
        values.push(...this.#firstFields.map((field) => task.program.valueIn(field)));
        return task.program[name](key, values, isPlain);
      });
    return answer;
  }
}
