// Without each safety rule of Raft and of the service, the guided search finds a short counterexample in the page's
// cluster. The rules that came with the museum of real bugs are searched for in tests/engine/museum.rs.
//
// In the page, the clock decides where a search starts and which worker is first. Here both are fixed, so the result is too.

import { inWords } from "@splitbrain/shared/format.js";
import init, {
  type Config,
  type GuidedCounterexample,
  GuidedSearch,
  Playground,
  Shrinker,
} from "@splitbrain/shared/internal/extras.js";
import { expect, onTestFinished, test } from "vitest";
import { SNAPSHOT_NEAR } from "../../www/src/engine/worker/host.js";
import { PLACES } from "../../www/src/model/places.js";

await init();

const SNAPSHOTS = { maxRaftState: 400 };
const BUSY = { clients: 6 };
const MEMBERS = { servers: 4, spares: 2 };
const VERSIONS = { service: "versions" } as const;

/** The rules as the page names them, with the settings that use each. */
const RULES: readonly (readonly [rule: string, settings?: Partial<Config>])[] = [
  ["One vote per term"],
  ["Term persisted"],
  ["Vote persisted"],
  ["Majority to win"],
  ["Count each voter once"],
  ["Election restriction"],
  ["Step down on higher term"],
  ["Stale requests refused"],
  ["Stale replies ignored"],
  ["Log consistency check"],
  ["Heartbeats checked"],
  ["Truncate only on conflict"],
  ["Entries persisted"],
  ["Match from request"],
  ["Progress reset at election"],
  ["Commit only verified", { pipelining: true }],
  ["Majority to commit"],
  ["Current term commit"],
  ["Apply only committed"],
  ["Snapshot with state", SNAPSHOTS],
  ["Snapshot only applied", SNAPSHOTS],
  ["Snapshot monotone", SNAPSHOTS],
  ["Keep tail after snapshot", { ...SNAPSHOTS, ...BUSY }],
  ["Chunk at its offset", { ...SNAPSHOTS, snapshotChunk: 64 }],
  ["Check leadership before reads", { reads: "read-index" }],
  ["Read after own commit", { reads: "read-index" }],
  ["Lease refuses votes", { reads: "lease", ...BUSY, heartbeat: 140_000 }],
  ["Lease from send time", { reads: "lease", ...BUSY }],
  ["Lease ends at transfer", { reads: "lease", ...BUSY }],
  ["Both majorities", MEMBERS],
  ["One change at a time", MEMBERS],
  ["Change after own commit", MEMBERS],
  ["Members in snapshot", { ...SNAPSHOTS, ...MEMBERS }],
  ["Detect duplicates"],
  ["Sessions on every replica"],
  ["Answer in session"],
  ["Retry keeps number"],
  ["No local reads"],
  ["Answer after apply"],
  ["Answer only own operation"],
  ["Sessions in snapshot", SNAPSHOTS],
  ["Restore before delivery", SNAPSHOTS],
  ["Check versions", VERSIONS],
  ["Maybe after retry", VERSIONS],
  ["Lock read after maybe", VERSIONS],
];

/** Those of the page's workers on two cores. */
const SEEDS = [1, 2];
/** The page's limit. */
const MAX_RUNS = 1_000_000;
/** After so many runs, a violation that is internal to the servers is enough. */
const RUNS_FOR_VISIBLE_VIOLATION = 50_000;

/** Returns the page's Raft at its first leader, with the rule switched off there. */
function runWithout(title: string, settings: Partial<Config>): Playground {
  const run = Playground.open({ maxRaftState: SNAPSHOT_NEAR, ...PLACES.raft.config, ...settings });
  onTestFinished(() => run.free());
  while (run.frame().leader === null) run.step();
  const { name } = run.rules().find(({ name }) => inWords(name) === title) ?? expect.unreachable(title);
  run.act({ do: "rule", rule: name, on: false });
  return run;
}

function search(run: Playground): GuidedCounterexample {
  const searches = SEEDS.map((seed) => new GuidedSearch(run, seed));
  for (const search of searches) onTestFinished(() => search.free());
  for (let runs = 0; runs < MAX_RUNS; runs += searches.length) {
    for (const search of searches) {
      // Without any time, it tries exactly one run.
      const { found, done } = search.advance(Number.NEGATIVE_INFINITY);
      if (found && (done || runs >= RUNS_FOR_VISIBLE_VIOLATION)) return found;
    }
  }
  return expect.unreachable("Nothing was found.");
}

for (const [rule, settings = {}] of RULES) {
  test(`without “${rule}” something breaks`, { timeout: 900_000 }, () => {
    const { script, property } = search(runWithout(rule, settings));
    const shrinker = new Shrinker(script, property);
    onTestFinished(() => shrinker.free());
    while (shrinker.advance());
    console.log(`| ${rule} | ${property} | ${shrinker.acts} |`);
    expect(shrinker.acts).toBeLessThan(30);
  });
}
