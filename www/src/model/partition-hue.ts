// The colours of a job's partitions.

/**
 * Blue, pink, orange, green, purple and grey. The palette's second blue is left out, because as a line it looks like
 * the first.
 */
const ORDER = [1, 3, 4, 2, 6, 0];

/** Returns the number of the hue, from 0 to 6, that marks the partition of a reduce task. */
export const partitionHue = (reduce: number): number => ORDER[reduce % ORDER.length] as number;
