// What a caller gives to `History` and Rust calls.

/** A model of your own, such as `new Model(code)` of `splitbrain/script`. States and operations are JSON. */
export interface OwnModel {
  initial(): string;
  /** The state after `{ f, input, output, pending, process, key }`; undefined if the answer is impossible. */
  step(state: string, operation: string): string | undefined;
  /** Whether the operation changes no state at all. */
  reads(operation: string): boolean;
}

/** Called now and then: steps taken, keys decided, keys in all. */
export type HistoryProgress = (steps: number, decided: number, of: number) => void;
