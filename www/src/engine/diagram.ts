// The worker's side of the space-time diagram. It is loaded when the diagram is first shown.

import { transfer } from "comlink";
import type {
  Diagram,
  DiagramCounts,
  DiagramEvents,
  DiagramOutage,
  DiagramTold,
  DiagramWords,
} from "splitbrain/extras";
import { loadInterpreter, loadLabs } from "../worker/modules.js";
import { offer } from "../worker/guest.js";

export interface DiagramAsk {
  /** The run, if it is another one than before, or was changed. */
  run: { script: string; texts: string[]; programs: boolean } | null;
  /** The moment up to which the diagram goes. */
  to: { at: number; step: number };
  /** The stretch of time that is wanted. */
  from: number;
  until: number;
}

export interface DiagramAnswer {
  /** The time that the diagram has reached. */
  reached: number;
  /** What happened in the stretch; null while the diagram has not reached its moment. */
  seen: DiagramEvents | DiagramCounts | null;
  outages: DiagramOutage[];
  words: DiagramWords;
}

let diagram: Diagram | undefined;

export async function look({ run, to, from, until }: DiagramAsk): Promise<DiagramAnswer> {
  const labs = await loadLabs();
  if (run) {
    await offer(labs);
    if (run.programs) labs.setInterpreter(await loadInterpreter());
    if (diagram) diagram.follow(run.script, run.texts, run.programs);
    else diagram = labs.Diagram.open(run.script, run.texts, run.programs);
  }
  if (!diagram) throw new Error("No run is open.");
  const seen = diagram.goOn(to.at, to.step) ? diagram.between(from, until) : null;
  const answer = { reached: diagram.until(), seen, outages: diagram.outages(), words: labs.Diagram.words() };
  const columns = Object.values(seen ?? {}).filter(ArrayBuffer.isView);
  return transfer(
    answer,
    columns.map((column) => column.buffer),
  );
}

/** A step in words, or a message that was sent in it to a node and did not arrive. */
export const tell = (step: number, to: number | null): DiagramTold | null =>
  diagram?.tell(step, to ?? undefined) ?? null;
