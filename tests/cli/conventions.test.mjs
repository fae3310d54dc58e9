// The command behaves like others: help, suggestions, completions, the standard input, file patterns and JSON.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { pathToFileURL } from "node:url";
import { ours } from "../go/support/class.mjs";
import { Folder, history, NO_PROGRAM, program } from "./support.mjs";

const folder = new Folder({
  "good.jsonl": history(1),
  "stale.jsonl": history(2),
  "class/ann.wasm": NO_PROGRAM,
  "class/bob.wasm": NO_PROGRAM,
});
const out = (line, exitCode = 0) => folder.run(line, exitCode).stdout;
const json = (words, exitCode) => JSON.parse(out(`splitbrain ${words} --json`, exitCode));

test("each help fits into 100 columns, and ends with the address of a manual in the package", () => {
  const overview = out("splitbrain");
  const names = new Set([...overview.matchAll(/^ {2}splitbrain (\w+)/gm)].map(([, name]) => name));
  assert.deepEqual(
    [...names],
    ["play", "job", "stream", "story", "copy", "completion", "test", "file", "grade", "merge", "check", "search"],
  );
  const helps = new Map([...names].map((name) => [name, out(`splitbrain help ${name}`)]));
  for (const [name, help] of helps) {
    assert.match(help, new RegExp(`^Usage: splitbrain ${name}.*Exit codes:\\n`, "s"));
  }
  for (const help of [overview, ...helps.values()]) {
    // The user chooses where the package is, and so how long its address is.
    assert.doesNotMatch(help.replaceAll(pathToFileURL(ours("web/pkg")).href, ""), /^.{101}/m);
    assert.match(help, /\nManual: \S+\n$/);
    for (const [, address] of help.matchAll(/^Manual: (.+)/gm))
      assert.match(readFileSync(new URL(address), "utf8"), /<h1/);
  }
  assert.equal(out("splitbrain check x --wrong -h"), helps.get("check"));
  assert.match(helps.get("check"), /\|--Wx1--\|/);
  assert.match(out("splitbrain -v"), /^\d+\.\d+\.\d+\n$/);
});

test("--json reads a file that is both a history and a log as the log, unless an option for histories is given", () => {
  const events = ["0\t:invoke\t:write\t1", "0\t:ok\t:write\t1"].map((event) => `INFO  jepsen.util - ${event}\n`);
  folder.write("jepsen.log", events.join(""));
  folder.write("both.log", events.join("") + readFileSync(ours("tests/logs/samples/etcd-plain/s1.log"), "utf8"));
  assert.equal(json("check jepsen.log", 0).kind, "history");
  assert.equal(json("check both.log --nil absent", 0).kind, "history");
  const { stdout, stderr } = folder.run("splitbrain check both.log --json", 0);
  assert.ok(JSON.parse(stdout).files[0].facts > 0);
  assert.match(stderr, /both.log is read as the log.*--nil absent/);
});

test("a typo gets a suggestion and the exit code for a usage error", () => {
  folder.refuses("splitbrain chek good.jsonl", 2, /Did you mean check\?/);
  folder.refuses("splitbrain check good.jsonl --modle kv", 3, /Did you mean --model\?/);
  folder.refuses("splitbrain grade class --seed 3", 2, /Did you mean --seeds\?/);
  folder.refuses("splitbrain check good.jsonl --porcupine --json", 3, /--porcupine needs a value/);
  folder.refuses("splitbrain check good.jsonl --model", 3, /argument missing/);
});

test("bash completes commands, options and their values", () => {
  out("splitbrain completion bash >completion.sh");
  const offers = (...words) =>
    out(`eval "$(cat completion.sh)"; COMP_WORDS=(splitbrain ${words.join(" ")}); COMP_CWORD=${words.length}
      _splitbrain splitbrain '${words.at(-1)}' '${words.at(-2) ?? "splitbrain"}'; echo "\${COMPREPLY[*]}"`).trim();
  assert.equal(offers("c"), "copy completion check");
  assert.equal(offers("search", "p.js", "--n"), "--nodes --needs");
  assert.equal(offers("copy", "site", "--t"), "--texts");
  assert.equal(offers("test", "x", "--s"), "--suite --seeds --save-program");
  assert.equal(offers("grade", "--lab", "kv"), "kvsrv kvsrv-2024 kvraft");
  assert.equal(offers("check", "good"), "");
  assert.equal(offers("job", "word"), "word-count");
  assert.equal(offers("stream", "re"), "reduce");
  assert.equal(offers("stream", "map", "inv"), "inverted-index");
});

test("- is the standard input", () => {
  assert.match(out("cat stale.jsonl | splitbrain check -", 1), /^not linearizable/);
  assert.match(out("splitbrain check - --patterns lesson-right.txt <lesson.log", 1), /\[stdin:24,28\]/);
  assert.match(out("cat lesson-right.txt | splitbrain check lesson.log --patterns -", 1), /VIOLATED/);
  assert.match(out("cat blank-a.txt | splitbrain story -"), /The story holds/);
  assert.match(out("splitbrain grade class --rubric - --out piped <rubric-a.json", 1), /Prüfung/);
  folder.refuses("splitbrain check - --patterns - <lesson.log", 3, /only once/);
  folder.refuses("splitbrain story - --watch <blank-a.txt", 2, /--watch needs files/);
});

test("a malformed drawing is refused with its line, even if its words sound like a log", () => {
  folder.write("bars.txt", "# S1 became leader in term 2\nC1: |--Wx1--|\nC2: |--jump--|\n");
  folder.refuses("splitbrain check bars.txt", 3, /^bars\.txt: line 3/);
});

test("patterns are expanded where the shell has not done it, and a literal name wins", () => {
  for (const name of [
    "run (1)/s2.log",
    "run (1)/s1.log",
    "run (1)/.s3.log",
    "run (1)/s1.log.old",
    "odd/s?.log",
    "odd/s1.log",
  ])
    folder.write(name, folder.read("lesson.log"));
  const files = (pattern) => json(`check '${pattern}' --patterns lesson-right.txt`, 1).files.map(({ name }) => name);
  assert.deepEqual(files("run (?)/*.log"), ["run (1)/s1.log", "run (1)/s2.log"]);
  assert.deepEqual(files(folder.at("odd/s?.log")), [folder.at("odd/s?.log")]);
  folder.refuses("splitbrain check 'none/*.log'", 3, /no file matches/);
});

test("check gives typed JSON also where it has no verdict", () => {
  assert.equal(json("check good.jsonl --model register --steps 0", 2).verdict, "undecided");
  const logs = json("check lesson.log", 3);
  assert.deepEqual([logs.kind, logs.outcome], ["logs", "unread"]);
});

test("grade, merge and test give typed JSON", () => {
  const shards = [1, 2].map((index) => json(`grade class --shard ${index}/2 --out shards/${index}`, 0));
  assert.deepEqual(shards[1].shard, { index: 2, of: 2 });
  const { submissions } = json("merge 'shards/*' --out shards", 1);
  assert.deepEqual(
    submissions,
    shards.flatMap((shard) => shard.submissions),
  );
  const [{ student, points, maxPoints, items }] = submissions;
  assert.deepEqual([student, points, maxPoints, items[0].tests[0].verdict], ["ann", null, 100, "not judged"]);
  const [{ runs, passed }] = json(`test - --run initial.election --seeds 1 --jobs 1 <${program("raft")}`, 0).tests;
  assert.deepEqual([runs, passed, folder.has("splitbrain-failures")], [1, 1, false]);
});
