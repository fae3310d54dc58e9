// Our Raft in Go as the servers of the cluster. It needs the programs of build.mjs and, in CHROME, a Chromium.
// proofs/raft-versions.mjs has every planted bug and every habit.

import assert from "node:assert/strict";
import { test } from "node:test";
import { printed } from "splitbrain/extras";
import { inProofs } from "../support/proofs.mjs";
import { bugs, harmlessVariants, snapshotBugs } from "./bugs.mjs";
import { fingerprintsInChromium } from "./support/browser.mjs";
import {
  assertNoAlarm,
  assertRaftBugFound,
  failures,
  loadGuest,
  open,
  runUnderFaults,
  seek,
} from "./support/cluster.mjs";

const fingerprints = (seeds, seconds) =>
  seeds.map((seed) => JSON.parse(runUnderFaults(seed, seconds).script).fingerprint);

test("a seed gives the same run again, and in a browser", async () => {
  const seeds = [1, 2];
  loadGuest("raft");
  const first = fingerprints(seeds, 8);
  assert.equal(new Set(first).size, seeds.length);
  // With another program in between, nothing is left of the first runs. This one has the form of 2026.
  loadGuest("2026");
  const other = runUnderFaults(1, 8);
  assert.equal(other.broken, null);
  assert.notEqual(JSON.parse(other.script).fingerprint, first[0]);
  loadGuest("raft");
  assert.deepEqual(fingerprints(seeds, 8), first);
  assert.deepEqual(await fingerprintsInChromium(seeds, 8), first);
});

test("a saved run ends where it ended, and going back and forth changes nothing", () => {
  loadGuest("raft");
  const { script } = runUnderFaults(4, 12);
  const { saved, fingerprint } = JSON.parse(script);
  const run = open(script);
  seek(run, saved);
  assert.equal(run.fingerprint(), fingerprint);
  const steps = run.stepsSince(saved.step - 200, 200);
  for (const share of [0.5, 0.9, 0.1]) seek(run, { at: Math.round(saved.at * share) });
  seek(run, saved);
  assert.equal(run.fingerprint(), fingerprint);
  assert.deepEqual(run.stepsSince(saved.step - 200, 200), steps);
});

test("an act in the past starts another future, and the first one stays", () => {
  loadGuest("raft");
  const { script } = runUnderFaults(4, 6);
  const { saved, fingerprint } = JSON.parse(script);
  const run = open(script);
  seek(run, saved);
  seek(run, { at: 2_000_000 });
  run.act({ do: "crash", node: 0 });
  seek(run, { at: 6_000_000 });
  assert.notEqual(run.fingerprint(), fingerprint);
  run.switchBranch(0);
  seek(run, saved);
  assert.equal(run.fingerprint(), fingerprint);
});

test("a correct Raft has no bug under random faults", () => {
  loadGuest("raft");
  for (let seed = 1; seed <= 3; seed++) assert.equal(runUnderFaults(seed, 20).broken, null, `seed ${seed}`);
});

test("a server survives garbage collections during concurrent calls", () => {
  loadGuest("many-calls");
  assert.deepEqual(failures(/initial election/, 1), []);
});

for (const name of ["lost-vote", "panic", "locked-delivery"])
  test(`found: ${bugs[name].what}`, () => assertRaftBugFound(name));

/** One of the default seeds with the faults around snapshots. */
const SNAPSHOT_SEED = 5;

test("a correct Raft survives the faults around snapshots", () => {
  loadGuest("raft");
  assert.equal(runUnderFaults(SNAPSHOT_SEED, 20).broken, null);
});

for (const name of ["overtaken-snapshot", ...inProofs("uncommitted-snapshot")])
  test(`found, with its fault and a run that replays: ${snapshotBugs[name].what}`, () => {
    loadGuest(name);
    const { broken, script } = runUnderFaults(SNAPSHOT_SEED, 20);
    const { saved, fingerprint, failure } = JSON.parse(script);
    assert.match(broken.why, snapshotBugs[name].says);
    assert.match(failure.why, snapshotBugs[name].says);
    const run = open(script);
    seek(run, saved);
    assert.equal(run.fingerprint(), fingerprint);
  });

test(`no alarm: ${harmlessVariants.second.what}`, () => assertNoAlarm("second"));

test("the size of a log is that of the saved state, also if the log cannot be seen", () => {
  assertNoAlarm("own-names");
  assert.deepEqual(failures(/snapshots basic/, 1), []);
});

test("what a server prints is kept once, with its step, also over a crash", () => {
  assertNoAlarm("2020");
  const run = open(
    JSON.stringify({ splitbrain: 2, config: { workers: 0, program: { name: "raft.wasm", hash: "2020" } } }),
  );
  seek(run, { at: 2_000_000 });
  const { leader } = run.frame();
  run.act({ do: "crash", node: leader });
  const [{ at, step, text }, ...more] = printed(run, leader);
  assert.deepEqual([text, more], ["I lead term 1\n", []]);
  seek(run, { at, step });
  assert.equal(run.frame().leader, leader);
  run.stepBack();
  assert.deepEqual([run.frame().leader, printed(run, leader)], [null, []]);
});
