// `splitbrain search`: its verdicts, what it saves, and how it divides the seeds.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { ours, started } from "../go/support/class.mjs";
import { Folder } from "./support.mjs";

const BROKEN = readFileSync(ours("tests/cli/inputs/register.js"), "utf8");
const FIXED = BROKEN.replace("memory(", "disk(");

const folder = new Folder({
  "fixed.js": FIXED,
  "assumes.js": `assume({ crashes: 0, duplicates: false });\n${BROKEN}`,
  "named.js": `cluster(["Alice", "Bob"]);\n${BROKEN.replace("N1", "Bob")}`,
});
const out = (words, exitCode) => folder.run(`splitbrain search ${words}`, exitCode).stdout;
const json = (words, exitCode) => JSON.parse(out(`${words} --json`, exitCode));

test("the printed test fails with the bug and passes after the fix", () => {
  for (const [code, options, nodes] of [
    [BROKEN.replace("N1", "N5"), "--nodes 5", 5],
    [folder.read("named.js"), "", 2],
  ]) {
    folder.write("Ann's register.js", code);
    const report = out(`"Ann's register.js" ${options}`, 1);
    assert.match(
      report,
      new RegExp(`on ${nodes} nodes.*#run=.*shrunk:.*crash.*“nothing is lost” is violated.\n$`, "s"),
    );
    const [command] = /splitbrain story .*/.exec(report);
    assert.match(folder.run(command, 1).stdout, /nothing is lost/);
    folder.write("Ann's register.js", code.replace("memory(", "disk("));
    folder.run(command, 0);
  }
});

test("the result is the same for any number of workers, for the seed alone, and in any encoding", () => {
  const result = json("register.js --jobs 1", 1);
  assert.deepEqual(json("register.js --jobs 3", 1), result);
  const [{ counterexample, runs }] = result.searches;
  assert.equal(runs, counterexample.seed);
  for (const encoding of ["utf8", "utf16le"]) {
    folder.write("register.js", Buffer.from(`\ufeff${BROKEN.replaceAll("\n", "\r\n")}`, encoding));
    assert.deepEqual(json(`register.js --seed ${runs} --runs 1`, 1).searches[0].counterexample, counterexample);
  }
});

test("a saved test that the user has edited stays", () => {
  const saved = () => json("register.js --out kept", 1).searches[0].counterexample.test.file;
  const first = saved();
  const story = folder.read(first);
  folder.write(first, `${story}# mine\n`);
  assert.deepEqual([saved(), first].map(folder.read), [story, `${story}# mine\n`]);
});

test("the shards together make the runs of the whole search", () => {
  const [whole, first, second] = ["", "--shard 1/2", "--shard 2/2"].map((shard) => {
    const [{ runs, faults }] = json(`fixed.js --seed 5 --runs 25 ${shard}`, 0).searches;
    return [runs, ...faults.map(({ count }) => count)];
  });
  assert.deepEqual([first[0], second[0]], [13, 12]);
  assert.deepEqual(
    first.map((count, index) => count + second[index]),
    whole,
  );
});

test("a search without a failure says which faults it has tried, and writes nothing", () => {
  const report = out("- --runs 30 --out unused < assumes.js", 0);
  assert.match(report, /^Faults tried (?!.*crashes).*pauses \(\d+\)/m);
  assert.match(report, /^Not tried .*crashes.*\nNo failure in 30 runs.\n$/ms);
  assert.equal(folder.has("unused"), false);
});

test("--needs and --without show which assumptions it needs", () => {
  const report = out("assumes.js --needs --runs 60", 0);
  assert.match(report, /With all assumptions +no failure in 60 runs/);
  assert.match(report, /\(crashes\) +breaks without it/);
  assert.match(report, /\(duplicates\) +no failure in 60 runs/);
  const [{ verdict, counterexample }] = json("assumes.js --without crashes", 1).searches;
  assert.equal(verdict.kind, "needed");
  assert.ok(report.includes(counterexample.link));
  assert.match(folder.run(counterexample.test.command, 1).stdout, /nothing is lost/);
  folder.write("too-few.js", `assume({ duplicates: false });\n${BROKEN}`);
  assert.match(out("too-few.js --needs", 1), /With all assumptions +breaks\n.*1 assumption left/);
});

test("an example is searched on its own number of nodes, and its printed test runs", () => {
  assert.match(out("chain --runs 2 --jobs 1", 0), /^chain on 4 nodes/);
  const [{ counterexample }] = json("chandy-lamport --without loss --jobs 1", 1).searches;
  assert.match(counterexample.test.command, /chandy-lamport-\w+\.story\.txt --protocol chandy-lamport$/);
  assert.ok(folder.run(counterexample.test.command, 1).stdout.includes(counterexample.property));
});

test("a search that checks nothing cannot tell", () => {
  folder.write("no-property.js", FIXED.replace(/always.*/, ""));
  assert.match(out("no-property.js --runs 5", 3), /Cannot tell: the protocol declares no property/);
  folder.write("vacuous.js", `${BROKEN}assume("nobody asks", () => asked.length === 0);`);
  assert.match(out("vacuous.js --runs 5", 3), /Cannot tell: .*nobody asks/);
});

test("wrong use is refused, and other commands point to this one", () => {
  folder.write("typo.js", "\nconst = 1;");
  for (const [words, reason] of [
    ["", /Which protocol\?/],
    ["missing.js --watch", /missing.js cannot be read/],
    ["typo.js", /^typo.js cannot run: line 2: /],
    ["fixed.js --nodes 26", /from 1 to 25/],
    ["named.js --nodes 3", /has 2 nodes in cluster/],
    ["fixed.js --runs 0", /from 1 to 9999999, not “0”/],
    ["fixed.js --runs 10000000", /from 1 to 9999999/],
    ["fixed.js --runs 2 --shard 3/3", /3 shards need/],
    ["fixed.js --needs", /no assumption to drop/],
    ["assumes.js --without loss", /no assumption “loss”. Choose from .*crashes/],
    ["assumes.js --without crashes --needs", /Leave out/],
    ["fixed.js --watch --json", /Leave out/],
    ["register.js --out fixed.js", /fixed.js.* cannot be written/],
  ])
    folder.refuses(`splitbrain search ${words}`, 2, reason);
  folder.refuses("splitbrain test fixed.js", 2, /splitbrain search fixed.js/);
  folder.refuses("splitbrain check fixed.js", 3, /splitbrain search fixed.js/);
});

test("--watch outlives an error, shows its progress, and has no verdict after Ctrl+C", async (t) => {
  folder.write("draft.js", "const = 1;");
  const { next, stop } = started(folder.path, "search draft.js --watch --runs 9000000 --jobs 1");
  t.after(stop);
  await next(/cannot run.*Waiting/s);
  folder.write("draft.js", BROKEN);
  await next(/is violated.*Waiting/s);
  folder.write("draft.js", FIXED);
  await next(/of 9,000,000 runs, about/);
  assert.equal(await stop(), 130);
  await next(/Cannot tell: interrupted after [1-9][\d,]* runs/);
});
