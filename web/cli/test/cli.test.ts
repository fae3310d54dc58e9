// The command line: what it understands, and what it says.

import { EventEmitter } from "node:events";
import { Worker } from "node:worker_threads";
import { reasonIn } from "@splitbrain/go-host/runtime/reason.js";
import { failureLink, servedFailureIn } from "@splitbrain/shared/failure-link.js";
import type { LabTest } from "@splitbrain/shared/internal/extras.js";
import { expect, test } from "vitest";
import { parseRubric } from "../src/addons/go-labs/grade/rubric.js";
import { runAll } from "../src/addons/go-labs/run-all.js";
import type { Result } from "../src/addons/go-labs/run-test.js";
import { foldersIn, LABS } from "../src/addons/go-labs/table.js";
import { optionsOf } from "../src/addons/go-labs/test/options.js";
import { fileNameOf } from "../src/addons/go-labs/test/save-failures.js";
import { courseTests, ownTests, type Run, type Test } from "../src/addons/go-labs/tests.js";
import { ask } from "../src/addons/worker-pool.js";
import { helpOf, overview, parseArguments } from "../src/arguments.js";

const options = (words = "") =>
  optionsOf(parseArguments("test", ["raft.wasm", ...words.split(" ").filter((word) => word !== "")]));

test("the overview shows how to test a Raft, and the help of that command lists its options", () => {
  expect(overview().join("\n")).toContain("splitbrain test raft.wasm");
  expect(helpOf("test").join("\n")).toContain("--seeds");
});

test.each([[[]], [["raft.go"]], [["mr/rpc.go", "mr/worker.go"]]])("test with %j asks for the lab's folder", (words) => {
  expect(() => optionsOf(parseArguments("test", words))).toThrow("“splitbrain test src/raft”");
});

test("the help of test has no fixed default for the year, which is detected", () => {
  expect(helpOf("test").join(" ")).not.toMatch(/default:\s+2026/);
  expect(options()).toMatchObject({ year: 2026, isYearGiven: false });
});

test.each([
  ["", ["1", "2", "2A", "2B", "2C", "2D", "3A", "3B", "4B", "4C"]],
  ["--suite 3A,3b", ["2A", "2B"]],
  ["--suite 2C", ["2C"]],
  ["--suite 2A --year 2023", ["2A"]],
])("the labs of “%s” are found by their names in any year", (words, labs) => {
  expect(options(words).labs).toEqual(labs);
});

test.each([
  ["500", { from: 1, to: 500 }],
  ["7-7", { from: 7, to: 7 }],
  ["501-1000", { from: 501, to: 1000 }],
])("--seeds %s is a range", (given, seeds) => {
  expect(options(`--seeds ${given}`).seeds).toEqual(seeds);
});

test.each([
  [["--foo", "raft.wasm"], /Unknown option '--foo'/],
  [[], /Which lab/],
  [["a.wasm", "b.wasm"], /One lab/],
  [["a.wasm", "--seeds", "9-1"], /a range/],
  [["a.wasm", "--seeds", "0"], /a range/],
  [["a.wasm", "--jobs", "none"], /--jobs is a whole number/],
  [["a.wasm", "--run", "("], /not a regular expression/],
])("%j is refused with the reason", (words, reason) => {
  expect(() => optionsOf(parseArguments("test", words))).toThrow(reason);
});

test("--patterns names the file of log patterns", () => {
  const { values, given } = parseArguments("check", ["s1.log", "--patterns", "patterns.txt"]);
  expect([values.patterns, given]).toEqual(["patterns.txt", ["patterns"]]);
});

const known = [
  { suite: "2A", name: "Test (2A): initial election", function: "TestInitialElection2A" },
  { suite: "2B", name: "Test (2B): basic agreement", function: "TestBasicAgree2B" },
  { suite: "2C", name: "Test (2C): churn", function: "TestReliableChurn2C" },
  { suite: "3A", name: "Test: one client (3A)", function: "TestBasic3A" },
].map((test): LabTest => ({ ...test, handout: null }));

test.each([
  [
    "",
    [
      "Test (3A): initial election",
      "Test (3B): basic agreement",
      "Test (3C): churn",
      "Test: one client (4A)",
      "Faults at the worst moments",
    ],
  ],
  ["--year 2023 --suite 2A", ["Test (2A): initial election"]],
  ["--no-adversary --run churn", ["Test (3C): churn"]],
  ["--run testbasicagree3b", ["Test (3B): basic agreement"]],
  ["--run faults", ["Faults at the worst moments"]],
])("“%s” chooses these tests, with the names of their year", (words, titles) => {
  expect(courseTests(known, options(words)).map(({ title }) => title)).toEqual(titles);
});

test("the tests in a program are chosen by their lab, whatever the year", () => {
  const names = ["TestBasicAgree2B", "TestBasicAgree3B", "TestPersist13C", "TestMine"];
  const titles = (words: string) => ownTests(names, options(words)).map(({ title }) => title);
  expect(titles("")).toEqual(names);
  expect(titles("--suite 3B")).toEqual(["TestBasicAgree2B", "TestBasicAgree3B"]);
});

test("the tests in a program of any lab all run, unless a part is named", () => {
  const names = ["TestBasic2", "TestBasic4A", "TestSnapshotRPC4B", "TestConcurrent1_5B", "TestMulti"];
  const titles = (words: string) => ownTests(names, options(`--own ${words}`)).map(({ title }) => title);
  expect(titles("")).toEqual(names);
  expect(titles("--suite 4b,5B")).toEqual(["TestSnapshotRPC4B", "TestConcurrent1_5B"]);
  expect(titles("--suite 4")).toEqual(["TestBasic4A", "TestSnapshotRPC4B"]);
});

test("a link to a failure names only files beside the page", () => {
  const failure = { hash: "0123456789abcdef", program: "raft.wasm", run: "3B-basic-agreement-1.json" };
  expect(servedFailureIn(failureLink(failure))).toEqual(failure);
  expect(servedFailureIn(failureLink({ ...failure, program: "../raft.wasm" }))).toBeNull();
  expect(servedFailureIn(failureLink({ ...failure, hash: "//elsewhere.test" }))).toBeNull();
});

test.each([
  ["    a_test.go:9: no leader\n--- FAIL: TestA (5.00s)\nFAIL\n", "a_test.go:9: no leader"],
  ["hello\npanic: index out of range\n\ngoroutine 1 [running]:\n", "panic: index out of range"],
  ["", "The test failed, and printed nothing."],
])("the reason in %j is found", (output, reason) => {
  expect(reasonIn(output)).toBe(reason);
});

const A: Test = { kind: "course", name: "a", title: "Test (3A): one" };

test("a failure's file has the name of its test", () => {
  expect(fileNameOf("Test (2B): RPC counts aren't too high")).toBe("2B-RPC-counts-arent-too-high");
});

test("a worker that crashes or hangs is replaced, and its run has reached a limit", async () => {
  // Seed 2 crashes its worker, and seed 3 never answers.
  const code = `const { parentPort } = require("node:worker_threads");
    parentPort.on("message", ({ seed }) => {
      if (seed === 2) throw new Error("no memory");
      while (seed === 3);
      parentPort.postMessage({ verdict: "passed", figures: [seed], failure: null });
    });`;
  let started = 0;
  const startWorker = () => {
    started++;
    return new Worker(code, { eval: true });
  };
  const results: [Run, Result][] = [];
  const runs = [1, 2, 3, 4, 5, 6].map((seed) => ({ test: A, seed }));
  await runAll(runs, { size: 2, timeout: 2, startWorker }, (run, result) => results.push([run, result]));
  const all = results.sort(([a], [b]) => a.seed - b.seed).map(([, result]) => result);
  expect(all.map(({ verdict }) => verdict)).toEqual(["passed", "skipped", "skipped", "passed", "passed", "passed"]);
  expect(all.slice(1, 3)).toMatchObject([
    { class: "limit", cause: "worker died", whySkipped: expect.stringContaining("no memory"), failure: null },
    { class: "limit", cause: "real time", whySkipped: expect.stringContaining("after 2 seconds"), failure: null },
  ]);
  expect(started).toBeLessThanOrEqual(4);
});

test("the error of a worker is told, also if its exit comes at the same moment", async () => {
  const worker = Object.assign(new EventEmitter(), { postMessage: () => {} }) as unknown as Worker;
  const answer = ask(worker, { own: false }, 100, new AbortController().signal);
  worker.emit("error", new Error("This file is a text."));
  worker.emit("exit", 1);
  expect(await answer).toEqual({ why: "This file is a text.", unfinished: "crash" });
});

test("an item of a rubric gives no points for the tests of another lab", () => {
  const text = JSON.stringify([{ name: "Service", lab: "kvraft", points: 100 }]);
  const chosen = parseRubric(text, "rubric.json", { year: 2023, missed: 1 }).flatMap(({ selection }) =>
    courseTests(known, selection),
  );
  expect(chosen.map(({ title }) => title)).toEqual(["Test: one client (3A)"]);
});

test.each([
  ["shardctrler", 2020, "shardmaster"],
  ["shardctrler", 2021, "shardctrler"],
  ["raft", 2024, "raft"],
  ["raft", 2025, "raft1"],
])("the lab %s of %i is looked for in %s first", (name, year, folder) => {
  expect(LABS.filter((lab) => lab.name === name).map((lab) => foldersIn(lab, year)[0])).toEqual([folder]);
});
