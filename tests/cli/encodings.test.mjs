// No command guesses an encoding: a text that is not UTF-8 is refused by its name, and is read with --encoding.

import assert from "node:assert/strict";
import { test } from "node:test";
import { Folder } from "./support.mjs";

const raw = (bytes) => Buffer.from(bytes, "latin1");
const events = (written, read) =>
  `0 :invoke :write "${written}"\n0 :ok :write "${written}"\n1 :invoke :read nil\n1 :ok :read "${read}"\n`;
const LEADER = "2026-01-01 10:00:00.000000 I | raft: aaa1 became leader at term 2\n";

const folder = new Folder({
  "ru.txt": raw("\xec\xe8\xf0 \xe8 \xec\xe8\xf0\n"),
  "koi.txt": raw("\xcd\xc9\xd2 \xc9 \xcd\xc9\xd2\n"),
  "jp.txt": raw("\x93\x8c\x8b\x9e \x91\xe5\x8d\xe3 \x93\x8c\x8b\x9e\n"),
  "zh.txt": raw("\xb1\xb1\xbe\xa9 \xc9\xcf\xba\xa3 \xb1\xb1\xbe\xa9\n"),
  "wide.txt": Buffer.from("b a b\n", "utf16le"),
  "utf8.txt": "мир\n",
  "stop.txt": raw("\xe8\n"),
  "peace.js": `const stop = readFile("stop.txt").trim();
function map(key, line, emit) { for (const word of line.split(" ")) if (word !== stop) emit(word === "мир", 1); }
function reduce(key, values) { return values.length; }`,
  "stale.txt": raw(events("\xe9", "\xe8")),
  "stale.log": raw(`${LEADER.repeat(2_000)}${events("\xe9", "\xe8")}`),
  "s1.log": raw(`caf\xe9\n${"\0".repeat(500)}${LEADER}`),
  "s2.log": Buffer.from(LEADER, "utf16le"),
});

/** Runs a job with `job` and with `stream`. Returns the sorted lines of each. */
const inBoth = (words) =>
  [`job ${words} --strict --out -`, `stream all ${words} --plain`].map((command) =>
    folder.run(`splitbrain ${command}`, 0).stdout.trim().split("\n").sort(),
  );

for (const [file, encoding, expected] of [
  ["ru.txt", "windows-1251", ["и 1", "мир 2"]],
  ["koi.txt", "koi8-r", ["и 1", "мир 2"]],
  ["jp.txt", "shift_jis", ["大阪 1", "東京 2"]],
  ["zh.txt", "gbk", ["上海 1", "北京 2"]],
  ["wide.txt", "utf-16le", ["a 1", "b 2"]],
])
  test(`${file} is refused, and is counted with --encoding ${encoding}`, () => {
    for (const command of ["job", "stream all"])
      folder.refuses(`splitbrain ${command} word-count ${file}`, 2, new RegExp(`^${file}.*--encoding`));
    assert.deepEqual(inBoth(`word-count ${file} --encoding ${encoding}`), [expected, expected]);
  });

test("--encoding holds for side files, and does not garble a program or an input in UTF-8", () => {
  assert.deepEqual(inBoth("peace.js ru.txt utf8.txt stop.txt --encoding cp1251"), [["true 3"], ["true 3"]]);
  folder.refuses("splitbrain job sort ru.txt --encoding russian", 2, /--encoding is a name such as/);
});

test("a history that is not UTF-8 gets no verdict, not even as the log that it also is", () => {
  for (const file of ["stale.txt", "stale.log"]) {
    folder.refuses(`splitbrain check ${file}`, 3, new RegExp(`^${file}: Line \\d+ is not UTF-8.*--encoding`));
    assert.match(folder.run(`splitbrain check ${file} --encoding windows-1252`, 1).stdout, /^not linearizable/);
  }
});

test("a log is read despite stray bytes and zeros, and in a named encoding", () => {
  for (const words of ["s1.log", "s2.log --encoding utf-16le"])
    assert.match(folder.run(`splitbrain check ${words}`, 0).stdout, /aaa1/);
});

test("a tar archive is named as one, also inside gzip", () => {
  folder.run("tar cf logs.tar s1.log stale.txt && tar czf logs.tar.gz s1.log stale.txt", 0);
  for (const file of ["logs.tar", "logs.tar.gz"]) {
    for (const words of [file, `s1.log ${file}`])
      folder.refuses(`splitbrain check ${words}`, 3, /a tar archive: unpack it first/);
    folder.refuses(
      `splitbrain stream map word-count ${file} --encoding windows-1252`,
      2,
      /a tar archive: unpack it first/,
    );
  }
  folder.refuses("splitbrain story logs.tar", 2, /^logs\.tar: This is a tar archive/);
});
