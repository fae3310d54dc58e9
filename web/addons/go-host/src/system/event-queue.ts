// The event queue and the random numbers, which all processes of a run share. Times are whole microseconds since the
// run's start.

export const MILLISECOND = 1_000;
export const SECOND = 1_000_000;

/** What is going to happen, in order of time. */
export class EventQueue {
  now = 0;
  /** The number of events that have happened. */
  steps = 0;
  /** The next event is the last in this list. */
  readonly #planned: { readonly at: number; readonly action: () => void }[] = [];

  /** Plans `action` for a time. Events with the same time happen in the order in which they were planned. */
  at(time: number, action: () => void): void {
    const at = Math.max(time, this.now);
    let index = this.#planned.length;
    while ((this.#planned[index - 1]?.at ?? Number.POSITIVE_INFINITY) <= at) index--;
    this.#planned.splice(index, 0, { at, action });
  }

  after(delay: number, action: () => void): void {
    this.at(this.now + delay, action);
  }

  /** Lets time pass within an event. The events that are due by then happen late. */
  advanceTo(time: number): void {
    this.now = Math.max(this.now, time);
  }

  /** Does the next event. If there is none until `limit`, moves the time there and returns false. */
  step(limit?: number): boolean {
    const next = this.#planned.at(-1);
    if (next === undefined || next.at > (limit ?? next.at)) {
      this.advanceTo(limit ?? 0);
      return false;
    }
    this.#planned.pop();
    this.advanceTo(next.at);
    this.steps++;
    next.action();
    return true;
  }
}

/** Random numbers that follow from a seed (the generator “splitmix32”). */
export class Rng {
  #state: number;

  constructor(seed: number) {
    this.#state = seed | 0;
  }

  /** Returns 32 random bits. */
  bits(): number {
    this.#state = (this.#state + 0x9e3779b9) | 0;
    let bits = Math.imul(this.#state ^ (this.#state >>> 16), 0x21f0aaad);
    bits = Math.imul(bits ^ (bits >>> 15), 0x735a2d97);
    return (bits ^ (bits >>> 15)) >>> 0;
  }

  /** Returns a whole number from `min` to `max`, both included. */
  between(min: number, max: number): number {
    return min + (this.bits() % (max - min + 1));
  }

  oneIn(count: number): boolean {
    return this.bits() % count === 0;
  }

  pick<T>(items: readonly [T, ...T[]]): T {
    return items[this.bits() % items.length] ?? items[0];
  }
}
