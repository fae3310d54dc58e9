// Points, lines and arcs for the stage.

export interface Point {
  readonly x: number;
  readonly y: number;
}

export interface Line {
  readonly from: Point;
  readonly to: Point;
}

export interface Box {
  readonly x: number;
  readonly y: number;
  readonly width: number;
  readonly height: number;
}

/** The point of a box that is nearest to `to`. */
export const nearestIn = ({ x, y, width, height }: Box, to: Point): Point => ({
  x: Math.min(Math.max(to.x, x), x + width),
  y: Math.min(Math.max(to.y, y), y + height),
});

export const middleOf = ({ x, y, width, height }: Box): Point => ({ x: x + width / 2, y: y + height / 2 });

/** Returns a box that is larger by `gap` on each side. */
export const padded = ({ x, y, width, height }: Box, gap: number): Box => ({
  x: x - gap,
  y: y - gap,
  width: width + 2 * gap,
  height: height + 2 * gap,
});

export const overlap = (a: Box, b: Box): boolean =>
  a.x < b.x + b.width && b.x < a.x + a.width && a.y < b.y + b.height && b.y < a.y + a.height;

/** A point at `angle` radians, clockwise from the top, `r` from `centre`. */
export const polar = (centre: Point, r: number, angle: number): Point => ({
  x: centre.x + r * Math.sin(angle),
  y: centre.y - r * Math.cos(angle),
});

/** The point at the part `t` of the way from `a` to `b`. */
export const between = (a: Point, b: Point, t: number): Point => ({
  x: a.x + (b.x - a.x) * t,
  y: a.y + (b.y - a.y) * t,
});

export const distance = (a: Point, b: Point): number => Math.hypot(a.x - b.x, a.y - b.y);

/** The clockwise direction from `a` to `b`, in radians from the top. */
export const bearing = (a: Point, b: Point): number => Math.atan2(b.x - a.x, a.y - b.y);

/**
 * An SVG path along `part` (0 to 1) of a circle, clockwise from the top. A full circle ends close to its start, and its
 * centre follows from the direction between the two, so they are written more exactly than other points.
 */
export function arc(centre: Point, r: number, part: number): string {
  const exact = (value: number) => String(Math.round(value * 1000) / 1000);
  const angle = Math.min(Math.max(part, 0), 0.999) * 2 * Math.PI;
  const end = polar(centre, r, angle);
  return `M${exact(centre.x)} ${exact(centre.y - r)}A${n(r)} ${n(r)} 0 ${angle > Math.PI ? 1 : 0} 1 ${exact(end.x)} ${exact(end.y)}`;
}

/** On which side of the line from `a` to `b` a point lies: negative, positive, or 0 when on it. */
export const side = (a: Point, b: Point, p: Point): number => (b.x - a.x) * (p.y - a.y) - (b.y - a.y) * (p.x - a.x);

/** Formats a number for an SVG attribute, rounded to one decimal place. */
export const n = (value: number): string => String(Math.round(value * 10) / 10);
