// Puts the bars of the faults into rows, and finds out which of them have room for their text.

import type { Micros } from "@splitbrain/shared/internal/engine.js";
import type { Period } from "./periods.js";
import { type Scale, xOf } from "./scale.js";

/** The width of the shortest bar, in pixels. */
const MIN_BAR_WIDTH = 9;

export interface Row {
  readonly row: number;
  /** Where its text is; null if there is no room for it. */
  readonly name: "within" | "beside" | null;
}

/**
 * Returns the row and the label's position for each bar, so that bars cover neither each other nor a label. `list` must
 * be sorted by start, and open bars last until `end`. No label goes beyond the pixel `edge`. If `maxRows` are not
 * enough, bars overlap and covered labels are left out.
 */
export function packed(
  list: readonly Pick<Period, "at" | "until" | "text">[],
  scale: Scale,
  end: Micros,
  { edge, maxRows }: { edge: number; maxRows: number },
  widthOf: (text: string) => number,
): Row[] {
  /** Where the last bar of each row and its text end, and which bar that is. */
  const rows: { bar: number; text: number; last: number }[] = [];
  const placed: { row: number; name: Row["name"] }[] = [];
  list.forEach(({ at, until, text }, i) => {
    const left = xOf(scale, at);
    const right = Math.max(left + MIN_BAR_WIDTH, xOf(scale, until ?? end));
    const labelWidth = widthOf(text) + 12;
    const name = right - left >= labelWidth ? "within" : right + labelWidth <= edge ? "beside" : null;
    // Take the first row that is free here, else a new row, else the row whose bars end first.
    let row = rows.findIndex(({ bar, text }) => Math.max(bar, text) <= left);
    if (row < 0 && rows.length < maxRows) row = rows.push({ bar: 0, text: 0, last: i }) - 1;
    if (row < 0) row = rows.findIndex(({ bar }) => bar === Math.min(...rows.map((one) => one.bar)));
    const chosenRow = rows[row];
    const previousBar = placed[chosenRow?.last ?? i];
    if (chosenRow && previousBar && chosenRow.text > left) previousBar.name = null;
    placed.push({ row, name });
    rows[row] = {
      bar: Math.max(chosenRow?.bar ?? 0, right),
      text: name === null ? 0 : (name === "within" ? left : right) + labelWidth,
      last: i,
    };
  });
  return placed;
}
