// Previews of a program, and failures that quote their record.

import assert from "node:assert/strict";
import { test } from "node:test";
import { findJobProblem, JobReader, Playground, previewJob } from "splitbrain/extras";
import { Lab, script } from "./support.mjs";

const table = (functions) => ({
  app: script(`function map(place, line, emit) {
    console.log(place);
    const [city, degrees] = line.split(",");
    emit(city, Number(degrees.trim()));
  }
  function reduce(city, values) { return values.length; }
  ${functions}`),
  records: "lines",
  reduceTasks: 2,
  combine: true,
  inputs: [{ name: "t.csv", firstLine: 2, text: "Oslo,3\nRome\nBern,4\nOslo,5\n" }],
});
const ROME = { kind: "input", file: "t.csv", line: 3, text: "Rome" };
const OSLO = { kind: "group", key: "Oslo", values: ["3", "5"], count: 2 };
const failing = (name) => `function ${name}(city) { if (city === "Oslo") throw new Error("too cold"); return 0; }`;

test("a preview has the pairs, the console output and the problem of each record", () => {
  const { records, more, problem, logs } = previewJob(table("console.log('loaded');"), 3);
  assert.deepEqual([more, logs, problem.line, problem.record], [true, ["loaded"], 4, ROME]);
  assert.deepEqual(
    records.map(({ pairs, logs, problem }) => [pairs.map(({ key, value }) => [key, value]), logs, problem !== null]),
    [
      [[["Oslo", "3"]], ["t.csv:2"], false],
      [[], ["t.csv:3"], true],
      [[["Bern", "4"]], ["t.csv:4"], false],
    ],
  );
  const broken = previewJob(table("}"), 3);
  assert.deepEqual([broken.records, broken.problem.line, broken.problem.record], [[], 7, null]);
  const [large] = previewJob(
    { app: "word-count", reduceTasks: 1, inputs: [{ name: "a", text: "sea\n".repeat(20_000) }] },
    3,
  ).records;
  assert.deepEqual([large.cut, large.pairCount, large.pairs.length], [true, 16_384, 200]);
});

test("a trial and a failed job quote the same record, whichever function fails", () => {
  const withoutRome = { inputs: [{ name: "t.csv", text: "Oslo,3\nBern,4\nOslo,5\n" }] };
  const cases = [
    [table(""), ROME],
    ...["partition", "combine", "reduce"].map((name) => [{ ...table(failing(name)), ...withoutRome }, OSLO]),
  ];
  for (const [job, record] of cases) {
    const lab = new Lab(job);
    assert.equal(lab.finish().job.phase, "failed");
    const { failure } = lab.reader.problems(lab.run);
    assert.deepEqual(failure.record, record);
    assert.deepEqual(findJobProblem(job), failure);
  }
});

test("skipped records are quoted, by the job and by their task", () => {
  const job = { ...table(failing("reduce")), skipBadRecords: true };
  assert.equal(findJobProblem(job), null);
  const lab = new Lab(job);
  lab.finish();
  const { skipped, skippedCount } = lab.reader.problems(lab.run);
  assert.deepEqual([skippedCount, skipped.map(({ record }) => record)], [2, [ROME, OSLO]]);
  assert.match(skipped[1].message, /too cold/);
  const map = lab.reader.task(lab.run, { phase: "map", number: 0 });
  assert.deepEqual(map.skipped, [skipped[0]]);
  assert.equal(map.counters.find(({ name }) => name === "map-output-pairs").value, 3);
  assert.deepEqual([lab.lineage("Oslo").lineCount, lab.lineage("Oslo").reduce.output], [2, null]);
});

test("a failure on a first line or on a key says whether the next record passes", () => {
  const jobOf = (code, ...texts) => ({
    app: { module: { code } },
    records: "lines",
    reduceTasks: 1,
    inputs: texts.map((text, i) => ({ name: "t.csv", firstLine: i + 1, text })),
  });
  const typo = 'const map = (key, line, emit) => line.split(",").foreach((cell) => emit(cell, 1));';
  const promise = "async function map(key, line, emit) {}";
  const parses = 'const map = (key, line, emit) => emit(key, Number(line.split(",")[1]));';
  for (const [code, passes] of [
    [typo, false],
    [promise, false],
    [parses, true],
  ])
    for (const job of [jobOf(code, "city,temp\nOslo,3\n"), jobOf(code, "city,temp\n", "Oslo,3\n")])
      assert.deepEqual(
        [findJobProblem(job).nextPasses, previewJob(job, 20).problem.nextPasses],
        [passes, passes],
        code,
      );

  const ofKey = (result, text) => {
    const code = `const map = (key, line, emit) => emit(...line.split(",")), reduce = (key, values) => ${result};`;
    return findJobProblem(jobOf(code, text)).nextPasses;
  };
  assert.equal(ofKey("values.sum()", "city,temp\noslo,3\n"), false);
  assert.equal(ofKey("Number(values[0])", "city,temp\noslo,3\n"), true);
  assert.equal(ofKey("Number(values[0])", "city,temp\nOslo,3\n"), true);
});

test("no question runs a program that the user has refused", () => {
  const lab = new Lab({ ...table(""), skipBadRecords: true });
  lab.finish();
  const refused = Playground.fromScript(lab.run.script(), [], false);
  refused.runUntil(lab.now, 60_000);
  assert.notEqual(lab.reader.allRecords(lab.run, 400).sizes, null);
  assert.equal(new JobReader().allRecords(refused, 400).sizes, null);
  assert.equal(new JobReader().problems(refused).failure.kind, "unavailable");
});
