import { nameIn, type View } from "./view.js";

/** Returns the names of the nodes that the picture marks: those of the most serious violation, or of a protocol's first. */
export const violators = ({ checks, frame }: Pick<View, "checks" | "frame">): string[] =>
  frame.worst?.nodes.map((node) => nameIn(frame, node)) ??
  checks.find(({ violation }) => violation)?.violation?.where.split(", ") ??
  [];
