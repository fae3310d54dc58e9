// What the editor marks of a mistake, before a run and while Run tries the program.

import type { ReactiveControllerHost } from "lit";
import { expect, onTestFinished, test, vi } from "vitest";
import { sleep } from "../src/engine/clock.js";
import type { Connection } from "../src/engine/connection.js";
import { Engine } from "../src/engine/watchdog.js";
import { Previewer } from "../src/features/mapreduce/program/previewer.js";
import { runDraft } from "../src/features/mapreduce/run.js";
import { type JobState, jobStateOf } from "../src/features/mapreduce/state.js";
import type { Preview } from "../src/model/job.js";
import { connectTo } from "./connection.js";

const MAP = 'const map = (key, line, emit) => emit(...line.split(","));\n';
const COUNT = `${MAP}const reduce = (city, cells) => cells.length;`;
/** Oslo's name comes after the records of the preview. */
const ROWS = `${"Oslo,4.5\n".repeat(30)}Oslo,name=Christiania\n`;

function edit(connection: Connection, code: string, text = ROWS): JobState {
  const state = jobStateOf(connection);
  state.chooseInput({ input: "own" });
  state.pasted.edit(text);
  state.editProgram(code, "javascript");
  return state;
}

function previewerOf(state: JobState): Previewer {
  const host = { addController() {}, requestUpdate() {} } as unknown as ReactiveControllerHost;
  const previewer = new Previewer(host, () => state);
  onTestFinished(() => previewer.hostDisconnected());
  previewer.hostUpdate();
  return previewer;
}

const LONG_TIMEOUT = { timeout: 60_000 };

test.for<[string, number, RegExp]>([
  ["const reduce = (city, cells) =>\n  1 / cells.lenght;", 3, /but it has “length”/],
  ["function reduce(city, cells) {\n  const all = cells.length;\n  return al;\n}", 4, /al is not defined/],
])("an error in reduce is marked before a run: %s", async ([reduce, line, message]) => {
  const previewer = previewerOf(edit(await connectTo("mapreduce"), MAP + reduce));
  const problem = await vi.waitUntil(() => (previewer.result as Preview | null)?.problem, LONG_TIMEOUT);
  expect(problem).toMatchObject({ line, message: expect.stringMatching(message) });
});

test("a join that fails only on the preview's incomplete groups is not marked", async () => {
  const join = `${MAP}const reduce = (city, cells) => cells.find((cell) => cell.startsWith("name")).slice(5);`;
  const state = edit(await connectTo("mapreduce"), join);
  const calls = vi.spyOn(Engine.prototype, "call");
  onTestFinished(() => calls.mockRestore());
  const previewer = previewerOf(state);

  const preview = (await vi.waitUntil(() => previewer.result, LONG_TIMEOUT)) as Preview;
  expect(preview.reduce?.groups[0]?.problem).not.toBeNull();
  // The run of the whole job is the only call whose answer is null.
  await vi.waitUntil(() => calls.mock.settledResults.at(-1)?.value === null, LONG_TIMEOUT);
  await sleep(0);
  expect(previewer.result).toMatchObject({ problem: null });
});

test.for([
  ["an endless loop", "function map() { for (;;); }"],
  ["another mistake", `${MAP}const reduce = () => NaN;`],
] as const)("%s that is corrected while Run tries it leaves no error", async ([, code]) => {
  const connection = await connectTo("mapreduce");
  const state = edit(connection, code);
  await runDraft(connection);
  expect(state.submission.kind, "without the correction").toBe("tried");

  const tryJob = connection.jobs.tryJob.bind(connection.jobs);
  vi.spyOn(connection.jobs, "tryJob").mockImplementationOnce((job) => {
    state.editProgram(COUNT);
    return tryJob(job);
  });
  expect(await runDraft(connection)).toBe(false);
  expect(state.submission).toEqual({ kind: "none" });
});
