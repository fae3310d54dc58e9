// The programs that build.mjs can build, by name: the packages in src as they are, and versions of them.

import * as raft from "./bugs.mjs";
import * as classes from "./class-versions.mjs";
import * as hidden from "./hidden-bugs.mjs";
import * as mapreduce from "./mapreduce-versions.mjs";
import * as service from "./service-bugs.mjs";
import * as shard from "./shard-bugs.mjs";
import * as unfinished from "./unfinished.mjs";

/**
 * @typedef {object} Version A package of src, perhaps with changes. Paths start at src.
 * @property {string} folder The package that is built.
 * @property {string} [what] What is different about it.
 * @property {string} [file] The file that is edited.
 * @property {string} [find] A text that the file must have exactly once.
 * @property {string} [replace] The text that takes its place.
 * @property {[string, string][]} [more] More such pairs.
 * @property {[string, string, string][]} [edits] A file of the package, a text in it, and what replaces that text everywhere.
 * @property {Record<string, string>} [files] Files that are replaced by others, or removed if the other is "".
 * @property {string} [line] A text in the line of the edited file that a failure must name.
 */

const endOf2026 = { "labrpc/end.go": "../2026/labrpc/end.go" };

/** Our Raft and its versions. */
const rafts = Object.entries({
  raft: {},
  2026: {
    files: endOf2026,
    find: "applyCh chan ApplyMsg) *Raft {",
    replace: "applyCh chan ApplyMsg) server {",
  },
  // The memory limit makes Go collect garbage all the time. The calls bypass labrpc, so that it does so in our code.
  "many-calls": {
    find: "applyCh chan ApplyMsg) *Raft {",
    replace: `applyCh chan ApplyMsg) *Raft {
      var args bytes.Buffer
      labgob.NewEncoder(&args).Encode(&RequestVoteArgs{Term: -1})
      var callers sync.WaitGroup
      limit := debug.SetMemoryLimit(1)
      for i := 0; i < 70; i++ {
        callers.Add(1)
        go func() {
          defer callers.Done()
          splitbrainServer.call("0", "Raft.RequestVote", args.Bytes(), func(bool, []byte) {})
        }()
      }
      callers.Wait()
      debug.SetMemoryLimit(limit)`,
    more: [['\t"sync"\n', '\t"runtime/debug"\n\t"sync"\n']],
  },
  unsuitable: {
    find: "me int, persister *Persister, applyCh chan ApplyMsg) *Raft {",
    replace: "id interface{}, persister *Persister, applyCh chan ApplyMsg) *Raft {\n\tme := id.(int)",
  },
  ...raft.bugs,
  ...raft.snapshotBugs,
  ...raft.harmlessVariants,
  ...raft.loops,
  // The tests beside the Raft need all of its methods.
  2020: { ...raft.harmlessVariants[2020], files: { "raft/raft_test.go": "" } },
}).map(([name, version]) => [name, { folder: "raft", file: "raft/raft.go", ...version }]);

/** Our MapReduce and its versions. */
const jobs = Object.entries({ ...mapreduce.correct, ...mapreduce.loops, ...mapreduce.special, ...mapreduce.bugs }).map(
  ([name, { edits }]) => [name, { folder: "mr", edits }],
);

/** @type {Record<string, Version>} */
export const programs = {
  ...Object.fromEntries([...rafts, ...jobs]),
  kvsrv1: { folder: "kvsrv1" },
  kvraft: { folder: "kvraft" },
  kvraft1: { folder: "kvraft1" },
  "kvraft-2026": {
    folder: "kvraft1",
    file: "kvraft1/server.go",
    // The tests beside the service need the ClientEnd and the result of 2025.
    files: { ...endOf2026, "kvraft1/kvraft_test.go": "" },
    find: "maxraftstate int) []tester.IService {",
    replace: "maxraftstate int) []interface{} {",
    more: [["return []tester.IService{", "return []interface{}{"]],
  },
  shardkv1: { folder: "shardkv1" },
  pace: { folder: "pace" },
  ...shard.bugs,
  ...service.bugs,
  ...service.harmlessVariants,
  ...hidden.bugs,
  ...classes.versions,
  ...unfinished.versions,
};

/** The names of the programs that `make test` and the page need. The proofs build the others. */
export const usual = [
  ...["raft", "2026", "2020", "unsuitable", "second", "own-names", "twice", "many-calls"],
  ...["any-leader", "lost-vote", "lost-log", "memory", "panic", "deadlock", "locked-delivery", "overtaken-snapshot"],
  ...["hang", "busy", "long-loop", "polls-first", "mr-counts", "listens-in-init", "odd-habits"],
  ...["kvraft", "kvraft1", "busy-handler", "no-sessions", "no-maybe", "pace"],
  ...["mr", "mr-busy", "mr-in-place", "mr-fatal", "mr-skips-empty"],
  ...["mr-asks-and-hangs", "mr-counts-maps-twice", "mr-removes-input"],
];
