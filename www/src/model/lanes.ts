// Computes the timeline's lanes from its marks: the role and the term of every server over time.

import type { Mark } from "splitbrain";

export type Role = "follower" | "candidate" | "leader" | "down";

export interface Stretch {
  readonly from: number;
  /** null while it lasts. */
  to: number | null;
  readonly role: Role;
  readonly term: number;
}

/** What lanes need of a mark. */
type Change = Pick<Mark, "at" | "node" | "role" | "term"> & { readonly kind: string };

const cache = new WeakMap<readonly Change[], Stretch[][]>();

/** The same as `lanes`, computed once for each list of marks: the timeline is drawn far more often than marks are added. */
export function lanesOf(marks: readonly Change[], servers: number): Stretch[][] {
  const known = cache.get(marks);
  if (known?.length === servers) return known;
  const found = lanes(marks, servers);
  cache.set(marks, found);
  return found;
}

/**
 * Returns a lane for each server: its periods of one role and term, oldest first. `marks` must be sorted by time. Every server starts as a
 * follower in term 0.
 */
export function lanes(marks: readonly Change[], servers: number): Stretch[][] {
  const out: Stretch[][] = Array.from({ length: servers }, () => [{ from: 0, to: null, role: "follower", term: 0 }]);
  for (const mark of marks) {
    if (mark.node === null || mark.kind === "commit" || (mark.role === null && mark.term === null)) continue;
    const lane = out[mark.node];
    const last = lane?.at(-1);
    if (!lane || !last) continue;
    const role = mark.role ?? last.role;
    const term = mark.term ?? last.term;
    if (role === last.role && term === last.term) continue;
    last.to = mark.at;
    lane.push({ from: mark.at, to: null, role, term });
  }
  return out;
}

/** The kinds of mark that the timeline's buttons jump to. */
export type Goal = "election" | "commit" | "fault" | "violation" | "feat";

/** Returns the nearest mark of the kind `goal` after `step` (direction 1) or before it (-1), if any. `marks` must be sorted by step. */
export function jump(marks: readonly Mark[], goal: Goal, step: number, direction: 1 | -1): Mark | undefined {
  /** Whether a mark is of the wanted kind, and on the wanted side of `step`. */
  const fits = (mark: Mark) => mark.kind === goal && (direction > 0 ? mark.step > step : mark.step < step);
  return direction > 0 ? marks.find(fits) : marks.findLast(fits);
}
