// The trial of what a cluster may do differently. It is tested here because it is the same for both interpreters.

import { type JobInput, JobReader, needsWholeFiles, Playground } from "@splitbrain/shared/internal/extras.js";
import { suggestMistake } from "@splitbrain/shared/jobs/findings.js";
import { EXAMPLES } from "@splitbrain/shared/jobs/programs.js";
import { madeUpFiles, SHORT_TEXTS } from "@splitbrain/shared/jobs/samples.js";
import { inputFile, inputsOf } from "@splitbrain/shared/jobs/splits.js";
import { assert, describe, expect, test } from "vitest";
import { AVERAGES, INDEXES, RANKINGS, randomSales } from "./correct-programs.js";
import { DEPENDENCES, FORMS, generate } from "./generated-programs.js";
import { COPY, finished, jobOf, scripts } from "./support.js";

function trialOf(code: string, texts: string[], more: Partial<JobInput> = {}) {
  const { run, equal } = finished(jobOf(code, texts, more));
  const trial = new JobReader().trial(run)?.trial;
  assert(trial, run.frame().job?.failure?.message);
  run.free();
  return { ...trial, equal };
}

/** Returns each finding as its kind, its key and its two results. */
const found = (...job: Parameters<typeof trialOf>) =>
  trialOf(...job).findings.map(({ kind, key, results }) => [
    kind,
    key,
    ...results.map(({ lines, failure }) => failure ?? lines.join("|")),
  ]);

const withSettings = (code: string, settings: Record<string, string>): Partial<JobInput> => ({
  app: { module: { code, settings: Object.entries(settings).map(([name, value]) => ({ name, value })) } },
});
const mrjob = (body: string) => `from mrjob.job import MRJob\nclass Job(MRJob):\n${body}\nJob.run()\n`;
const linesOf = (count: number, line: (i: number) => string) =>
  Array.from({ length: count }, (_, i) => `${line(i)}\n`).join("");

const SALES = "bakery,4\nkiosk,2\nwharf,7\nbakery,10\nwharf,1\nkiosk,30\nmill,5\n";
const MAP = `const sum = (xs) => xs.reduce((a, b) => a + b);
function map(_, line, emit) { emit(line.split(",")[0], sum([Number(line.split(",")[1])])); }\n`;
const mapper = (separator: string) => `for line in sys.stdin: print(*line.strip().split(","), sep="${separator}")`;
const streaming = (reducer: string, separator = "\\t") =>
  scripts({ "mapper.py": mapper(separator), "reducer.py": reducer });
const totals = (end: string) => `current, total = None, 0
for line in sys.stdin:
  shop, amount = line.replace(",", " ").split()
  if not amount.isdigit(): continue
  if shop != current:
    if current: print(current, total, sep="\\t")
    current, total = shop, 0
  total += int(amount)
${end}`;
const PRINT = 'print(current, total, sep="\\t")';

describe("the order of values", () => {
  const ships = ["Gull,A,Ada\nTern,A,Bo\nGull,B,Oslo\nTern,B,Riga\nGull,B,Cork\n"];
  const join = streaming(`owners = {}
for line in sys.stdin:
  ship, tag, text = line.split()
  if tag == "A": owners[ship] = text
  else: print(text, owners.get(ship, "unknown"), sep="\\t")`);

  test("a Streaming join that relies on the pipe's sort is found, and a secondary sort fixes it", () => {
    expect(found(join, ships)).toEqual([["value-order", "Gull", "Cork\tAda|Oslo\tAda", "Oslo\tunknown|Cork\tunknown"]]);

    const sorted = { "stream.num.map.output.key.fields": "2" };
    const partitioned = {
      ...sorted,
      "mapred.partitioner.class": "org.apache.hadoop.mapred.lib.KeyFieldBasedPartitioner",
      "mapreduce.partition.keypartitioner.options": "-k1,1",
    };
    expect(found(join, ships, withSettings(join, sorted)).map(([kind]) => kind)).toEqual(["reduce-tasks"]);
    const inThree = { "mapreduce.job.reduces": "3" };
    expect(found(join, ships, withSettings(join, { ...sorted, ...inThree }))).toHaveLength(1);
    expect(found(join, ships, withSettings(join, { ...partitioned, ...inThree }))).toEqual([]);
    expect(found(join, ships, withSettings(join, partitioned))).toEqual([]);
  });

  test("an mrjob join of two files is found, and SORT_VALUES fixes it", () => {
    const body = ` def mapper(self, _, line): yield line.split(",")[1], line.split(",")[::2]
 def reducer(self, ship, rows):
  owner = None
  for kind, text in rows:
   if kind == "owner": owner = text
   else: yield text, owner`;
    const files = ["trip,Gull,Oslo\ntrip,Tern,Riga\n", "owner,Gull,Ada\nowner,Tern,Bo\n"];
    expect(found(mrjob(body), files)).toEqual([["value-order", '"Gull"', '"Oslo"\tnull', '"Oslo"\t"Ada"']]);
    expect(found(mrjob(` SORT_VALUES = True\n${body}`), files)).toEqual([]);
  });

  test("the key is the one whose values matter, also if the reducer prints at its end or fails", () => {
    const lastOfKiosk = streaming("print('last', dict(map(str.split, sys.stdin)).get('kiosk'))");
    expect(found(lastOfKiosk, [SALES])[0]).toEqual(["value-order", "kiosk", "last 30", "last 2"]);

    const throwing = `${MAP}function reduce(key, xs) { if (xs[0] === 30) throw Error("late"); return 1; }`;
    expect(found(throwing, [SALES])).toEqual([["value-order", "kiosk", "kiosk 1", expect.stringContaining("late")]]);
  });

  test("a large job is tried on a sample, which has the one group that joins its files", () => {
    const files = [linesOf(20_000, (i) => `k${i},1`), "k9876,2\n"];
    const { findings, varied, coverage } = trialOf(`${MAP}const reduce = (key, xs) => xs[0];`, files);
    expect(findings).toMatchObject([{ key: "k9876", results: [{ values: ["1", "2"] }, { values: ["2", "1"] }] }]);
    expect(coverage.pairs).toBeLessThan(coverage.allPairs / 2);
    expect(varied).toMatch(/^Varied the order of values, .* on a sample of \d+ %\.$/);
  });

  test("the sample has a large group if only that has different values", () => {
    const files = [`a,1\na,1\nb,1\nb,1\n${linesOf(55_000, (i) => `hot,${i}`)}`];
    expect(found(`${MAP}const reduce = (key, xs) => xs[0];`, files)).toEqual([
      ["value-order", "hot", "hot 0", "hot 54999"],
    ]);
  });

  test("the verdict names only what the input lets it vary", () => {
    expect(trialOf(MAP, ["a,1\n", "b,2\n"]).varied).toBe("Varied the number of reduce tasks, on all of the data.");
  });

  test.each([
    [20, true],
    [60, false],
  ])("a difference that a step removes after %i rounds raises no alarm", (rounds, conclusive) => {
    const code = `${MAP}export const steps = [
      { map, reduce: (key, xs) => xs },
      { map: (_, line, emit) => emit(...line.split("\\t")), rounds: ${rounds} },
      { map: (_, line, emit) => emit(line[0], line.length) }];`;
    expect(trialOf(code, [SALES])).toMatchObject({ findings: [], conclusive });
  });

  test("rounding is only a note", () => {
    const { findings, notes } = trialOf(`${MAP}const reduce = (key, xs) => sum(xs);`, ["a,0.1\na,0.2\na,0.3\n"]);
    expect([findings, notes]).toEqual([[], [expect.stringMatching(/rounding.*0\.6000000000000001/)]]);
  });

  test("the same items in another order are a note, unless they may be columns", () => {
    const listing = `${MAP}const reduce = (key, xs) => xs;`;
    const joining = `${MAP}const reduce = (key, xs) => xs.join();`;
    for (const code of [listing, joining]) {
      expect(trialOf(code, [SALES])).toMatchObject({
        findings: [],
        notes: [expect.stringContaining("the same items in another order")],
      });
      expect(trialOf(code, ["a,1\nb,2\n", "a,30\nb,40\n"]).findings).toMatchObject([{ kind: "value-order" }]);
    }
  });

  test("a join with an unmatched key looks like an index, so the note names the risk", () => {
    const { notes } = trialOf(`${MAP}const reduce = (key, xs) => xs.join();`, ["a,1\nb,2\n", "a,30\nb,40\nc,5\n"]);
    expect(notes).toEqual([expect.stringMatching(/a mistake if .* columns of a join/)]);
  });

  test("a tie is shown in the real order of the lines, also far down a ranking", () => {
    const top = (places: number) => `const map = (_, line, emit) => emit("top", line.split(","));
      function* reduce(_, rows) { yield* rows.sort((a, b) => b[1] - a[1]).slice(0, ${places}); }`;
    const scores = "gull,9\ntern,7\nskua,7\nauk,2\n";
    expect(found(top(2), [scores])).toEqual([["value-order", "top", "gull\t9|tern\t7", "gull\t9|skua\t7"]]);

    const [finding] = found(top(8), [scores + linesOf(6, (i) => `k,${10 + i}`)]);
    expect(finding?.at(-1)).toBe("…|k\t12|k\t11|k\t10|gull\t9|skua\t7");
  });

  test("a difference counts only if it reaches the last step's output", () => {
    const chain = (result: string) => `${MAP}export const steps = [
      { name: "lists", map, reduce: (key, xs) => xs },
      { map(_, line, emit) { const xs = JSON.parse(line.split("\\t")[1]); emit(line[0], ${result}); } }];`;
    expect(found(chain("sum(xs)"), [SALES])).toEqual([]);
    expect(trialOf(chain("xs[0]"), [SALES]).findings).toMatchObject([{ kind: "value-order", step: "lists" }]);
  });
});

describe("splits", () => {
  const units = `shop,units\n${linesOf(8, (i) => `pier,${2 ** i}`)}`;
  const skipping = (isFirst: string, result: string) =>
    mrjob(` def mapper_init(self): self.skips = ${isFirst}
 def mapper(self, _, line):
  if not self.skips: yield "units", int(line.split(",")[1])
  self.skips = False
 def reducer(self, key, units): yield key, ${result}(units)`);

  test("skipping each task's first line is found, also where the output is the same by luck", () => {
    expect(found(skipping("True", "sum"), [units])).toEqual([["split", '"units"', '"units"\t255', '"units"\t247']]);
    expect(found(skipping("True", "max"), [units])).toEqual([["split", '"units"', '"units"\t8', ""]]);
    expect(found(skipping("__import__('os').getenv('mapreduce_map_input_start') == '0'", "sum"), [units])).toEqual([]);
  });

  test("line numbers start again in each split", () => {
    const counting = (isData: string) => `function map(key, line, emit) { if (${isData}) emit("rows", 1); }
      const reduce = (key, ones) => ones.length;`;
    expect(found(counting('!key.endsWith(":1")'), [units])).toEqual([["split", "rows", "rows 8", "rows 7"]]);
    expect(found(counting('key.split(":")[1] > 2'), [units])).toEqual([["split", "rows", "rows 7", "rows 5"]]);
    expect(found(counting('key.startsWith("0.txt:")'), [units])).toEqual([]);

    const index = "const map = (key, line, emit) => emit(line[0], key), reduce = (key, places) => places.sort();";
    expect(trialOf(index, [units])).toMatchObject({ findings: [], notes: [expect.stringContaining("line numbers")] });
  });

  test.each([
    ['key.endsWith(":1") ? 0 : 1', units, ["split"]],
    ['key.endsWith(":1") ? 0 : 1', "shop\npier\n", ["split"]],
    ['[key, key.endsWith(":1")]', units, ["split"]],
    ['[line, Number(key.split(":")[1])]', units, []],
  ])("only the line number itself may change in the value %s", (value, text, kinds) => {
    const code = `const map = (key, line, emit) => emit("rows", ${value}), reduce = (key, xs) => xs.sort();`;
    expect(found(code, [text]).map(([kind]) => kind)).toEqual(kinds);
  });

  test("a record of two lines is found, also in a job without reduce tasks", () => {
    const code = "import sys\nfor pair in zip(*[map(str.strip, sys.stdin)] * 2): print(*pair, sep='\\t')";
    expect(found(code, ["a\n1\nb\n2\n"], { reduceTasks: 0 })).toEqual([["split", "b", "b\t2", ""]]);
  });

  test("a mapper may add up its own pairs, and gets a note on the pipe", () => {
    const code = scripts({
      "mapper.py": "print('all', len(sys.stdin.read()), sep='\\t')",
      "reducer.py": totals(PRINT),
    });
    const { findings, notes } = trialOf(code, [SALES, "a\n"]);
    expect([findings, notes]).toEqual([[], [expect.stringContaining("cat *")]]);
  });

  test("the rounding of a mapper's own sums is only a note", () => {
    const code = scripts({
      "mapper.py": "print('all', round(sum(map(float, sys.stdin)), 1), sep='\\t')",
      "reducer.py": "print('all', round(sum(float(line[4:]) for line in sys.stdin), 1), sep='\\t')",
    });
    expect(trialOf(code, ["0.14\n0.24\n"])).toMatchObject({
      findings: [],
      notes: [expect.stringContaining("rounding")],
    });
  });

  test("a mapper that cannot run on a sample gives no verdict", () => {
    const code = "import sys, json\nprint(len(json.load(sys.stdin)))";
    const trial = trialOf(code, [JSON.stringify(Array(30_000).fill("word"), null, 1)]);
    expect(trial).toMatchObject({ conclusive: false, varied: expect.stringContaining("Could not vary the splits") });
  });

  test.each([
    [COPY, false],
    [`next(sys.stdin)\n${COPY}`, true],
    ["for line in sys.stdin:\n if line.startswith('120 '): break\nprint(sys.stdin.read(), end='')", true],
  ])("%j needs whole files: %s", (text, isNeeded) => {
    for (const lines of [450, 2_000]) {
      const file = inputFile(
        "a.txt",
        linesOf(lines, (i) => `${i} ${"x".repeat(500)}`),
      );
      const inputs = inputsOf([file], { records: "lines", splitBytes: file.bytes / 3 });
      const app = { module: { code: `import sys\n${text}`, language: "python" as const } };
      expect(needsWholeFiles(jobOf("", [], { app, inputs }))).toBe(isNeeded);
    }
  });
});

describe("classic mistakes", () => {
  test("a last key without output is named, also before a header that sorts last", () => {
    const lost = [["last-key", "wharf", "", "wharf\t8"]];
    expect(found(streaming(totals("")), [SALES])).toEqual(lost);
    expect(found(streaming(totals(`if current == shop: ${PRINT}`)), [`zone,amount\n${SALES}`])).toEqual(lost);
  });

  test("a last key without output is found if the reducer rewrites its keys", () => {
    const shouting = totals("").replace("print(current,", "print(current.upper(),");
    expect(found(streaming(shouting), [SALES])).toEqual([["last-key", "kiosk", "", "KIOSK\t32"]]);
  });

  test("a grand total has no key, and one line from each reduce task", () => {
    const [finding] = found(streaming("print(len(list(sys.stdin)))", " "), [SALES]);
    expect(finding).toEqual(["reduce-tasks", null, "7", expect.stringMatching(/^\d(\|\d)+$/)]);
  });

  test("a last key that is filtered out is no mistake", () => {
    const filtering = totals(`if total > 10: ${PRINT}`).replace("if current:", "if total > 10:");
    expect(found(streaming(filtering), [SALES])).toEqual([]);
  });

  test.each([
    [" ", 3],
    [",", 1],
  ])("%j in place of a tab is named, with %i reduce tasks", (separator, reduceTasks) => {
    const [finding, ...others] = found(streaming(totals(PRINT), separator), [SALES], { reduceTasks });
    expect([finding?.slice(0, 3), others]).toEqual([["no-tab", "bakery", "bakery\t14"], []]);
  });

  test("a reducer that keeps the tab that Hadoop adds to a bare key is found", () => {
    const lengths = (stripped: string) =>
      streaming(`for line in sys.stdin: print(line[0], len(${stripped}), sep="\\t")`);
    expect(found(lengths("line[:-1]"), ["ash\nbirch\n"])).toEqual([["no-tab", "a", "a\t3", "a\t4"]]);
    expect(found(lengths("line.strip()"), ["ash\nbirch\n"])).toEqual([]);
    expect(found(streaming(COPY), ["ash\nbirch\n"])).toEqual([]);
  });

  test("a result has the key's lines that both share, and a long line is cut where they differ", () => {
    const once = "import sys\nprint('table', 1, sep='\\t')";
    expect(found(once, [SALES])).toEqual([["split", "table", "table\t1", "table\t1|table\t1"]]);

    const [long] = found(`${MAP}const reduce = (key, xs) => "x".repeat(500) + xs;`, [SALES]);
    expect(long?.slice(2)).toEqual([expect.stringMatching(/^…x+4,10$/), expect.stringMatching(/^…x+10,4$/)]);
  });

  test("a total under a special key depends on the reduce tasks, unless the job asks for one", () => {
    const code = `${MAP}let all; function reduce(key, xs) { if (key === "*") all = xs; else return sum(xs) / all[0]; }`;
    const files = [`*,59\n${SALES}`];
    expect(found(code, files)).toEqual([
      ["reduce-tasks", expect.any(String), expect.any(String), expect.stringContaining("undefined")],
    ]);
    expect(found(code, files, withSettings(code, { "mapreduce.job.reduces": "1" }))).toEqual([]);
  });

  test("a combiner that counts its values is wrong on its own output", () => {
    const words = ["ebb,1\n".repeat(5)];
    const javaScript = `${MAP}const combine = (key, ones) => ones.length; const reduce = (key, xs) => sum(xs);`;
    const python = mrjob(` def mapper(self, _, line): yield line[:3], 1
 def combiner(self, key, ones): yield key, len(list(ones))
 def reducer(self, key, xs): yield key, sum(xs)`);
    expect(found(javaScript, words, { combine: true })).toEqual([["combiner", "ebb", "ebb 5", "ebb 2"]]);
    expect(found(javaScript, ["ebb,1\nebb,1\n"])).toEqual([["combiner", "ebb", "ebb 2", "ebb 1"]]);
    expect(found(python, words, { combine: true })).toEqual([["combiner", '"ebb"', '"ebb"\t5', '"ebb"\t2']]);
  });

  test("a reducer that needs its combiner is found", () => {
    const code = `${MAP}const combine = (key, xs) => xs.flat(); const reduce = (key, lists) => sum(lists.map(sum));`;
    expect(found(code, [SALES], { combine: true })).toEqual([
      ["combiner", "bakery", expect.stringContaining("function"), "bakery 14"],
    ]);
  });

  test("print in an mrjob class is a finding", () => {
    const { findings } = trialOf(mrjob(" def mapper(self, _, line):\n  print(line)\n  yield line, 1"), [SALES]);
    expect(findings).toMatchObject([{ kind: "warning", text: expect.stringContaining("sys.stderr") }]);
  });

  test("reading a key's values twice gets a note, and so does an empty output", () => {
    const notesOf = (first: string) =>
      trialOf(mrjob(` def reducer(self, _, lines):\n  ${first}\n  for line in lines: yield line, 1`), [SALES]).notes;
    expect(notesOf("max(lines)")).toEqual([
      expect.stringContaining("twice"),
      expect.stringContaining("writes nothing"),
    ]);
    expect(notesOf("next(lines)")).toEqual([]);
  });

  test("a sort gets a note if it holds only within each file, or orders numbers as text", () => {
    expect(trialOf(MAP, [SALES], { reduceTasks: 3 }).notes).toEqual([expect.stringContaining("only within each file")]);
    expect(trialOf(MAP, [SALES]).notes).toEqual([]);
    expect(trialOf(streaming(COPY), ["2,b\n10,a\n"]).notes).toEqual([expect.stringContaining("10 comes before 2")]);
  });
});

test.each([
  ["a mean in cents", ["kiosk,7.93\nkiosk,3.24\n", "kiosk,8.79\nkiosk,5.7\n"]],
  ["a mean in mrjob", ["kiosk,7.93\nkiosk,3.24\n", "kiosk,8.79\nkiosk,5.7\n"]],
  ["a mean in cents", ["tea,6.09\ntea,19.96\n", "tea,18.47\ntea,13.30\n"]],
] as const)("%s whose combiner tips the last digit equals the sequential run, with one note", (name, texts) => {
  const notes = [expect.stringMatching(/up to rounding.* the key [“"]\w+[”"] gives/)];
  expect(trialOf(AVERAGES[name], [...texts], { combine: true })).toMatchObject({ equal: true, findings: [], notes });
});

test.each([
  "const combine = (key, xs) => sum(xs) / xs.length, reduce = (key, xs) => combine(key, xs).toFixed(2);",
  "const combine = (key, xs) => Math.round(sum(xs)), reduce = combine;",
])("a wrong combiner does not pass for rounding: %s", (code) => {
  const trial = trialOf(MAP + code, randomSales(0), { combine: true });
  expect(trial).toMatchObject({ equal: false, findings: [{ kind: "combiner" }] });
});

test.each([
  [2, "4.4"],
  [2, "4.5"],
  [40, "4.4"],
])("a mean of means that is off by one in its last digit is wrong: %i pairs and %s", (pairs, last) => {
  const code = `${MAP}const combine = (key, xs) => sum(xs) / xs.length, reduce = (key, xs) => combine(key, xs).toFixed(1);`;
  const trial = trialOf(code, ["a,4.1\na,4.2\n".repeat(pairs), `a,${last}\n`], { combine: true });
  expect(trial).toMatchObject({ equal: false, findings: [{ kind: "combiner" }] });
});

test.each(["add(xs)", "add(xs).join()"])("a combiner that swaps a sum and a count is wrong: %s", (result) => {
  const code = `const map = (_, line, emit) => emit("a", [Number(line), 1]);
    const add = (xs) => xs.reduce(([sum, n], [more, m]) => [sum + more, n + m]);
    const combine = (key, xs) => add(xs).reverse(), reduce = (key, xs) => ${result};`;
  const trial = trialOf(code, ["0.1\n0.2\n", "0.3\n"], { combine: true });
  expect(trial).toMatchObject({ equal: false, findings: [{ kind: "combiner" }] });
  expect(trial.notes.join()).not.toContain("items");
});

test.each([" def mapper(self, _, line): yield line, 1", " def mapper(self, _, line): yield line[0], line"])(
  "an mrjob job with only a mapper is told how to get one sorted file: %s",
  (body) => {
    const code = mrjob(body);
    const texts = ["c\na\n", "b\n"];
    expect(trialOf(code, texts).notes).toEqual([expect.stringMatching(/one sorted file.*mapreduce\.job\.reduces=1/)]);

    const sorted = withSettings(code, { "mapreduce.job.reduces": "1" });
    expect(finished(jobOf(code, texts, sorted)).text).toMatch(/^"a".*\n"b".*\n"c".*\n$/);
    expect(trialOf(code, texts, sorted).notes).toEqual([]);
  },
);

test("only a finished job is told that its mapper prints nothing", () => {
  const run = Playground.open({ servers: 0, clients: 0, workers: 1 });
  run.submit(jobOf(streaming(totals(PRINT)), [SALES]));
  expect(new JobReader().notes(run)).toEqual([]);
  expect(trialOf("import sys\nsys.stdin.read()", [SALES]).notes).toEqual([expect.stringContaining("prints nothing")]);
});

test("a trial in slices gives the result of one call, and leaves the run alone", () => {
  const { run } = finished(jobOf(`${MAP}const reduce = (key, xs) => xs[0];`, [SALES]));
  const fingerprint = run.fingerprint();
  const reader = new JobReader();
  let progress = reader.trial(run, 0);
  expect(progress?.trial).toBeNull();
  while (progress && !progress.trial) progress = reader.trial(run, 0);

  expect(progress).toEqual(new JobReader().trial(run));
  expect(reader.notes(run)).toEqual([progress?.trial?.findings[0]?.text]);
  expect(run.fingerprint()).toBe(fingerprint);
});

test.each(EXAMPLES.filter(({ code, group }) => code && group !== "challenges"))(
  "the example $name raises no alarm",
  ({ code, sample, records, combine }) => {
    const files = madeUpFiles(sample) ?? SHORT_TEXTS;
    const side = files.filter(({ name }) => code?.includes(`readFile("${name}"`));
    const module = { code: code ?? "", files: Object.fromEntries(side.map(({ name, text }) => [name, text])) };
    const inputs = inputsOf(
      files.filter((file) => !side.includes(file)),
      { records },
    );
    const trial = trialOf("", [], { app: { module }, inputs, records, combine, reduceTasks: 2 });
    expect(trial).toMatchObject({ findings: [], advice: [], conclusive: true });
  },
);

describe.each(FORMS)("generated programs in the form %s", (form) => {
  const length = Number(process.env.SEEDS ?? (form === "javascript" ? 64 : 5));

  test.each(Array.from({ length }, (_, seed) => seed))(
    "seed %i gets exactly the findings of its dependences",
    (seed) => {
      // The first seeds have each dependence alone, and then none.
      const subset = seed <= DEPENDENCES.length ? 1 << seed : seed;
      const dependences = DEPENDENCES.filter((_, bit) => subset & (1 << bit));
      const { code, texts, reduceTasks } = generate(seed, form, dependences);
      const { findings, conclusive } = trialOf(code, texts, { reduceTasks });
      expect([findings.map(({ kind }) => kind), conclusive], code).toEqual([dependences, true]);
    },
  );
});

test.each(Object.entries({ ...AVERAGES, ...RANKINGS, ...INDEXES }))("%s is never called wrong", (name, code) => {
  const seeds = process.env.PROOFS ? 30 : 3;
  for (let seed = 0; seed < seeds; seed++) {
    const { equal, findings, advice } = trialOf(code, randomSales(seed), { combine: code.includes("combine") });
    expect(advice).toEqual([]);
    expect([equal, suggestMistake(findings)], `seed ${seed}: ${JSON.stringify(findings)}`).toEqual([true, false]);
    if (!(name in RANKINGS)) expect(findings, `seed ${seed}`).toEqual([]);
  }
});
