// All colours of the page. Style sheets and canvases take them from here, so that a term has the same colour on the
// stage, in the logs and on the timeline. They are Okabe and Ito's colours for colour-blind people, darkened where
// white text stands on them.

/** A colour in the light and in the dark theme. */
export type Colour = readonly [light: string, dark: string];
export type Theme = "light" | "dark";

/** The number of colours that terms cycle through. Term 0, before the first election, is grey. */
export const HUES = 6;

/** The number of a term's colour; 0 is grey. */
export const hue = (term: number | null): number => (term === null || term <= 0 ? 0 : ((term - 1) % HUES) + 1);

/** What fills a shape of a term. */
export const FILL: readonly Colour[] = [
  ["#6b6e75", "#5b626d"],
  ["#0069a6", "#0069a6"],
  ["#007f5f", "#007f5f"],
  ["#a84d84", "#a84d84"],
  ["#e69f00", "#e69f00"],
  ["#56b4e9", "#56b4e9"],
  ["#7656a3", "#7656a3"],
];

/** Lines and outlines of a term: at least 3:1 against the ground in either theme. */
export const EDGE: readonly Colour[] = [
  ["#7b7e85", "#8b929d"],
  ["#0069a6", "#3d9ad1"],
  ["#007f5f", "#1fa886"],
  ["#a84d84", "#cf76ae"],
  ["#ad7800", "#e69f00"],
  ["#2b86bb", "#56b4e9"],
  ["#7656a3", "#a387d0"],
];

/** Text that stands on a fill. */
export const ON_FILL: readonly Colour[] = [
  ["#ffffff", "#ffffff"],
  ["#ffffff", "#ffffff"],
  ["#ffffff", "#ffffff"],
  ["#ffffff", "#ffffff"],
  ["#1d2025", "#1d2025"],
  ["#1d2025", "#1d2025"],
  ["#ffffff", "#ffffff"],
];

/**
 * The colours that do not belong to a term. `broken` is only for violated properties, `warn` for faults and warnings,
 * `highlight` for what the user follows.
 */
export const PLAIN = {
  ground: ["#f6f5f1", "#14161a"],
  card: ["#ffffff", "#1b1e24"],
  recessed: ["#efede7", "#111317"],
  line: ["#dedbd2", "#2f353f"],
  ink: ["#1d2025", "#e9e7e2"],
  soft: ["#63666c", "#9fa5af"],
  faint: ["#aeaba2", "#565d69"],
  accent: ["#0b5fa5", "#6fb6f2"],
  "on-accent": ["#ffffff", "#0d1117"],
  good: ["#00704f", "#35c79b"],
  warn: ["#7d6200", "#e6c54a"],
  broken: ["#c24a00", "#ff7a2e"],
  highlight: ["#ffe9a3", "#4d3f0f"],
} as const satisfies Record<string, Colour>;

/** Returns the light or the dark variant of a colour. */
export const pick = (pair: Colour, theme: Theme): string => pair[theme === "light" ? 0 : 1];
/** Returns the colour of a Raft term from a table such as `FILL`. */
const ofTerm = (colours: readonly Colour[], term: number | null, theme: Theme): string =>
  pick(colours[hue(term)] ?? PLAIN.soft, theme);
/** The colour inside a shape of a Raft term, for a canvas. */
export const fill = (term: number | null, theme: Theme): string => ofTerm(FILL, term, theme);
/** The colour of the lines and outlines of a Raft term, for a canvas. */
export const edge = (term: number | null, theme: Theme): string => ofTerm(EDGE, term, theme);
/** The colour of text on a Raft term's fill colour, for a canvas. */
export const onFill = (term: number | null, theme: Theme): string => ofTerm(ON_FILL, term, theme);
/** A named colour that belongs to no term, for a canvas. */
export const plain = (name: keyof typeof PLAIN, theme: Theme): string => pick(PLAIN[name], theme);

/** The colours as custom properties for a stylesheet, each following the colour scheme in force. */
export function declarations(): string {
  /** Returns the CSS declaration of one colour. */
  const one = (name: string, [light, dark]: Colour) => `--${name}:light-dark(${light},${dark});`;
  return [
    ...Object.entries(PLAIN).map(([name, pair]) => one(name, pair)),
    ...FILL.map((pair, n) => one(`fill-${n}`, pair)),
    ...EDGE.map((pair, n) => one(`edge-${n}`, pair)),
    ...ON_FILL.map((pair, n) => one(`on-${n}`, pair)),
  ].join("");
}
