// The lineage of a key equals what plain JavaScript computes from the inputs, in jobs under faults.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { Lab, script, seededRandom, TEXTS } from "./support.mjs";

/** Two files in three splits each. The first line of a file is left out, like the header of a table. */
const INPUTS = ["LICENSE-APACHE", "tests/stored/86b51139/language.json"].flatMap((name) => {
  const lines = readFileSync(new URL(`../../${name}`, import.meta.url), "utf8").split("\n");
  return [2, 52, 102].map((firstLine) => ({
    name,
    firstLine,
    text: `${lines.slice(firstLine - 1, firstLine + 49).join("\n")}\n`,
  }));
});

const REDUCES = 3;

const ihash = (key) =>
  Buffer.from(key).reduce((hash, byte) => Math.imul(hash ^ byte, 0x01000193), 0x811c9dc5) & 0x7fffffff;
const words = (text) => text.match(/\p{L}+/gu) ?? [];
const sum = (_, values) => values.reduce((total, value) => total + value, 0);
const distinct = (values) => [...new Set(values)].sort();

/**
 * A user's program with spaces and quotes in its keys, lists and number-like texts as values, and a `partition` of its
 * own.
 */
const OWN = `
const map = (place, text, emit) => {
  for (const line of text.split("\\n")) {
    const parts = line.trim().split(/\\s+/);
    for (let i = 1; i < parts.length; i++) emit(parts[i - 1] + " " + parts[i], i % 2 ? [place, i] : String(i));
  }
};
function reduce(key, values) { return values.length + " times"; }
function partition(key, n) { return key.length % n; }`;
const COUNT = `
function map(place, text, emit) { for (const word of text.toLowerCase().match(/[a-z]+/g) ?? []) emit(word, 1); }
function reduce(word, counts) { return counts.reduce((a, b) => a + b); }
const combine = reduce;`;
const evaluated = (code) =>
  new Function(`${code}; return { map, reduce, combine: typeof combine === "undefined" ? null : combine,
    partition: typeof partition === "undefined" ? null : partition };`)();

const WORD_COUNT = { map: (_, text, emit) => words(text).map((word) => emit(word, 1)), reduce: sum, combine: sum };
const INDEX = {
  map: (place, text, emit) => distinct(words(text)).map((word) => emit(word, place)),
  reduce: (_, places) => `${distinct(places).length} ${distinct(places)}`,
};
const SORT = {
  map: (_, text, emit) => text && emit(text, 1),
  reduce: sum,
  partition: (key, n) => Math.floor((Math.min(127, Buffer.from(key)[0]) * n) / 128),
};

const REPLICATED = { servers: 3, coordinator: "replicated" };
const CASES = [
  ["word count", { app: "word-count", records: "lines", combine: true }, WORD_COUNT, { intermediate: "local" }],
  ["an index of whole splits", { app: "inverted-index" }, INDEX, REPLICATED],
  ["a sort", { app: "sort", records: "lines" }, SORT, { backupAfter: 200_000 }],
  ["a user's program", { app: script(OWN), records: "lines" }, evaluated(OWN), { intermediate: "local" }],
  ["a user's combiner over whole splits", { app: script(COUNT), combine: true }, evaluated(COUNT), REPLICATED],
  [
    "a job as in the paper",
    { app: script(OWN), records: "lines" },
    evaluated(OWN),
    { ...REPLICATED, mapReduce: "paper" },
  ],
];

const shown = (value) => (typeof value === "string" ? value : JSON.stringify(value));
const isNumberText = (value) => typeof value === "string" && /^\d+$/.test(value);
const quoted = (value) => (isNumberText(value) ? `"${value}"` : shown(value));
/** A lineage has such a field only if one of the values needs quotes. */
const quotedField = (name, values) => (values.some(isNumberText) ? { [name]: values.map(quoted) } : {});

/** Returns, for each key, the maps that emit it with their values and lines. */
function expectedKeys(job, { map }) {
  const pairsOf = (place, text) => {
    const pairs = [];
    map(place, text, (key, value) => pairs.push([key, value]));
    return pairs;
  };
  const keys = new Map();
  for (const [number, { name, firstLine, text }] of INPUTS.entries()) {
    const ofKey = (key) => {
      if (!keys.has(key)) keys.set(key, []);
      if (keys.get(key).at(-1)?.map !== number) keys.get(key).push({ map: number, file: name, values: [], lines: [] });
      return keys.get(key).at(-1);
    };
    if (job.records !== "lines") for (const [key, value] of pairsOf(name, text)) ofKey(key).values.push(value);
    for (const [index, line] of text.split("\n").slice(0, -1).entries()) {
      for (const [key, value] of pairsOf(`${name}:${firstLine + index}`, line)) {
        const { values, lines } = ofKey(key);
        if (job.records === "lines") values.push(value);
        if (lines.at(-1)?.line !== firstLine + index) lines.push({ line: firstLine + index, text: line, pairs: 0 });
        lines.at(-1).pairs++;
      }
    }
  }
  return keys;
}

/**
 * Runs a job to its end while messages are lost, workers crash and lose their disks, and a replicated coordinator is
 * replaced.
 */
function runUnderFaults(job, config, draw) {
  const lab = new Lab({ ...job, inputs: INPUTS, reduceTasks: REDUCES }, { loss: 30, duplication: 50, ...config });
  const crash = (node, wipes) => {
    lab.run.act({ do: "crash", node });
    lab.pass(draw(300_000));
    if (wipes) lab.run.act({ do: "wipe", node });
    lab.run.act({ do: "restart", node });
  };
  for (const phase of ["map", "reduce"]) {
    const isBusy = ({ task, stage }) => task?.phase === phase && stage !== "reporting";
    const { workers, coordinators, store } = lab.until((flow) => flow.workers.some(isBusy));
    crash(workers.find(isBusy).id, true);
    if (phase === "map") crash(store.id, false);
    else if (coordinators.length > 1) lab.run.act({ do: "crash", node: coordinators[0].id });
  }
  return lab;
}

for (const [title, job, program, config] of CASES) {
  test(`200 keys of ${title} have the lineage that follows from the inputs`, () => {
    const draw = seededRandom(title.length);
    const lab = runUnderFaults(job, config, draw);
    const flow = lab.finish();
    assert.equal(flow.job.equal, true);
    assert.ok([...flow.maps, ...flow.reduces].some(({ attempts }) => attempts.length > 1));
    const attempts = lab.run.attempts();
    const outputs = lab.run.jobOutput().files.map(({ text }) => text.split("\n"));
    const assertCounted = (counted, phase, number) => {
      const isIt = (one) => one.phase === phase && one.number === number && one.attempt === counted.attempt;
      assert.deepEqual([attempts.find(isIt).worker, attempts.find(isIt).end], [counted.worker, "committed"]);
    };
    const keys = [...expectedKeys(job, program)];
    assert.ok(keys.length >= 200);

    for (let i = 0; i < 200; i++) {
      const [[key, maps]] = keys.splice(draw(keys.length), 1);
      const lineage = lab.lineage(key);
      const written = ({ values }) => (job.combine ? [program.combine(key, values)] : values);
      assert.deepEqual(
        lineage.maps.map(({ counted, lines, ...rest }) => ({
          ...rest,
          lines: lines.map(({ ranges, ...line }) => line),
        })),
        maps.map((one) => ({
          map: one.map,
          file: one.file,
          lines: one.lines.slice(0, 20),
          lineCount: one.lines.length,
          emitted: one.values.slice(0, 50).map(shown),
          emittedCount: one.values.length,
          written: written(one).slice(0, 50).map(shown),
          writtenCount: written(one).length,
          ...quotedField("quotedEmitted", one.values.slice(0, 50)),
          ...quotedField("quotedWritten", written(one).slice(0, 50)),
          outputs: [],
        })),
        key,
      );
      assert.equal(lineage.linesBy, job.records === "lines" ? "record" : "line-alone");
      assert.equal(lineage.emitted, maps.flatMap(({ values }) => values).length);
      for (const { map, counted, lines } of lineage.maps) {
        assertCounted(counted, "map", map);
        const marked = lines.flatMap(({ text, ranges }) => ranges.map((range) => text.slice(...range).toLowerCase()));
        assert.deepEqual(distinct([...marked, key.toLowerCase()]), [key.toLowerCase()]);
      }

      const reduce = program.partition?.(key, REDUCES) ?? ihash(key) % REDUCES;
      const group = maps.flatMap(written);
      const { counted, output, outputs: records, outputCount, ...rest } = lineage.reduce;
      assert.deepEqual([records.length, outputCount], [1, 1]);
      assert.equal(lineage.partition.reduce, reduce);
      assert.equal(lineage.partition.hash, program.partition ? null : ihash(key));
      assert.deepEqual(rest, {
        reduce,
        stage: "written",
        values: group.slice(0, 200).map(shown),
        count: group.length,
        ...quotedField("quotedValues", group.slice(0, 200)),
      });
      assert.equal(output.value, String(program.reduce(key, group)));
      assert.equal(outputs[reduce][output.line - 1], `${key} ${output.value}`);
      assertCounted(counted, "reduce", reduce);
    }
  });
}

test("a lineage says only what has happened, also after a step back", () => {
  const lab = new Lab({ app: "word-count", inputs: TEXTS }, { workers: 1 });
  const seen = [];
  const state = ({ mapsPending, emitted, reduce }) => `${mapsPending} ${emitted} ${reduce.stage} ${reduce.count}`;
  lab.until(({ job }) => seen.push(state(lab.lineage("whale"))) && job.phase === "done", 200);
  assert.deepEqual(
    [...new Set(seen)],
    [
      ...["3 0 waiting 0", "2 1 waiting 0", "1 2 waiting 0", "0 3 waiting 0"],
      ...["0 3 shuffling 0", "0 3 shuffling 1", "0 3 shuffling 2", "0 3 grouped 3", "0 3 written 3"],
    ],
  );
  lab.run.seek(1_010_000, undefined, 1_000);
  assert.equal(state(lab.lineage("whale")), "3 0 waiting 0");
});

test("a key that does not occur gets similar ones", () => {
  const lab = new Lab({ app: "word-count", inputs: TEXTS });
  lab.finish();
  const near = (key) => lab.lineage(key).near;
  assert.deepEqual([near("Whale"), near("whael"), near("sl"), near("octopus")], [["whale"], ["whale"], ["sleeps"], []]);
  assert.equal(lab.lineage("Whale").found, false);
});

test("lines that give a key only together are found by a text search, which the lineage says", () => {
  const code = `function map(name, text, emit) { emit(text.split("\\n")[1].split(" ")[1], 1); } function reduce() { return 1; }`;
  const lab = new Lab({ app: script(code), inputs: TEXTS });
  lab.finish();
  const { linesBy, maps } = lab.lineage("ship");
  assert.equal(linesBy, "text-search");
  assert.deepEqual(maps[0].lines, [{ line: 2, text: "the ship waits", ranges: [[4, 8]], pairs: 0 }]);
});
