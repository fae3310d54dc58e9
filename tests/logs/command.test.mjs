// `splitbrain check` with logs.

import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { test } from "node:test";
import { gzipSync } from "node:zlib";
import { COMMAND } from "../support/command.mjs";
import { folder, splitbrain, text, write } from "./support/command.mjs";

const ETCD = "etcd-plain/s1.log etcd-plain/s2.log etcd-plain/s3.log";
const json = (words, exitCode) => JSON.parse(splitbrain(`check ${words} --json`, exitCode));

test("the whole report starts with the answer, and verdicts that hold take one line", () => {
  const [output, report] = [splitbrain(`check ${ETCD} --verbose`, 0), json(ETCD, 0)];
  assert.deepEqual(Object.keys(report).slice(0, 4), ["kind", "outcome", "alerts", "incident"]);
  assert.ok(output.startsWith(report.incident.summary[0].sentence), output);
  assert.match(output, /\nOutage 1: .*Check: .*Lesson: http:\S+#story=.*\nServers\n.*\nSafety\n/s);
  assert.match(output, /\nSafety\n {2}holds: election-safety.*cannot tell: state-machine-safety\n\n/);
  assert.match(output, /\nWhat happened\n(.*\n)*.*became leader in term 3.*s1\.log:82/);
  assert.match(output, /\nClocks\n.*\nFiles\n {2}etcd-plain\/s1\.log: etcd[^\n]*99 lines/s);
});

test("a folder is read at any depth, with packed files, and what is left out is named", () => {
  const s2 = text("etcd-plain/s2.log");
  write("bundle/s1.log", text("etcd-plain/s1.log"));
  write("bundle/s2.log.gz", Buffer.concat([gzipSync(s2.slice(0, 900)), gzipSync(s2.slice(900))]));
  write("bundle/z/s3.log", text("etcd-plain/s3.log"));
  const others = {
    ".old": s2,
    db: Buffer.alloc(64),
    "history.edn": text("counter-a.edn"),
    "my.patterns": s2,
    "notes.md": s2,
  };
  for (const [name, content] of Object.entries(others)) write(`bundle/${name}`, content);
  const { files, remarks } = json("bundle", 0);
  const counts = ({ lines, facts }) => [lines, facts];
  assert.deepEqual(files.map(counts), json(ETCD, 0).files.map(counts));
  for (const name of Object.keys(others)) assert.ok(remarks.join().includes(`Left out: bundle/${name} is`), name);
  assert.equal(json("bundle/s2.log.gz", 0).files[0].lines, files[1].lines);
  write("cut.gz", gzipSync(s2).subarray(0, 300));
  assert.match(splitbrain("check cut.gz", 3), /^cut\.gz cannot be unpacked/);
});

test("an export in JSON is a log, small or large", () => {
  const lines = text("outage-a.log").trimEnd().split("\n");
  for (const filler of [0, 1_100]) {
    write(
      "export.json",
      JSON.stringify([...lines, ...Array(filler).fill("x".repeat(1_000))].map((line) => ({ line }))),
    );
    assert.equal(json("export.json", 0).incident.outages.at(-1).cause.id, "lost-quorum");
  }
});

test("an export without a line of Raft is not called a bad history", () => {
  write("other.json", '[{"line":"hello"}]');
  write("other.csv", "Time,Line\n1,hello\n");
  for (const name of ["other.json", "other.csv"])
    assert.match(splitbrain(`check ${name}`, 3), /none of its lines is in a known log format/);
});

test("a saved report has its picture, and is replaced only while nobody has edited it", () => {
  const words = "check outage-a.log --report out.md --base https://example.org/lab/";
  splitbrain(words, 0);
  assert.match(
    text("out.md"),
    /^# Incident report\n.*\]\(out\.svg\).*Cause \(logged\).*quorum is not active.*\(https:\/\/example\.org\/lab\/#story=/s,
  );
  assert.match(text("out.svg"), /^<svg .*term 7.*lost quorum, 10\.8 s/s);
  splitbrain(words, 0);
  write("out.md", `Our notes\n${text("out.md")}`);
  assert.match(splitbrain(words, 3), /out\.md was not written by Splitbrain, or was changed/);
  assert.match(splitbrain("check --report outage-a.log zeebe-a.log", 3), /ends with \.md/);
});

test("names and lines stay text in a saved report", () => {
  write("<b>[a](b).log", "10:00:01 won 1\n10:00:02 gave up ``` <i>\n10:00:03 won 2\n");
  write("won.txt", "leads: won {term=1}\nloses-quorum: gave up\n");
  splitbrain("check <b>[a](b).log --patterns won.txt --report markup.md", 2);
  assert.match(text("markup.svg"), /&lt;b&gt;/);
  assert.doesNotMatch(text("markup.svg"), /<b>/);
  assert.match(text("markup.md"), /````text\n.*gave up ``` <i>/);
  assert.doesNotMatch(text("markup.md").replaceAll(/(`+).*?\1/gs, ""), /<[bi]>|\[a\]/);
});

test("a doubtful guess is a comment", () => {
  write("doubt.log", "10:00:01 ship 1 won the election, leader of term 2\n10:00:02 ship 2 became candidate\n");
  const draft = splitbrain("check doubt.log", 3);
  assert.match(draft, /^leads: ship .* won/m);
  assert.match(draft, /If the pattern is right, remove its #\.\n# stands: ship/);
});

test("a mistake is printed with its lines, and its story can be run", () => {
  assert.match(
    splitbrain("check two-votes.log", 1),
    /^VIOLATED: .*two-votes\.log:\d+: [^\n]*term=72, candidate=1.*one-vote-a-term.*VIOLATED: .*\(single-vote\).*\n--verbose adds/s,
  );
  assert.match(splitbrain("check late-votes.log --story story.txt", 1), /It stops at late-votes\.log:23: /);
  assert.match(splitbrain("story story.txt", 0), /our S3 has ignored them.*The story holds/s);
});

test("logs that tell too little end with 2", () => {
  write(
    "little.log",
    text("etcd-plain/s1.log")
      .split("\n")
      .find((line) => line.includes("became follower")),
  );
  assert.doesNotMatch(splitbrain("check little.log", 2), /holds:/);
});

test("JSON has the outcome and the places, and a part can be chosen", () => {
  const { outcome, parts, part, story } = JSON.parse(splitbrain("check tikv/store3.log --json --part 2", 0));
  assert.deepEqual([outcome, parts.length, part], ["holds", 2, 1]);
  const lines = story.map(({ place }) => text("tikv/store3.log").split("\n")[place.line - 1]);
  assert.match(lines.join("\n"), /became leader.*region_id=40/);
});

test("an unknown form gets a lesson, which reads it", () => {
  write("guess.txt", splitbrain("check own-words/test.log", 3));
  assert.match(splitbrain("check own-words/test.log --patterns guess.txt", 0), /holds: election-safety/);
});

test("logs come through a pipe, and cannot command the terminal", () => {
  write("escape.log", text("two-votes.log").replaceAll("up-to-date", "\x9b2J\x07"));
  const piped = spawnSync("sh", ["-c", 'cat escape.log | "$0" "$1" check /dev/stdin', process.execPath, COMMAND], {
    cwd: folder,
    encoding: "utf8",
  });
  assert.deepEqual([piped.status, piped.stdout.includes("2J"), /[^\P{Cc}\n]/u.test(piped.stdout)], [1, true, false]);
});

test("a history stays a history, and a wrong use is said and loses nothing", () => {
  const call = (type) => `{:process 0 :type :${type} :f :write :value "1 became leader at term 2"}\n`;
  write("history.edn", call("invoke") + call("ok"));
  write("numbers.txt", "1 2 3\n");
  write("wrong.txt", "\nrules: S{who=1}\n");
  assert.match(splitbrain("check history.edn", 0), /^linearizable/);
  const before = text("etcd-plain/s1.log");
  for (const [words, output] of [
    ["history.edn history.edn", /One history at a time/],
    ["numbers.txt", /^numbers\.txt is neither a history nor logs .* line 1, column 1: expected/],
    ["two-votes.log --model kv", /^two-votes\.log: /],
    ["two-votes.log --model kv --part 1", /--model is for a history, and --part is for logs/],
    ["two-votes.log --patterns wrong.txt", /^wrong\.txt: .*line 2/i],
    ["two-votes.log --part 2", /no part 2/],
    ["two-votes.log missing.log", /missing\.log cannot be read/],
    [`--story ${ETCD}`, /s1\.log was not written by Splitbrain/],
    ["--part 1", /Which logs/],
  ])
    assert.match(splitbrain(`check ${words}`, 3), output);
  assert.equal(text("etcd-plain/s1.log"), before);
});

test("Atomix servers that name no partition are one cluster", () => {
  const lines = text("atomix-no-partition.log");
  write("withTerms.log", `${lines}09:00:03.000 [] DEBUG RaftServer{1}{role=FOLLOWER} - Set term 2\n`);
  for (const file of ["atomix-no-partition.log", "withTerms.log"]) {
    const report = splitbrain(`check ${file} --verbose`, 2);
    assert.doesNotMatch(report, /This is about|groups or clusters/);
    assert.match(report, /S2 became leader/);
    assert.equal(json(file, 2).parts.length, 1);
  }
});

test("a text that is not understood is not refused as a broken history", () => {
  write("web.log", "2026-03-02 10:00:00 GET /index.html 200\n");
  for (const file of ["kraft-without-prefix.log", "web.log"])
    assert.ok(splitbrain(`check ${file}`, 3).startsWith(`${file} is neither a history nor logs in a known format.`));
  write("broken.edn", "{:process 0, :type :invoke, :f :write, :value\n");
  assert.doesNotMatch(splitbrain("check broken.edn", 3), /neither/);
});

test("a lone server is the whole cluster only if it logs a tally of one vote", () => {
  assert.match(splitbrain("check lone-etcd.log", 0), /The rest of the cluster may have had a leader/);
  const lines = [
    '2026-03-02T10:00:05.000Z [INFO] raft: entering candidate state: node="Node at a1:8300 [Candidate]" term=4',
    "2026-03-02T10:00:05.010Z [INFO] raft: election won: term=4 tally=1",
  ];
  write("tally.log", lines.join("\n"));
  assert.match(splitbrain("check tally.log", 0), /^The cluster had no leader/);
});
