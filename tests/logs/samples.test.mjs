// Healthy logs hold, also with lines missing, and a changed fact is found at its line.

import assert from "node:assert/strict";
import { test } from "node:test";
import { IN_PROOFS } from "../support/proofs.mjs";
import { leaders, read, SAMPLES, sample, seededRandom, verdicts, where, withLines } from "./support/logs.mjs";

/**
 * Who led which term in each part. For Consul, Nomad, `etcd-plain` and `etcd-pre-vote`, the servers' status said so.
 */
const LEADERS = {
  "ccf-trace": [["trace.ndjson 1"]],
  consul: [["s3.log 2", "s2.log 4", "s1.log 6"]],
  dslogs: [["test.log 1", "test.log 4", "test.log 5"]],
  "etcd-plain": [["s2.log 2", "s1.log 3", "s2.log 4"]],
  "etcd-pre-vote": [["s1.log 2", "s3.log 3", "s2.log 4"]],
  "etcd-trace": [["trace.ndjson 2"]],
  "etcd-zap": [["s1.log 2", "s3.log 3", "s1.log 4"]],
  nomad: [["s2.log 2", "s1.log 3", "s3.log 4"]],
  "own-words": [["test.log 1", "test.log 2", "test.log 4", "test.log 5"]],
  tikv: [["store1.log 6", "store2.log 7"], ["store3.log 6"]],
  zeebe: [["brokers.log 71", "brokers.log 72", "brokers.log 73"]],
};

for (const name of SAMPLES)
  test(`${name} tells who led, and holds`, () => {
    const { report, parts } = read(sample(name));
    assert.deepEqual(
      parts.map(({ facts }) => leaders(facts)),
      LEADERS[name],
    );
    assert.equal(report.servers.length, name === "etcd-trace" ? 5 : 3);
    assert.deepEqual(
      report.verdicts.flatMap(({ findings }) => findings),
      [],
    );
    assert.ok(verdicts(report, "holds").some(({ property }) => property === "election-safety"));
  });

/**
 * Changes that break a property: the sample, the line, its old and new text, and the property with the outcome that it
 * then has. The outcome is unknown where an emptied disk or a restart could explain the change, or where it rests on a
 * vote that a candidate counted. The line must be named all the same.
 */
const CHANGES = [
  ["etcd-zap", "s3.log:75", "leader at term 3", "leader at term 4", "election-safety broken"],
  ["etcd-zap", "s2.log:69", "for 71a84c8821a8935d", "for f4a457008d1441f2", "single-vote unknown"],
  ["etcd-zap", "s1.log:80", "term: 2, commit", "term: 1, commit", "only-forward broken"],
  ["etcd-plain", "s2.log:152", "leader at term 4", "leader at term 3", "election-safety broken"],
  ["etcd-plain", "s3.log:87", "at term 4", "at term 3", "single-vote broken"],
  ["etcd-pre-vote", "s2.log:39", "at term 3", "at term 2", "single-vote broken"],
  ["etcd-pre-vote", "s2.log:50", "candidate at term 4", "candidate at term 2", "only-forward unknown"],
  ["tikv", "store2.log:*became leader at term 7", 'term 7"] [term=7]', 'term 6"] [term=6]', "election-safety broken"],
  ["tikv", "store1.log:*became follower at term 7", 'term 7"] [term=7]', 'term 4"] [term=4]', "only-forward unknown"],
  ["nomad", "s3.log:125", "term=4", "term=3", "election-safety broken"],
  ["nomad", "s3.log:124", "term=4", "term=2", "single-vote unknown"],
  ["consul", "s2.log:88", "term=4", "term=3", "single-vote unknown"],
  ["consul", "s1.log:124", "term=6", "term=4", "only-forward unknown"],
  ["zeebe", "brokers.log:*term=72, candidate=2", "term=72", "term=71", "single-vote unknown"],
  ["zeebe", "brokers.log:*InitializeEntry{term=73", "term=73", "term=72", "election-safety broken"],
  ["etcd-trace", "trace.ndjson:102", '"nid":"2"', '"nid":"3"', "election-safety broken"],
  ["etcd-trace", "trace.ndjson:103", '"commit":5}', '"commit":3}', "only-forward broken"],
  [
    "ccf-trace",
    'trace.ndjson:*"send_append_entries_response"',
    '"current_view":1',
    '"current_view":0',
    "only-forward unknown",
  ],
  ["dslogs", "test.log:*follower at 2 {1 102}", "102", "120", "state-machine-safety broken"],
  ["dslogs", "test.log:*S0 achieved Majority for T5", "T5", "T4", "election-safety broken"],
  ["own-words", "test.log:*peer 0 in term 2", "term 2", "term 1", "single-vote broken"],
  ["own-words", "test.log:*leader of term 2", "peer 0", "peer 1", "single-vote broken"],
];

/**
 * Returns the file and the number of the line `s1.log:12`, or of the first line that has some words:
 * `s1.log:*some words`.
 */
function find(files, place) {
  const [, file, number, words] = /^(.*?):(?:(\d+)|\*(.*))$/.exec(place);
  return [file, Number(number ?? files[file].split("\n").findIndex((line) => line.includes(words)) + 1)];
}

for (const [name, place, old, changed, expected] of CHANGES)
  test(`${name}, ${place}, with “${changed}”: ${expected}`, () => {
    const files = sample(name);
    const [file, number] = find(files, place);
    const change = (line, index) => (index + 1 === number ? line.replace(old, changed) : line);
    const copy = withLines(files, (lines, one) => (one === file ? lines.map(change) : lines));
    assert.notEqual(copy[file], files[file]);
    const { report } = read(copy);
    const verdict = report.verdicts.find(({ property }) => expected.startsWith(`${property} `));
    assert.equal(`${verdict.property} ${verdict.outcome}`, expected);
    const places = verdict.findings.flatMap(({ places }) => places.map((place) => where(report, place)));
    assert.ok(places.includes(`${file}:${number}`), `found at ${places}`);
  });

for (const seconds of [-30, 2, 3600])
  test(`a clock that is ${seconds} s off is put right`, () => {
    const files = sample("etcd-pre-vote");
    const move = (line) =>
      line.replace(/(?<="ts":")[^"]+/, (time) => new Date(Date.parse(time) + seconds * 1000).toISOString());
    const { report, parts } = read(withLines(files, (lines, name) => (name === "s3.log" ? lines.map(move) : lines)));
    assert.match(report.clocks, /s3\.log was moved/);
    assert.deepEqual([leaders(parts[0].facts)], LEADERS["etcd-pre-vote"]);
    assert.equal(parts[0].play.story, read(files).parts[0].play.story);
  });

const COPIES = IN_PROOFS ? 1000 : 5 * SAMPLES.length;

test(`${COPIES} copies without 10 to 90 % of their lines are not broken, and our Raft plays them to their end`, () => {
  const samples = SAMPLES.map(sample);
  const alarms = [];
  for (let seed = 1; seed <= COPIES; seed++) {
    const draw = seededRandom(seed);
    const lost = 0.1 + 0.8 * draw();
    const { report, parts } = read(
      withLines(samples[seed % samples.length], (lines) => lines.filter(() => draw() >= lost)),
    );
    const text = [
      ...verdicts(report, "broken").map(({ sentence }) => sentence),
      ...parts.flatMap(({ play }) => play.stop?.why ?? []),
    ];
    alarms.push(...text.map((words) => `${SAMPLES[seed % samples.length]}, seed ${seed}: ${words}`));
  }
  assert.deepEqual(alarms, []);
});
