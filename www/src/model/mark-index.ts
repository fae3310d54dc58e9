// The marks of a branch by kind, and as lanes. The index reads each mark once, so drawing and jumping cost no more in a
// long run.

import type { Mark } from "@splitbrain/shared/internal/engine.js";
import { bisect } from "./bisect.js";
import { type Change, extendLane, newLane, type RoleInterval } from "./lanes.js";

export class MarkIndex<M extends Change = Mark> {
  #marks: readonly M[] = [];
  readonly #kinds = new Map<M["kind"], M[]>();
  readonly #lanes = new Map<number, RoleInterval[]>();

  /** The lists of one branch begin with the same object, which is the key. */
  static readonly #known = new WeakMap<Change, MarkIndex<Change>>();

  /** Returns the index of `marks`. It may also have later marks of the same branch. */
  static of<M extends Change>(marks: readonly M[]): MarkIndex<M> {
    const [first] = marks;
    if (!first) return new MarkIndex();
    let index = MarkIndex.#known.get(first) as MarkIndex<M> | undefined;
    if (index === undefined || !index.#agreesWith(marks)) index = new MarkIndex();
    MarkIndex.#known.set(first, index);
    if (marks.length > index.#marks.length) index.#read(marks);
    return index;
  }

  /** Returns the marks of one kind, oldest first. */
  ofKind(kind: M["kind"]): readonly M[] {
    return this.#kinds.get(kind) ?? [];
  }

  /** Returns a node's periods of one role and term, oldest first. */
  lane(node: number): readonly RoleInterval[] {
    return this.#lanes.get(node) ?? newLane();
  }

  /** Returns the nearest mark of one of `kinds` after `step` (direction 1) or before it (-1), if any. */
  nearest(this: MarkIndex, kinds: readonly Mark["kind"][], step: number, direction: 1 | -1): Mark | undefined {
    const candidates = kinds.flatMap((kind) => {
      const list = this.ofKind(kind);
      const place =
        direction > 0 ? bisect(list, (one) => one.step > step) : bisect(list, (one) => one.step >= step) - 1;
      return list[place] ?? [];
    });
    return candidates.sort((a, b) => (a.step - b.step) * direction)[0];
  }

  #agreesWith(marks: readonly M[]): boolean {
    const last = Math.min(marks.length, this.#marks.length) - 1;
    return marks[last] === this.#marks[last];
  }

  #read(marks: readonly M[]): void {
    for (const mark of marks.slice(this.#marks.length)) {
      const sameKind = this.#kinds.get(mark.kind) ?? [];
      this.#kinds.set(mark.kind, sameKind);
      sameKind.push(mark);
      if (mark.node === null) continue;
      const lane = this.#lanes.get(mark.node) ?? newLane();
      this.#lanes.set(mark.node, lane);
      extendLane(lane, mark);
    }
    this.#marks = marks;
  }
}

/** Returns the nearest mark of one kind after `step` (direction 1) or before it (-1), if any. */
export const jump = (marks: readonly Mark[], kind: Mark["kind"], step: number, direction: 1 | -1): Mark | undefined =>
  MarkIndex.of(marks).nearest([kind], step, direction);
