// Text from users' files stays text, and a failure of the environment is one sentence with the exit code for a usage
// error.

import assert from "node:assert/strict";
import { chmodSync, existsSync, mkdirSync } from "node:fs";
import { test } from "node:test";
import { Folder, history, NO_PROGRAM, program } from "./support.mjs";

/** Escape codes of 7 and 8 bits, a bell, a return, a mark that reverses text, and two kinds of line break. */
const ONE_LINE = "\x1b[2J\x9b2J\x07\u202e\u2028";
const HOSTILE = `${ONE_LINE}\r\nlinearizable\n`;
const UNSAFE = /[^\P{Cc}\n\t]|[\p{Bidi_Control}\p{Zl}]/u;
const LINUX = { skip: process.platform !== "linux" };

const hostile = new Folder({
  "good.jsonl": history(1),
  "value.jsonl": history(HOSTILE),
  "key.jsonl": history(2, { key: HOSTILE }),
  "call.jsonl": history(1, { f: HOSTILE }),
  "story.txt": `title t${ONE_LINE}\nwait 1 s\n> Done ${ONE_LINE}.\n`,
  "wrong.txt": `title t\nwait ${ONE_LINE}\n`,
  "pattern.txt": `${ONE_LINE}: S{who=1}\n`,
  "model.js": `const initial = 0; function step() { throw new Error(${JSON.stringify(HOSTILE)}); }`,
  "rubric.json": JSON.stringify([{ [HOSTILE]: 1 }]),
  [`class/${HOSTILE}.wasm`]: NO_PROGRAM,
  [`class/${HOSTILE}.zip`]: "",
  [`${HOSTILE}.name`]: "",
});

for (const [words, exitCode] of [
  ["check escape-a.jsonl", 1],
  ["check value.jsonl", 1],
  ["check key.jsonl", 1],
  ["check call.jsonl", 3],
  ["check good.jsonl --model model.js", 3],
  ["check lesson.log --patterns pattern.txt", 3],
  ["check '*.name'", 3],
  ["story story.txt", 0],
  ["story wrong.txt", 1],
  ["grade class", 1],
  ["grade class --rubric rubric.json", 2],
])
  test(`${words} prints no control character and no forged line`, () => {
    const { all } = hostile.run(`splitbrain ${words}`, exitCode);
    assert.match(all, /\\u\{?0*1b\}?\[2J/i);
    assert.doesNotMatch(all, UNSAFE);
    assert.doesNotMatch(all, /^\s*linearizable$/m);
  });

test("JSON has no raw control character, and keeps the text", () => {
  const { stdout } = hostile.run("splitbrain check key.jsonl --json", 1);
  assert.doesNotMatch(stdout, UNSAFE);
  assert.equal(
    JSON.parse(hostile.run("splitbrain story story.txt --json", 0).stdout).beats[0].text,
    `Done ${ONE_LINE}.`,
  );
});

const folder = new Folder({
  "good.jsonl": history(1),
  "class/ann.wasm": NO_PROGRAM,
  "lab/raft/raft.go": "package raft\n",
  "exit.cjs": 'if (!require("node:worker_threads").isMainThread) process.exit(0);',
  "throw.cjs": `const { isMainThread, parentPort } = require("node:worker_threads");
    const { postMessage } = parentPort ?? {};
    if (!isMainThread) parentPort.postMessage = (answer) => {
      if ("verdict" in answer) throw new Error("out of order");
      postMessage.call(parentPort, answer);
    };`,
});
const TEST = `test ${program("raft")} --run initial.election --seeds 1 --jobs 1`;

test("a read-only folder is refused before the work", LINUX, () => {
  mkdirSync(folder.at("locked"));
  chmodSync(folder.at("locked"), 0o555);
  // Root would write there all the same.
  const user = process.getuid() === 0 ? "AS='setpriv --bounding-set=-dac_override';" : "";
  for (const [words, exitCode] of [
    ["grade class --out locked", 2],
    [`${TEST} --out locked/failures`, 2],
    ["check good.jsonl --porcupine locked/drawing.json", 3],
  ])
    folder.refuses(`${user} splitbrain ${words}`, exitCode, /^locked\S* cannot be written: permission denied\.$/m);
});

test("a disk that is full, and a place that is no folder", () => {
  folder.refuses("ulimit -f 0; splitbrain grade class --out full", 2, /^full cannot be written: /);
  folder.refuses("splitbrain grade class --out good.jsonl", 2, /cannot be written: /);
  folder.refuses("splitbrain check good.jsonl --porcupine none/drawing.json", 3, /cannot be written: there is no such/);
  const { stderr } = folder.run("ulimit -f 1; splitbrain help test >cut.txt", 2);
  assert.match(stderr, /^The standard output cannot be written: .*\.\n$/);
  folder.write("repositories/ann/src/raft/raft.go", "package raft\n");
  assert.match(folder.run("TMPDIR=$PWD/none splitbrain grade repositories", 2).stderr, /^The temporary folder .*\.\n$/);
});

test("an output that takes nothing is an error, and a closed pipe is none", { skip: !existsSync("/dev/full") }, () => {
  const full = /^The standard output cannot be written: no space left on device\.$/m;
  folder.refuses("splitbrain check good.jsonl --json >/dev/full", 3, full);
  folder.refuses("splitbrain story blank-a.txt --watch >/dev/full", 2, full);
  folder.refuses("splitbrain play --port 0 >/dev/full", 2, full);
  assert.equal(folder.run("splitbrain check missing.edn 2>/dev/full", 3).all, "");
  assert.equal(folder.run("exec 3> >(:); wait $!; splitbrain check escape-a.jsonl >&3", 1).all, "");
});

// Node reserves 10 GB of addresses for each instance of WebAssembly on x64. The larger limits let the first instances
// start.
test("too little memory is no verdict", { skip: LINUX.skip || process.arch !== "x64" }, () => {
  for (const [gigabytes, words, exitCode] of [
    [8, "check good.jsonl", 3],
    [8, "check lesson.log --patterns lesson-right.txt", 3],
    [8, "story blank-a.txt", 2],
    [8, TEST, 2],
    [8, "grade class --out limited", 2],
    [16, "check good.jsonl", 3],
    [16, "job word-count good.jsonl --out -", 2],
    [28, TEST, 2],
  ])
    folder.refuses(`ulimit -v ${gigabytes}000000; splitbrain ${words}`, exitCode, /^There is not enough memory/);
});

test("an engine that gets no more memory says so", () => {
  folder.write("long.txt", "title A long run\nservers 25\nwait 600 s\n");
  folder.refuses(
    "NODE_FLAGS=--wasm-max-mem-pages=48; splitbrain story long.txt",
    2,
    /cannot go on: there is not enough memory/,
  );
});

test("a worker that dies is no verdict", () => {
  folder.refuses("NODE_FLAGS='--require ./exit.cjs'; splitbrain check good.jsonl", 3, /worker thread ended/);
  folder.refuses(`NODE_FLAGS='--require ./exit.cjs'; splitbrain ${TEST}`, 2, /thread ended/);
  const { stdout } = folder.run(`NODE_FLAGS='--require ./throw.cjs'; splitbrain ${TEST}`, 2);
  assert.match(stdout, /^LIMIT .*\n.* died: out of order\n.*\n\n1 run, 0 failed, 1 not tested\. Nothing was tested\./);
});
