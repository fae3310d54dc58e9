// The colours of a job's partitions.

/** Green and orange come last, because they are near the colours of a committed task and of the followed key. */
const ORDER = [1, 3, 5, 6, 2, 4];

/** Returns the number of the hue, from 1 to 6, that marks the partition of a reduce task. */
export const partitionHue = (reduce: number): number => ORDER[reduce % ORDER.length] as number;
