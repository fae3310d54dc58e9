// What the engine tells an interpreter about a task, and what it does with the details of an answer. JavaScript stands in
// for Python, which would take seconds to start.

import assert from "node:assert/strict";
import { beforeEach, test } from "node:test";
import { Playground, previewJob, setInterpreter, story, storyJobModules, writeStory } from "splitbrain/extras";
import { run as interpret } from "splitbrain/script";
import { Lab } from "./support.mjs";

const COUNT = `const map = (_, line, emit) => emit(line, 1);
const reduce = (line, ones, emit) => emit(line, ones.length);
`;
const SHUFFLE = ["Keys are sorted in reverse."];
const inputs = [
  { name: "a", text: "é\nb\n" },
  { name: "a", text: "c\n", firstLine: 3 },
  { name: "b", text: "b\n" },
];
const SPLITS = ["0 of 1: 0+5", "1 of 1: 5+2", "2 of 1: 0+2"];
const jobOf = (module) => ({ app: { module: { code: COUNT, ...module } }, records: "lines", reduceTasks: 1, inputs });

let requests;

/** Takes every program for Python, and writes the groups of a reduce task in reverse. */
function reversing(text) {
  const request = JSON.parse(text);
  if (request.languageOf) return '{"language":"python"}';
  requests.push(request);

  const answer = JSON.parse(interpret(text));
  const order = [...(request.call.reduce?.groups ?? []).keys()].reverse();
  if (request.module.language === "python") Object.assign(answer.details, { order, shuffle: SHUFFLE });
  return JSON.stringify(answer);
}

beforeEach(() => {
  requests = [];
  setInterpreter(reversing);
});

function tasksOf(phase) {
  const tasks = requests.filter(({ call }) => call[phase]).map(({ module }) => module.task);
  return tasks.map(({ number, reduces, start, length }) => `${number} of ${reduces}: ${start}+${length}`).sort();
}

test("workers, the sequential run and the page share one call for each task", () => {
  const lab = new Lab(jobOf({}));
  assert.equal(lab.finish().job.equal, true);
  lab.lineage("b");
  lab.reader.allRecords(lab.run, 100);
  lab.reader.task(lab.run, { phase: "map", number: 1 });
  assert.deepEqual([tasksOf("map"), tasksOf("reduce")], [SPLITS, ["0 of 1: 0+0"]]);
});

test("a preview and a local run name their tasks", () => {
  previewJob(jobOf({}), 9);
  assert.deepEqual([...new Set(tasksOf("map"))], SPLITS);
  assert.deepEqual(tasksOf("reduce"), ["0 of 1: 0+0"]);
  requests.length = 0;
  Playground.runLocally({ ...jobOf({}), reduceTasks: 2 });
  assert.deepEqual(tasksOf("reduce"), ["0 of 2: 0+0", "1 of 2: 0+0"]);
  assert.throws(() => new Lab(jobOf({ task: {} })), /cannot state `task`/);
});

test("a standby and a later step know where the splits are, although they lack the texts", () => {
  const code = `${COUNT} export const steps = [{ map }, { map, input: "original" }];`;
  const lab = new Lab(jobOf({ code }), { servers: 1, workers: 1, coordinator: "replicated" });
  const { coordinators } = lab.until(({ job }) => job.phase === "map");
  lab.run.act({ do: "crash", node: coordinators.find(({ role }) => role === "in-charge").id });
  assert.equal(lab.finish().job.equal, true);
  assert.deepEqual(tasksOf("map"), [...SPLITS, ...SPLITS].sort());
});

test("the output file, the tables and a key's lineage have the interpreter's order", () => {
  const lab = new Lab(jobOf({}));
  lab.finish();
  assert.equal(lab.run.jobOutput().files[0].text, "é\t1\nc\t1\nb\t2\n");
  assert.deepEqual(
    lab.records({ kind: "groups", reduce: 0 }).rows.map(({ key }) => key),
    ["é", "c", "b"],
  );
  assert.deepEqual(
    lab.records({ kind: "output", reduce: 0 }).rows.map(({ group }) => group),
    ["é", "c", "b"],
  );
  const { reduce, shuffle } = lab.lineage("b");
  assert.deepEqual([reduce.output.line, shuffle], [3, SHUFFLE]);
});

const moduleIn = (saved) => JSON.parse(saved).acts.find(({ act }) => act.job).act.job.app.module;

function savedRun(module) {
  const lab = new Lab(jobOf(module));
  lab.finish();
  return lab.run.script();
}

test("a new job gets its language, but a saved one does not, even as a story", () => {
  assert.equal(moduleIn(savedRun({})).language, "python");
  const text = `title A\nworkers 1\ntext a: b\nsubmit program into 1 ---\n${COUNT}---\n`;
  assert.equal(moduleIn(story(text, true).script).language, "python");

  setInterpreter(interpret);
  const saved = savedRun({});
  setInterpreter(reversing);
  const replay = Playground.fromScript(saved, [], true);
  replay.runUntil(9_000_000);
  assert.deepEqual([replay.frame().job.phase, replay.frame().job.language], ["done", undefined]);
  assert.deepEqual(moduleIn(story(writeStory(saved, "A", true), true).script), { code: COUNT, revision: 2 });
});

test("a story keeps every field of a module", () => {
  const fields = [
    { language: "javascript", params: { k: "2" } },
    { language: "python" },
    { language: "python", revision: 0 },
    { language: "python", settings: [{ name: "mapreduce.job.reduces", value: "0", step: 0 }] },
    { language: "python", repeatedParams: { k: ["1", "2"] }, binaryFiles: { f: "6Q==" }, encodings: { f: "cp1252" } },
  ];
  for (const module of fields) {
    const text = writeStory(savedRun(module), "A", true);
    assert.deepEqual(moduleIn(story(text, true).script), { code: COUNT, revision: 2, ...module });
    assert.deepEqual(storyJobModules(text), [{ code: COUNT, language: module.language }]);
  }
});
