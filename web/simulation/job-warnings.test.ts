import type { JobInput } from "splitbrain/extras";
import { afterEach, expect, test, vi } from "vitest";
import { simulate } from "./simulation.js";

vi.setConfig({ testTimeout: 60_000 });
afterEach(() => vi.restoreAllMocks());

const MAP = 'function map(key, line, emit) { emit(line.split(" ")[0], 1); }\n';
const COUNT = `${MAP}const reduce = (key, ones) => ones.length;`;
const LINES = [{ name: "access.log", text: "GET /a\nGET /b\nPOST /c\n" }];
const ONE_LINE = [{ name: "access.log", text: "GET /a\n" }];

test.for<[string, string, Partial<JobInput>, RegExp[]]>([
  ["lines", COUNT, { inputs: LINES, records: "lines" }, []],
  ["whole files on purpose", COUNT, { inputs: LINES, records: "whole" }, []],
  ["a single line", COUNT, {}, []],
  ["an example", "", { app: "word-count", inputs: LINES }, []],
  ["a reduce without the key", `${MAP}const reduce = (values) => values.length;`, {}, [/Line 2: .*is the key/]],
  ["a map that returns its pair", "const map = (key, line) => [line, 1];", {}, [/Line 1: This map cannot emit/]],
  ["a filter without a match", "const map = (key, line, emit) => /https?:\\/\\//.test(line) && emit(line, 1);", {}, []],
])("the warnings of a job with %s", async ([, code, job, expected]) => {
  const warn = vi.spyOn(console, "warn").mockImplementation(() => {});
  const run = await simulate({ servers: 0, clients: 0, workers: 1 });
  run.runJob({ app: { module: { code } }, inputs: ONE_LINE, reduceTasks: 1, ...job });
  expect(warn.mock.calls.flat()).toEqual(expected.map((pattern) => expect.stringMatching(pattern)));
});

test("a job that fails is warned of a function's wrong form", async () => {
  const warn = vi.spyOn(console, "warn").mockImplementation(() => {});
  const run = await simulate({ servers: 0, clients: 0, workers: 1 });
  const code = `${MAP}const reduce = (key, ones) => ones.size();`;
  expect(() => run.runJob({ app: { module: { code } }, inputs: ONE_LINE, reduceTasks: 1 })).toThrow(/failed/);
  expect(warn.mock.calls.flat()).toEqual([expect.stringMatching(/at line 2: .*“ones” is an array/)]);
});

test.for([[LINES], [[...ONE_LINE, { name: "old.log", text: "GET /a\rGET /b" }]]] as const)(
  "a job on several lines is refused unless it says what map gets (%#)",
  async ([inputs]) => {
    const run = await simulate({ servers: 0, clients: 0, workers: 1 });
    const job = { app: { module: { code: COUNT } }, inputs: [...inputs], reduceTasks: 1 };
    expect(() => run.runJob(job)).toThrow(/needs `records`/);
    expect(() => run.submit(job)).toThrow(/needs `records`/);
    expect(run.frame().job).toBeNull();
  },
);
