// The same job with and without a combiner, which merges a map's pairs before they cross the network (MapReduce §4.3).

import { bytes, count } from "@splitbrain/shared/format.js";
import { CannotStage, type Script } from "../../../engine/demonstrations/staging.js";
import { percent } from "../records/words.js";
import type { Demonstration, JobStaging } from "./staging.js";

/** Plays the job to its end. Returns the size of what the shuffle has moved. */
function* playJob(staging: JobStaging): Script<string> {
  const { job } = staging;
  yield* staging.until(() => staging.job.mapsDone > 0, "no map was completed");
  if (job.combine && staging.job.pairsEmitted > 0 && staging.job.pairsCombined === null)
    throw new CannotStage("this program has no combiner. Choose Word count, or add one");
  yield* staging.stepDone();
  yield* staging.until(() => staging.job.mapsDone === staging.flow.maps.length, "the maps were not completed");
  yield* staging.stepDone();
  yield* staging.until(() => staging.job.phase === "done", "the job did not finish");
  return bytes(staging.job.partitionBytes.reduce((sum, size) => sum + size, 0));
}

export const withCombiner: Demonstration = {
  title: "With a combiner",
  steps: [
    "A map merges the pairs of each key",
    "All maps have written their files",
    "The shuffle moves the merged pairs",
  ],
  combine: true,
  counterpart: () => ["Try it without the combiner", withoutCombiner],

  *script(staging) {
    const size = yield* playJob(staging);
    const { pairsEmitted, pairsCombined } = staging.job;
    const shuffled = pairsCombined ?? pairsEmitted;
    if (shuffled === pairsEmitted)
      return `No map emitted a key twice, so the combiner had nothing to merge. The shuffle moved all ${count(shuffled, "pair")} (${size}).`;
    const saved = percent(pairsEmitted - shuffled, pairsEmitted);
    return `The maps emitted ${count(pairsEmitted, "pair")}, and the shuffle moved only ${count(shuffled, "pair")} (${size}). The combiner saved ${saved}.`;
  },
};

export const withoutCombiner: Demonstration = {
  title: "Without a combiner",
  steps: ["A map writes every pair that it emits", "All maps have written their files", "The shuffle moves all pairs"],
  combine: false,

  *script(staging) {
    const size = yield* playJob(staging);
    return `The shuffle moved all ${count(staging.job.pairsEmitted, "pair")} that the maps emitted (${size}), and the reduce tasks did all the merging.`;
  },
};
