// The headings of the six stages, each with a line that says what the stage has done.

import { count, cut } from "@splitbrain/shared/format.js";
import { html, nothing } from "lit";
import type { FlowJob, Partitioning } from "../../../model/job.js";
import { printable } from "./cells.js";
import type { Contents, FollowedKey } from "./contents.js";
import type { FlowLayout, Stage } from "./layout.js";
import { placed } from "./placed.js";

export const TITLES: Readonly<Record<Stage, string>> = {
  splits: "Input splits",
  map: "Map",
  files: "Intermediate files",
  shuffle: "Shuffle",
  reduce: "Reduce",
  output: "Output",
};

export interface Caption {
  readonly text: string;
  readonly className?: "highlight" | "saved" | "counted";
}

/** Returns how a key gets its partition, such as `hash("whale") mod 2 = 0`; null if it has none. */
export function arithmetic(key: string, { by, reduces, reduce, hashed, firstByte }: Partitioning): string | null {
  const quoted = (text: string) => {
    const mark = text.startsWith('"') ? "'" : '"';
    return `${mark}\u2068${cut(printable(text), 12)}\u2069${mark}`;
  };
  if (reduce === null) return null;
  if (by === "range") return `⌊${firstByte ?? 0} × ${reduces} ÷ 128⌋ → ${reduce}`;
  if (by === "program") return `partition(${quoted(key)}) → ${reduce}`;
  return by === "in-turn" ? null : `hash(${quoted(hashed ?? key)}) mod ${reduces} = ${reduce}`;
}

export function captionsOf(
  job: FlowJob | null,
  { maps, outputs, reduces }: Contents,
  { key, lineage }: FollowedKey,
  isAsking: boolean,
): Record<Stage, Caption> {
  const sum = key !== null && lineage && arithmetic(key, lineage.partition);
  const lines = outputs.reduce((all, { state, cells }) => all + (state === "available" ? cells.length : 0), 0);
  const written = lines > 0 ? count(lines, "line") : "a file each";
  return {
    splits: { text: "click to follow a word" },
    // Lessons ask for the job's counters.
    map: captionOfMaps(isAsking ? null : job, maps),
    // The arithmetic of the shuffle takes this room.
    files: { text: sum ? "" : "one for each partition" },
    shuffle: sum ? { text: sum, className: "highlight" } : { text: "moves pairs" },
    reduce: { text: "groups values by key" },
    output: { text: reduces.length > 0 ? written : `${written}, without shuffle or reduce` },
  };
}

/** Says how many pairs the job has counted. That stands out if a combiner has run, or a map has run twice. */
function captionOfMaps(job: FlowJob | null, maps: Contents["maps"]): Caption {
  if (!job?.pairsEmitted) return { text: "emits pairs" };
  const pairs = count(job.pairsEmitted, "pair");
  const saved = job.pairsEmitted - (job.pairsCombined ?? job.pairsEmitted);
  if (saved > 0) return { text: `combiner saved ${count(saved, "pair")}`, className: "saved" };

  const isRepeated = maps.some(({ task }) => task && task.attempts.length > 1);
  const isFinal = job.mapsDone === maps.length;
  return isRepeated && isFinal ? { text: `${pairs} counted`, className: "counted" } : { text: `emitted ${pairs}` };
}

/** `open` makes the heading a button. */
export function drawHeading(stage: Stage, { text, className }: Caption, layout: FlowLayout, open?: () => void) {
  return html`<div class="heading ${stage}" ${placed(layout.headings[stage])}>
    ${open ? html`<b role="button" tabindex="-1" title="Show the whole output" @click=${open}>${TITLES[stage]}</b>` : html`<b>${TITLES[stage]}</b>`}
    ${layout.isDown && !className && stage !== "splits" ? nothing : html`<span class=${className ?? ""}>${text}</span>`}
  </div>`;
}
