// The keys of a picture whose parts are buttons. It is one stop for Tab; the arrow keys go to the nearest part in their
// direction.

import { consume } from "./focus.js";

const DIRECTIONS: Readonly<Record<string, readonly [number, number]>> = {
  ArrowLeft: [-1, 0],
  ArrowRight: [1, 0],
  ArrowUp: [0, -1],
  ArrowDown: [0, 1],
};

/** A part beside the direction counts as this many times further away than one straight ahead. */
const ASIDE = 4;

/** Handles a key on a part of the picture that has the role `button`. */
export function onPictureKey(event: KeyboardEvent): void {
  const { target, currentTarget, key } = event;
  if (!(target instanceof HTMLElement) || target.role !== "button") return;
  const direction = DIRECTIONS[key];
  if (key === "Enter" || key === " ") consume(event, () => target.click());
  else if (direction) {
    const parts = (currentTarget as HTMLElement).querySelectorAll<HTMLElement>("[role=button]");
    consume(event, () => nearest(target, [...parts], direction)?.focus());
  }
}

function nearest(from: Element, parts: readonly HTMLElement[], [right, down]: readonly [number, number]) {
  const start = from.getBoundingClientRect();
  const ranked = parts.flatMap((part) => {
    const box = part.getBoundingClientRect();
    // The gaps between the two boxes; negative where they overlap.
    const gapX = Math.max(box.left - start.right, start.left - box.right);
    const gapY = Math.max(box.top - start.bottom, start.top - box.bottom);
    const [ahead, aside] = right === 0 ? [gapY, gapX] : [gapX, gapY];
    const isAhead = right * (box.left - start.left) + down * (box.top - start.top) > 0 && ahead > -1;
    return isAhead ? [{ part, cost: ahead + ASIDE * Math.max(0, aside + 2) }] : [];
  });
  return ranked.sort((a, b) => a.cost - b.cost)[0]?.part;
}
