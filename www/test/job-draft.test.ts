// The next job: what a choice changes, what a reload keeps, which cluster it needs, and what is said about it.

import type { Config } from "@splitbrain/shared/internal/engine.js";
import { inputFile } from "@splitbrain/shared/jobs/splits.js";
import { expect, test } from "vitest";
import { clusterOf, configFor, isSameCluster, timeoutChoiceOf } from "../src/features/mapreduce/cluster.js";
import { choiceOf, FIRST_DRAFT, type JobDraft, NO_PROGRAM } from "../src/features/mapreduce/job-draft.js";
import { isFromHeader } from "../src/features/mapreduce/problem.js";
import { commandsFor } from "../src/features/mapreduce/program/commands.js";
import { entryOf, storedChoicesIn } from "../src/features/mapreduce/stored-draft.js";

const SECOND = 1_000_000;
const CITIES = inputFile("cities.csv", "city,rain\nOslo,10\nLima,1\n");
const OWN: JobDraft = { ...FIRST_DRAFT, input: "own", files: [CITIES] };
const CONFIG = { servers: 0, clients: 0, workers: 3, taskTimeout: 10 * SECOND, backupAfter: null } as Config;

test("an example selects its sample, but never replaces the user's input", () => {
  expect(choiceOf("url-frequency", FIRST_DRAFT)).toMatchObject({ input: "web-log", reduceTasks: 4 });
  expect(choiceOf("url-frequency", OWN)).not.toHaveProperty("input");
});

test("the combiner that a large input switched on for word count is off for the user's own program", () => {
  expect(choiceOf("script", { ...OWN, combine: true })).toEqual({ program: "script", combine: false });
  expect(choiceOf("script", { ...OWN, program: "script", combine: true })).toEqual({ program: "script" });
});

test("a new tab gets the choices without any line of the files, and leaves out what is damaged", () => {
  const entry = entryOf({ ...OWN, pattern: "ship", cluster: { workers: 7 }, headers: ["city,rain"] }, false);
  expect(entry).not.toMatch(/Oslo|city/);
  expect(storedChoicesIn(entry)).toMatchObject({ pattern: "ship", cluster: { workers: 7 } });
  const damaged =
    '{"program":"gone","reduceTasks":-1,"settings":{"script":1},"expected":{"name":"a"},"combine":true,"files":1,"cluster":{"workers":1e9}}';
  expect(storedChoicesIn(damaged)).toEqual({ combine: true, cluster: {} });
  for (const text of [null, "", "null", "{"]) expect(storedChoicesIn(text)).toBeNull();
});

test("a replicated coordinator brings its servers, and takes them away again", () => {
  const changed = (config: Config, cluster: JobDraft["cluster"]) =>
    configFor(config, clusterOf({ cluster }, config), { taskTimeout: 10 * SECOND });
  expect(isSameCluster(changed(CONFIG, {}), CONFIG)).toBe(true);
  const replicated = changed(CONFIG, { coordinator: "replicated" });
  expect([replicated.servers, isSameCluster(replicated, CONFIG)]).toEqual([3, false]);
  expect(changed(replicated, { coordinator: "plain" }).servers).toBe(0);
  expect(changed({ ...replicated, clients: 2 }, { coordinator: "plain" }).servers).toBe(3);
});

test("the paper brings racks and takes them away again, but leaves the user's regions", () => {
  const [racks, regions] = ["Rack 1", "East US"].map((site) => ({ sites: [site], roundTrips: [[0]] }));
  const asIn = (mapReduce: "lab" | "paper", config: Config) =>
    configFor(config, clusterOf({ cluster: { mapReduce } }, config), { taskTimeout: 10 * SECOND, racks });
  const paper = asIn("paper", CONFIG);
  expect([paper.topology, isSameCluster(paper, CONFIG)]).toEqual([racks, false]);
  expect(asIn("lab", paper).topology).toBeNull();
  expect(asIn("lab", asIn("paper", { ...CONFIG, topology: regions })).topology).toBe(regions);
});

test.each([
  [10, "usual", 60, 60],
  [2, "brought", 10, 2],
  [30, "brought", 10, 30],
  [60, "brought", 10, 60],
  [30, "brought", 60, 60],
  [30, "stretched", 10, 10],
  [60, "stretched", 10, 10],
])("with a timeout of %d s that is %s, a job that needs %d s gets %d s", (present, origin, needed, expected) => {
  const config = { ...CONFIG, taskTimeout: present * SECOND };
  const draft = { ...FIRST_DRAFT, stretchedTimeout: origin === "stretched" ? config.taskTimeout : null };
  const needs = { taskTimeout: needed * SECOND };
  const next = configFor(config, clusterOf(draft, config), needs, timeoutChoiceOf(draft, config));
  expect(next.taskTimeout).toBe(expected * SECOND);
});

test("a reload keeps the fact that a timeout was stretched", () => {
  const stretchedTimeout = 30 * SECOND;
  expect(storedChoicesIn(entryOf({ ...OWN, stretchedTimeout }, false))).toMatchObject({ stretchedTimeout });
});

test.each([0.05, 10, 600])(
  "a chosen timeout of %d s is used whatever the job needs, and survives a reload",
  (seconds) => {
    const taskTimeout = seconds * SECOND;
    const config = configFor(CONFIG, clusterOf(FIRST_DRAFT, CONFIG), { taskTimeout: 60 * SECOND }, taskTimeout);
    expect(config).toMatchObject({ taskTimeout });
    expect(storedChoicesIn(entryOf({ ...OWN, taskTimeout }, false))).toMatchObject({ taskTimeout });
  },
);

test("only a header, or a key that is a column's name, is blamed on the header", () => {
  const line = (number: number) => ({ kind: "input", file: CITIES.name, line: number, text: "" }) as const;
  const group = (key: string) => ({ kind: "group" as const, key, values: ["rain"], count: 1 });
  const records = [line(1), line(2), group("city"), group("Oslo")];
  expect(records.map((record) => isFromHeader(record, [CITIES]))).toEqual([true, false, true, false]);
  expect(isFromHeader(line(1), [inputFile(CITIES.name, "Oslo,10\nLima,1\n")])).toBe(false);
  const lower = inputFile(CITIES.name, `\n${CITIES.text}`);
  expect([1, 2].map((number) => isFromHeader(line(number), [lower]))).toEqual([false, true]);
});

test("the commands have the draft's options, and a shell cannot misread a file's name", () => {
  const files = ["it's $HOME.csv", "-x.csv"].map((name) => ({ ...inputFile(name, "a,b"), skipsHeader: true }));
  const { job, stream } = commandsFor({ ...OWN, program: "script", files, combine: true }, NO_PROGRAM, files);
  const names = String.raw`'it'\''s $HOME.csv' ./-x.csv`;
  expect(job).toBe(`npx splitbrain job program.js ${names} --reduce-tasks 2 --combiner on --skip-header`);
  expect(stream).toContain(`stream all program.js ${names} --plain --skip-header`);
  expect(commandsFor(OWN, NO_PROGRAM, [...files, CITIES]).job).toMatch(/^# .* every file, or of none/);
});
