import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import type { JobFinding, JobTrial } from "@splitbrain/shared/internal/extras.js";
import { compareOutput } from "@splitbrain/shared/jobs/expected.js";
import { afterAll, expect, test } from "vitest";
import { parseArguments } from "../src/arguments.js";
import { readExpected, readInputs, withoutExpected } from "../src/commands/job/inputs.js";
import { optionsOf } from "../src/commands/job/options.js";
import { exitCodeOf, findingLines, verdictLines } from "../src/commands/job/verdict.js";
import type { Result } from "../src/commands/job/worker.js";
import { skippedLines } from "../src/jobs/problem.js";
import { programIn } from "../src/jobs/program-source.js";
import { sideDataOf } from "../src/jobs/side-data.js";

const folder = mkdtempSync(join(tmpdir(), "splitbrain-job-"));
afterAll(() => rmSync(folder, { recursive: true }));

function write(name: string, text = ""): string {
  const path = join(folder, name);
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(path, text);
  return path;
}

const parse = (line: string) => parseArguments("job", line.split(" "));

test("options can be spelled as for Hadoop", () => {
  expect(optionsOf(parse("-partitioner X -D a=1 -D2:b=-k1 -jobconf c= -numReduceTasks 0").values)).toMatchObject({
    settings: [
      { name: "mapred.partitioner.class", value: "X" },
      { name: "a", value: "1" },
      { name: "b", value: "-k1", step: 1 },
      { name: "c", value: "" },
      { name: "mapreduce.job.reduces", value: "0" },
    ],
  });
  expect(parse("--pattern -jobconf -- -partitioner")).toMatchObject({
    values: { pattern: "-jobconf" },
    operands: ["-partitioner"],
  });
});

test.each([
  ["-D a", "name=value"],
  ["--faults fire", "no fault “fire”"],
  ["--workers 0", "from 1 to 32"],
])("%s is refused", (line, reason) => expect(() => optionsOf(parse(line).values)).toThrow(reason));

test("the extension states the language, and cat is a script", () => {
  expect(programIn([write("a.js", "# a comment")], undefined).source.language).toBe("javascript");
  expect(programIn(["cat", write("r.py"), "in"], undefined)).toMatchObject({
    source: { name: "cat, r.py", language: "python" },
    named: ["in"],
  });
});

test("--file takes a folder, and --param a name twice", () => {
  const path = write("data/deep/a.txt");
  const options = { file: [join(folder, "data/")], param: ["skip=a", "skip=b"] };
  expect(sideDataOf({ code: "", language: "python" }, [], options)).toEqual({
    sidePaths: new Map([["data/deep/a.txt", path]]),
    params: { skip: ["a", "b"] },
    inputs: [],
  });
});

test("--expect takes the output files of a folder, in order", async () => {
  for (const name of ["part-10", "part-9", "_SUCCESS", ".part-9.crc"]) write(`answer/${name}`, name);
  expect(await readExpected(join(folder, "answer"))).toEqual(["part-9", "part-10"]);
  await expect(readExpected(folder)).rejects.toThrow("no files named part-*");
});

test("the expected output is no input, unless it is the only one", () => {
  const input = write("task/in.txt");
  const answer = write("task/out/part-0");
  expect(withoutExpected([input, answer], answer)).toEqual([input]);
  expect(withoutExpected([input, answer], dirname(answer))).toEqual([input]);
  expect(withoutExpected([input], input)).toEqual([input]);
});

test.each([false, true])("too many files are refused, and none is skipped (--skip-bad-files: %s)", async (skips) => {
  const paths = Array(10_100).fill(write("one.txt"));
  await expect(readInputs(paths, "javascript", skips)).rejects.toThrow(/at most 9,000 files.* 10,100 files\. Join/);
});

const FINDING: JobFinding = {
  kind: "value-order",
  title: "The order matters",
  step: null,
  key: "pier",
  results: [
    { condition: "In this run", values: ["1", "2"], lines: ["pier\t1"], failure: null },
    { condition: "Reversed", values: [], lines: [], failure: "KeyError" },
  ],
  remedy: "Sort the values.",
  text: "",
};

const resultWith = (trial: Partial<JobTrial>) =>
  ({
    job: { phase: "done", submittedAt: 0, doneAt: 1 },
    output: { equal: true },
    trial: { findings: [], varied: "Varied the splits.", conclusive: true, ...trial },
  }) as Result;

test("a finding shows its key, both results and its remedy, and the verdict is no success", () => {
  expect(findingLines(FINDING).join("\n")).toMatch(/“pier”.*“1”, “2”.*pier\t1.*Reversed.*KeyError.*Sort the values/s);
  const verdict = verdictLines(resultWith({ findings: [FINDING] }), null).join("\n");
  expect(verdict).toMatch(/Varied the splits.*can differ between runs/s);
  expect(verdict).not.toContain("WRONG");
  expect(verdictLines(resultWith({ findings: [FINDING, { ...FINDING, kind: "split" }] }), null).at(-1)).toContain(
    "WRONG",
  );
  expect(verdict).not.toContain("equals");
  expect(verdictLines(resultWith({ conclusive: false }), null).at(-1)).toContain("cannot tell");
});

test("a finding fails only with --strict, and an expected output only if records differ", () => {
  expect(exitCodeOf(resultWith({ findings: [FINDING] }), null, {})).toBe(0);
  expect(exitCodeOf(resultWith({ findings: [FINDING] }), null, { strict: true })).toBe(1);
  expect(exitCodeOf(resultWith({ conclusive: false }), null, { strict: true })).toBe(0);
  expect(exitCodeOf(resultWith({}), compareOutput(["a\nb"], ["b\na"]), { strict: true })).toBe(0);
  expect(exitCodeOf(resultWith({}), compareOutput(["a"], ["b"]), {})).toBe(1);
});

test("another order fails with --ordered, and has the last word", () => {
  const ordered = { ordered: true };
  for (const files of [["a\nb"], ["a", "b"]]) {
    const reversed = compareOutput(files, ["b\na"]);
    expect(exitCodeOf(resultWith({}), reversed, ordered)).toBe(1);
    expect(verdictLines(resultWith({}), reversed, ordered).at(-1)).toContain("the order of the lines");
    expect(exitCodeOf(resultWith({}), compareOutput(files, ["a\nb"]), ordered)).toBe(0);
  }
  expect(verdictLines(resultWith({}), compareOutput(["a\nb"], ["b\na"])).at(-1)).toContain("add --ordered");
});

test("a key of mrjob has one pair of quotes", () => {
  expect(findingLines({ ...FINDING, key: '"pier"' })).toContain('  key     "pier"');
});

test("an error that several records share is given once", () => {
  const { source } = programIn([write("skips.js", "parse(line)")], undefined);
  const skipped = ["no number", "too short", "no number"].map((message, i) => ({
    message,
    line: null,
    column: null,
    record: { kind: "input" as const, file: "a.txt", line: i + 1, text: "x" },
  }));
  const words = skippedLines(source, skipped).map((line) => /no number|too short|a\.txt:\d/.exec(line)?.[0]);
  expect(words).toEqual(["no number", "a.txt:1", "a.txt:3", "too short", "a.txt:2"]);
});
