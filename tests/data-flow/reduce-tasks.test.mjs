// Jobs without reduce tasks, steps that state their number, and failures that depend on it.

import assert from "node:assert/strict";
import { test } from "node:test";
import { findJobProblem, Playground, previewJob } from "splitbrain/extras";
import { Lab, seededRandom, TEXTS } from "./support.mjs";

const MAP = "const map = (_, line, emit) => line.split(/\\s/).forEach((word) => emit(word, 1));";
const COUNT = `${MAP} const reduce = (word, ones, emit) => emit(word, ones.length);`;

const reduces = (value, step) => ({ name: "mapreduce.job.reduces", value: `${value}`, ...(step >= 0 && { step }) });
const jobOf = (code, reduceTasks, settings = []) => ({
  app: { module: { code, settings } },
  records: "lines",
  reduceTasks,
  inputs: TEXTS,
});
const textsOf = (lab) => lab.run.jobOutput().files.map(({ text }) => text);
const violationsOf = (lab) => lab.run.checks().flatMap(({ violation }) => violation?.why ?? []);

function finished(job, config) {
  const lab = new Lab(job, config);
  lab.finish();
  return lab;
}

for (const config of [{}, { intermediate: "local" }, { mapReduce: "paper" }])
  test(`without reduce tasks, each map commits an output file in the store: ${JSON.stringify(config)}`, () => {
    const lab = finished({ ...jobOf(COUNT, 0), combine: true }, config);
    const expected = TEXTS.map(({ text }) => text.replace(/\s/g, "\t1\n"));
    assert.deepEqual(textsOf(lab), expected);
    assert.deepEqual(violationsOf(lab), []);

    const { job, maps, reduces, store } = lab.flow;
    assert.deepEqual([job.equal, reduces], [true, []]);
    assert.deepEqual(job.bytes, { input: job.inputBytes, shuffle: 0, output: expected.join("").length });
    assert.deepEqual(maps[2].output, { at: store.id, bytes: expected[2].length, state: "available" });

    const [file] = lab.reader.files(lab.run, { node: store.id, offset: 0, limit: 1 }).files;
    assert.deepEqual([file.name, file.renamedFrom], ["mr-out-0", "tmp-map-0-1-0"]);
    const { outputs, sizes } = lab.reader.allRecords(lab.run, 100);
    assert.deepEqual(
      [outputs.map((pairs) => pairs.length), sizes.outputs],
      [
        [6, 6, 5],
        [6, 6, 5],
      ],
    );

    const lineage = lab.lineage("ship");
    const places = lineage.maps.map(({ lines, outputs }) => [lines[0].line, outputs[0].file, outputs[0].line]);
    assert.deepEqual(places, [
      [2, "mr-out-0", 5],
      [1, "mr-out-2", 2],
    ]);
    assert.deepEqual([lineage.partition.by, lineage.reduce], ["none", null]);
    assert.deepEqual(lab.lineage("shi").near, ["ship"]);
  });

test("the output of a map survives its worker", () => {
  const lab = new Lab(jobOf(MAP, 0), { mapReduce: "paper", workers: 1 });
  lab.until(({ job }) => job.mapsDone === 1);
  lab.run.act({ do: "crash", node: "W1" });
  lab.until(({ workers }) => workers[0].dead, 100_000);
  lab.run.act({ do: "restart", node: "W1" });
  assert.equal(lab.finish().job.equal, true);
  assert.equal(lab.run.frame().job.lost, 0);
});

test("a pair gives the same line with and without a shuffle", () => {
  const code = `function map(_, line, emit) {
    for (const key of ["a", "null", 1, [1, "b"], null])
      for (const value of ["x", "", "1", '"q"', "null", "1e999", 2, true, null, -Infinity, { a: [Infinity] }]) emit(key, value);
  }`;
  const lines = (tasks) => Playground.runLocally(jobOf(code, tasks)).split("\n").sort();
  assert.deepEqual(lines(0), lines(1));
});

test("a line break in a map's output is a bad record", () => {
  const job = jobOf('const map = (place, line, emit) => emit(line, place === "b:2" ? "\\n" : null);', 0);
  const { message, record } = findJobProblem(job);
  assert.match(message, /line break/);
  assert.equal(record.text, "a sea sleeps");

  const lab = finished({ ...job, skipBadRecords: true });
  assert.deepEqual([textsOf(lab)[1], violationsOf(lab)], ["a whale sings\n", []]);
});

test("a built-in program needs a reduce task", () => {
  assert.throws(() => new Lab({ app: "word-count", reduceTasks: 0, inputs: TEXTS }), /no reduce tasks/);
});

test("a key is followed back through a step without reduce tasks to exactly its lines", () => {
  const code = `${COUNT} export const steps = [{ map: (_, line, emit) => emit(null, line) }, { map, reduce }];`;
  const lab = finished(jobOf(code, 2, [reduces(0, 0)]));
  assert.deepEqual([lab.flow.maps.length, lab.flow.reduces.length], [3, 2]);
  assert.deepEqual(
    lab.lineage("ship").origins[0].lines.map(([place]) => place),
    ["a:2", "c:1"],
  );
});

test("a chain with any numbers of reduce tasks gives the output of a local run, whatever fails", () => {
  const code = `${COUNT} export const steps = [
    { map, reduce },
    { map, reduce },
    { map: (_, line, emit) => emit(line, previous.lines.join()), input: "original" },
  ];`;
  const modes = [{}, { intermediate: "local" }, { mapReduce: "paper" }];
  for (let seed = 1; seed <= 24; seed++) {
    const draw = seededRandom(seed * 7_919);
    const numbers = [0, 1, 2].map(() => [0, 0, 1, 4][draw(4)]);
    const job = jobOf(code, 2, numbers.map(reduces));
    const lab = new Lab(job, { seed, servers: 1, coordinator: "replicated", backupAfter: 100_000, ...modes[seed % 3] });

    const { workers, coordinators, store } = lab.until(({ job }) => job.phase === "map", 10_000);
    const nodes = [...workers, ...coordinators, store];
    for (let fault = 0; fault < 4; fault++) {
      const node = nodes[draw(nodes.length)].id;
      const [stop, start] = draw(2) ? ["crash", "restart"] : ["pause", "resume"];
      lab.pass(draw(300_000));
      lab.run.act({ do: stop, node });
      lab.pass(draw(3_000_000));
      lab.run.act({ do: start, node });
    }
    lab.until(() => lab.run.jobOutput(), 500_000);

    assert.deepEqual(violationsOf(lab), [], `seed ${seed}`);
    assert.equal(textsOf(lab).join(""), Playground.runLocally(job), `seed ${seed}`);
    assert.equal(textsOf(lab).length, numbers[2] || TEXTS.length, `seed ${seed}`);
  }
});

test("a later setting wins, a bad one is refused, and an unread one is noted", () => {
  const code = `${MAP} export const steps = [{ map }, { map }];`;
  const tasksOfLastStep = (...settings) => {
    const { maps, reduces } = finished(jobOf(code, 1, settings)).flow;
    return [maps.length, reduces.length];
  };
  assert.deepEqual(tasksOfLastStep(reduces(4, 1)), [1, 4]);
  assert.deepEqual(tasksOfLastStep(reduces(4), { name: "mapred.reduce.tasks", value: "2", step: 0 }), [2, 4]);

  const preview = (setting) => previewJob(jobOf(code, 1, [setting]), 1);
  for (const value of ["many", -1, 1.5, 1_001]) assert.match(preview(reduces(value)).problem.message, /from 0 to 1000/);
  assert.match(preview(reduces(1, 2)).problem.message, /ends with step 2/);
  assert.match(preview({ name: "mapreduce.job.maps", value: "2" }).notes[0], /Nothing reads .*mapreduce.job.maps/);
});

test("a result for each task equals the sequential run's only if the step states its number of tasks", () => {
  const firstOfEachTask = `const map = (_, line, emit) => emit([line], 1);
    let keys = 0;
    function reduce([line], _, emit) { if (keys++ === 0) emit(line, "first"); }`;
  assert.equal(finished(jobOf(firstOfEachTask, 1, [reduces(3)])).flow.job.equal, true);
  assert.equal(finished(jobOf(firstOfEachTask, 3)).flow.job.equal, false);
});

test("a failure says so if one reduce task would not have it", () => {
  const shares = `function map(_, line, emit) { emit([""], 1); emit([line], 1); }
    let all;
    function reduce([line], ones, emit) { if (line) emit(line, 1 / all.length); else all = ones; }`;
  const always = `${MAP} function reduce(word) { throw new Error(word); }`;
  const inUntil = `${COUNT} export const steps = [{ map, reduce, until: () => null.done }];`;
  const hint = /works with one reduce task.*partition\(key, n\)/;
  const failureOf = (code) => {
    const lab = finished(jobOf(code, 3));
    return lab.reader.problems(lab.run).failure.message;
  };

  assert.match(findJobProblem(jobOf(shares, 3)).message, hint);
  assert.match(failureOf(shares), hint);
  assert.doesNotMatch(failureOf(always), hint);
  assert.doesNotMatch(failureOf(inUntil), hint);
});

test("a job whose reducer needs its combiner ends with a verdict", () => {
  const code = `${MAP} const combine = (_, ones) => ones, reduce = (_, lists) => lists[0].join();`;
  const lab = finished({ ...jobOf(code, 2), combine: true });
  assert.deepEqual([lab.flow.job.equal, lab.run.jobOutput().equal], [false, false]);
  assert.match(violationsOf(lab)[0], /a sequential run of it fails/);
});
