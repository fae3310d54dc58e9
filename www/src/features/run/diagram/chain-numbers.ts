// Draws the number of each line of a causal chain at its step.

import type { CausalChain } from "splitbrain/extras";
import { FONT } from "../../../ui/dom/canvas.js";
import { plain } from "../../../ui/style/palette.js";
import type { Ink } from "../export/ink.js";
import { across, along, type Picture, point } from "./picture.js";
import { drawCircle, drawLines, type Line, type Pixel } from "./shapes.js";

export const NUMBER_RADIUS = 9;
const SPACING = 2 * NUMBER_RADIUS + 1;

export interface ChainNumber {
  readonly number: number;
  readonly step: Pixel;
  /** Where it is drawn: at the step, or further along the lane if that place is taken. */
  readonly centre: Pixel;
}

/** Places the numbers that are in view. A line about no node has its number at the edge before the first lane. */
export function placeNumbers({ scale, lanes }: Picture, { lines }: CausalChain): ChainNumber[] {
  const inView = lines
    .map((line, i) => ({ ...line, number: i + 1 }))
    .filter(({ at }) => at >= scale.from && at <= scale.to);
  return [null, ...lanes.map(({ node }) => node)].flatMap((node, i) => {
    const lane =
      node === null ? Math.min(across(scale, -0.5) + 4, across(scale, 0) - SPACING + 2) : across(scale, i - 1);
    const own = inView.filter((line) => line.node === node);
    let free = along(scale, scale.from) + NUMBER_RADIUS;
    return own.map(({ at, number }, place) => {
      const latest = along(scale, scale.to) - (own.length - 1 - place) * SPACING;
      const time = Math.min(latest, Math.max(free, along(scale, at)));
      free = time + SPACING;
      return { number, step: point(scale, along(scale, at), lane), centre: point(scale, time, lane) };
    });
  });
}

export function drawNumbers(ink: Ink, { theme, chain }: Picture, numbers: readonly ChainNumber[]): void {
  drawLines(
    ink,
    numbers.map(({ step, centre }): Line => [step, centre]),
    plain("ink", theme),
    1,
  );
  ink.font = `700 10px ${FONT}`;
  ink.textAlign = "center";
  for (const { number, centre } of numbers) {
    const colour = plain(number === chain?.lines.length ? "broken" : "ink", theme);
    drawCircle(ink, centre, NUMBER_RADIUS, colour, plain("ground", theme), 1);
    ink.fillStyle = plain("ground", theme);
    ink.fillText(String(number), centre[0], centre[1] + 0.5);
  }
  ink.font = `11px ${FONT}`;
}
