// What the address of a demonstration keeps of the user's own job, in the real engine.

import { PLAIN_WORD_COUNT } from "@splitbrain/shared/jobs/programs.js";
import { inputFile } from "@splitbrain/shared/jobs/splits.js";
import { expect, test, vi } from "vitest";
import { openDemonstration } from "../src/app/navigation/demonstration.js";
import type { Connection } from "../src/engine/connection.js";
import type { SuspendedRun } from "../src/engine/session-run.js";
import { withCombiner } from "../src/features/mapreduce/demonstrations/combiner.js";
import { jobRunner } from "../src/features/mapreduce/demonstrations/runner.js";
import { filesChange } from "../src/features/mapreduce/input/choice.js";
import { runDraft } from "../src/features/mapreduce/run.js";
import { jobStateOf } from "../src/features/mapreduce/state.js";
import { connect, connectTo, viewOf } from "./connection.js";

const FILES = [inputFile("mine.txt", "to be or not to be\n")];
const PROGRAM = `// My own.\n${PLAIN_WORD_COUNT}`;

const storage = new Map<string, string>();
vi.stubGlobal("localStorage", {
  getItem: (key: string) => storage.get(key) ?? null,
  setItem: (key: string, value: string) => storage.set(key, value),
});

async function runOwnJob(): Promise<Connection> {
  const connection = await connectTo("mapreduce");
  const state = jobStateOf(connection);
  state.chooseInput(filesChange(FILES, state.draft));
  state.editProgram(PROGRAM);
  state.change({ combine: false, cluster: { workers: 7 } });
  expect(await runDraft(connection)).toBe(true);
  return connection;
}

test("it runs the small word count, and keeps the user's program, files and run", async () => {
  const connection = await runOwnJob();
  const { recorded } = connection;
  await openDemonstration(connection, "mapreduce", "combiner");
  await jobRunner(connection, () => {}).start(withCombiner);
  expect(viewOf(connection).frame.job?.app).toBe("word-count");
  expect(jobStateOf(connection)).toMatchObject({
    code: { text: PROGRAM },
    draft: { input: "short-texts", files: FILES },
  });

  await connection.takeBack();
  expect(JSON.parse(connection.recorded ?? "").acts).toEqual(JSON.parse(recorded ?? "").acts);
  expect(viewOf(connection).config.workers).toBe(7);
  expect(jobStateOf(connection)).toMatchObject({
    source: PROGRAM,
    draft: { input: "run", brought: [{ name: "mine.txt" }] },
  });
});

test("after a reload the files come back, even if the column has never shown the restored run", async () => {
  const before = await runOwnJob();
  const connection = connect();
  connection.draftScope = before.draftScope;
  await connection.restore(before.suspend() as SuspendedRun);
  await openDemonstration(connection, "mapreduce", "combiner");

  expect(jobStateOf(connection).draft).toMatchObject({ input: "own", files: FILES });
});

test("a demonstration that the address interrupts gives the combiner's setting back", async () => {
  const connection = await runOwnJob();
  const runner = jobRunner(connection, () => {});
  await runner.start(withCombiner);
  expect(jobStateOf(connection).draft.combine).toBe(true);

  await openDemonstration(connection, "mapreduce", "straggler");
  runner.leaveIfReplaced(viewOf(connection));
  expect(jobStateOf(connection).draft.combine).toBe(false);
});
