// The job that is made of a user's files, and what a reload or a saved run keeps of it. No Python runs here.

import { gzipSync } from "node:zlib";
import type { JobInput } from "@splitbrain/shared/internal/engine.js";
import { beforeEach, expect, onTestFinished, test, vi } from "vitest";
import type { Connection } from "../src/engine/connection.js";
import { inputLoaderOf } from "../src/features/mapreduce/input/input-loader.js";
import { moduleOf } from "../src/features/mapreduce/job-draft.js";
import { versionIn } from "../src/features/mapreduce/program/own.js";
import { JobState, jobStateOf } from "../src/features/mapreduce/state.js";
import { compareWithExpected } from "../src/features/mapreduce/verdict/comparison.js";
import { askForEncoding } from "../src/ui/files/encoding-dialog.js";
import { connectTo } from "./connection.js";
import { stubStorage } from "./storage.js";

const entries = stubStorage("localStorage");
stubStorage("sessionStorage");
vi.mock("idb-keyval", () => import("./database.js"));
vi.mock("../src/ui/files/encoding-dialog.js", () => ({ askForEncoding: vi.fn() }));
const dialog = vi.mocked(askForEncoding);
beforeEach(() => void dialog.mockReset().mockResolvedValue("windows-1252"));

const SIDE = {
  "films.txt": Buffer.from("1|Café\r\n", "latin1"),
  "stop.gz": gzipSync("the\n"),
  "weights.bin": Buffer.from([0x80, 4, 0, 0, 0, 1, 2, 0, 0xff]),
};
const PROGRAM = { "mapper.py": 'open("films.txt"), gzip.open("stop.gz"), open("weights.bin", "rb")' };
const INPUT = { "towns.txt": Buffer.from("Malmö\n", "latin1"), "cafes.txt": "Cafe\u0301\n" };

/** Adds each group of files after the other. */
async function bring(...groups: Record<string, BlobPart>[]) {
  const connection = await connectTo("mapreduce");
  const inputLoader = inputLoaderOf(connection);
  for (const group of groups)
    inputLoader.choose(Object.entries(group).map(([name, content]) => new File([content], name)));
  expect(await inputLoader.finished()).toBe(true);
  return { state: jobStateOf(connection), inputLoader, scope: connection.draftScope };
}

/** Returns the state of a page that has just opened a run with these jobs. */
function reopened(jobs: JobInput[], draftScope: string = crypto.randomUUID(), hasRestoredRun = false): JobState {
  const submit = (job: JobInput) => ({ do: "submit", job: { ...job, reduce_tasks: job.reduceTasks } });
  const recorded = JSON.stringify({ acts: jobs.map((job) => ({ at: 0, after: 0, act: submit(job) })) });
  const frame = { moment: { step: 1 }, job: jobs.length > 0 ? { submittedAt: 0 } : null };
  const view = { opened: 1, now: 0, frame, config: { workers: 4 } };
  const connection = { draftScope, view, recorded, programs: "run", hasRestoredRun };
  return new JobState(connection as unknown as Connection);
}

const inputNames = async (state: JobState) => (await state.inputs()).map(({ name }) => name);

test.each([
  ["before", [SIDE, INPUT, PROGRAM]],
  ["with", [{ ...SIDE, ...INPUT, ...PROGRAM }]],
  ["after", [PROGRAM, INPUT, SIDE]],
])("Python gets the own bytes of files that come %s it", async (_, groups) => {
  const job = await (await bring(...groups)).state.job();
  expect(job.inputs.map(({ text }) => text)).toEqual(["Cafe\u0301\n", "Malmö\n"]);
  expect(moduleOf(job)).toMatchObject({
    language: "python",
    encodings: { "towns.txt": "cp1252" },
    binaryFiles: Object.fromEntries(Object.entries(SIDE).map(([name, bytes]) => [name, bytes.toString("base64")])),
  });
});

test.each(["", "Oslo"])("a reload and a saved run give the same job again, with the pasted text %j", async (pasted) => {
  const { state, scope } = await bring({ ...SIDE, ...INPUT, ...PROGRAM });
  state.pasted.edit(pasted);
  state.change({ reduceTasks: 0, settings: { script: "-D a=1 \\\n -D '2:b=x y'" } });
  const job = await state.job();
  expect(moduleOf(job)?.settings).toHaveLength(2);
  await state.form.storage.settled;

  expect(await reopened([job], scope, true).job()).toEqual(job);
  expect(await reopened([job]).job()).toMatchObject(job);
});

const RUSSIAN = { "a.txt": Buffer.from([0xec, 0xe8, 0xf0]), "b.txt": "é", "c.txt": Buffer.from([0xe8]) };
const askedNames = () => dialog.mock.calls.map(([files]) => files.map(({ name }) => name));

test("one question is asked for all files that are not UTF-8, and leaves the others as they are", async () => {
  dialog.mockResolvedValue("windows-1251");
  const { state } = await bring({ ...RUSSIAN, "weights.bin": SIDE["weights.bin"] });
  expect(askedNames()).toEqual([["a.txt", "c.txt"]]);
  expect((await state.inputs()).map(({ text }) => text)).toEqual(["мир", "é", "и"]);

  const withExpected = await bring({ ...RUSSIAN, "expected.txt": RUSSIAN["a.txt"] });
  expect(askedNames().slice(1)).toEqual([["expected.txt", "a.txt", "c.txt"]]);
  expect(withExpected.state.draft.expected?.text).toBe("мир");
});

test.each([undefined, "shift_jis"])("after the answer %s, a file that it does not fit is not read", async (answer) => {
  dialog.mockResolvedValue(answer);
  const { state } = await bring({ "b.txt": "é", "c.txt": RUSSIAN["c.txt"] });
  expect(await inputNames(state)).toEqual(["b.txt"]);
  expect(state.draft.files[1]?.notText).toMatch(/not UTF-8.*choose its encoding/);
});

test("a side file of Python stays bytes without a question", async () => {
  const { state } = await bring({ ...PROGRAM, ...SIDE, "in.txt": "a" });
  expect(askedNames()).toEqual([]);
  expect(moduleOf(await state.job())?.encodings).toBeUndefined();
});

test("a file that is not text is left out while no Python names it", async () => {
  const { state } = await bring({ "weights.bin": SIDE["weights.bin"], ...INPUT });
  expect((await state.inputs()).map(({ text }) => text)).toEqual(["Café\n", "Malmö\n"]);
});

test("a job from a terminal keeps its short and its repeated parameters", async () => {
  const module = { code: "import sys", params: { k: "3", skip: "b" }, repeatedParams: { skip: ["a", "b"] } };
  const state = reopened([{ app: { module }, reduceTasks: 1, inputs: [] }]);
  expect(moduleOf(await state.job())).toMatchObject(module);
});

test("a job in JavaScript from a terminal keeps its settings", async () => {
  const module = { code: "function map() {}", settings: [{ name: "mapreduce.job.reduces", value: "3" }] };
  const state = reopened([{ app: { module }, reduceTasks: 1, inputs: [] }]);
  expect(await state.job()).toMatchObject({ app: { module }, reduceTasks: 3 });

  expect(state.form.difference).toBeNull();
  state.change({ settings: {} });
  expect(state.form.difference).toBe("settings");
});

test("a job from a link is outdated once its output has become the input", () => {
  const module = { code: "function map() {}" };
  const state = reopened([{ app: { module }, reduceTasks: 1, inputs: [{ name: "in.txt", text: "a" }] }]);
  expect(state.form.difference).toBeNull();
  state.change({ input: "run", brought: [{ name: "mr-out-0", text: "a 1" }] });
  expect(state.form.difference).toBe("input");
});

test("settings belong to their program, and invalid ones refuse the job but stay", async () => {
  const { state, scope } = await bring({ ...PROGRAM, ...INPUT });
  state.change({ settings: { script: "oops" } });
  state.chooseProgram("word-count-python");
  expect(moduleOf(await state.job())).not.toHaveProperty("settings");
  state.chooseProgram("script");
  await expect(state.job()).rejects.toThrow(/Hadoop settings.*“oops”/);
  expect(reopened([], scope).draft.settings.script).toBe("oops");
});

test.each([
  ["import sys", "python"],
  ["function map() {}", "javascript"],
])("the language of %j from release 1.1 is guessed on loading, and not again", (code, language) => {
  const scope = crypto.randomUUID();
  entries.set(`splitbrain.job-program/${scope}`, code);
  entries.set(`splitbrain.job-options/${scope}`, '{"program":"script"}');
  const ofRun = reopened([{ app: { module: { code } }, reduceTasks: 1, inputs: [] }]);
  for (const state of [reopened([], scope), ofRun]) {
    expect(state.program).toEqual({ code, language });
    state.editProgram("print(input())");
    expect(state.program.language).toBe(language);
  }
  expect(reopened([], scope).program.language).toBe(language);
});

/** Nothing in this code shows that it is Python. */
const MINE = { code: "print(input())", language: "python", settings: "a=1" } as const;

const asidesOf = ({ own }: JobState) => own.draft.asides.map(({ text }) => versionIn(text));

test("a keystroke in an example sets a dropped program aside with its language and settings", async () => {
  const { state } = await bring({ "mapper.py": MINE.code, ...INPUT });
  state.change({ settings: { script: MINE.settings } });
  const job = await state.job();
  state.chooseProgram("word-count");
  state.editProgram(`${state.source} `);
  expect(moduleOf(await state.job())).not.toHaveProperty("settings");
  expect(asidesOf(state)).toHaveLength(1);

  for (const version of asidesOf(state)) state.replaceProgram(version);
  expect((await state.job()).app).toEqual(job.app);
  expect(asidesOf(state)).toMatchObject([{ language: "javascript", settings: "" }]);
});

test("a new version of a dropped script keeps the settings, and sets nothing aside", async () => {
  const { state, inputLoader } = await bring(PROGRAM);
  state.change({ settings: { script: MINE.settings } });
  inputLoader.choose([new File([MINE.code], "mapper.py")]);
  await inputLoader.finished();
  expect([state.draft.settings.script, asidesOf(state)]).toEqual([MINE.settings, []]);
});

/** Stores `MINE` as a release did that kept the settings among the options. Returns its scope. */
function storeOldDraft(): string {
  const scope = crypto.randomUUID();
  entries.set(`splitbrain.job-program/${scope}`, MINE.code);
  entries.set(`splitbrain.job-language/${scope}`, MINE.language);
  entries.set(`splitbrain.job-options/${scope}`, '{"program":"script","settings":{"script":"a=1"}}');
  return scope;
}

test("a stored program keeps its settings and what was set aside, also after other options change", () => {
  const scope = storeOldDraft();
  entries.set(`splitbrain.aside/1 splitbrain.job-program/${scope}`, '{"text":"import sys","cause":"replaced","at":1}');
  const state = reopened([], scope);
  state.chooseProgram("sort");
  state.own.draft.reload();
  expect(state.own.version).toEqual(MINE);
  expect(asidesOf(state)).toEqual([{ code: "import sys", language: "python", settings: "" }]);
});

test("settings that another tab has typed are set aside with their program", () => {
  const scope = storeOldDraft();
  const state = reopened([], scope);
  entries.set(`splitbrain.job-settings/${scope}`, "b=2");
  state.editProgram("print(1)");
  expect(asidesOf(state)).toEqual([{ ...MINE, settings: "b=2" }]);
});

test("a link with the user's code and other settings leaves the user's settings alone", () => {
  const module = { ...MINE, settings: [{ name: "b", value: "2" }] };
  const { draft } = reopened([{ app: { module }, reduceTasks: 1, inputs: [] }], storeOldDraft());
  expect(draft).toMatchObject({ program: "run", settings: { script: MINE.settings, run: "-D b=2" } });
});

test("if the settings do not fit the storage, the stored code and language stay too", () => {
  const { own } = reopened([], storeOldDraft());
  const before = new Map(entries);
  const setItem = vi.spyOn(localStorage, "setItem").mockImplementation((key, value) => {
    if (value === "b=2") throw new Error("QuotaExceededError");
    entries.set(key, value);
  });
  onTestFinished(() => setItem.mockRestore());
  own.edit({ code: "// new", language: "javascript", settings: "b=2" });
  expect([own.draft.isSaved, entries]).toEqual([false, before]);
});

test.each(["expected.txt", "q1_Expected-output.tsv"])(
  "%s is the expected output of the job that it comes with",
  async (name) => {
    const { state, inputLoader, scope } = await bring({ ...PROGRAM, "unexpected.txt": "a", [name]: "a\t1" });
    expect(await inputNames(state)).toEqual(["unexpected.txt"]);
    expect(inputLoader.remarks).toEqual([expect.stringContaining(`${name} is the expected output`)]);
    expect(reopened([], scope).draft.expected).toEqual({ name, text: "a\t1" });
  },
);

test("several expected outputs are left out and named, and one that comes alone is input", async () => {
  const several = await bring({ "in.txt": "a", "expected1.txt": "a", "expected2.txt": "b" });
  expect(await inputNames(several.state)).toEqual(["in.txt"]);
  expect(several.inputLoader.remarks).toEqual([expect.stringContaining("expected1.txt and expected2.txt")]);

  const alone = await bring({ "expected-goals.csv": "a" });
  expect(await inputNames(alone.state)).toEqual(["expected-goals.csv"]);
  expect(alone.inputLoader.remarks).toEqual([expect.stringContaining("Added expected-goals.csv as input")]);
});

test("an expected output is normalized like the input of the program that runs, even if that comes later", async () => {
  const { state } = await bring({ ...INPUT, "expected.txt": "Cafe\u0301\t1" }, PROGRAM);
  const matches = async (text: string) => {
    const connection = { jobOutput: async () => ({ files: [{ text }] }) } as unknown as Connection;
    return (await compareWithExpected(connection, state.draft))?.matches;
  };
  expect(await matches("Cafe\u0301\t1\n")).toBe(true);
  state.chooseProgram("word-count");
  expect(await matches("Caf\u00e9\t1\n")).toBe(true);
});
