// A stroke that ends where it began: a lasso around some servers.

import type { NodeId } from "@splitbrain/shared/internal/engine.js";
import type { Placed } from "../partition.js";
import { distance, type Point } from "./geometry.js";

/** A shorter stroke is no lasso, in pixels. */
const MIN_LASSO_LENGTH = 120;
/** The ends of a lasso are at most this far apart, as a part of its length. */
const OPEN = 0.22;

/** Returns true if a pointer's path is long enough, and ends near enough to its start, to count as a closed loop. */
export function isLasso(path: readonly Point[]): boolean {
  const [first, last] = [path[0], path.at(-1)];
  if (!first || !last) return false;
  const length = path.slice(1).reduce((sum, point, i) => sum + distance(path[i] as Point, point), 0);
  return length >= MIN_LASSO_LENGTH && distance(first, last) < length * OPEN;
}

/** Returns the ids of the servers inside the closed `path`, and the ids of those outside it. */
export function splitByLasso(path: readonly Point[], servers: readonly Placed[]): [NodeId[], NodeId[]] {
  const inside: NodeId[] = [];
  const outside: NodeId[] = [];
  for (const server of servers) (surrounds(path, server.at) ? inside : outside).push(server.id);
  return [inside, outside];
}

/**
 * Returns true if a point is inside the closed path: a ray from it to the right crosses the path an odd number of
 * times.
 */
function surrounds(path: readonly Point[], { x, y }: Point): boolean {
  let odd = false;
  path.forEach((a, i) => {
    const b = path[(i + 1) % path.length] as Point;
    if (a.y > y !== b.y > y && x < a.x + ((b.x - a.x) * (y - a.y)) / (b.y - a.y)) odd = !odd;
  });
  return odd;
}
