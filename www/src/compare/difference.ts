// The first difference between two runs in words.

import { html, nothing } from "lit";
import type { Difference, DifferentStep } from "splitbrain/extras";
import { seconds } from "../model/format.js";

/** The earliest moment of a difference. It has a step if that belongs to this run. */
export function startOf({ here, there }: Difference): { readonly at: number; readonly step?: number } {
  const ours = here.act ?? here.step;
  const theirs = there.act ?? there.step;
  if (ours && ours.at <= (theirs?.at ?? ours.at)) return ours;
  return { at: theirs?.at ?? 0 };
}

/** What one run did there: the act that only it has, and what came of it, or will come of it after the moment shown. */
export function drawDifference({ here, there }: Difference, side: keyof Difference, now: number) {
  const { act, step } = side === "here" ? here : there;
  const line = (one: DifferentStep | null) =>
    one
      ? html`<span class=${one.at > now ? "soft" : ""}><time>${seconds(one.at)}</time> ${one.at > now ? "(to come) " : ""}${one.text}</span>`
      : nothing;
  if (!here.step && !there.step) return [line(act), html`<span class="soft">Nothing came of it.</span>`];
  // The same step in both runs differs by what cannot be told, such as how long its messages take.
  if (here.step?.text === there.step?.text)
    return [line(act), html`<span class="soft">The same happens in both runs, at other times.</span>`];
  return [line(act), line(step)];
}
