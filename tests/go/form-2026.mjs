// Our lock and our sharded service in the form of 2026, whose tester starts each server as a process, and broken
// versions of them. A version is a folder as a student has it: the packages of src that both forms share, the files of
// 2026 over them, and edits.
//
//   node tests/go/form-2026.mjs [name]     writes the version, and prints the path of its folder src

import { cpSync, mkdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { bugs as shardBugs } from "./shard-bugs.mjs";

const here = fileURLToPath(new URL(".", import.meta.url));

/** The files and folders of src that the form of 2026 has too. */
const SHARED = [
  "labgob",
  "labrpc",
  "raft/course.go",
  "raft/raft.go",
  "tester1",
  "kvtest1",
  "kvsrv1",
  "kvraft1/rsm",
  "shardkv1",
];

/** What differs in those files: the file, a text that it has once, and what replaces the text. */
const EDITS = [
  ["kvsrv1/server.go", "StartKVServer(ends", "StartKVServer(tc *tester.TesterClnt, ends"],
  ["kvsrv1/server.go", "[]tester.IService {\n\treturn []tester.IService{", "[]any {\n\treturn []any{"],
  ["kvsrv1/kvsrv_test.go", "1, StartKVServer)", '1, "kvsrv1d")'],
  ["shardkv1/shardgrp/server.go", "int) []tester.IService {", "int) []any {"],
  [
    "shardkv1/shardgrp/server.go",
    "[]tester.IService{kv, kv.rsm.Raft()}\n}\n",
    `[]any{kv, kv.rsm.Raft()}
}

func NewServer(tc *tester.TesterClnt, ends []*labrpc.ClientEnd, gid tester.Tgid, me int, persister *tester.Persister) []any {
	return StartServerShardGrp(ends, gid, me, persister, tester.MaxRaftState)
}
`,
  ],
];

const lock = { folder: "kvsrv1/lock", file: "kvsrv1/lock/lock.go" };

/**
 * The test in `folder` whose title matches `test` must fail with this `cause`, and a reason that matches `says`.
 * programs.mjs explains the other fields.
 * @type {Record<string, import("./programs.mjs").Version & { test: string, cause: string, says: RegExp }>}
 */
export const bugs = {
  "maybe-is-yes": {
    what: "Acquire takes ErrMaybe for success, although another client's Put may have won.",
    ...lock,
    find: "lk.ck.Put(lk.name, lk.id, version) == rpc.OK",
    replace: "lk.ck.Put(lk.name, lk.id, version) != rpc.ErrVersion",
    test: "TestManyClientsUnreliable",
    cause: "two lock holders",
    says: /^At [\d.]+ s client \d's Acquire has returned while client \d holds the lock/,
  },
  "maybe-is-no": {
    what: "Acquire takes ErrMaybe for a refusal, and then waits for a lock that it holds itself.",
    ...lock,
    find: "\t\tif holder == lk.id {\n\t\t\treturn\n\t\t}\n",
    replace: "",
    test: "TestOneClientUnreliable",
    cause: "Acquire does not return",
    says: /1 call of Lock\.Acquire has not returned\. It is at lock\.go:\d+, .*called from lock_test\.go:\d+/,
  },
  "releases-twice": {
    what: "Release writes again after ErrMaybe, and so frees a lock that another client has taken since.",
    ...lock,
    find: "holder, version, _ := lk.ck.Get(lk.name)\n\t\tif holder != lk.id || lk",
    replace: "_, version, _ := lk.ck.Get(lk.name)\n\t\tif lk",
    test: "TestManyClientsUnreliable",
    cause: "two lock holders",
    says: /client \d's Acquire has returned while client \d holds the lock/,
  },
  "frozen-writes": {
    ...shardBugs["frozen-writes"],
    cause: "lost put",
    says: new RegExp(
      /“(?:get|put) key (?:0.*” \(shard 4|1.*” \(shard 3|2.*” \(shard 2)\) returns .* /.source +
        /lacks client \d's “put key \d value \d+ at \d+”, which was confirmed at/.source,
    ),
  },
  "lost-numbers": {
    ...shardBugs["lost-numbers"],
    cause: "lost put",
    says: /\(shard 4\) returns ErrNoKey\. That lacks client 0's “put key value 0 at 0”, which was confirmed at/,
  },
  "no-doubt": {
    what: "The clerk returns ErrVersion for a Put that it has sent again, although the first copy took effect.",
    folder: "shardkv1",
    file: "shardkv1/client.go",
    find: "inDoubt = inDoubt || repeated",
    replace: "inDoubt = inDoubt && repeated",
    test: "TestTwoControllers5B",
    cause: "wrong ErrVersion",
    says: /client \d's “put key \d value \d+ at \d+” \(shard \d+\) returns ErrVersion/,
  },
  "unsaved-owners": {
    what: "A snapshot has the keys, but not which shards the group serves. The course's tests miss this.",
    folder: "shardkv1",
    file: "shardkv1/shardgrp/server.go",
    find: "\tkv.shards = [shardcfg.NShards]shard{}\n\tdecode(snapshot, &kv.shards)\n",
    replace:
      "\tvar saved [shardcfg.NShards]shard\n\tdecode(snapshot, &saved)\n\tfor i := range saved {\n\t\tkv.shards[i].Store = saved[i].Store\n\t}\n",
    test: "worst",
    cause: "lost put",
    says: /^After group 2 joins and all servers restart from their snapshots, “get k\d+” \(shard \d+\) returns ErrNoKey/,
  },
  "old-configuration": {
    what: "The clerk never reads the configuration again, so it asks the wrong group for ever.",
    folder: "shardkv1",
    file: "shardkv1/client.go",
    find: "\tck.config = nil\n",
    replace: "",
    test: "worst",
    cause: "Get does not return",
    says: /“get k\d+” \(shard \d+\) has not returned after 30s$/,
  },
};

/** Writes the version `name`, which is "correct" or a bug, into a folder. Returns the path of its folder src. */
export function assemble(name, folder = join(here, "../../target/go/2026", name)) {
  const bug = bugs[name];
  if (name !== "correct" && !bug) throw new Error(`unknown: ${name}; known: correct, ${Object.keys(bugs).join(", ")}`);
  const source = join(folder, "src");
  rmSync(source, { recursive: true, force: true });
  mkdirSync(source, { recursive: true });
  for (const path of SHARED) cpSync(join(here, "src", path), join(source, path), { recursive: true });
  cpSync(join(here, "2026"), source, { recursive: true });
  writeFileSync(join(source, "go.mod"), "module 6.5840\n\ngo 1.21\n");
  for (const [file, find, replace] of bug ? [...EDITS, [bug.file, bug.find, bug.replace]] : EDITS) {
    const parts = readFileSync(join(source, file), "utf8").split(find);
    if (parts.length !== 2)
      throw new Error(`${file} has ${parts.length - 1} places with ${JSON.stringify(find)}, not 1`);
    writeFileSync(join(source, file), parts.join(replace));
  }
  return source;
}

if (process.argv[1] === fileURLToPath(import.meta.url)) console.log(assemble(process.argv[2] ?? "correct"));
