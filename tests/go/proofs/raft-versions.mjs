// The versions of our Raft in bugs.mjs: each planted bug is found, and no habit of a correct Raft raises an alarm.

import { bugs, harmlessVariants, snapshotBugs } from "../bugs.mjs";
import { assertFound, assertNoAlarm, assertRaftBugFound, assertSurvives, range } from "../support/cluster.mjs";

export default [
  ...Object.keys(bugs).map((name) => ({
    claim: `Raft: the bug of ${name} is found`,
    run: () => assertRaftBugFound(name),
  })),
  ...Object.entries(snapshotBugs).map(([name, bug]) => ({
    claim: `Raft: the default seeds find the bug of ${name}, and name the fault`,
    run: () => assertFound(name, bug, 10),
  })),
  ...Object.keys(harmlessVariants).map((name) => ({
    claim: `Raft: the habit ${name} raises no alarm`,
    run: () => assertNoAlarm(name),
  })),
  { claim: "Raft: one of 2026 survives a seed of each kind", run: () => assertSurvives("2026", range(1, 12)) },
];
