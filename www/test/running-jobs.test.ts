// What the button Run does with the user's draft, in the real engine.

import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import type { Action, Job, JobInput } from "@splitbrain/shared/internal/engine.js";
import { hasMarkedWords } from "@splitbrain/shared/jobs/programs.js";
import { madeUpFiles, SAMPLES } from "@splitbrain/shared/jobs/samples.js";
import { inputFile } from "@splitbrain/shared/jobs/splits.js";
import { expect, onTestFinished, test, vi } from "vitest";
import { exercises } from "../../tests/jobs/exercises.mjs";
import { addresses, chapters } from "../build/texts.js";
import type { Connection } from "../src/engine/connection.js";
import type { SuspendedRun } from "../src/engine/session-run.js";
import { Engine } from "../src/engine/watchdog.js";
import { activityOf } from "../src/features/mapreduce/activity.js";
import { filesChange, inputChange } from "../src/features/mapreduce/input/choice.js";
import { inputLoaderOf } from "../src/features/mapreduce/input/input-loader.js";
import { downloadOutput } from "../src/features/mapreduce/records/download.js";
import { runDraft, runToEnd } from "../src/features/mapreduce/run.js";
import { jobStateOf } from "../src/features/mapreduce/state.js";
import { describeSettings } from "../src/features/mapreduce/verdict/settings.js";
import { injectWorkerFault } from "../src/features/mapreduce/worker-faults.js";
import type { Flow } from "../src/model/job.js";
import { countDone, endOf } from "../src/model/jobs.js";
import { download } from "../src/ui/dom/dom.js";
import { connect, connectTo, runUntil, viewOf } from "./connection.js";

// Moby Dick is the only file that these tests download.
vi.stubGlobal("fetch", async () => Response.json(chapters()));
vi.mock(import("../src/ui/dom/dom.js"), async (original) => ({ ...(await original()), download: vi.fn() }));

/** Makes each part an input of the next job. */
function paste(connection: Connection, ...parts: string[]): void {
  const state = jobStateOf(connection);
  state.chooseInput(filesChange([], state.draft));
  state.pasted.edit(parts.join("\n\n"));
}

function chooseMobyDick(connection: Connection, sample: "chapters" | "eighths"): void {
  const state = jobStateOf(connection);
  state.chooseInput(inputChange(sample, state.draft.program));
}

async function start(connection: Connection): Promise<void> {
  const isStarted = await runDraft(connection);
  expect(isStarted, JSON.stringify([jobStateOf(connection).submission, connection.notice])).toBe(true);
}

/** Runs the started job to its end, and returns it. Its output must equal that of the sequential run. */
async function finish(connection: Connection): Promise<Job> {
  await runToEnd(connection);
  const { job } = viewOf(connection).frame;
  expect(job).toMatchObject({ phase: "done", equal: true });
  return job as Job;
}

/** Runs the draft, and returns the lines of its output in order. */
async function linesOfDraft(connection: Connection): Promise<string[]> {
  await start(connection);
  await finish(connection);
  const output = await connection.jobOutput();
  const lines = output?.files.flatMap(({ text }) => text.split("\n")) ?? [];
  return lines.filter(Boolean).sort();
}

function crash(connection: Connection, worker: string): Promise<boolean> {
  const node = viewOf(connection).frame.nodes.findIndex(({ name }) => name === worker);
  return connection.act({ do: "crash", node });
}

const OWN_JOB: JobInput = {
  app: { module: { code: "function map(key, value, emit) { emit(value, 1); } function reduce() { return 1; }" } },
  reduceTasks: 1,
  inputs: [{ name: "a", text: "one" }],
};

/** Returns a run of a built-in job on bundled texts. It has three branches, and is at the end of the second. */
async function branchedRun(): Promise<Connection> {
  const connection = await connectTo("mapreduce");
  connection.need({}, { flow: true });
  chooseMobyDick(connection, "eighths");
  await start(connection);
  const { submittedAt } = await finish(connection);
  for (const worker of ["W1", "W2"]) {
    await connection.seek(submittedAt + (worker === "W1" ? 100_000 : 200_000));
    await crash(connection, worker);
    await connection.seek(submittedAt + 500_000);
  }
  await connection.switchBranch(1);
  await finish(connection);
  return connection;
}

test("a user's program after a built-in job keeps the run, with all its branches", async () => {
  const connection = await branchedRun();
  const otherBranches = () => Promise.all([connection.savedRun(0), connection.savedRun(2)]);
  const [before, savedRuns] = [viewOf(connection), await otherBranches()];

  await connection.submit(OWN_JOB);
  const { branches, frame, opened } = viewOf(connection);
  expect([opened, frame.mismatch]).toEqual([before.opened, null]);
  expect(frame.moment).toMatchObject({ branch: 1, step: before.frame.moment.step + 1 });
  expect(branches).toMatchObject(before.branches.map(({ label, parent, forkedAt }) => ({ label, parent, forkedAt })));
  expect(await otherBranches()).toEqual(savedRuns);
  await finish(connection);
  expect(await connection.jobs.trial()).not.toBeNull();

  // Only the second branch has the program.
  const reloaded = connect();
  await reloaded.restore(connection.suspend() as SuspendedRun);
  expect(await reloaded.jobs.trial()).not.toBeNull();
});

test("all fourteen exercises give their answers, one after the other", async () => {
  const connection = await connectTo("mapreduce");
  const state = jobStateOf(connection);
  expect(exercises).toHaveLength(14);
  for (const { name, program, input, recordsIn, expected } of exercises) {
    const files = readdirSync(input).map((file) => inputFile(file, readFileSync(join(input, file), "utf8")));
    state.chooseInput(filesChange(files, state.draft));
    state.editProgram(readFileSync(program, "utf8"));
    const lines = await linesOfDraft(connection);
    expect(recordsIn(lines.join("\n")).sort(), name).toEqual(expected.toSorted());
  }
});

const FIVE_LINES = "listen silent enlist\nstone notes tones\nevil vile live\nrat tar art\nlevel night thing\n";

test("five pasted lines give each of four workers a map task", async () => {
  const connection = await connectTo("mapreduce");
  connection.need({}, { flow: true });
  paste(connection, FIVE_LINES);
  expect(await linesOfDraft(connection)).toHaveLength(15);
  const workers = viewOf(connection).flow?.maps.map(({ attempts }) => attempts[0]?.worker);
  expect(new Set(workers).size).toBe(4);
});

test("pasted lines keep their numbers, and a user's program gets a small file or a whole record uncut", async () => {
  const connection = await connectTo("mapreduce");
  const state = jobStateOf(connection);
  const firstLines = async () => (await state.inputs()).map(({ firstLine = 1 }) => firstLine);
  state.editProgram(TOTAL);
  paste(connection, "title", FIVE_LINES);
  expect(await firstLines()).toEqual([1, 3, 5, 7]);
  paste(connection, FIVE_LINES);
  state.skipHeaders(true);
  state.change({ cluster: { workers: 32 } });
  expect(await firstLines()).toEqual([2, 3, 4, 5]);
  state.change({ headers: [], records: "whole" });
  expect(await firstLines()).toEqual([1]);

  paste(connection, "");
  state.change({ records: "lines", files: [inputFile("five.txt", FIVE_LINES)] });
  expect(await firstLines()).toEqual([1]);
  state.chooseProgram("word-count");
  expect(await firstLines()).toEqual([1, 2, 3, 4, 5]);
});

test.each([1_000, 50_000])("with a timeout of %d µs, tasks run twice and count once", async (taskTimeout) => {
  const connection = await connectTo("mapreduce");
  const state = jobStateOf(connection);
  paste(connection, FIVE_LINES);
  connection.need({}, { flow: true });
  state.change({ taskTimeout });
  await start(connection);
  expect((await finish(connection)).reissued).toBeGreaterThan(0);
  const reduces = viewOf(connection).flow?.reduces ?? [];
  const ends = reduces.flatMap((task) => task.attempts.map((attempt) => endOf(task, attempt)));
  expect(ends.length).toBeGreaterThan(reduces.length);
  expect(ends).not.toContain("lost");

  state.change({ taskTimeout: "automatic" });
  await start(connection);
  expect((await finish(connection)).reissued).toBe(0);
});

test("a chosen timeout holds for later jobs, until a run with another one is opened", async () => {
  const connection = await connectTo("mapreduce");
  const usual = await connection.savedRun();
  const timeoutOfNextJob = async () => {
    await start(connection);
    return viewOf(connection).config.taskTimeout;
  };
  jobStateOf(connection).change({ taskTimeout: 60_000_000 });
  expect([await timeoutOfNextJob(), await timeoutOfNextJob()]).toEqual([60_000_000, 60_000_000]);
  await connection.openSavedRun(usual);
  expect(await timeoutOfNextJob()).toBe(10_000_000);
});

test("a timeout that was stretched for a large job does not stay for a small one", async () => {
  const connection = await connectTo("mapreduce");
  const state = jobStateOf(connection);
  chooseMobyDick(connection, "chapters");
  state.change({ reduceTasks: 3 });
  await start(connection);
  expect(viewOf(connection).config.taskTimeout).toBe(20_000_000);

  paste(connection, FIVE_LINES);
  await start(connection);
  expect(viewOf(connection).config.taskTimeout).toBe(10_000_000);
});

test.each([
  ["“Well,”  said Zoe\u0308—it's 42 °C in Αθήνα\tand 東京 ❤️", true],
  ["हिन्दी भाषा", false],
  ["می\u200cخواهم", false],
  ["Chapter Ⅳ", false],
])("the word count that is shown for %j gives the output of the built-in one", async (text, staysTheSame) => {
  const connection = await connectTo("mapreduce");
  const state = jobStateOf(connection);
  const first = state.source;
  paste(connection, text);
  expect(state.source === first).toBe(staysTheSame);
  const builtIn = await linesOfDraft(connection);
  state.editProgram(`${state.source} `);
  expect(await linesOfDraft(connection)).toEqual(builtIn);
});

test("the five-line word count is right for the samples", () => {
  const texts = [...chapters(), ...addresses(), ...SAMPLES.flatMap(({ name }) => madeUpFiles(name) ?? [])];
  expect(texts.filter(({ text }) => hasMarkedWords(text)).map(({ name }) => name)).toEqual([]);
});

test("a join that fails on a sample of its input is not refused", async () => {
  const connection = await connectTo("mapreduce");
  paste(connection, `1,${"sale".repeat(6_000)}`, "1,shop");
  jobStateOf(connection).editProgram(`const map = (key, line, emit) => emit(...line.split(","));
const reduce = (id, rows) => rows.find((row) => row === "shop").length`);
  expect(await linesOfDraft(connection)).toEqual(["1 4"]);
});

test("a user's own word count counts Moby Dick's words", async () => {
  const connection = await connectTo("mapreduce");
  chooseMobyDick(connection, "eighths");
  jobStateOf(connection).editProgram(String.raw`function map(key, value, emit) {
  for (const word of value.match(/\p{Alphabetic}+/gu) ?? []) emit(word, "1");
}
const reduce = (key, values) => values.length;`);
  const words = chapters().flatMap(({ text }) => text.match(/\p{Alphabetic}+/gu) ?? []);
  const whales = words.filter((word) => word === "whale");
  expect(await linesOfDraft(connection)).toContain(`whale ${whales.length}`);
});

test("the downloaded output has the whole of a value that is too long to show", async () => {
  const connection = await connectTo("mapreduce");
  paste(connection, "ab");
  jobStateOf(connection).editProgram(`const map = (key, text, emit) => emit("long", text);
const reduce = (key, [text]) => text.trim().repeat(5000);`);
  await start(connection);
  await finish(connection);
  await downloadOutput(connection);
  const [name, parts] = vi.mocked(download).mock.lastCall ?? [];
  expect([name, parts?.join("")]).toEqual(["mapreduce-output.txt", `long ${"ab".repeat(5000)}\n`]);
});

test("a job survives two crashes of workers whose disks hold its intermediate files", async () => {
  const connection = await connectTo("mapreduce");
  chooseMobyDick(connection, "chapters");
  jobStateOf(connection).change({ cluster: { mapReduce: "paper" } });
  await start(connection);
  await runUntil(connection, ({ frame }) => countDone(frame.job?.maps ?? []) >= 20);
  for (const worker of ["W1", "W3"]) await crash(connection, worker);

  const { maps, reduces, lost } = await finish(connection);
  expect([countDone(maps), countDone(reduces)]).toEqual([135, 6]);
  expect(lost).toBeGreaterThan(0);
});

test("a slow worker stays slow in a new cluster, where its task gets a backup", async () => {
  const connection = await connectTo("mapreduce");
  await injectWorkerFault("slow-worker", connection);
  await runUntil(connection, ({ frame }) => frame.nodes.some(({ worker }) => worker && worker.speed < 100));
  chooseMobyDick(connection, "eighths");
  jobStateOf(connection).change({ cluster: { backupTasks: true } });
  await start(connection);

  expect((await finish(connection)).backups).toBeGreaterThan(0);
  const acts: { act: Action }[] = JSON.parse(await connection.savedRun()).acts;
  expect(acts.map(({ act }) => act.do)).toEqual(["speed", "submit"]);
});

test("Run starts the chosen job while another runs, after a rewind, and with every worker crashed", async () => {
  const connection = await connectTo("mapreduce");
  const expectCounted = async (word: string) => {
    paste(connection, word);
    expect(await linesOfDraft(connection)).toEqual([`${word} 1`]);
  };
  await start(connection);
  await runUntil(connection, ({ frame }) => frame.job?.phase === "map");
  await expectCounted("busy");
  expect(connection.replacedRuns).toHaveLength(1);

  await connection.seek(10_000);
  await expectCounted("rewound");

  jobStateOf(connection).change({ cluster: { workers: 1 } });
  await expectCounted("alone");

  await crash(connection, "W1");
  await expectCounted("crashed");
  expect(connection.notice?.text).toContain("The job runs on a new cluster, because no worker is up");
});

test("a saved job on a text of the page opens at its end, although it has only the text's hashes", async () => {
  const mine = await connectTo("mapreduce");
  chooseMobyDick(mine, "eighths");
  await start(mine);
  const job = await finish(mine);
  const savedRun = await mine.savedRun();
  expect(savedRun).not.toContain("Ishmael");

  const theirs = connect();
  await theirs.openSavedRun(savedRun);
  expect(viewOf(theirs).frame.job).toEqual(job);
  expect(viewOf(theirs).frame.moment).toEqual(viewOf(mine).frame.moment);
  expect(await theirs.jobOutput()).toEqual(await mine.jobOutput());
  expect(await theirs.savedRun()).toBe(savedRun);
  expect(theirs.notice).toBeNull();
});

test("a saved job on a pasted text opens with the same tasks and output", async () => {
  const mine = await connectTo("mapreduce");
  paste(mine, "one two", "two three");
  expect(await linesOfDraft(mine)).toContain("two 2");
  const savedRun = await mine.savedRun();

  const theirs = connect();
  await theirs.openSavedRun(savedRun);
  expect(viewOf(theirs).frame.job).toEqual(viewOf(mine).frame.job);
  expect(await theirs.jobOutput()).toEqual(await mine.jobOutput());
  expect(await theirs.savedRun()).toBe(savedRun);
});

test("the draft of a saved run has the program, the input and the options of its job", async () => {
  const mine = await connectTo("mapreduce");
  paste(mine, "one two");
  jobStateOf(mine).chooseProgram("sort");
  jobStateOf(mine).change({ reduceTasks: 3, combine: true });
  await start(mine);

  const theirs = connect();
  await theirs.openSavedRun(await mine.savedRun());
  expect(jobStateOf(theirs).draft).toMatchObject({ program: "sort", input: "run", reduceTasks: 3, combine: true });
});

const TOTAL = `function map(key, line, emit) { emit(...line.split(",")); }
const reduce = (shop, amounts) => amounts.reduce((sum, amount) => sum + Number(amount), 0);`;
const SALES = new File(["kiosk,2\nmill,5\nkiosk,30\n"], "sales.txt");

test("Run waits for a program in JavaScript that was just chosen with its data, and names each step", async () => {
  const connection = await connectTo("mapreduce");
  const shown = new Set<string | undefined>();
  jobStateOf(connection).subscribe(() => shown.add(activityOf(connection)?.text));
  inputLoaderOf(connection).choose([SALES, new File([TOTAL], "total.js")]);
  expect(await linesOfDraft(connection)).toEqual(["kiosk 32", "mill 5"]);
  expect([...shown]).toEqual(
    expect.arrayContaining(["Reading sales.txt…", "Trying the program…", "Submitting the job…"]),
  );
  expect(activityOf(connection)).toBeNull();
});

test("a generator that is chosen with its data becomes the program too, also in place of Python", async () => {
  const connection = await connectTo("mapreduce");
  jobStateOf(connection).editProgram("import sys", "python");
  const generator =
    'function* map(key, line) { yield [line.split(",")[0], 1]; }\nconst reduce = (shop, ones) => ones.length;';
  inputLoaderOf(connection).choose([new File([generator], "count.mjs"), SALES]);
  expect(await linesOfDraft(connection)).toEqual(["kiosk 2", "mill 1"]);
});

test.each(["word-count", "lower-case-word-count"])(
  "%s runs without a shuffle, and has not changed since",
  async (name) => {
    const connection = await connectTo("mapreduce");
    const state = jobStateOf(connection);
    state.chooseProgram(name);
    state.change({ reduceTasks: 0 });
    await start(connection);
    const job = await finish(connection);
    expect([job.reduces, state.form.difference]).toEqual([[], null]);

    paste(connection, "sea sea");
    expect(await linesOfDraft(connection)).toEqual(["sea\t1", "sea\t1"]);
    state.chooseProgram("sort");
    expect(state.reduceTasks).toBeGreaterThan(0);
  },
);

test("two programs in JavaScript are refused, and a waiting Run starts nothing", async () => {
  const connection = await connectTo("mapreduce");
  inputLoaderOf(connection).choose([SALES, new File([TOTAL], "a.js"), new File([TOTAL], "b.js")]);
  expect(await runDraft(connection)).toBe(false);
  expect(connection.notice?.text).toContain("a.js and b.js");
});

test("Cancel between two steps of Run submits no job", async () => {
  const connection = await connectTo("mapreduce");
  const started = runDraft(connection);
  connection.cancel();
  expect(await started).toBe(false);
  expect(jobStateOf(connection).submission).toEqual({ kind: "none" });
});

test("after Cancel the page says that it restores the run, and another Cancel does not lose the run", async () => {
  const connection = await connectTo("mapreduce");
  jobStateOf(connection).editProgram(TOTAL);
  paste(connection, "mill,5");
  await linesOfDraft(connection);
  // Cancel stops only an engine that has been silent for long.
  const silence = vi.spyOn(Engine.prototype, "silence", "get").mockReturnValue(10_000);
  onTestFinished(() => silence.mockRestore());

  const started = runDraft(connection);
  connection.cancel();
  while (!connection.isRecovering) await new Promise(setImmediate);
  expect(activityOf(connection)?.text).toBe("Restoring the earlier run…");
  await new Promise(setImmediate);
  connection.cancel();
  expect(await started).toBe(false);
  expect(connection.notice?.text).toMatch(/^Cancelled/);
});

test("the verdict names the settings that have stayed from an earlier job", async () => {
  const connection = await connectTo("mapreduce");
  connection.need({}, { flow: true });
  const state = jobStateOf(connection);
  const settingsOfRun = async () => {
    await linesOfDraft(connection);
    return describeSettings(state, viewOf(connection).flow as Flow);
  };
  const code = 'const map = (key, line, emit) => emit(param("k", 1), 1);';
  paste(connection, "a\nb\n");
  state.replaceProgram({ code, language: "javascript" });
  expect(await settingsOfRun()).toBeNull();

  state.skipHeaders(true);
  state.change({ params: { k: "3", unused: "4" } });
  expect(await settingsOfRun()).toBe("The job ran with the header of pasted-001 skipped and k = 3.");

  state.change({ headers: [], params: {}, records: "whole", reduceTasks: 0, files: [inputFile("c.txt", "c\n")] });
  state.change({ settings: { script: "mapreduce.job.name=old" } });
  expect(await settingsOfRun()).toBe(
    "The job ran with the pasted text as well as the files, whole files as records, no reduce tasks and 1 Hadoop setting.",
  );
});

test("bad records are skipped after an edit, but not for another program", async () => {
  const state = jobStateOf(await connectTo("mapreduce"));
  const skipsAfter = (change: () => void) => {
    state.change({ skipBadRecords: true });
    change();
    return state.draft.skipBadRecords;
  };
  expect(skipsAfter(() => state.editProgram("function map() {}"))).toBe(true);
  expect(skipsAfter(() => state.replaceProgram({ code: "const map = () => {};", language: "javascript" }))).toBe(false);
  expect(skipsAfter(() => state.chooseProgram("grep"))).toBe(false);
});
