import { nameIn, type View } from "./view.js";

/**
 * Returns the names of the nodes that the picture marks: those of the most serious violation, or of a protocol's first.
 */
export function violators({ checks, frame }: Pick<View, "checks" | "frame">): string[] {
  if (frame.worst) return frame.worst.nodes.map((node) => nameIn(frame, node));
  const first = checks.find(({ violation }) => violation)?.violation;
  return first?.where.split(", ") ?? [];
}
