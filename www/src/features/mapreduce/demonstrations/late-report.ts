// A worker that was given up reports its task after another worker has completed it. The first completion wins
// (MapReduce §3.3, §4.9).

import { count } from "@splitbrain/shared/format.js";
import type { Demonstration } from "./staging.js";

export const lateReport: Demonstration = {
  title: "A late report",
  steps: [
    "A worker freezes during a map",
    "The task is given up and runs again",
    "The first worker wakes up",
    "It reports the same task",
  ],
  cluster: { backupTasks: false, intermediate: "shared" },
  rule: () => "counters-once",

  *script(staging) {
    const sleeper = yield* staging.untilMapWrites();
    const task = () => staging.map(sleeper.map);
    const worker = staging.name(sleeper.worker);
    const map = `map ${sleeper.map}`;
    // The report must arrive before the reduce tasks are done.
    const closely = () => 2 * staging.hop;
    yield* staging.act({ do: "pause", node: sleeper.worker });
    yield* staging.stepDone();

    yield* staging.until(() => task().attempts.length > 1, `${map} did not time out`);
    const winner = yield* staging.until(
      () => task().attempts.find(({ attempt }) => attempt === task().counted),
      `${map} did not run again`,
      closely,
    );
    yield* staging.stepDone();
    yield* staging.act({ do: "resume", node: sleeper.worker });
    yield* staging.stepDone();

    yield* staging.until(() => staging.latest(sleeper).to !== null, `the job ended before ${worker} reported`, closely);
    if (!staging.without)
      return (
        `${staging.name(winner.worker)} had already completed ${map}, ` +
        `so the coordinator ignored ${worker}’s report and its counters. The task counts once.`
      );
    yield* staging.until(() => staging.job.phase === "done", "the job did not finish");
    const records = staging.scene.frame.job?.counters.find(({ name }) => name === "map-input-records")?.value ?? 0;
    return `The coordinator added ${worker}’s counters too. The job claims ${count(records, "input record")}, because it counts those of ${map} twice.`;
  },
};
