// The six columns of the picture, which are the stages of Figure 1 in the paper.

export const STAGES = {
  splits: "Input splits",
  map: "Map",
  files: "Intermediate files",
  shuffle: "Shuffle",
  reduce: "Reduce",
  output: "Output",
} as const;
export type Stage = keyof typeof STAGES;

/** The left edge and the width of each column, in pixels. */
export type Columns = Readonly<Record<Stage, { readonly x: number; readonly width: number }>>;

/** Each column's share of the width, and that of the gap after it. */
const SHARES: Readonly<Record<Stage, readonly [width: number, gap: number]>> = {
  splits: [17, 2.4],
  map: [13, 2.8],
  files: [21, 0],
  shuffle: [11.4, 0],
  reduce: [19, 2.4],
  output: [11, 0],
};

export function columnsIn(width: number): Columns {
  let x = 0;
  const entries = Object.entries(SHARES).map(([stage, [share, gap]]) => {
    const column = { x: Math.round(x), width: Math.round((width * share) / 100) };
    x += (width * (share + gap)) / 100;
    return [stage, column];
  });
  return Object.fromEntries(entries);
}
