// Each task has its own random numbers, and the trial tries another hash seed.

import { readFileSync } from "node:fs";
import { type JobInput, JobReader, Playground, story, writeStory } from "@splitbrain/shared/internal/extras.js";
import { assert, describe, expect, test } from "vitest";
import { call, finished, jobOf, mapOf, scripts } from "./support.js";

// The jobs have the same imports, so that they share their snapshots.
const mrjob = (body: string) => `import itertools, random, uuid
from mrjob.job import MRJob, MRStep
class Job(MRJob):
${body}
Job.run()
`;
const mapper = (code: string) => ` def mapper(self, _, line):\n  ${code}\n`;
const combiner = (code: string) => ` def combiner(self, key, values):\n  ${code}\n`;
const reducer = (code: string) => ` def reducer(self, key, values):\n  ${code}\n`;
const SUM = reducer("yield key, sum(values)");

function tried(code: string, texts: string[], more: Partial<JobInput> = {}) {
  const { run, equal } = finished(jobOf(code, texts, more));
  const trial = new JobReader().trial(run)?.trial;
  assert(trial, run.frame().job?.failure?.message);
  return { ...trial, equal, kinds: trial.findings.map(({ kind }) => kind) };
}

function replayed(savedRun: string) {
  const run = Playground.fromScript(savedRun, [], true);
  while (!run.runUntil(JSON.parse(savedRun).saved.at, 1_000).done);
  return run;
}

describe("random numbers", () => {
  const ROWS = Array.from({ length: 20 }, (_, i) => `${i}\n`).join("");
  const BY_REMAINDER = mapper("yield int(line) % 4, int(line)");
  const distinctLines = (job: JobInput) => new Set(finished(job).text?.trimEnd().split("\n")).size;

  test.each(["str(uuid.uuid4())", "random.random()"])("%s differs between tasks, except in revision 0", (draw) => {
    const code = mrjob(mapper(`yield ${draw}, 1`));
    expect(distinctLines(jobOf(code, [ROWS, ROWS]))).toBe(40);
    expect(distinctLines(jobOf(code, [ROWS, ROWS], { app: { module: { code, revision: 0 } } }))).toBe(20);
  });

  test("a program's own seed gives all tasks the same numbers", () => {
    const code = mrjob(` random.seed(1)\n${mapper("yield random.random(), 1")}`);
    expect(distinctLines(jobOf(code, [ROWS, ROWS]))).toBe(20);
  });

  test("each role of each step has its own, which repeat, also after a late import", () => {
    const draw = "print(__import__('random').random())";
    const code = scripts({ "map1.py": draw, "reduce1.py": draw, "map2.py": draw, "reduce2.py": draw });
    const mapped = (step: number) => call(code, mapOf(["a"]), { revision: 1, position: { step } }).ok.pairs[0][0];
    const reduced = call(code, { reduce: { groups: [["a", ["1"]]] } }, { revision: 1 }).ok.texts[0].trim();
    expect(new Set([mapped(0), mapped(1), reduced]).size).toBe(3);
    expect(mapped(0)).toBe(mapped(0));
  });

  test("the numbers of revision 1 never change, because saved runs replay with them", () => {
    const code = mrjob(mapper("yield random.random(), uuid.uuid4().hex"));
    expect(call(code, mapOf(["a"]), { revision: 1, task: { number: 1 } }).ok.pairs[0]).toMatchInlineSnapshot(`
      [
        "0.5261534093812997",
        ""0680c7b95d8d4377be75b105f3151ec3"",
      ]
    `);
  });

  const PICK = "yield key, random.choice(list(values))";
  test.each([
    ["a sample", mrjob(mapper("if random.random() < 0.2: yield None, line"))],
    ["a sample with a seed", mrjob(` random.seed(1)\n${mapper("if random.random() < 0.5: yield None, line")}`)],
    ["an id for each key", mrjob(BY_REMAINDER + reducer("yield key, uuid.uuid4().hex"))],
    ["a random value of each key", mrjob(BY_REMAINDER + combiner(PICK) + reducer(PICK))],
    ["a choice with a seed", mrjob(` random.seed(1)\n${BY_REMAINDER}${reducer(PICK)}`)],
    ["a random combiner", mrjob(BY_REMAINDER + combiner(PICK) + reducer("yield key, max(values)"))],
  ])("%s raises no alarm, and the trial says why it cannot tell", (_, code) => {
    expect(tried(code, [ROWS, ROWS], { reduceTasks: 3, combine: code.includes("combiner") })).toMatchObject({
      equal: true,
      kinds: [],
      conclusive: false,
      varied: expect.stringContaining("random numbers"),
    });
  });

  test("a script gets one note on them, and none on pipes", () => {
    const code = scripts({ "mapper.py": "import random\nfor line in sys.stdin: print(random.random())" });
    const notes = [expect.stringContaining("its own random numbers")];
    expect(tried(code, [ROWS, ROWS])).toMatchObject({ kinds: [], notes });
  });

  test("they hide no mistake of a function that draws none", () => {
    const mean = "values = list(values); yield key, sum(values) / len(values)";
    const code = mrjob(mapper("yield 0, random.randrange(1000)") + combiner(mean) + reducer(mean));
    expect(tried(code, [ROWS, "1\n"], { combine: true })).toMatchObject({ equal: false, kinds: ["combiner"] });
  });

  test.each(["uuid.uuid4()", "random.choice(values)"])("an unused %s excuses no mean of means", (draw) => {
    const mean = `values = list(values); ${draw}; yield key, sum(values) / len(values)`;
    const code = mrjob(mapper("yield 0, int(line)") + combiner(mean) + reducer(mean));
    expect(tried(code, [ROWS, "1\n"], { combine: true })).toMatchObject({ equal: false, kinds: ["combiner"] });
  });

  test.each([0.5, 0.1])("a choice with the chance %s, which other seeds often repeat, raises no alarm", (chance) => {
    const code = mrjob(BY_REMAINDER + reducer(`yield key, random.random() < ${chance}`));
    expect(tried(code, [ROWS], { reduceTasks: 3 })).toMatchObject({ equal: true, kinds: [] });
  });

  test("a later revision is refused", () => {
    const module = { code: mrjob(SUM), revision: 3 };
    expect(() => finished(jobOf("", [ROWS], { app: { module } }))).toThrow("newer version");
  });
});

describe("another hash seed", () => {
  const BASKETS = [
    "bread milk\nmilk bread\nbread milk eggs\neggs milk\nbread eggs\nmilk bread\neggs bread milk\nmilk eggs\n",
  ];
  const pairsOf = (items: string) => mapper(`for pair in itertools.combinations(${items}, 2): yield pair, 1`) + SUM;
  const words = (pair: string) => mapper(`for word in line.split(): yield ${pair}`);
  const salted = (salt: string) => `${words(`(word, ${salt}), 1`)}${SUM}
 def unsalt(self, key, count): yield key[0], count
 def steps(self): return [MRStep(mapper=one, reducer=self.reducer) for one in (self.mapper, self.unsalt)]`;

  test.each([
    ["pairs from a set", pairsOf("set(line.split())")],
    ["a hash as the key", words("hash(word), word") + reducer("values = list(values); yield values[0], len(values)")],
    ["a hash in the reducer", words("word, 1") + reducer("yield key, hash(key)")],
    ["a hash in a job without a reducer", words("word, hash(word)")],
  ])("finds %s", (_, body) => {
    expect(tried(mrjob(body), BASKETS).kinds).toEqual(["hash-seed"]);
  });

  test.each([
    ["pairs from a sorted set", pairsOf("sorted(set(line.split()))")],
    ["a count over a set", mapper("for word in set(line.split()): yield word, 1") + SUM],
    ["a hash that the next step removes", salted("hash(line) % 3")],
    ["a random number that the next step removes", salted("random.randrange(3)")],
  ])("does not change %s", (_, body) => {
    const varied = expect.stringContaining("the hash seed");
    expect(tried(mrjob(body), BASKETS)).toMatchObject({ kinds: [], conclusive: true, varied });
  });

  test.each(["list", "' '.join"])("gives a note on %s of a set", (format) => {
    const body = words("len(line), word") + reducer(`yield key, ${format}(set(sorted(values)))`);
    const notes = [expect.stringMatching(/same items in another order.*hash seed/)];
    expect(tried(mrjob(body), BASKETS)).toMatchObject({ kinds: [], notes });
  });
});

describe("a stored run of revision 0", () => {
  /** These runs were saved with the Python of release 1.2. Never record them again. */
  const runs = JSON.parse(readFileSync(new URL("stored-runs-1.2.json", import.meta.url), "utf8"));

  test("keeps its shared random numbers", () => {
    const run = replayed(runs.random);
    expect([run.fingerprint(), run.frame().mismatch]).toEqual([JSON.parse(runs.random).fingerprint, null]);
  });

  const outputOf = (run: Playground) => run.jobOutput()?.files[0]?.text ?? assert.fail("no output");
  const messagesOf = (text: string) => {
    const run = Playground.fromScript(story(text, true).script, [], true);
    while (!run.runUntil(60_000_000, 1_000).done);
    return run;
  };

  test("has the numbers of a story with `revision 0`", () => {
    const { code } = JSON.parse(runs.random).acts[0].act.job.app.module;
    const head = "title Random\nservers 0\nclients 0\nworkers 4\n";
    const body = `text a.txt: a\ntext b.txt: b\nsubmit program into 1 ---\n${code}---\nuntil the job is done\n`;
    const earlier = outputOf(replayed(runs.random));
    expect(outputOf(messagesOf(`${head}revision 0\n${body}`))).toBe(earlier);
    expect(outputOf(messagesOf(head + body))).not.toBe(earlier);
  });

  test("keeps its numbers as a story", () => {
    const run = replayed(runs.random);
    expect(outputOf(messagesOf(writeStory(runs.random, "Random", true)))).toBe(outputOf(run));
  });

  test("that prints addresses opens whole, and says that its replay differs", () => {
    const run = replayed(runs.addresses);
    expect(run.frame().mismatch).toContain("differs");
    expect(run.jobOutput()?.files[0]?.text).toMatch(/^a \d+ \d+\nb \d+ \d+\n$/);
  });
});
