// The changes that a user can make to the bars of a drawing. Each returns a new drawing.

import type { DrawnBar, DrawnHistory } from "@splitbrain/shared/internal/extras.js";

/** A drawing, and the index of its selected bar. */
export interface Edited {
  readonly drawing: DrawnHistory;
  readonly selected: number | null;
}

export type Edit = (before: Edited) => Edited;

/** What a drag or a key moves. */
export type Part = "start" | "end" | "whole";

/** The columns that a bar needs for its label between two dashes. */
const minLength = (label: string): number => [...label].length + 3;

/** Returns the last column that the bars use. A bar without an end needs room for its label. */
export const lastColumn = ({ bars }: DrawnHistory): number =>
  Math.max(0, ...bars.map(({ start, end, label }) => end ?? start + minLength(label) + 4));

/** Moves a part of the selected bar by `columns`, or as far in that direction as it fits. */
export function moved(before: Edited, part: Part, columns: number): Edited {
  const bar = before.drawing.bars[before.selected ?? -1];
  if (!bar) return before;

  const others = before.drawing.bars.filter((other) => other !== bar);
  // A pasted bar may be shorter than its label, which then stood beside it.
  const shortest = Math.min(minLength(bar.label), endOf(bar) - bar.start);
  for (let by = columns; by !== 0; by -= Math.sign(by)) {
    const start = part === "end" ? bar.start : bar.start + by;
    const end = part === "start" || bar.end === null ? bar.end : bar.end + by;
    const tried = { ...bar, start, end };
    if (start >= 0 && endOf(tried) - start >= shortest && !touches(tried, others)) return changed(before, tried);
  }
  return before;
}

export const relabelled = (before: Edited, label: string): Edited => changed(before, { label });

/** Adds a bar and selects it, if it fits. A `client` beyond the last one is a new client. */
export function added(before: Edited, wanted: DrawnBar & { end: number }): Edited {
  const { drawing } = before;
  const bar = { ...wanted, end: Math.max(wanted.end, wanted.start + minLength(wanted.label)) };
  if (touches(bar, drawing.bars)) return before;

  const clients = bar.client < drawing.clients.length ? drawing.clients : [...drawing.clients, unusedName(drawing)];
  return { drawing: { ...drawing, clients, bars: [...drawing.bars, bar] }, selected: drawing.bars.length };
}

/** Adds a bar for a new client. It overlaps the bar that begins last. */
export function addedBelow(before: Edited, label: string): Edited {
  const { clients, bars } = before.drawing;
  const start = Math.max(0, ...bars.map((bar) => bar.start + 2));
  return added(before, { client: clients.length, label, start, end: start + minLength(label) + 2 });
}

/** Removes the selected bar, and every client that is left without a bar. */
export function removed({ drawing, selected }: Edited): Edited {
  const remaining = drawing.bars.filter((_, index) => index !== selected);
  const kept = [...drawing.clients.keys()].filter((client) => remaining.some((bar) => bar.client === client));
  const clients = drawing.clients.filter((_, client) => kept.includes(client));
  const bars = remaining.map((bar) => ({ ...bar, client: kept.indexOf(bar.client) }));
  return { drawing: { ...drawing, clients, bars }, selected: null };
}

/**
 * Returns the index of the selected bar in `read`, which is the same drawing after it was written and read again.
 * Writing may insert columns and reading sorts the bars, but each bar keeps its position among those of its client.
 */
export function selectedIn(read: DrawnHistory, { drawing, selected }: Edited): number | null {
  const bar = drawing.bars[selected ?? -1];
  if (!bar) return null;

  const position = drawing.bars.filter(({ client, start }) => client === bar.client && start < bar.start).length;
  const same = read.bars.filter(({ client }) => client === bar.client)[position];
  return same ? read.bars.indexOf(same) : null;
}

function changed({ drawing, selected }: Edited, change: Partial<DrawnBar>): Edited {
  const bars = drawing.bars.map((bar, index) => (index === selected ? { ...bar, ...change } : bar));
  return { drawing: { ...drawing, bars }, selected };
}

const endOf = ({ end }: DrawnBar): number => end ?? Number.POSITIVE_INFINITY;

/** Returns true if a bar shares a column with another bar of its client. */
const touches = (bar: DrawnBar, others: readonly DrawnBar[]): boolean =>
  others.some((other) => other.client === bar.client && other.start <= endOf(bar) && bar.start <= endOf(other));

function unusedName({ clients }: DrawnHistory): string {
  let number = clients.length + 1;
  while (clients.includes(`C${number}`)) number++;
  return `C${number}`;
}
