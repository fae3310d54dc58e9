// The verdict on a user's finished job, and the result of a job without reduce tasks, in the real engine.

import type { JobInput } from "@splitbrain/shared/internal/engine.js";
import { expect, test, vi } from "vitest";
import type { Connection } from "../src/engine/connection.js";
import { brief } from "../src/features/mapreduce/flow/cells.js";
import { contentsOfJob } from "../src/features/mapreduce/flow/contents.js";
import { headlineOf } from "../src/features/mapreduce/follow/sentence.js";
import { stepsOf } from "../src/features/mapreduce/follow/steps.js";
import { quoteOf, skipLabelOf } from "../src/features/mapreduce/problem.js";
import { downloadOutput } from "../src/features/mapreduce/records/download.js";
import { neighbour, taskOf } from "../src/features/mapreduce/records/parts.js";
import { runToEnd } from "../src/features/mapreduce/run.js";
import { boxOf, columnsOf, layOut } from "../src/features/mapreduce/summary/layout.js";
import { verdictSummaryOf } from "../src/features/mapreduce/verdict/summary.js";
import { trialsOf } from "../src/features/mapreduce/verdict/trial.js";
import { injectWorkerFault } from "../src/features/mapreduce/worker-faults.js";
import type { Flow, FlowJob, Lineage, Problem, Trial } from "../src/model/job.js";
import { download } from "../src/ui/dom/dom.js";
import { connect, connectTo, viewOf } from "./connection.js";

vi.mock(import("../src/ui/dom/dom.js"), async (original) => ({ ...(await original()), download: vi.fn() }));

const MAP = 'const map = (key, line, emit) => emit(...line.split(" "));';
const COUNT = `${MAP} const reduce = (key, values) => values.length;`;
const FIRST = `${MAP} const reduce = (key, values) => values[0];`;
const INPUTS = [
  { name: "a.txt", text: "tide 1\nebb 2\n" },
  { name: "b.txt", text: "tide 3\n" },
];

const jobOf = (code: string, reduceTasks = 1): JobInput => ({
  app: { module: { code } },
  records: "lines",
  reduceTasks,
  inputs: INPUTS,
});

async function submitted(job: JobInput): Promise<Connection> {
  const connection = await connectTo("mapreduce");
  connection.need({}, { flow: true });
  await connection.submit(job);
  return connection;
}

function verdictOf(connection: Connection): string {
  const view = viewOf(connection);
  return verdictSummaryOf(view.flow?.job ?? null, trialsOf(connection).stateIn(view), true).text;
}

async function finishTrial(connection: Connection): Promise<void> {
  const advance = () => trialsOf(connection).advance(viewOf(connection));
  for (let slice = advance(); slice; slice = advance()) await slice;
}

test("each job gets its tick only after a trial of its own, which a seek does not repeat", async () => {
  const connection = await submitted(jobOf(COUNT));
  await runToEnd(connection);
  const firstEnd = viewOf(connection).now;
  expect(verdictOf(connection)).toMatch(/^Checking/);
  await finishTrial(connection);
  expect(verdictOf(connection)).toMatch(/^✓/);

  await connection.seek(firstEnd + 1_000);
  await connection.submit(jobOf(FIRST));
  await runToEnd(connection);
  await finishTrial(connection);
  expect(verdictOf(connection)).toMatch(/^⚠ The output can differ between runs/);

  await connection.seek(firstEnd);
  expect(verdictOf(connection)).toMatch(/^✓/);
});

test("a rewind that overtakes the trial does not pass for a trial without findings", async () => {
  const connection = await submitted(jobOf(FIRST));
  await runToEnd(connection);
  const end = viewOf(connection);
  await Promise.all([connection.seek(1_000), trialsOf(connection).advance(end)]);
  expect(trialsOf(connection).advance(end)).toBeNull();

  await connection.seek(end.now);
  await finishTrial(connection);
  expect(verdictOf(connection)).toMatch(/^⚠ The output can differ between runs/);
});

test("a trial that has failed gives no tick, and goes on only on request", async () => {
  const connection = await submitted(jobOf(COUNT));
  await runToEnd(connection);
  vi.spyOn(connection.jobs, "trial").mockRejectedValueOnce(new Error("cancelled"));
  await finishTrial(connection);
  expect(verdictOf(connection)).toMatch(/stopped/);
  const inAnotherRun = { ...viewOf(connection), opened: viewOf(connection).opened + 1 };
  expect(trialsOf(connection).stateIn(inAnotherRun).kind).toBe("running");

  trialsOf(connection).resume(viewOf(connection));
  await finishTrial(connection);
  expect(verdictOf(connection)).toMatch(/^✓/);
});

test("an inconclusive trial and an unexpected output give no tick", () => {
  const trial = { findings: [], conclusive: false } as unknown as Trial;
  const job = { equal: true, bytes: { output: 1 } } as FlowJob;
  expect(verdictSummaryOf(job, { kind: "none" }, true).text).toContain("✓");
  expect(verdictSummaryOf(job, { kind: "done", trial }, true).text).not.toContain("✓");
  expect(verdictSummaryOf(job, { kind: "none" }, false).text).not.toContain("✓");
});

test.for<[string, number, RegExp]>([
  ['const map = (key, line) => [line.split(" ")]; const reduce = (key, values) => 1;', 1, /^⚠ The output is empty/],
  [`${MAP} const reduce = (key, values) => null;`, 2, /^⚠ The output is empty/],
  ["const map = (key, line, emit) => {};", 0, /^⚠ The output is empty/],
  [MAP, 0, /^✓/],
  [`${MAP} const reduce = (ones) => [...ones].length;`, 1, /^⚠ The program seems to have a mistake/],
  [`${MAP} const reduce = (values) => String(values);`, 2, /^⚠ The program seems to have a mistake/],
  [`${MAP} const reduce = (key) => key.length;`, 1, /^✓/],
  [`${MAP} const reduce = (key, values) => values.sort().reduce((a, b) => a + b);`, 1, /^⚠ The values are texts/],
  [`${MAP} const reduce = (key, values) => values.join(" > ");`, 1, /^⚠ The items of a line can come in another order/],
  [`${MAP} const reduce = (key, values) => values.sort().join(" > ");`, 1, /^✓/],
])("the verdict's own line on “%s” with %i reduce tasks", async ([code, reduceTasks, verdict]) => {
  const connection = await submitted(jobOf(code, reduceTasks));
  await runToEnd(connection);
  await finishTrial(connection);
  expect(verdictOf(connection)).toMatch(verdict);
});

const READINGS = "city,temp\nOslo,4\nLima,20\nOslo,NA\nLima,22\nOslo,6\n";
const TOTAL = `function map(key, line, emit) {
  const [city, temp] = line.split(",");
  if (city !== "city") emit(city, temp.trim());
}
function reduce(city, temps) { return temps.reduce((sum, t) => sum + Number(t), 0); }`;
const TWO_STEPS = `${TOTAL} export const steps = [{ map, reduce }, { map: (key, line, emit) => emit(line, null) }];`;
const OSLO = { where: "A key with 3 values", text: 'Oslo → ["4", NA, "6"]' };
const ROME = { where: "readings.csv, line 1", text: "Rome" };

const readingsJob = (code: string, text: string): JobInput => ({
  ...jobOf(code, 2),
  inputs: [{ name: "readings.csv", text }],
});

test.for<[string, string, string, object, RegExp]>([
  ["1 key was left out, with all its values.", TOTAL, READINGS, OSLO, /NaN/],
  ["2 records were left out.", TOTAL, "Rome\nLima,20\nBern\n", ROME, /TypeError/],
  ["1 record and 1 key were left out, each key with all its values.", TOTAL, `Rome\n${READINGS}`, ROME, /TypeError/],
  ["1 key was left out, with all its values.", TWO_STEPS, READINGS, OSLO, /NaN/],
  ["1 record was left out.", TWO_STEPS, "Rome\nLima,20\n", ROME, /TypeError/],
])("a job that skips gets no tick, but “%s” (%#)", async ([sentence, code, text, quote, error]) => {
  const connection = await submitted({ ...readingsJob(code, text), skipBadRecords: true });
  await runToEnd(connection);
  await finishTrial(connection);
  expect(verdictOf(connection)).toBe("⚠ Bad records were left out.");

  const view = viewOf(connection);
  const leftOut = (await connection.jobs.problems())?.leftOut;
  const summary = verdictSummaryOf(view.flow?.job ?? null, trialsOf(connection).stateIn(view), true, leftOut);
  expect(summary).toEqual({ className: "warn", text: `⚠ ${sentence}` });
  expect(leftOut?.first?.record && quoteOf(leftOut.first.record)).toEqual(quote);
  expect(leftOut?.first?.message).toMatch(error);
});

test("a skipped record counts once, although its map has been counted twice", async () => {
  const connection = connect();
  // Every report arrives twice.
  await connection.start({ servers: 0, clients: 0, workers: 2, duplication: 1000, seed: 1 });
  connection.pause();
  connection.need({}, { flow: true });
  await connection.act({ do: "rule", rule: "counters-once", on: false });
  await connection.submit({ ...readingsJob(TOTAL, "Rome\nLima,20\nLima,22\n"), skipBadRecords: true });
  await runToEnd(connection);

  const problems = await connection.jobs.problems();
  expect(problems?.skippedCount, "the counter").toBeGreaterThan(1);
  expect(problems?.leftOut).toMatchObject({ records: 1, keys: 0 });
});

test("a job that may skip, but has no bad record, gets its tick", async () => {
  const connection = await submitted({ ...readingsJob(TOTAL, "Lima,20\nLima,22\n"), skipBadRecords: true });
  await runToEnd(connection);
  await finishTrial(connection);
  expect(verdictOf(connection)).toMatch(/^✓/);
});

test.for<[string, string]>([
  ["Run without bad records: drop the whole key “Oslo”", READINGS],
  ["Run without bad records", "Rome\n"],
])("after a failure, the button says “%s”", async ([label, text]) => {
  const connection = await submitted(readingsJob(TOTAL, text));
  await runToEnd(connection);
  expect(skipLabelOf((await connection.jobs.problems())?.failure as Problem)).toBe(label);
});

test("the data flow and the followed key quote a text that looks like a number", async () => {
  const connection = await submitted(jobOf(COUNT));
  await runToEnd(connection);
  const view = viewOf(connection);
  const flow = view.flow as Flow;
  const { files, reduces } = contentsOfJob(flow, await connection.jobs.allRecords(), { key: null, lineage: null });
  expect(files[1]?.[0]?.cells.map(({ value }) => value)).toEqual(['"3"']);
  expect(reduces[0]?.cells.map(({ value }) => value)).toEqual(['["2"]', '["1","3"]']);
  expect(brief('["sea","9000",9000]')).toBe('[sea,"9000",9000]');

  const steps = stepsOf((await connection.jobs.lineage("tide")) as Lineage, flow.job as FlowJob, view);
  const shown = steps.flatMap(({ rows = [] }) => rows.map(({ parts }) => parts.join(""))).join("\n");
  expect(shown).toContain('(tide, "3")');
  expect(shown).toContain('["1", "3"]');
});

test("without reduce tasks the maps write the output, also after a crash", async () => {
  const connection = await submitted(jobOf(MAP, 0));
  await injectWorkerFault("crash-worker", connection);
  await runToEnd(connection);
  const view = viewOf(connection);
  const flow = view.flow as Flow;
  expect(view.frame.job).toMatchObject({ equal: true, reissued: 1 });

  const lineage = (await connection.jobs.lineage("tide")) as Lineage;
  const steps = stepsOf(lineage, flow.job as FlowJob, view);
  expect(steps.map(({ title }) => title)).toEqual(["Input", "Map", "Output"]);
  expect(steps[2]?.rows?.map(({ label }) => label)).toEqual(["mr-out-0:1", "mr-out-1:1"]);
  expect(headlineOf(lineage, view)?.text).toBe("2 map tasks have written 2 “tide” pairs straight to the output.");

  const { outputs } = contentsOfJob(flow, await connection.jobs.allRecords(), { key: "tide", lineage });
  expect(outputs.map(({ title, cells }) => `${title}: ${cells.length}`)).toEqual(["mr-out-0: 2", "mr-out-1: 1"]);
  expect(taskOf({ kind: "output", index: 1 }, flow)?.phase).toBe("map");
  expect(neighbour({ kind: "output", index: 0 }, 1, flow)).toEqual({ kind: "output", index: 1 });

  const summary = layOut(flow, 900, 300);
  expect(columnsOf(summary)).toEqual(["splits", "maps", "outputs"]);
  expect(boxOf(summary, { column: "outputs", index: 1 }).y).toBe(boxOf(summary, { column: "maps", index: 1 }).y);

  await downloadOutput(connection);
  expect(vi.mocked(download).mock.lastCall?.[1].join("")).toMatch(/^tide\s1\nebb\s2\ntide\s3\n$/);
});
