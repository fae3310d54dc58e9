import type { View } from "./view.js";

/** Returns the names of the nodes that the picture marks: those of the first violated property. The checks list Figure 3 first. */
export const violators = ({ checks }: Pick<View, "checks">): string[] =>
  checks.find(({ violation }) => violation)?.violation?.where.split(", ") ?? [];
