// The three systems under random faults, with every check on. `cargo sweep` has more seeds and more settings.

import init, {
  type Config,
  Playground,
  type RandomRunOptions,
  randomRuns,
} from "@splitbrain/shared/internal/extras.js";
import { expect, onTestFinished, test } from "vitest";

await init();

const SEEDS = 40;
const EVERY_FAULT: RandomRunOptions = {
  lasts: 10_000_000,
  faultCategories: ["crashes", "partitions", "messages", "timers", "disks"],
  busy: true,
};

const JOB = {
  app: "word-count",
  inputs: ["to be or not to be", "that is the question", "to sleep"].map((text, i) => ({ name: `part-${i}`, text })),
  reduceTasks: 2,
} as const;

/** Each system with its cluster, and a rule without which these faults violate a property. */
const SYSTEMS: [name: string, config: Partial<Config>, rule: string][] = [
  ["MapReduce", { servers: 0, clients: 0, workers: 3, taskTimeout: 500_000 }, "atomic-rename"],
  ["Raft", { servers: 5, clients: 1, workers: 0, pipelining: false }, "election-restriction"],
  ["the key/value service", { servers: 3, clients: 3, workers: 0, maxRaftState: 1_000 }, "duplicate-detection"],
];

function violations(config: Partial<Config>): string[] {
  const run = Playground.open(config);
  onTestFinished(() => run.free());
  if (config.workers) run.submit(JOB);
  const results = randomRuns(run, EVERY_FAULT, 1, SEEDS);
  return results.flatMap(({ seed, broken }) => (broken ? [`seed ${seed}: ${broken.why}`] : []));
}

test.each(SYSTEMS)("%s keeps every property, but not with a rule switched off", (_, config, rule) => {
  expect(violations(config)).toEqual([]);
  expect(violations({ ...config, without: [rule] })).not.toEqual([]);
});
