// `splitbrain test`: the order of its runs, the time left, and what it prints while it runs and at its end.

import { expect, test } from "vitest";
import type { Failure, Result } from "../src/addons/go-labs/run-test.js";
import { Tally } from "../src/addons/go-labs/tally.js";
import { ProgressPrinter } from "../src/addons/go-labs/test/progress-printer.js";
import { progressText, Schedule } from "../src/addons/go-labs/test/schedule.js";
import { runsByClass, summary } from "../src/addons/go-labs/test/summary.js";
import { exitCodeOf } from "../src/addons/go-labs/test/test.js";
import type { Run, Test } from "../src/addons/go-labs/tests.js";

const A: Test = { kind: "course", name: "a", title: "Test (3A): one" };
const B: Test = { kind: "course", name: "b", title: "Test (3B): two" };
const F: Test = { kind: "faults", name: "f", title: "Faults" };

const passed: Result = { verdict: "passed", figures: [3.5, 3, 50, 12_000, 0], failure: null };
const skipped: Result = { verdict: "skipped", figures: [], failure: null, whySkipped: "not today" };
const limit: Result = { ...skipped, class: "limit", cause: "real time", whySkipped: "It took too long." };
const failed = (ofClass: Failure["class"], cause: string, why = "It went wrong."): Result => ({
  verdict: "failed",
  figures: [],
  failure: { class: ofClass, cause, why, at: 1.5, kept: null },
});

/** Gives each run its result from `results`, by keys such as `a1`; the others pass. Each run takes ten seconds. */
function played(tests: Test[], seeds: number, results: Record<string, Result>, failedLastTime: Run[] = []) {
  let now = 0;
  const schedule = new Schedule(tests, { from: 1, to: seeds }, failedLastTime, 1, () => now);
  const news = new ProgressPrinter(schedule);
  const tallies = tests.map((one) => new Tally(one));
  const lines: string[] = [];
  for (const run of schedule) {
    const key = run.test.name + run.seed;
    const result = results[key] ?? passed;
    now += 10_000;
    schedule.end(run, result.verdict === "failed");
    tallies[tests.indexOf(run.test)]?.add(run.seed, result, `${key}.json`);
    lines.push(...news.of(run, result, () => [`${key}.json`]));
  }
  return { tallies, text: [...lines, ...summary(tallies, "raft.wasm", false)].join("\n") };
}

const orderOf = (schedule: Schedule) => [...schedule].map(({ test, seed }) => test.name + seed).join(" ");

test("every test runs with the first seed before any runs with the second, the faults too", () => {
  expect(orderOf(new Schedule([A, B, F], { from: 1, to: 2 }, [], 1))).toBe("a1 b1 f1 a2 b2 f2");
});

test("what failed last time runs first, its test comes first with each seed, and no run comes twice", () => {
  expect(orderOf(new Schedule([A, B], { from: 1, to: 3 }, [{ test: B, seed: 2 }], 1))).toBe("b2 b1 a1 a2 b3 a3");
});

test("the time left comes from the cost of each test", () => {
  let now = 0;
  const schedule = new Schedule([A, B], { from: 1, to: 3 }, [], 1, () => now);
  const shown = [progressText(schedule)];
  for (const run of schedule) {
    now += run.test === A ? 1_000 : 20_000;
    schedule.end(run, run.test === B && run.seed === 2);
    shown.push(progressText(schedule));
  }
  expect(shown).toEqual([
    "0 of 6 runs",
    "1 of 6 runs, perhaps 5 s left",
    "2 of 6 runs, about 42 s left",
    "3 of 6 runs, about 41 s left",
    "4 of 6 runs, 1 failed, about 21 s left",
    "5 of 6 runs, 1 failed, about 20 s left",
    "6 of 6 runs, 1 failed",
  ]);
});

test("a run that takes far longer than expected replaces the time left", () => {
  let now = 0;
  const schedule = new Schedule([A, B], { from: 1, to: 2 }, [], 1, () => now);
  const runs = schedule[Symbol.iterator]();
  const after = (seconds: number) => {
    now += seconds * 1000;
    return progressText(schedule);
  };
  const first = runs.next().value as Run;
  expect([after(10), after(10)]).toEqual(["0 of 4 runs", `0 of 4 runs, after 20 s still in ${A.title}`]);
  schedule.end(first, false);

  const second = runs.next().value as Run;
  expect(after(60)).toBe("1 of 4 runs, perhaps 40 s left");
  expect(after(1)).toBe(`1 of 4 runs, after 61 s still in ${B.title}`);
  schedule.noteFailure(second);
  expect(after(119)).toBe(`1 of 4 runs, after 3 min explaining a failure of ${B.title}`);
  schedule.end(second, true);
  expect(after(0)).toBe("2 of 4 runs, 1 failed, about 3 min left");
});

test("the first seed shows every verdict, later ones only news, and the summary counts the classes apart", () => {
  const warned = { ...passed, warnings: ["raft.go:9 waits in a loop."] };
  const [panic, lost] = [failed("course", "panic"), failed("missed", "lost put", "A put is lost.")];
  const { text, tallies } = played([A, B, F], 3, { a1: warned, a2: warned, a3: limit, b2: panic, b3: panic, f2: lost });
  expect(text).toBe(`ok     Test (3A): one  (3.5 s, 50 requests, 12 KB)
WARN   raft.go:9 waits in a loop.
ok     Test (3B): two  (3.5 s, 50 requests, 12 KB)
ok     Faults  (3.5 s, 50 requests, 12 KB)

Seed 1: all 3 tests passed.
Trying 2 more seeds, about 60 s left. Only new results are printed. Ctrl+C stops with a summary.
FAIL   Test (3B): two fails with seed 2, at 1.500 s: panic
       It went wrong.
       The course's test would fail too.
       b2.json
FAIL   Faults fails with seed 2, at 1.500 s: lost put
       A put is lost.
       This was found by a check or a fault that we added.
       f2.json
LIMIT  Test (3A): one is not tested with seed 3
       It took too long.
       The simulator has reached a limit, so your code may pass or fail this test.

9 runs, 3 failed, 1 not tested. 0 of 3 tests passed.
  fails the course's test: 1 test
    Test (3B): two, seeds 2, 3: panic
  fails our extra checks: 1 test
    Faults, seed 2: lost put
  not tested: 1 test
    Test (3A): one, seed 3: real time
  1 warning, see above
To see a failure, type “splitbrain play”, and drop raft.wasm and the failure's file on the page.

NEXT   Fix “Test (3B): two” first: panic, with seed 2. The details are above.
       b2.json`);
  expect(runsByClass(tallies)).toEqual({ course: 2, missed: 1, limit: 1 });
  expect(exitCodeOf(runsByClass(tallies))).toBe(1);
});

test("a failure with another cause is news, and a pass after a failure is none", () => {
  const results = { a2: failed("course", "panic"), a3: failed("course", "no leader") };
  const { text } = played([A], 3, results, [{ test: A, seed: 2 }]);
  expect(text.match(/^(ok|FAIL) .*/gm)).toEqual([
    "FAIL   Test (3A): one fails with seed 2, at 1.500 s: panic",
    "FAIL   Test (3A): one fails with seed 3, at 1.500 s: no leader (fails the course's test), partly as above",
  ]);
});

test("a run that failed last time and passes now is news", () => {
  expect(played([A], 2, {}, [{ test: A, seed: 2 }]).text).toMatch(/^ok +Test \(3A\): one now passes with seed 2\n/);
});

test("a bug without a verdict of the course's conditions is not put down to our extra checks", () => {
  const failure: Failure = { class: "missed", courseUnknown: true, cause: "panic", why: "", at: 1, kept: null };
  const { text } = played([A], 1, { a1: { verdict: "failed", figures: [], failure } });
  expect(text).toMatch(/cannot tell whether the course's test would fail.*may fail the course's test: 1 test/s);
  expect(text).not.toMatch(/extra checks|that we added/);
});

test("limits alone do not look like a pass", () => {
  const { text, tallies } = played([A, B], 1, { a1: limit, b1: skipped });
  expect(text).toMatch(/skips itself: not today\n\n2 runs, 0 failed, 1 not tested, 1 skipped\. Nothing was tested\./);
  expect(exitCodeOf(runsByClass(tallies))).toBe(2);
});

test("a lab has not passed while one run is not tested", () => {
  const exitCode = (results: Record<string, Result>) => exitCodeOf(runsByClass(played([A, B], 2, results).tallies));
  expect([exitCode({ a1: limit, a2: limit }), exitCode({ b2: limit }), exitCode({ b2: skipped })]).toEqual([2, 2, 0]);
});

test("failures that differ only in their numbers are merged, unless they name different lines", () => {
  const panic = (server: number, line: number) => failed("course", "panic", `S${server} ended in raft.go:${line}`);
  const { text } = played([A, B, F], 2, { a1: panic(1, 10), b1: panic(2, 10), f1: panic(1, 11) });
  expect(text.match(/(?<= s: )panic.*/g)).toEqual(["panic", "panic, as above", "panic (fails the course's test)"]);
  expect(text).toContain("Test (3A): one and 2 more tests, seed 1: panic");
});

test("an interrupted summary counts the tests that did not run", () => {
  const { tallies } = played([A], 1, {});
  expect(summary([...tallies, new Tally(B)], "raft.wasm", true)).toEqual([
    "",
    "Interrupted. 1 run, 0 failed. 1 of 2 tests passed, 1 did not run.",
  ]);
});

test("no sentence of a limit, a failure or a warning is printed twice", () => {
  const { text } = played([A, B], 3, {
    a1: limit,
    b1: limit,
    a2: failed("missed", "no leader", "Nobody leads. The clocks differ."),
    b2: failed("missed", "no answer", "Nobody answers. The clocks differ."),
    a3: { ...passed, warnings: ["A loop in a.go. Let it sleep.", "A loop in b.go. Let it sleep."] },
  });
  const parts = [
    "took too long",
    "reached a limit",
    "Nobody leads",
    "Nobody answers",
    "clocks",
    "we added",
    "b.go",
    "sleep",
  ];
  for (const part of parts) expect(text.split(part), part).toHaveLength(2);
  expect(text).toContain("two is not tested with seed 1, as above");
  expect(text).toContain("no answer (fails our extra checks), partly as above");
});

test("a cause that is inferred says so wherever it is printed", () => {
  const { text } = played([F], 2, { f1: failed("missed", "counts a late report") });
  expect(text.match(/\S+(?= counts a late report)/g)).toEqual(["probably", "probably", "probably"]);
});
