// Points, lines and arcs for the stage.

export interface Point {
  readonly x: number;
  readonly y: number;
}

export interface Line {
  readonly from: Point;
  readonly to: Point;
}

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
 * An SVG path along `part` (0 to 1) of a circle, clockwise from the top. A full circle ends close to its start, and its centre follows from the
 * direction between the two, so they are written more exactly than other points.
 */
export function arc(centre: Point, r: number, part: number): string {
  const exact = (value: number) => String(Math.round(value * 1000) / 1000);
  const angle = Math.min(Math.max(part, 0), 0.999) * 2 * Math.PI;
  const end = polar(centre, r, angle);
  return `M${exact(centre.x)} ${exact(centre.y - r)}A${n(r)} ${n(r)} 0 ${angle > Math.PI ? 1 : 0} 1 ${exact(end.x)} ${exact(end.y)}`;
}

/** An SVG path around the part of a circle below a horizontal chord, which lies `drop` under the centre. */
export function segment(centre: Point, r: number, drop: number): string {
  const half = Math.sqrt(Math.max(0, r * r - drop * drop));
  const y = n(centre.y + drop);
  return `M${n(centre.x - half)} ${y}A${n(r)} ${n(r)} 0 0 0 ${n(centre.x + half)} ${y}Z`;
}

/** On which side of the line from `a` to `b` a point lies: negative, positive, or 0 when on it. */
export const side = (a: Point, b: Point, p: Point): number => (b.x - a.x) * (p.y - a.y) - (b.y - a.y) * (p.x - a.x);

/** Formats a number for an SVG attribute, rounded to one decimal place. */
export const n = (value: number): string => String(Math.round(value * 10) / 10);
