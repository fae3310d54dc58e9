// Generated programs and inputs, against plain evaluations that share no code with the engine.

import assert from "node:assert/strict";
import { test } from "node:test";
import { JobReader, Playground, story, writeStory } from "../../web/pkg/labs.node.js";
import { IN_PROOFS } from "../support/proofs.mjs";
import { examples, sortedLines } from "./examples.mjs";
import { Folder } from "./support.mjs";

const SEEDS = Number(process.env.SEEDS ?? (IN_PROOFS ? 6 : 3));

function randomOf(seed) {
  let state = seed;
  const below = (n) => {
    state = (Math.imul(state, 1664525) + 1013904223) >>> 0;
    return Math.floor((((state ^ (state << 13)) >>> 0) / 2 ** 32) * n);
  };
  return {
    below,
    pick: (all) => all[below(all.length)],
    list: (most, make) => Array.from({ length: 1 + below(most) }, make),
  };
}

const SCALARS = [
  null,
  true,
  false,
  0,
  2,
  10,
  -1,
  -10,
  0.5,
  -1e21,
  1e-7,
  "",
  " ",
  "a",
  "a b",
  "a!",
  '"',
  "\\",
  "10",
  "null",
  "[2]",
  "é",
  "😀",
  "\uffff",
];
const rank = (part) => (part === null ? 0 : ["boolean", "number", "string", "object"].indexOf(typeof part) + 1);

function compare(one, other) {
  if (rank(one) !== rank(other)) return rank(one) - rank(other);
  if (typeof one === "string") return Buffer.compare(Buffer.from(one), Buffer.from(other));
  if (!Array.isArray(one)) return one - other;
  return (
    one
      .slice(0, other.length)
      .map((part, i) => compare(part, other[i]))
      .find(Boolean) ?? one.length - other.length
  );
}

/**
 * Returns a step as code. Its map picks pairs from a table by a hash of the line, so any wrong byte changes the next
 * step.
 */
function stepOf({ below, pick, list }) {
  const element = () => (below(5) ? pick([...SCALARS, "\t\n"]) : list(2, () => pick(SCALARS)).slice(below(2)));
  const key = below(3) ? () => (below(9) ? list(3, element) : null) : () => String(pick(SCALARS));
  const value = () => pick([JSON.stringify(pick(SCALARS)), JSON.stringify({ a: [element()] }), "-1 / 0"]);
  const chosen = (all) => `[${all}][(hash(line) + i) % ${all.length}]`;
  const pair = `${chosen(list(20, () => JSON.stringify(key())))}, ${chosen(list(7, value))}`;
  const loop = "for (let i = 0; i < hash(line) % 4; i++)";
  const map = pick([`map(_, line, emit) { ${loop} emit(${pair}) }`, `*map(_, line) { ${loop} yield [${pair}] }`]);
  const reduce = pick([
    "",
    "reduce: (key, all) => all.map((one) => typeof one + JSON.stringify(one)).sort(),",
    "reduce(key, all) { if (all.length > 1) return all.length },",
    "reduce(key, all, emit) { for (const one of all) emit([typeof one, key], one) },",
    "*reduce(key, all) { yield [key, null]; yield [null, all.length] },",
  ]);
  return `{ ${map}, ${reduce} ${pick(["", "partition: (key, n) => hash(JSON.stringify(key)) % n,"])} rounds: ${1 + below(2)} }`;
}

function evaluate({ map, reduce }, lines) {
  const text = (part) => (typeof part === "object" ? JSON.stringify(part) : String(part));
  const [groups, output] = [new Map(), []];
  const add = (key, value) => groups.set(JSON.stringify(key), [...(groups.get(JSON.stringify(key)) ?? []), value]);
  const write = (key, value) =>
    output.push(value === null ? text(key) : key === null ? text(value) : `${text(key)}\t${text(value)}`);
  for (const line of lines) for (const pair of map("", line, add) ?? []) add(...pair);
  for (const key of [...groups.keys()].map((json) => JSON.parse(json)).sort(compare)) {
    const all = groups.get(JSON.stringify(key));
    const result = reduce ? reduce(key, all, write) : all.map((one) => [key, one]).values();
    for (const pair of result?.next ? result : result === undefined ? [] : [[key, result]]) write(...pair);
  }
  return output;
}

for (let seed = 1; seed <= SEEDS; seed++)
  test(`job and stream equal a plain evaluation of the generated program ${seed}`, () => {
    const random = randomOf(seed);
    const steps = `[${random.list(3, () => stepOf(random))}]`;
    const hash = "const hash = (text) => [...text].reduce((sum, one) => (sum * 31 + one.codePointAt(0)) % 9973, 7);";
    const files = random.list(3, (_, i) => [`in/${i}`, random.list(30, () => `${random.below(999)}\n`).join("")]);
    const folder = new Folder({ "p.js": `${hash}\nexport const steps = ${steps}`, ...Object.fromEntries(files) });
    let lines = files.flatMap(([, text]) => text.trim().split("\n"));
    for (const step of new Function(`${hash} return ${steps}`)())
      for (let i = 0; i < step.rounds; i++) lines = evaluate(step, lines);
    const out = (line) => folder.run(`splitbrain ${line}`, 0).stdout;
    const expected = lines.map((line) => `${line}\n`).join("");
    assert.equal(out("stream all p.js in"), expected);
    assert.equal(out("job p.js in --reduce-tasks 1 --out -"), expected);
    const disks = random.pick(["", "--local-disks", "--backup-tasks"]);
    assert.deepEqual(
      sortedLines(out(`job p.js in --reduce-tasks 3 --faults all --seed ${seed} ${disks} --out -`)),
      lines.sort(),
    );
  });

test("the lineage of a key over three rounds is its predecessors in the graph", () => {
  const { below, list } = randomOf(7);
  const links = Array.from({ length: 20 }, () => list(2, () => below(20)));
  // The key of a group differs from that of its record.
  const code = `export const steps = [{ rounds: 3,
    map(_, line, emit) { const [page, to] = line.split("\\t"); emit([+page], to); for (const link of to.split(",")) emit([+link], null) },
    reduce([page], all, emit) { emit(page, all.find(Boolean)) } }]`;
  const run = Playground.open({ servers: 0, clients: 0, workers: 3 });
  const text = links.map((to, page) => `${page}\t${to}\n`).join("");
  run.submit({ app: { module: { code } }, records: "lines", reduceTasks: 3, inputs: [{ name: "g", text }] });
  run.runUntil(30e6, 60_000);
  const before = (pages) => [...links.keys()].filter((page) => [page, ...links[page]].some((to) => pages.includes(to)));
  for (const page of links.keys()) {
    const { origins } = new JobReader().lineage(run, `[${page}]`, 60_000).lineage;
    const [second, first] = [before([page]), before(before([page]))];
    assert.deepEqual(
      origins.map(({ keys }) => keys),
      [second, first].map((pages) => pages.map((one) => `[${one}]`).sort()),
    );
    assert.deepEqual(
      origins[1].lines.map(([place]) => place),
      before(first).map((one) => `g:${one + 1}`),
    );
  }
});

const HEAD = "title A\nservers 0\nclients 0\nworkers 2\n";

test("a story can submit every example", () => {
  for (const { name, files } of examples) {
    const texts = files.map(
      ({ name, text }) =>
        `text ${name.split("/").at(-1)} ---\n${text.slice(0, text.indexOf("\n", 2000) + 1 || undefined)}---\n`,
    );
    story(`${HEAD}${texts.join("")}submit ${name} into 2\nuntil the output equals the sequential run within 60 s`);
  }
});

test("the run of an example is written with a line `submit` and replays, unless it reads a long sample", () => {
  for (const { name, files, runInPage } of examples) {
    const savedRun = runInPage().script();
    if (files.some(({ bundled }) => bundled)) {
      assert.throws(() => writeStory(savedRun, "A", true), /share this run as a link/);
      continue;
    }
    const text = writeStory(savedRun, "A", true);
    assert.match(text, new RegExp(`^submit ${name} `, "m"));
    assert.equal(JSON.parse(story(text).script).fingerprint, JSON.parse(savedRun).fingerprint, name);
  }
});

test("a story's own program runs only if it is allowed", () => {
  const text = `${HEAD}text a: x\nsubmit program into 1 ---\nconst map = () => count("mine", 7)\n---\nuntil the job counted 7 mine`;
  assert.throws(() => story(text), { code: "refused" });

  // The same holds for a program that only the second run has.
  const runs = "without atomic-rename\ncheckpoint\n> First.\nagain with atomic-rename\n> Second.\n";
  const inSecondRun = text.replace(HEAD, HEAD + runs);
  assert.throws(() => story(inSecondRun), { code: "refused" });
  const { stdout } = new Folder({ "story.txt": inSecondRun }).run("splitbrain story story.txt", 0);
  assert.match(stdout, /Without the rule atomic-rename:\n.*First\.\n\nWith the rule atomic-rename:\n.*Second\./);
});
