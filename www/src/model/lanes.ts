// Computes the timeline's lanes from its marks: the role and the term of every server over time.

import type { Mark } from "@splitbrain/shared/internal/engine.js";

export type Role = "follower" | "candidate" | "leader" | "down";

export interface RoleInterval {
  readonly from: number;
  /** null while it lasts. */
  to: number | null;
  readonly role: Role;
  readonly term: number;
}

/** What lanes need of a mark. */
export type Change = Pick<Mark, "at" | "node" | "role" | "term"> & { readonly kind: string };

/** Every server starts as a follower in term 0. */
export const newLane = (): RoleInterval[] => [{ from: 0, to: null, role: "follower", term: 0 }];

/** Adds a period to a server's lane, if its next mark changes its role or term. */
export function extendLane(lane: RoleInterval[], mark: Change): void {
  const last = lane.at(-1);
  if (!last || mark.kind === "commit") return;
  const role = mark.role ?? last.role;
  const term = mark.term ?? last.term;
  if (role === last.role && term === last.term) return;
  last.to = mark.at;
  lane.push({ from: mark.at, to: null, role, term });
}
