// Reads samples and other texts with the package's binding.

import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import init, { ServerLogs } from "splitbrain/extras";

await init();

export const HERE = fileURLToPath(new URL("..", import.meta.url));
export const SAMPLES = readdirSync(join(HERE, "samples"));
const LESSON = "lesson.txt";

/** Returns the texts of a sample's files by their names. A lesson is one of them. */
export function sample(name) {
  const folder = join(HERE, "samples", name);
  return Object.fromEntries(readdirSync(folder).map((file) => [file, readFileSync(join(folder, file), "utf8")]));
}

export const bug = (name) => ({ [name]: readFileSync(join(HERE, "bugs", name), "utf8") });

/** Returns the files with `change` applied to the lines of each log. */
export const withLines = (files, change) =>
  Object.fromEntries(
    Object.entries(files).map(([name, text]) => [
      name,
      name === LESSON ? text : change(text.split("\n"), name).join("\n"),
    ]),
  );

/** Reads files to their end. Returns the report, and for each part its facts and its play. */
export function read({ [LESSON]: lesson = "", ...files }) {
  const logs = new ServerLogs();
  try {
    logs.setPatterns(lesson);
    for (const [name, text] of Object.entries(files)) logs.add(name, new TextEncoder().encode(text));
    while (logs.advance(1 << 20) < 1);
    const report = logs.report();
    const parts = report.parts.map((_, index) => {
      logs.choose(index);
      return { facts: factsOf(logs), play: logs.play() };
    });
    return { report, parts };
  } finally {
    logs.free();
  }
}

/** Returns the facts of the chosen part as objects, with the names of their kinds, servers and files. */
function factsOf(logs) {
  const { servers, files } = logs.report();
  const { kinds, kind, server, term, file } = logs.facts();
  return Array.from(kind, (_, i) => ({
    kind: kinds[kind[i]],
    server: servers[server[i]],
    term: Number(term[i]),
    file: files[file[i]].name,
  }));
}

/** Returns who led which term, as `s1.log 2`: the file in which the leader says so, and the term. */
export const leaders = (facts) => [
  ...new Set(facts.filter(({ kind }) => kind === "leads").map(({ file, term }) => `${file} ${term}`)),
];

/** Returns the verdicts with this outcome. */
export const verdicts = (report, wanted) => report.verdicts.filter(({ outcome }) => outcome === wanted);

export const where = (report, { file, line }) => `${report.files[file].name}:${line}`;

/** Returns a function that draws numbers from 0 to 1, which the seed decides. */
export function seededRandom(seed) {
  let state = Math.imul(seed, 0x9e3779b1);
  return () => {
    state = (Math.imul(state, 1664525) + 1013904223) | 0;
    return (Math.imul(state ^ (state >>> 16), 0x45d9f3b) >>> 0) / 2 ** 32;
  };
}
