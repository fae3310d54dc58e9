// Starts Python and the engine for the test file that imports this one, and has short forms of calls and jobs.

import { createHash } from "node:crypto";
import { existsSync, mkdirSync, readdirSync, readFileSync, renameSync, writeFileSync } from "node:fs";
import { createRequire } from "node:module";
import { join } from "node:path";
import initEngine, { type JobInput, Playground, setInterpreter } from "@splitbrain/shared/internal/extras.js";
import { exampleNamed } from "@splitbrain/shared/jobs/programs.js";
import { joinScripts } from "@splitbrain/shared/jobs/scripts.js";
import initScript, { run as javaScript } from "splitbrain/script";
import { beforeAll, vi } from "vitest";
import { withBytecode } from "../src/bytecode/archive.js";
import { type Python, startPython, withPython } from "../src/interpreter.js";

vi.setConfig({ testTimeout: 120_000, hookTimeout: 120_000 });

const SOURCES = join(import.meta.dirname, "../src");
const CACHE = join(import.meta.dirname, "../../../../target/python-archives");

/** Returns the result of `withBytecode`. That takes seconds, so the test files share it until a source changes. */
async function cachedArchive(wasm: Uint8Array<ArrayBuffer>, stdlib: Uint8Array): Promise<Uint8Array> {
  const hash = createHash("sha256").update(wasm).update(stdlib);
  const names = readdirSync(SOURCES, { recursive: true, encoding: "utf8" }).filter((name) => /\.(py|ts)$/.test(name));
  for (const name of names.sort()) hash.update(name).update(readFileSync(join(SOURCES, name)));

  const file = join(CACHE, `${hash.digest("hex")}.zip`);
  if (!existsSync(file)) {
    // Another test file may be reading it, so it appears whole.
    const unfinished = `${file}.${process.pid}`;
    mkdirSync(CACHE, { recursive: true });
    writeFileSync(unfinished, await withBytecode(wasm, stdlib));
    renameSync(unfinished, file);
  }
  return new Uint8Array(readFileSync(file));
}

export let archive: Uint8Array;
export let python: Python;
beforeAll(async () => {
  const read = (name: string) => readFileSync(createRequire(import.meta.url).resolve(`pyodide/${name}`));
  const wasm = read("pyodide.asm.wasm");
  archive = await cachedArchive(wasm, read("python_stdlib.zip"));
  python = await startPython(wasm, archive);
  await Promise.all([initEngine(), initScript()]);
  setInterpreter(withPython(javaScript, python));
});

export const scripts = (files: Record<string, string>) =>
  joinScripts(Object.entries(files).map(([name, text]) => ({ name, text: `import sys\n${text}` })));
export const call = (code: string, call: unknown, more = {}) =>
  JSON.parse(python.run(JSON.stringify({ module: { code, language: "python", ...more }, call, console: true })));
export const mapOf = (lines: string[], skipping = false) => ({
  map: { records: lines.map((line, i) => [`in.txt:${i + 1}`, line]), skipping },
});
export const map = (text: string, lines = ["a"], skipping = false) =>
  call(`import sys\n${text}`, mapOf(lines, skipping));
export const reduce = (code: string, groups: Record<string, string[]>) =>
  call(code, { reduce: { groups: Object.entries(groups) } });
export const codeOf = (name: string) => exampleNamed(name)?.code ?? "";
export const COPY = "for line in sys.stdin: print(line, end='')";

export const jobOf = (code: string, texts: string[], more: Partial<JobInput> = {}): JobInput => ({
  app: { module: { code } },
  records: "lines",
  reduceTasks: 1,
  inputs: texts.map((text, i) => ({ name: `${i}.txt`, text })),
  ...more,
});

export function finished(job: JobInput) {
  const run = Playground.open({ servers: 0, clients: 0, workers: 3, seed: 1 });
  run.submit(job);
  while (!run.runUntil(60_000_000, 1_000).done);
  const output = run.jobOutput();
  return { run, equal: output?.equal, text: output?.files.map(({ text }) => text).join("") };
}
