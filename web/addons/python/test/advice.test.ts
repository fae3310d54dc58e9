// Advice on a program's form rests on what its run has shown. It is tested here because both interpreters give it.

import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { findJobProblem, type JobInput, JobReader, previewJob } from "@splitbrain/shared/internal/extras.js";
import { assert, expect, test } from "vitest";
import { finished, jobOf, scripts } from "./support.js";
import { ROWS, UNUSUAL } from "./unusual-programs.js";

const EXAMPLES = join(import.meta.dirname, "../../../../core/example-jobs");
const WORDS = "to be or\nnot to be\n";

function outcomeOf(job: JobInput) {
  const { run, text } = finished(job);
  const trial = new JobReader().trial(run)?.trial;
  assert(trial, run.frame().job?.failure?.message);
  run.free();
  return { ...trial, output: text?.trim().replace(/\s+/g, " ") };
}

test.each(Object.entries(UNUSUAL))("a right program gets no advice: %s", (_, [code, output]) => {
  const job = jobOf(code, [ROWS]);
  expect(outcomeOf(job)).toMatchObject({ output, advice: [], notes: [] });
  expect(previewJob(job, 20)).toMatchObject({ advice: [], notes: [] });
});

test.each(readdirSync(EXAMPLES).filter((name) => name.endsWith(".js")))(
  "the example %s gets no advice, even on an input that does not suit it",
  (name) => {
    const code = readFileSync(join(EXAMPLES, name), "utf8");
    const job = jobOf(code, ["\n"]);
    expect(previewJob(job, 20).advice).toEqual([]);
    expect(findJobProblem(job)?.message ?? "").not.toMatch(/Line \d/);
  },
);

// The test of a field that no line has looks like a mistake. Only the run can tell whether it is one.
const DOUBTFUL =
  'function map(key, line, emit) { if (line.town ?? line.startsWith("+")) emit(line.match(/\\w/)[0], 1); }';
const ON_DOUBTFUL = /Line 1: “line” is a line of text/;
// So does a map without `emit`, although this one returns a generator.
const INDIRECT = String.raw`const map = (key, line) => pairs(line);
function* pairs(line) { if (line.startsWith("+")) yield [line.match(/\w/)[0], 1]; }`;
const ON_INDIRECT = /Line 1: This map cannot emit/;

test("a map gets advice only if it emits for none of the files", () => {
  expect(outcomeOf(jobOf(DOUBTFUL, ["a\n", "", "b\n"])).advice).toEqual([expect.stringMatching(ON_DOUBTFUL)]);
  expect(outcomeOf(jobOf(DOUBTFUL, ["a\n", "+b\n", "c\n"])).advice).toEqual([]);
});

test("a preview gives no advice on a map that emits, or may still emit", () => {
  const adviceFor = (text: string, limit: number) => previewJob(jobOf(DOUBTFUL, [text]), limit).advice;
  expect(adviceFor("a\nb\n", 2)).toEqual([expect.stringMatching(ON_DOUBTFUL)]);
  expect(adviceFor("a\n+b\n", 2)).toEqual([]);
  expect(adviceFor("a\nb\n+c\n", 2)).toEqual([]);
  expect(previewJob(jobOf(INDIRECT, ["+\nb\nc\n"]), 2).advice).toEqual([expect.stringMatching(ON_INDIRECT)]);
});

test("a failure gets advice only on the function that has failed, and only if that works for no other record", () => {
  const messageOf = (code: string, text: string) => findJobProblem(jobOf(code, [text], { combine: true }))?.message;
  expect(messageOf(INDIRECT, "a\n+\n")).toMatch(ON_INDIRECT);
  expect(messageOf(INDIRECT, "+\n+a\n")).toMatch(/^TypeError[^.]*$/);
  // The missing field is not what has failed.
  expect(messageOf(DOUBTFUL, "a\n+\n")).toMatch(/^TypeError[^“]*$/);
  expect(messageOf(`${DOUBTFUL}\nconst reduce = (key, ones) => one.length`, "+a\n")).toMatch(/one is not defined$/);

  const combining = `${DOUBTFUL}\nconst combine = (key, ones) => ones.sum(), reduce = () => 1`;
  expect(messageOf(combining, "+a\n")).toMatch(/not a function\. “ones” is an array[^“]*“sum”[^“]*$/);
});

test("the reduce of a job that is too large to try whole gets advice only if the output is empty", () => {
  const map = "function map(key, line, emit) { for (let i = 0; i < 20000; i++) emit('k' + i, 1); }";
  const adviceOn = (result: string) => outcomeOf(jobOf(`${map} const reduce = (key, ones) => ${result}`, ["a\n"]));
  expect(adviceOn("ones.size").advice).toEqual([expect.stringContaining("“ones” is an array")]);
  expect(adviceOn('ones.size ?? (key === "k9999" ? 1 : null)')).toMatchObject({ output: "k9999 1", advice: [] });
});

test("a map that only counts gets no advice", () => {
  expect(outcomeOf(jobOf('function map(key, line) { count("lines"); }', [WORDS])).advice).toEqual([]);
});

const NEVER_READS = expect.stringMatching(/never read its input.*sys\.stdin.*MRJob/);

test.each([
  "def map(key, value, emit):\n  for word in value.split(): emit(word, 1)\ndef reduce(key, values): return sum(values)",
  "def mapper(key, line):\n  for word in line.split(): yield word, 1\ndef reducer(word, ones): yield word, sum(ones)",
  "import sys\ndef main():\n  for line in sys.stdin: print(line)",
])("a Python mapper that never reads is told the two forms: %s", (code) => {
  const job = jobOf(code, [WORDS]);
  expect(outcomeOf(job)).toMatchObject({ output: "", advice: [NEVER_READS], notes: [], findings: [] });
  expect(previewJob(job, 1).advice).toEqual([NEVER_READS]);
});

test.each([
  'def main():\n  for line in ["hello world"]: print((line, 1))\nif __name__ == "__main__": main()',
  'from collections import Counter\nfor pair in Counter("a b a".split()).items(): print(*pair)',
])("a Python script with data of its own is not told about headers: %s", (code) => {
  const { advice, notes, findings } = outcomeOf(jobOf(code, [WORDS, WORDS]));
  expect([advice, notes]).toEqual([[NEVER_READS], []]);
  expect(findings.map(({ remedy }) => remedy)).toEqual([expect.stringContaining("never reads it")]);
});

test("a Python mapper may leave one of its files unread", () => {
  const code = 'import os, sys\nif "1.txt" in os.environ["mapreduce_map_input_file"]: print(len(sys.stdin.read()))';
  expect(outcomeOf(jobOf(code, [WORDS, "a\n"]))).toMatchObject({ output: "2", advice: [] });
});

const MAPPER = 'for line in sys.stdin:\n  for word in line.split(): print(word, 1, sep="\\t")';
const REDUCER = 'for line in sorted(set(sys.stdin)): print(line, end="")';

test.each([
  `# mapper.py\nimport sys\n${MAPPER}\n# reducer.py\n${REDUCER}`,
  `import sys\ndef reducer():\n  ${REDUCER}\n${MAPPER}`,
])("a Python mapper with a reducer in the same script is told how a reducer begins: %s", (code) => {
  const { notes } = outcomeOf(jobOf(code, [WORDS]));
  expect(notes).toEqual([expect.stringMatching(/There is no reducer.*# ==> reducer\.py <==/)]);
});

test("a Python job whose reducer begins that way gets no such note", () => {
  const code = scripts({ "mapper.py": MAPPER, "reducer.py": REDUCER });
  expect(outcomeOf(jobOf(code, [WORDS]))).toMatchObject({ output: "be 1 not 1 or 1 to 1", notes: [] });
});
