// Logs and a history that were once misread: every row of cases/EXPECTED.tsv, through the command.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { splitbrain, text, write } from "./support/command.mjs";

const leaders = ({ incident }) => incident.leaders.map(({ server, term }) => `${server} ${term}`);
const COUNTER = /^[^\n]*history of a counter, for which no model is built in.*--model FILE\.js/;

/** The right fact of each row, as assertions on what is printed. `report` returns the output of `--json`. */
const FACTS = {
  recovery(output) {
    assert.match(output, /^Cannot tell: .*[Tt]erm 3/m);
    assert.match(output, /force-new-cluster/);
    assert.match(output, /forcing restart member/);
  },
  "merged-json"(_, report) {
    const found = report();
    assert.deepEqual(
      found.identities.map(({ source }) => source),
      ["column", "column", "column"],
    );
    assert.deepEqual(leaders(found), ["vault-1 2", "vault-1 3", "vault-3 4", "vault-1 5", "vault-1 6"]);
  },
  "split-cluster"(output) {
    assert.match(output, /^ALERT: .*s1.*s2.*cluster id/);
    assert.match(output, /cluster ID mismatch/);
  },
  "two-names"(output, report) {
    assert.equal(report().servers.length, 3);
    assert.match(output, /(vault-1|10\.0\.0\.1:8201) restarted/);
    assert.doesNotMatch(output, /deposed|left out/i);
  },
  "json-facts"(output) {
    assert.match(output, /(s3|vault-3) .*(stepped down|deposed)/);
    splitbrain("check json-facts-a.s?.log --story story.txt", 0);
    assert.match(text("story.txt"), /^servers 3$/m);
  },
  "newest-first"(output, report) {
    assert.match(leaders(report()).join(), /^\S*s3 2,\S*s1 3$/);
    assert.match(output, /has its newest lines first/);
  },
  zeebe(output, report) {
    assert.match(report().servers.join(), /^[^,]*1$/);
    assert.match(output, /became leader/);
    assert.doesNotMatch(output, /stepped down/);
  },
  "cut-lines"(output) {
    assert.match(output, /pager/);
    assert.doesNotMatch(output, /term 41\b|two leaders/i);
  },
  "wrong-sentence"(output) {
    assert.match(output, /became leader in term 4/);
    assert.doesNotMatch(output, /No line says that it won/);
  },
  outage(output) {
    const [paragraph] = output.split("\n\n");
    for (const fact of [/06:04:50/, /quorum/, /10\.8 s/]) assert.match(paragraph, fact);
    assert.match(
      output,
      /term 7.*Cause \(logged\): [^\n]*quorum.*pre-votes.*06:04:50[^\n]*stepped down as leader of term 6/s,
    );
  },
  guess(_, report) {
    const { incident, identities } = report();
    const names = incident.leaders.map(({ server }) =>
      [server, ...identities.find((one) => one.server === server).aliases].join(),
    );
    assert.match(names.join(" "), /^\S*k2My6qdB\S* \S*3ahZoO2Q\S* \S*noC8kOtg\S*$/);
  },
  counter(output) {
    assert.match(output, COUNTER);
    assert.doesNotMatch(output, /pattern/);
  },
};

for (const row of text("EXPECTED.tsv").trimEnd().split("\n").slice(1)) {
  const [files, , exitCodes, fact] = row.split("\t");
  // The row with two exit codes is of NATS, which needs no guessed patterns: the last code comes at once.
  const exitCode = Number(exitCodes.at(-1));
  test(`${files}: ${fact}`, () => {
    const report = () => JSON.parse(splitbrain(`check ${files} --json`, exitCode));
    FACTS[files.replace(/-a\..*/, "")](splitbrain(`check ${files} --verbose`, exitCode), report);
  });
}

test("a server that comes back without a line about its start is replayed to the end", () => {
  const { play } = JSON.parse(splitbrain("check down-overnight.log --story night.txt --json", 0));
  assert.deepEqual([play.elections, play.stop], [2, null]);
});

test("a server that dies at its start gets its fatal line", () => {
  const output = splitbrain("check cannot-start.log", 2);
  assert.match(output, /^ALERT: etcd failed to start.*address already in use.*cannot-start\.log:4.*No Raft activity/s);
  assert.doesNotMatch(output, /holds|unknown format/);
});

test("a counter without crashes or keys is refused by its name too, and the manual's model checks both", () => {
  const manual = readFileSync(new URL("../../docs/addons/histories.md", import.meta.url), "utf8");
  write("counter.js", /### Counters.*?```js\n(.*?)```/s.exec(manual)[1]);
  write(
    "counter-b.edn",
    text("counter-a.edn")
      .replaceAll(/.*:nemesis.*\n/g, "")
      .replaceAll(/\[0 (\w+)\]/g, "$1"),
  );
  assert.match(splitbrain("check counter-b.edn", 3), COUNTER);
  for (const name of ["counter-a.edn", "counter-b.edn"]) {
    assert.match(splitbrain(`check ${name} --model counter.js`, 0), /^linearizable/);
    write("wrong.edn", text(name).replace(/2(\]?\}\s*)$/, "3$1"));
    assert.match(splitbrain("check wrong.edn --model counter.js", 1), /^not linearizable/);
  }
  write("set.edn", text("counter-b.edn").replace(/2\}\s*$/, ":two}"));
  assert.match(splitbrain("check set.edn", 3), /a list of values/);
});

test("the report names the followers that timed out after a leader stepped down", () => {
  const output = splitbrain("check followers", 2);
  assert.match(output, /^b and c got no heartbeats and timed out, first at 09:00:14\.300\./m);
  assert.doesNotMatch(output, /do not show that they lacked/);

  write("followers/c.log", text("followers/c.log").replace("09:00:16", "09:20:16"));
  assert.match(splitbrain("check followers", 2), /^b got no heartbeats and timed out, at 09:00:14\.300\./m);
});

test("pre-votes of one term are one outage, however far apart, and those of two terms are not", () => {
  const outagesOf = (name) => JSON.parse(splitbrain(`check ${name} --json`, 2)).incident.outages;
  assert.match(splitbrain("check pre-votes.log", 2), /asked for pre-votes 5 times in term 9 with no sign of success/);
  assert.equal(outagesOf("pre-votes.log").length, 1);

  write("later-term.log", text("pre-votes.log").replace(/9"\] \[term=9(.*\n)$/, '12"] [term=12$1'));
  assert.equal(outagesOf("later-term.log").length, 2);
});

test("the log of one server is told to add the others", () => {
  assert.match(splitbrain("check one-server.log", 2), /If not, add the logs of the other servers/);
});
