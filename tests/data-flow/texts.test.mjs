// Texts that look like numbers: how the answers quote them, what the preview of reduce shows, and what the trial says.

import assert from "node:assert/strict";
import { test } from "node:test";
import { findJobProblem, previewJob } from "splitbrain/extras";
import { Lab } from "./support.mjs";

const PAY = "p1,sales,9000\np2,sales,12000\np3,sales,800\np4,design,7000\np5,design,11000\n";
const MEAN = "pays.reduce((a, b) => a + b) / pays.length";
const SORTED_MEAN = "pays.sort((a, b) => a - b).reduce((a, b) => a + b) / pays.length";
const MAX = "pays.reduce((a, b) => (a > b ? a : b))";

function jobOf(result, { value = "pay", text = PAY } = {}) {
  const code = `function map(key, line, emit) { const [, team, pay] = line.split(","); emit(team, ${value}); }
    function reduce(team, pays) { console.log("reduce got", team, pays); return ${result}; }`;
  return { app: { module: { code } }, records: "lines", reduceTasks: 1, inputs: [{ name: "pay.csv", text }] };
}

function trialOf(job) {
  const lab = new Lab(job);
  lab.finish();
  return lab.reader.trial(lab.run).trial;
}

for (const [value, plain, quoted] of [
  ["pay", "9000", '"9000"'],
  ['" " + pay', " 9000", '" 9000"'],
  ['"-1.5e3"', "-1.5e3", '"-1.5e3"'],
  ["Number(pay)", "9000", undefined],
  ['pay + " a month"', "9000 a month", undefined],
  ['""', "", undefined],
])
  test(`every answer has the value ${value} ${quoted ? "also in quotes" : "without quotes"}`, () => {
    const job = jobOf("pays.length", { value, text: "p1,sales,9000\n" });
    const lab = new Lab(job);
    lab.finish();
    const all = lab.reader.allRecords(lab.run, 400);
    const firstRow = (source) => lab.reader.records(lab.run, { source }).rows[0];
    const preview = previewJob(job, 20);
    const pairs = [
      preview.records[0].pairs[0],
      all.emitted[0][0],
      all.intermediate[0][0][0],
      firstRow({ kind: "intermediate", map: 0, reduce: 0 }),
      firstRow({ kind: "groups", reduce: 0 }),
    ];
    for (const pair of pairs) assert.deepEqual([pair.value, pair.quoted], [plain, quoted]);

    const { maps, reduce } = lab.lineage("sales");
    const failing = findJobProblem(jobOf("NaN", { value, text: "p1,sales,9000\n" }));
    const lists = [
      all.groups[0][0].quotedValues,
      failing.record.quotedValues,
      maps[0].quotedEmitted,
      maps[0].quotedWritten,
      reduce.quotedValues,
    ];
    for (const list of lists) assert.deepEqual(list, quoted && [quoted]);
    assert.deepEqual(preview.reduce.groups[0].values, [quoted ?? plain]);
  });

test("a preview has what reduce gets, prints and writes", () => {
  const summaryOf = (job) => previewJob(job, 20).reduce.groups.map(({ values, logs, lines }) => [values, logs, lines]);
  assert.deepEqual(summaryOf(jobOf(MEAN))[0], [
    ['"7000"', '"11000"'],
    ["reduce got design [ '7000', '11000' ]"],
    ["design 350005500"],
  ]);
  assert.deepEqual(summaryOf(jobOf(MEAN, { value: "Number(pay)" }))[0], [
    ["7000", "11000"],
    ["reduce got design [ 7000, 11000 ]"],
    ["design 9000"],
  ]);
  const builtIn = { app: "word-count", records: "lines", reduceTasks: 2, inputs: [{ name: "a", text: "b a b\n" }] };
  assert.deepEqual(summaryOf(builtIn)[1], [["1", "1"], [], ["b 2"]]);
  assert.equal(previewJob({ ...jobOf(MEAN), reduceTasks: 0 }, 20).reduce, undefined);
});

test("a reduce that fails on the preview's incomplete groups does not fail the preview", () => {
  const { problem, reduce } = previewJob(jobOf('team === "sales" ? NaN : 1'), 20);
  const [design, sales] = reduce.groups;
  assert.deepEqual([problem, design.lines, design.problem, sales.logs.length], [null, ["design 1"], null, 1]);
  assert.match(sales.problem.message, /NaN/);
});

test("the preview of reduce goes on after a failure only if the job skips bad records", () => {
  const job = jobOf('team === "design" ? NaN : 1');
  const linesOf = (skipBadRecords) =>
    previewJob({ ...job, skipBadRecords }, 20).reduce.groups.map(({ lines }) => lines);
  assert.deepEqual([linesOf(false), linesOf(true)], [[[]], [[], ["sales 1"]]]);
});

test("the remedy for an order begins with Number only if the values are texts that look like numbers", () => {
  const findingOf = (job) => trialOf(job).findings.find(({ kind }) => kind === "value-order");
  for (const result of [MEAN, "pays[0] - pays[1]"]) assert.match(findingOf(jobOf(result)).remedy, /^Number\(…\)/);
  assert.deepEqual(findingOf(jobOf(MEAN)).results[0].quotedValues, ['"7000"', '"11000"']);
  for (const value of ["Number(pay)", '"$" + pay'])
    assert.doesNotMatch(findingOf(jobOf("pays[0]", { value })).remedy, /Number/);
});

for (const [result, withNumbers] of [
  [SORTED_MEAN, "design 9000"],
  [MAX, "design 11000"],
])
  test(`the trial says what numbers would give for ${result}`, () => {
    const { findings, notes, textsMatter } = trialOf(jobOf(result));
    assert.deepEqual([findings, textsMatter], [[], true]);
    assert.match(notes.join(), new RegExp(`are texts.*“${withNumbers}”.*Number\\(…\\)`));
  });

for (const result of [
  "pays.reduce((sum, pay) => sum + Number(pay), 0)",
  "Math.max(...pays)",
  "pays.sort()",
  'pays.sort().join(" ")',
  "pays.filter((pay) => pay.startsWith(1)).length",
  'pays.filter((pay) => pay === "007").length',
  "new Set(pays).size",
  "pays.filter((pay) => pay.length === 4).length",
  "pays.filter((pay) => pay !== String(7e3)).length",
])
  test(`the trial has no note on texts for ${result}`, () => {
    const { notes, textsMatter } = trialOf(jobOf(result, { text: `${PAY}p6,spies,007\np7,spies,1.50\n` }));
    assert.equal(textsMatter, false);
    assert.doesNotMatch(notes.join(), /are texts/);
  });
