// The table of values that a Go program holds. In Go's memory, a reference to a value takes 8 bytes that are read as a
// floating-point number: a number other than zero stands for itself, zero for `undefined`, and a NaN holds the value's
// index in the table and its kind.

import { copyValues, GoFunction, HostFunction, type Value } from "./values.js";

const NAN = 0x7ff80000;

/**
 * Returns the type flag that `syscall/js` expects in a reference: 1 for an object, 2 for a string, 4 for a function,
 * else 0.
 */
function kindOf(value: Value): number {
  if (typeof value === "string") return 2;
  if (value instanceof HostFunction || value instanceof GoFunction) return 4;
  return typeof value === "object" && value !== null ? 1 : 0;
}

export class References {
  readonly #values: Value[];
  /** How many references the program holds to each value. */
  readonly #counts: number[];
  /** Indexes that are free again. The last one is used first. */
  readonly #free: number[];
  readonly #indexes: Map<Value, number>;

  /**
   * `fixed` are the initial values, which are never removed because Go knows their indexes. Only `copy` passes `counts`
   * and `free`.
   */
  constructor(
    fixed: readonly Value[],
    counts = fixed.map(() => Number.POSITIVE_INFINITY),
    free: readonly number[] = [],
  ) {
    this.#values = [...fixed];
    this.#counts = [...counts];
    this.#free = [...free];
    this.#indexes = new Map();
    for (const [index, value] of fixed.entries()) if (counts[index] !== 0) this.#indexes.set(value, index);
  }

  /** Returns an independent table with the same indexes, for a snapshot of the process. */
  copy(): References {
    return new References(copyValues(this.#values), this.#counts, this.#free);
  }

  at(index: number): Value {
    return this.#values[index];
  }

  /** The value of the reference at this address of Go's memory. */
  read(memory: DataView, address: number): Value {
    const number = memory.getFloat64(address, true);
    if (number === 0) return undefined;
    return Number.isNaN(number) ? this.#values[memory.getUint32(address, true)] : number;
  }

  /** Writes a reference to a value, which the program holds until it calls `drop`. */
  write(memory: DataView, address: number, value: Value): void {
    if (value === undefined || (typeof value === "number" && value !== 0 && !Number.isNaN(value))) {
      memory.setFloat64(address, value ?? 0, true);
      return;
    }
    const index = this.#indexOf(value);
    this.#counts[index] = (this.#counts[index] ?? 0) + 1;
    memory.setUint32(address, index, true);
    memory.setUint32(address + 4, NAN | kindOf(value), true);
  }

  /** Releases one reference to a value. After the last one, its index is free again. */
  drop(index: number): void {
    const count = (this.#counts[index] ?? 0) - 1;
    this.#counts[index] = count;
    if (count !== 0) return;
    this.#indexes.delete(this.#values[index]);
    this.#values[index] = undefined;
    this.#free.push(index);
  }

  /** Returns the index of a value in the table, and adds the value if it is new. */
  #indexOf(value: Value): number {
    const known = this.#indexes.get(value);
    if (known !== undefined) return known;
    const index = this.#free.pop() ?? this.#values.length;
    this.#values[index] = value;
    this.#counts[index] = 0;
    this.#indexes.set(value, index);
    return index;
  }
}
