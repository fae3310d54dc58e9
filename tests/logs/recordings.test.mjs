// The comparisons of `clusters.proof.mjs`, on its recordings.

import assert from "node:assert/strict";
import { test } from "node:test";
import { IN_PROOFS } from "../support/proofs.mjs";
import { compare } from "./clusters/compare.mjs";
import { loadRecording, RUNS } from "./clusters/runs.mjs";
import { read, seededRandom, verdicts, withLines } from "./support/logs.mjs";

/** The faults whose cause a system does not log. */
const NOT_LOGGED = { "nats-info": ["pause", "lost quorum", "transfer"], "nats-debug": ["lost quorum"] };

for (const [name, run] of Object.entries(RUNS)) {
  test(`${name} tells the leaders, outages and causes that the servers' status told`, () => {
    const recording = loadRecording(name);
    for (const { fault, cause, milliseconds, reported } of compare(recording, run)) {
      assert.ok(cause !== "unknown" || NOT_LOGGED[name]?.includes(fault), `the cause of the ${fault}`);
      // A recording has no chance in it, so the shortest timeout is enough.
      const isNear = Math.abs(reported - milliseconds) <= recording.truth.electionTimeout[0];
      assert.ok(isNear, `${fault}: ${reported} ms instead of ${milliseconds} ms`);
    }
  });

  test(`${name} shows no violation when lines are missing`, () => {
    const { files } = loadRecording(name);
    for (let seed = 1; seed <= 18; seed += IN_PROOFS ? 1 : 4) {
      const draw = seededRandom(seed);
      const { report } = read(withLines(files, (lines) => lines.filter(() => draw() >= seed / 20)));
      assert.deepEqual(verdicts(report, "broken"), [], `seed ${seed}`);
    }
  });
}

test("Vault tells one story at INFO and at DEBUG", () => {
  const { files } = loadRecording("vault-json-debug");
  const info = withLines(files, (lines) => lines.filter((line) => !line.includes('"@level":"debug"')));
  const story = ({ report, parts: [{ facts }] }) => ({
    roles: facts.filter(({ kind }) => ["starts", "stops", "follows", "probes", "stands", "leads"].includes(kind)),
    outages: report.incident.outages.map(({ from, to, cause }) => [from.text, to.text, cause.id]),
  });
  assert.notDeepEqual(info, files);
  assert.deepEqual(story(read(info)), story(read(files)));
});

for (const name of ["nats-info", "vault-json-debug"]) {
  test(`${name} gives no outages once its files are joined, because its lines do not name their writers`, () => {
    const { files } = loadRecording(name);
    const { incident } = read({ "all.log": Object.values(files).join("") }).report;
    assert.deepEqual([incident.outages, incident.leaders], [[], []]);
    assert.match(incident.summary[0].sentence, /^Cannot tell.*a file of its own/);
  });
}

test("joined logs in which only some lines name their writers keep their outages, with the right cause or none", () => {
  const { files } = loadRecording("vault-text-info");
  const causesIn = (given) => read(given).report.incident.outages.map(({ cause }) => cause.id);
  const apart = causesIn(files);
  const joined = causesIn({ "all.log": Object.values(files).join("") });
  assert.deepEqual(
    joined.map((cause, i) => (cause === "unknown" ? apart[i] : cause)),
    apart,
  );
});
