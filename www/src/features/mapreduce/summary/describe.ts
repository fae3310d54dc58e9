// One item of a large job in words: a split, a task or a file.

import { bytes, span } from "@splitbrain/shared/format.js";
import { intermediateName, outputName } from "@splitbrain/shared/jobs/file-names.js";
import type { FlowAttempt, FlowTask } from "../../../model/job.js";
import { isMapOnly, outputWriters } from "../records/parts.js";
import { awaitedMaps, linesOf, percent, readInWords, replicasOf } from "../records/words.js";
import { deadlineOf, leadingAttempt, sum, taskStateOf } from "./figures.js";
import { filesAt, type Item } from "./layout.js";
import type { Picture } from "./picture.js";

/** An item's name, and then its facts. */
type Description = readonly [name: string, ...facts: string[]];

const NO_ITEM: Description = [""];

export function describe(picture: Picture, { column, index }: Item): Description {
  if (column === "splits") return describeSplit(picture, index);
  if (column === "maps") return describeMap(picture, index);
  if (column === "files") return describeFiles(picture, index);
  if (column === "outputs") return describeOutput(picture, index);
  return describeReduce(picture, index);
}

const keyFact = (hasKey: boolean | undefined): string[] => (hasKey ? ["has the followed key"] : []);

function describeSplit({ splits, highlight, nameOf }: Picture, index: number): Description {
  const split = splits[index];
  if (!split) return NO_ITEM;
  const facts = [`${split.name}, ${linesOf(split)}`, bytes(split.bytes), ...replicasOf(split, nameOf)];
  return [`split ${index}`, ...facts, ...keyFact(highlight?.maps.has(index))];
}

function describeMap(picture: Picture, index: number): Description {
  const task = picture.maps[index];
  if (!task) return NO_ITEM;
  return [`map ${index}`, ...stateOf(picture, task), ...keyFact(picture.highlight?.maps.has(index))];
}

/** A cell stands for the files that one or more map tasks write for one reduce task. */
function describeFiles({ layout, cells, maps, highlight }: Picture, index: number): Description {
  const { first, last, reduce } = filesAt(layout, index);
  const firstName = intermediateName(first, reduce);
  const name = first === last ? firstName : `${firstName} to ${intermediateName(last, reduce)}`;
  const isWritten = maps.slice(first, last + 1).some(({ output }) => output && output.state !== "lost");
  const size = isWritten ? `${bytes(cells[index] ?? 0)} for reduce ${reduce}` : "not written yet";
  const hasKey = highlight?.reduce === reduce && [...highlight.maps].some((map) => map >= first && map <= last);
  return [name, size, ...keyFact(hasKey)];
}

function describeReduce(picture: Picture, index: number): Description {
  const { job, reduces, highlight } = picture;
  const task = reduces[index];
  if (!task) return NO_ITEM;
  const size = job?.partitionBytes[index] ?? 0;
  const fetched = sum(picture.fetched.filter((_, at) => at % reduces.length === index));
  const partition = `${bytes(size)} in its partition, ${percent(fetched, size)} fetched`;
  return [`reduce ${index}`, ...stateOf(picture, task), partition, ...keyFact(highlight?.reduce === index)];
}

function describeOutput(picture: Picture, index: number): Description {
  const { highlight } = picture;
  const task = outputWriters(picture)[index];
  if (!task) return NO_ITEM;
  const size = task.output ? bytes(task.output.bytes) : "not written yet";
  const hasKey = isMapOnly(picture)
    ? highlight?.maps.has(index)
    : highlight?.reduce === index && highlight.result !== null;
  return [outputName(index), size, ...keyFact(hasKey)];
}

function stateOf({ nameOf, now }: Picture, task: FlowTask): string[] {
  const attempt = leadingAttempt(task);
  const state = taskStateOf(task);
  if (!attempt || state === "idle") return [state];

  const worker = nameOf(attempt.worker);
  const activity = awaitedMaps(attempt) > 0 ? "waiting for maps" : (attempt.activity?.stage ?? "running");
  const states = {
    running: `${activity} on ${worker}`,
    crashed: `${worker} crashed`,
    failed: `failed on ${worker}`,
    abandoned: `abandoned by ${worker}`,
    lost: task.output?.state === "unreachable" ? "its output cannot be reached" : "its output is lost",
    done: `done by ${worker}`,
  };

  const facts = [states[state] + whichAttempt(attempt)];
  if (attempt.read) facts.push(readInWords(attempt.read, nameOf));
  const deadline = deadlineOf(task);
  if (deadline !== null) facts.push(`times out in ${span(Math.max(0, deadline - now))}`);
  return facts;
}

/** Returns the end of a state's sentence, which is empty for a first attempt. */
function whichAttempt({ backup, ordinal }: FlowAttempt): string {
  if (backup) return ", as a backup";
  return ordinal > 1 ? `, in attempt ${ordinal}` : "";
}
