// No command replaces or removes a file that it did not write, and each can run again onto its own output.

import assert from "node:assert/strict";
import { appendFileSync, cpSync, readFileSync, rmSync } from "node:fs";
import { test } from "node:test";
import { gunzipSync } from "node:zlib";
import { ours } from "../go/support/class.mjs";
import { Folder, NO_PROGRAM, program } from "./support.mjs";

const FOREIGN = /was not written by Splitbrain, or was changed since/;
const LINK = /is a symbolic link/;
const RELEASED = ours("tests/stored/86b51139");
const LOGS = "lesson.log --patterns lesson-right.txt";

/** Removes the manifests below a folder, which leaves what release 86b51139 wrote. */
const dropManifests = (folder, name) => folder.run(`find ${name} -name .splitbrain-files -delete`, 0);

test("--porcupine replaces only a drawing", () => {
  const folder = new Folder({ "notes.json": "{}", empty: "" });
  folder.link("link.json", "notes.json");
  folder.refuses("splitbrain check --porcupine overwrite-a.jsonl overwrite-b.jsonl", 3, /^overwrite-a\.jsonl was not/);
  folder.refuses("splitbrain check overwrite-a.jsonl --porcupine ./overwrite-a.jsonl", 3, /is an input/);
  folder.refuses("splitbrain check - --porcupine overwrite-a.jsonl <overwrite-a.jsonl", 3, FOREIGN);
  folder.refuses("splitbrain check overwrite-a.jsonl --porcupine link.json", 3, LINK);
  for (const file of ["overwrite-a.jsonl", "cell-a.csv"]) folder.run(`splitbrain check ${file} --porcupine empty`, 0);
  assert.match(folder.read("empty"), /^\{"Partitions".*append/);
  assert.match(folder.run("splitbrain check cell-a.csv --porcupine /dev/stdout | cat", 0).stdout, /^\{"Partitions"/);
});

test("--porcupine keeps a drawing that was edited, or that has no checksum to tell", () => {
  const folder = new Folder();
  const command = "splitbrain check cell-a.csv --porcupine drawing.json";
  folder.run(command, 0);
  const drawing = folder.read("drawing.json");

  folder.write("drawing.json", drawing.replace("append", "look here: append"));
  folder.refuses(command, 3, FOREIGN);

  const { Partitions, Annotations } = JSON.parse(drawing);
  folder.write("drawing.json", JSON.stringify({ Partitions, Annotations }));
  folder.refuses(command, 3, FOREIGN);
});

test("--story replaces only a story that it wrote and nobody edited", () => {
  const folder = new Folder();
  folder.refuses(`splitbrain check ${LOGS} --story blank-a.txt`, 3, FOREIGN);
  folder.refuses(`splitbrain check ${LOGS} --story lesson-right.txt`, 3, /is an input/);
  folder.run(`splitbrain check ${LOGS} --story story.txt`, 1);
  const story = folder.read("story.txt");
  folder.run(`splitbrain check ${LOGS} --story story.txt`, 1);
  assert.equal(folder.read("story.txt"), story);
  appendFileSync(folder.at("story.txt"), "> My own words.\n");
  folder.refuses(`splitbrain check ${LOGS} --story story.txt`, 3, FOREIGN);
  folder.write("story.txt", folder.read("story.txt").replace(/^# Written.*\n/m, ""));
  folder.refuses(`splitbrain check ${LOGS} --story story.txt`, 3, FOREIGN);
});

test("file writes nothing through a link", () => {
  const folder = new Folder();
  folder.link("splitbrain_test.go", "elsewhere.go");
  assert.match(folder.run("splitbrain file", 2).stderr, LINK);
  assert.ok(!folder.has("elsewhere.go"));
});

test("grade and merge refuse a folder that serves another purpose", () => {
  const folder = new Folder({
    "class/ann.wasm": NO_PROGRAM,
    "course/students/ann/essay.txt": "essay",
    "course/staff/ann/note.txt": "note",
    "tables/class.csv": "student,total\r\nann,100\r\n",
    "logged/grade.log": "mine",
  });
  folder.refuses("splitbrain grade class --out course", 2, /is not a folder of grades/);
  folder.refuses("splitbrain grade class --out tables", 2, FOREIGN);
  folder.run("splitbrain grade class --shard 1/1 --out logged", 0);
  assert.equal(folder.read("logged/grade.log"), "mine");
  folder.refuses("splitbrain merge logged --out course", 2, /is not a folder of grades/);
  folder.refuses("splitbrain merge logged --out tables", 2, FOREIGN);
  folder.link("linked/students", "course/students");
  folder.refuses("splitbrain grade class --out linked", 2, LINK);
  folder.link("alias", "class");
  folder.refuses("splitbrain grade class --out alias/grades", 2, /would mix with the submissions/);
});

const graded = new Folder({
  "rubric.json": '[{ "name": "Log", "lab": "raft", "run": "basic agreement", "points": 10 }]',
});
const GRADE = "splitbrain grade class --rubric rubric.json --seeds 1 --jobs 1 --out";
graded.link("class/bob.wasm", program("panic"));
graded.run(`${GRADE} first`, 0);
// The next grading has other results, and no failure's file.
rmSync(graded.at("class/bob.wasm"));
graded.write("class/bob.wasm", NO_PROGRAM);
graded.run(`${GRADE} second`, 1);

for (const hasManifests of [true, false])
  test(`grading again removes only its own files, ${hasManifests ? "with" : "without"} manifests`, () => {
    const out = `again-${hasManifests}`;
    cpSync(graded.at("first"), graded.at(out), { recursive: true });
    if (!hasManifests) dropManifests(graded, out);
    for (const name of ["class.csv", "students/bob/feedback.txt"]) {
      const before = graded.read(`${out}/${name}`);
      graded.write(`${out}/${name}`, `${before}Late: 2 points less.\n`);
      graded.refuses(`${GRADE} ${out}`, 2, FOREIGN);
      graded.write(`${out}/${name}`, before);
    }
    const added = ["README", "students/bob/essay.txt", "staff/bob/notes/a.txt", "staff/bob/keep-1.json"];
    for (const name of added)
      graded.write(`${out}/${name}`, graded.read("first/staff/bob/raft-3B-basic-agreement-1.json"));
    // A killed process leaves such a file.
    graded.write(`${out}/staff/bob/.splitbrain-0123456789abcdef.part`, "{");
    graded.run(`${GRADE} ${out}`, 1);
    for (const name of added) rmSync(graded.at(`${out}/${name}`));
    assert.deepEqual(graded.contents(out), graded.contents("second"));
  });

test("grade and merge write into the folders of release 86b51139", () => {
  const folder = new Folder({ "class/ann.wasm": NO_PROGRAM, "class/bob.wasm": NO_PROGRAM });
  cpSync(`${RELEASED}/grading`, folder.at("old"), { recursive: true });
  // The record keeps the programs compressed.
  folder.run(
    'for file in old/*/staff/*/*.gz; do gunzip <"$file" >"$(dirname "$file")/kvraft.wasm"; rm "$file"; done',
    0,
  );
  folder.run("splitbrain merge old/shard-1 old/shard-2 --out old/whole", 1);
  for (const out of ["new", "old/whole", "old/shard-1"]) folder.run(`splitbrain grade class --out ${out}`, 1);
  assert.deepEqual(folder.contents("old/whole"), folder.contents("new"));
  assert.deepEqual(folder.contents("old/shard-1/staff"), folder.contents("new/staff"));
});

test("grade does not remove the program that it is to grade", () => {
  graded.link("kept/bob.wasm", "first/staff/bob/raft.wasm");
  graded.refuses("splitbrain grade kept --out first", 2, /raft\.wasm is an input/);
});

test("grade goes on after SIGKILL at any write, and gives the same bytes", () => {
  const folder = new Folder({
    "class/ann.wasm": NO_PROGRAM,
    "kill.cjs": `const fs = require("node:fs"), { renameSync } = fs;
      let left = Number(process.env.WRITES);
      fs.renameSync = (...paths) => (left-- === 0 ? process.kill(process.pid, "SIGKILL") : renameSync(...paths));`,
  });
  folder.run("splitbrain grade class --out whole", 1);
  // Each run is cut off in another file: the first feedback, the final one, a manifest, the sheet.
  for (const writes of [1, 10, 14, 15])
    folder.run(
      `export WRITES=${writes} NODE_FLAGS="--require ./kill.cjs"; splitbrain grade class --out cut; exit $?`,
      137,
    );
  folder.run("splitbrain grade class --out cut", 1);
  assert.deepEqual(folder.contents("cut"), folder.contents("whole"));
});

test("test checks the files that a failure would replace, before its first run", () => {
  const folder = new Folder({ "mine/3B-basic-agreement-2.log": "notes", "out/notes-1.txt": "notes" });
  const line = `splitbrain test ${program("panic")} --run basic.agreement --jobs 1`;
  folder.refuses(`${line} --seeds 2 --out mine`, 2, /3B-basic-agreement-2\.log was not written/);
  folder.run(`${line} --seeds 1 --out out`, 1);
  const before = folder.contents("out");
  dropManifests(folder, "out");
  folder.run(`${line} --seeds 1 --out out`, 1);
  assert.deepEqual(folder.contents("out"), before);
});

test("test of a folder replaces its program and its list of failures, and no others of these names", () => {
  const built = gunzipSync(readFileSync(`${RELEASED}/failures/kvraft.wasm.gz`));
  const folder = new Folder({
    "src/kvraft/server.go": "package kvraft\n?",
    "old/kvraft.wasm": built,
    "built/kvraft.wasm": built,
    "listed/kvraft.failed": "mine",
  });
  folder.refuses("splitbrain test src/kvraft --out built", 2, /kvraft\.wasm was not written/);
  folder.refuses("splitbrain test src/kvraft --out listed", 2, /kvraft\.failed was not written/);
  folder.refuses("splitbrain test src/kvraft --out listed --watch", 2, /kvraft\.failed was not written/);
  cpSync(`${RELEASED}/failures`, folder.at("old"), { recursive: true });
  // The files are checked before the build, so the compiler's error shows that they may be replaced.
  assert.match(folder.run("splitbrain test src/kvraft --out old", 2).stderr, /server\.go:2:1: /);
});
