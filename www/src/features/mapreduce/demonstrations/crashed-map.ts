// A worker crashes while it writes the output of a map. Its temporary files are never renamed, and the task runs again
// (MapReduce §3.3).

import { span } from "@splitbrain/shared/format.js";
import { isAsInPaper } from "../../../model/jobs.js";
import type { Demonstration } from "./staging.js";

export const crashedMap: Demonstration = {
  title: "Crash during a map",
  steps: [
    "A map task writes temporary files",
    "Its worker crashes before the rename",
    "The coordinator hears nothing from it",
    "The job needs that task’s output",
  ],
  // A backup would take the task over before its timeout.
  cluster: { backupTasks: false, intermediate: "shared" },
  rule: (config) => (isAsInPaper(config) ? "reset-dead-workers" : "reissue-after-timeout"),

  *script(staging) {
    const victim = yield* staging.untilMapWrites();
    const task = () => staging.map(victim.map);
    const worker = staging.name(victim.worker);
    const map = `map ${victim.map}`;
    yield* staging.stepDone();
    yield* staging.act({ do: "crash", node: victim.worker });
    yield* staging.stepDone();

    const { timeout } = staging;
    if (staging.without) {
      const passes = (timeOuts: number) => () => staging.scene.now > victim.from + timeOuts * timeout;
      yield* staging.until(passes(1), `${map} was completed`);
      yield* staging.stepDone();
      yield* staging.until(passes(1.2), `${map} was completed`);
      return `After ${span(timeout)} the coordinator still waits for ${worker}. No other worker gets ${map}, so the job never finishes.`;
    }
    yield* staging.until(() => task().state !== "running" || task().attempts.length > 1, `${map} did not time out`);
    yield* staging.stepDone();
    const winner = yield* staging.until(
      () => task().attempts.find(({ attempt }) => attempt === task().counted),
      `${map} did not run again`,
      () => 5 * staging.hop,
    );
    const pings = isAsInPaper(staging.job) ? "missed its pings, and was marked as failed. It " : "";
    return (
      `${worker} ${pings}never renamed its temporary files, so no reduce task reads them. ` +
      `Only ${staging.name(winner.worker)}’s attempt at ${map} counts, and nothing is counted twice.`
    );
  },
};
