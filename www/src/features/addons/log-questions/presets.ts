// The logs in the figures of the Raft paper.

const numbered = (...rows: string[]) => rows.map((row, i) => `S${i + 1}: ${row}\n`).join("");

export const FIGURE_7 = `L: 1 1 1 4 4 5 5 6 6 6 leader term 8
(a): 1 1 1 4 4 5 5 6 6
(b): 1 1 1 4
(c): 1 1 1 4 4 5 5 6 6 6 6
(d): 1 1 1 4 4 5 5 6 6 6 7 7
(e): 1 1 1 4 4 4 4
(f): 1 1 1 2 2 2 3 3 3 3 3
`;

export const PRESETS: Readonly<Record<string, string>> = {
  "Figure 7": FIGURE_7,
  "Figure 8 (a)": numbered("1 2 leader", "1 2", "1", "1", "1"),
  "Figure 8 (b)": numbered("1 2 crashed", "1 2", "1", "1", "1 3 leader"),
  "Figure 8 (c)": numbered("1 2 4 leader", "1 2", "1 2", "1", "1 3 crashed"),
  "Figure 8 (d)": numbered("1 3 crashed", "1 3", "1 3", "1 3", "1 3 leader term 5"),
  "Figure 8 (e)": numbered("1 2 4 leader", "1 2 4", "1 2 4", "1", "1 3 crashed"),
};
