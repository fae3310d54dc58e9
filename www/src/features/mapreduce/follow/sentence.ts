// The headline while a key is followed.

import { count, cut, inQuotes } from "@splitbrain/shared/format.js";
import type { Subject } from "../../../model/headline.js";
import type { Lineage } from "../../../model/job.js";
import type { View } from "../../../model/view.js";
import { interruptions } from "./attempts.js";

const MAX_KEY_LENGTH = 32;
const MAX_LINE_LENGTH = 44;

export const quoted = (key: string): string => inQuotes(cut(key, MAX_KEY_LENGTH));

/** Returns null if the run has more urgent news: a violated property, or a job that cannot finish. */
export function headlineOf(lineage: Lineage, view: View): Subject | null {
  const { flow, frame } = view;
  if (!flow?.job || flow.job.phase === "failed" || flow.job.control === "aborted" || frame.verdict.broken > 0)
    return null;
  const { found, emittedBy, partition } = lineage;
  const tasks = [...emittedBy.map((map) => flow.maps[map]), found ? flow.reduces[partition.reduce ?? -1] : undefined];
  const [interruption] = interruptions(view, tasks);
  const text = sentenceOf(lineage);
  if (interruption) return { text, hint: interruption, section: "MapReduce §3.3" };
  // While the job runs, the run's own hint says what it waits for.
  const hint = flow.job.phase === "done" && found ? whyTheyMeet(lineage) : null;
  return { text, hint, section: found && partition.by !== "none" ? "MapReduce §3.1" : null };
}

function whyTheyMeet({ partition: { by } }: Lineage): string | null {
  if (by === "none") return "Without reduce tasks there is no shuffle, so the pairs of a key are never grouped.";
  return by === "in-turn" ? null : "The partition depends only on the key, so every map task chooses the same one.";
}

function sentenceOf({ key, found, mapsPending, mapCount, emitted, written, reduce, partition }: Lineage): string {
  const word = quoted(key);
  const firstLine = cut(reduce?.output?.text.trimEnd() ?? "", MAX_LINE_LENGTH);
  // The no-break space keeps the end of the output from standing alone on a line.
  const line =
    reduce?.output &&
    `“${firstLine.replace(/ (?=\S*$)/, "\u00a0")}”${reduce.outputCount > 1 ? ` and ${reduce.outputCount - 1} more` : ""}`;
  // The output of a map can be lost after a reduce task has read it.
  if (line && mapsPending > 0) return `Reduce ${reduce.reduce} has written ${line}.`;
  if (!found) return mapsPending > 0 ? `No finished map task has emitted ${word} yet.` : `No map task emitted ${word}.`;
  if (partition.by === "none")
    return `${count(mapCount, "map task has", "map tasks have")} written ${count(emitted, `${word} pair`)} straight to the output.`;
  if (!reduce) return `The ${word} pairs are assigned round-robin, so they may not meet in one reduce task.`;
  const task = `reduce ${reduce.reduce}`;
  if (mapsPending > 0)
    return `So far, ${count(mapCount, "map task has", "map tasks have")} emitted ${count(emitted, `${word} pair`)} for ${task}.`;
  const isOne = written === 1;
  const pair = `${written < emitted ? "combined " : ""}${word} pair`;
  const pairs = isOne ? `The only ${pair}` : written === 2 ? `Both ${pair}s` : `All ${count(written, pair)}`;
  if (reduce.stage === "waiting") return `${pairs} ${isOne ? "waits" : "wait"} for ${task}.`;
  if (reduce.stage === "shuffling") return `${pairs} ${isOne ? "is" : "are"} being shuffled to ${task}.`;
  return `${pairs} ${isOne ? "goes to" : "meet in"} ${task}${line ? `, which writes ${line}` : ""}.`;
}
