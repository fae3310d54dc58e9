// Files as people really have them: each gets the right result with a note, or an error with its line. Each kind has
// two cases or more.

import assert from "node:assert/strict";
import { truncateSync } from "node:fs";
import { test } from "node:test";
import { ours } from "../go/support/class.mjs";
import { Folder, history, NO_PROGRAM, program } from "./support.mjs";

const rows = (...lines) => `${lines.join("\n")}\n`;
const utf16 = (text) => Buffer.from(`\ufeff${text}`, "utf16le");
const RUBRIC = '[{"name":"Prüfung","lab":"raft","suite":"3A","points":20}]';

const folder = new Folder({
  "order-b.csv": rows(
    "process,type,f,value,time",
    "0,invoke,read,,500",
    "0,ok,read,1,600",
    "1,invoke,write,1,100",
    "1,ok,write,1,200",
  ),
  "dropped-b.txt": rows("0\t:invoke\t:write\t1", "0\t:ok\t:write\t1", "1\t:invoke\t:read\tnil", "1\tok\t:read\tnil"),
  "novalue-b.jsonl": history(null).replace('"value":1', '"value":null'),
  "cell-b.csv": rows(
    "process,type,f,value",
    '0,invoke,cas,"[null, 1]"',
    '0,ok,cas,"[None, 1]"',
    "1,invoke,read,",
    "1,ok,read,1",
  ),
  "cell-c.csv": rows(
    "process,type,f,key,value",
    "0,invoke,write,1.1,5",
    "0,ok,write,1.1,5",
    "1,invoke,read,1.10,",
    "1,ok,read,1.10,",
  ),
  "blank-b.txt": "title t\nwait 2\ts\n> Done.\n",
  "rubric-b.json": Buffer.from(RUBRIC, "latin1"),
  "words-b.txt": "cafe\u0301 cafe cafe\u0301",
  "story-1252.txt": Buffer.from("title Prüfung\nwait 1 s\n> Done.\n", "latin1"),
  "good.jsonl": history(1),
  "model.js": utf16('const initial = 0, step = (n, o) => (o.f === "read" ? [o.output === n, n] : [true, o.input]);'),
  "packed.txt": Buffer.from([0x1f, 0x8b, 8, 0, 0, 0, 0, 0]),
  "text/ann.wasm": NO_PROGRAM,
});
folder.write("lesson-b.txt", folder.read("lesson-right.txt").replace("gives its vote", "gave its vote"));
folder.write("lesson-16.txt", utf16(folder.read("lesson-right.txt")));
folder.write("lesson-none.txt", "leads: S{who=1} rules term {term=1}\n");
folder.link("class/ann.wasm", program("raft"));
folder.link("node_modules/splitbrain", ours("web/pkg"));

for (const [words, exitCode, ...expected] of [
  ["check order-a.jsonl", 1, /^not linearizable/, /time goes back at line 3/],
  ["check order-b.csv", 0, /^linearizable/, /time goes back at line 4/],
  ["check dropped-a.txt", 3, /line 3.*`reader`/],
  ["check dropped-b.txt", 3, /line 4/],
  ["check novalue-a.csv", 3, /column.*`value`/],
  ["check novalue-b.jsonl", 1, /^not linearizable/, /value only in its answer/],
  ["check cell-a.csv", 0, /^linearizable/],
  ["check cell-b.csv", 0, /^linearizable/],
  ["check cell-c.csv", 0, /^linearizable .*keys: 2/],
  ["check lesson.log --patterns lesson-a.txt", 0, /Line 3 of the log patterns matches no line/],
  ["check lesson.log --patterns lesson-b.txt", 1, /Line 2 of the log patterns matches no line/],
  ["check lesson.log --patterns lesson-none.txt", 3, /Line 1 of the log patterns matches no line/],
  ["check lesson.log --patterns lesson-right.txt", 1, /VIOLATED/],
  ["check lesson.log --patterns lesson-16.txt", 1, /VIOLATED/],
  ["check good.jsonl --model model.js", 0, /^linearizable/],
  [
    "grade class --rubric rubric-a.json --seeds 1 --jobs 1 --out a",
    0,
    /^student +Prüfung +total .*\nann +20 +20 +20 +0\n/,
  ],
  ["grade text --rubric rubric-b.json --out b", 2, /^rubric-b\.json: .*--encoding/],
  ["grade text --rubric rubric-b.json --out b --encoding windows-1252", 1, /^student +Prüfung/],
  ["story blank-a.txt", 0, /2\.000 s {2}Done\..*The story holds/s],
  ["story blank-b.txt", 0, /2\.000 s {2}Done\..*The story holds/s],
  ["story story-1252.txt", 2, /^story-1252\.txt: Line 1 is not UTF-8.*--encoding/],
  ["story story-1252.txt --encoding windows-1252", 0, /^Prüfung\n/],
  ["story packed.txt", 2, /^packed\.txt: .*unpack it/],
])
  test(`${words} ends with ${exitCode}`, () => {
    const { all } = folder.run(`splitbrain ${words}`, exitCode);
    for (const pattern of expected) assert.match(all, pattern);
  });

test("the word count keeps combining marks in their word", () => {
  const count = (file) => folder.run(`"$NODE" words.mjs ${file}`, 0).stdout.trim();
  assert.equal(count("words-a.txt"), "भाषा 1\nहिन्दी 2");
  assert.equal(count("words-b.txt"), "cafe 1\ncafe\u0301 2");
});

test("an oversized file is refused by its size, and an endless input at the limit", () => {
  const large = new Folder({
    "small.log": "nothing\n",
    "memory.cjs": 'process.on("exit", () => { if (process.resourceUsage().maxRSS > 400_000) process.exitCode = 99; });',
  });
  // These files have holes, so they take no space. Reading one would take more than the 400 MB that memory.cjs allows.
  for (const [name, start, mebibytes] of [
    ["history.jsonl", history(1).repeat(10_000), 513],
    ["zeros.edn", "", 513],
    ["server.log", "a line\n", 1025],
    ["class/ann.wasm", "", 600],
  ]) {
    large.write(name, start);
    truncateSync(large.at(name), mebibytes << 20);
  }
  const output = (line, exitCode) => large.run(`NODE_FLAGS="--require ./memory.cjs"; ${line}`, exitCode).all;
  for (const words of ["history.jsonl", "zeros.edn", "history.jsonl --model kv", "- --model kv <history.jsonl"])
    assert.match(output(`splitbrain check ${words}`, 3), /is too large: a history can have at most 512 MiB/);
  assert.match(output("splitbrain check small.log server.log", 3), /^server\.log is too large: a log .* 1024 MiB/);
  assert.match(output("splitbrain test class/ann.wasm", 2), /is too large: a program/);
  assert.match(output("splitbrain grade class --rubric zeros.edn", 2), /^zeros\.edn is too large/);
  assert.match(output("splitbrain grade class", 1), /ann has no verdict\. Build: The file is too large/);
  assert.match(output("splitbrain story - < <(yes)", 2), /^stdin is too large/);
});

test("grade names each entry that it skips, also after a merge, and takes .WASM", () => {
  const entries = ["ann.wasm", "bob.WASM", "carl.zip", "dora.tar.gz", "notes.pdf", "__MACOSX/._ann.wasm", ".eve/x.go"];
  const course = new Folder(Object.fromEntries(entries.map((name) => [`class/${name}`, NO_PROGRAM])));
  const { submissions, skipped } = JSON.parse(course.run("splitbrain grade class --out whole --json", 1).stdout);
  assert.deepEqual(
    submissions.map(({ student }) => student),
    ["ann", "bob"],
  );
  assert.deepEqual(Object.fromEntries(skipped.map(({ name, reason }) => [name, reason])), {
    ".eve": "hidden",
    __MACOSX: "metadata",
    "carl.zip": "archive",
    "dora.tar.gz": "archive",
    "notes.pdf": "other",
  });
  assert.match(
    course.run("splitbrain grade class --shard 1/1 --out shard", 0).stdout,
    /^carl\.zip is skipped: .*archive/m,
  );
  assert.match(course.run("splitbrain merge shard --out merged", 1).stdout, /^notes\.pdf is skipped: /m);
  assert.match(course.read("whole/class.txt"), /^carl\.zip is skipped: /m);
  assert.deepEqual(course.contents("merged"), course.contents("whole"));
  course.write("zips/carl.zip", "");
  assert.match(course.run("splitbrain grade zips", 2).stderr, /has no submissions.*\ncarl\.zip is skipped/);
});
