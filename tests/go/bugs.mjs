// Versions of src/raft/raft.go. Each is an edit, perhaps with `more` of them: what it finds must be there exactly once.

/** @typedef {{ what: string, find?: string, replace?: string, more?: [string, string][], edits?: string[][] }} Version */

/**
 * The broken ones. A failure must match `says`, and name the line of the edited file that has the text `line`.
 * @type {Record<string, Version & { says?: RegExp, line?: string }>}
 */
export const bugs = {
  "any-leader": {
    what: "Servers vote for candidates whose log lacks committed entries (§5.4.1).",
    find: " && rf.isUpToDate(args.LastLogIndex, args.LastLogTerm)",
    replace: "",
  },
  "lost-vote": {
    what: "The vote is not saved, so a server that restarts can vote twice in a term (§5.2).",
    find: "e.Encode(rf.votedFor)",
    replace: "e.Encode(-1)",
    says: /(voted for S\d|asked for votes) in term \d+, and then voted for/,
  },
  "lost-log": {
    what: "The log is not saved, so a server that restarts has lost entries that it had acknowledged (§5.2).",
    find: "e.Encode(rf.log)",
    replace: "e.Encode(rf.log[:1])",
  },
  "old-term": {
    what: "The leader commits entries of earlier terms as soon as a majority has them (§5.4.2, Figure 8).",
    find: " && rf.termAt(index) == rf.currentTerm; index--",
    replace: "; index--",
  },
  "lost-snapshot": {
    what: "The snapshot is not saved, so a server that restarts has lost the commands in it (§7).",
    find: "rf.persister.Save(state.Bytes(), rf.snapshot)",
    replace: "rf.persister.Save(state.Bytes(), nil)",
  },
  memory: {
    what: "A server asks for a gigabyte of memory when it commits entry 3.",
    find: "rf.commitIndex = index\n",
    replace:
      "rf.commitIndex = index\n\t\tvar all [][]byte\n\t\tfor index >= 3 && len(all) < 1024 {\n\t\t\tall = append(all, make([]byte, 1<<20))\n\t\t}\n",
  },
  panic: {
    what: "A server writes to a map that was never made, when it commits the first entry.",
    find: "rf.commitIndex = index\n",
    replace: "rf.commitIndex = index\n\t\tvar since map[int]time.Time\n\t\tsince[index] = time.Now()\n",
    says: /panic: assignment to entry in nil map/,
    line: "since[index] =",
  },
  deadlock: {
    what: "Start calls GetState, which waits for the lock that Start already holds.",
    find: "if rf.role != Leader {\n\t\treturn -1",
    replace: "if _, leads := rf.GetState(); !leads {\n\t\treturn -1",
    says: /- Start holds the lock, .* It waits for the lock in GetState/,
    line: "rf.GetState(); !leads",
  },
  "locked-delivery": {
    what: "The applier keeps the lock while it delivers, so the service waits for ever in Snapshot.",
    find: "rf.mu.Unlock()\n\t\trf.applyCh <- message\n\t\trf.mu.Lock()",
    replace: "rf.applyCh <- message",
    says: /to send on a channel in applier .*reader of applyCh waits for the lock in Snapshot/s,
    line: "rf.applyCh <- message",
  },
  "vote-reset": {
    what: "A server forgets its vote each time that it follows, also within a term (§5.2).",
    find: "rf.role = Follower\n\trf.resetElectionTimer()",
    replace: "rf.role, rf.votedFor = Follower, -1\n\trf.resetElectionTimer()",
    says: /(voted for S\d|asked for votes) in term \d+, and then voted for/,
  },
  "conflict-term": {
    what: "A follower names the term in the request as the one in conflict, so its leader asks the same for ever (§5.3).",
    find: "reply.ConflictIndex = conflict",
    replace: "reply.ConflictIndex, reply.ConflictTerm = conflict, args.PrevLogTerm",
    more: [
      ["ConflictIndex int //", "ConflictTerm int\n\tConflictIndex int //"],
      [
        "if reply.ConflictIndex > rf.matchIndex",
        "if reply.ConflictTerm > 0 && reply.ConflictTerm == args.PrevLogTerm {\n" +
          "\t\t\trf.nextIndex[peer] = previous + 1\n\t\t\treturn\n\t\t}\n\t\tif reply.ConflictIndex > rf.matchIndex",
      ],
    ],
    says: /S\d is behind.* the same request \d+ times, and it has refused \d+ of them: AppendEntries .*PrevLogIndex/,
  },
  "same-command": {
    what: "A follower keeps an entry of another term if it has the same command (§5.3).",
    find: "rf.termAt(index) != entry.Term",
    replace: "rf.log[index-rf.lastIncludedIndex].Command != entry.Command",
  },
  "old-snapshot": {
    what: "A follower installs a snapshot that is older than what it has delivered (§7).",
    find: "args.LastIncludedIndex <= rf.commitIndex",
    replace: "args.LastIncludedIndex < rf.lastIncludedIndex",
    more: [
      [
        "rf.commit(args.LastIncludedIndex)",
        "rf.lastApplied, rf.commitIndex = 0, 0\n\trf.commit(args.LastIncludedIndex)",
      ],
    ],
    says: /gave its service a snapshot up to index \d+ after it had delivered index/,
  },
};

/**
 * Broken ones that the faults around snapshots find within the default ten seeds. `says` names the fault.
 * @type {Record<string, Version & { says: RegExp }>}
 */
export const snapshotBugs = {
  "overtaken-snapshot": {
    what: "Snapshot does not expect an index that an installed snapshot has passed (§7).",
    find: "index > rf.lastIncludedIndex && index <= rf.lastApplied",
    replace: "index <= rf.lastApplied",
    says: /out of range.* service slow: it called Snapshot\(9\) only after “InstallSnapshot /s,
  },
  "older-snapshot": {
    what: "InstallSnapshot recognizes a repeated snapshot, but not an older one (§7).",
    find: "args.LastIncludedIndex <= rf.commitIndex",
    replace: "args.LastIncludedIndex == rf.lastIncludedIndex",
    says: /out of range.* right after a newer snapshot/s,
  },
  "uncommitted-snapshot": {
    what: "InstallSnapshot does not raise the commit index, so an older snapshot passes for a new one (§7).",
    find: "\trf.commit(args.LastIncludedIndex)\n",
    replace: "",
    says: /out of range.* right after a newer snapshot/s,
  },
  "dropped-log": {
    what: "A repeated InstallSnapshot drops the whole log, with entries that the follower has acknowledged (§7).",
    find: "args.LastIncludedIndex <= rf.commitIndex",
    replace: "args.LastIncludedIndex < rf.lastIncludedIndex",
    more: [["\t\trest = rf.after(args.LastIncludedIndex)\n", ""]],
    says: /“InstallSnapshot .* after later requests, and then crashed the leader/,
  },
};

/** @returns {Version} */
const seeded = (unit) => ({
  what: `Chance is seeded with time.Now().${unit}().`,
  find: "rand.Int63n(",
  replace: "chance.Int63n(",
  more: [["// A Role is", `var chance = rand.New(rand.NewSource(time.Now().${unit}()))\n\n// A Role is`]],
});

/**
 * Correct ones, as students write them.
 * @type {Record<string, Version>}
 */
export const harmlessVariants = {
  second: seeded("Unix"),
  millisecond: seeded("UnixMilli"),
  nanosecond: seeded("UnixNano"),
  "snapshot-again": {
    what: "A server delivers its snapshot after a restart.",
    find: "rf.lastApplied = rf.lastIncludedIndex\n\trf.resetElectionTimer()",
    replace: "rf.resetElectionTimer()",
  },
  "own-names": {
    what: "The field for the snapshot's index has a name that Splitbrain does not know.",
    edits: [
      ["raft.go", "rf.lastIncludedIndex", "rf.trimmedUpTo"],
      ["raft.go", "\tlastIncludedIndex ", "\ttrimmedUpTo "],
    ],
  },
  2020: {
    what: "Make has an optional parameter, there is no method Snapshot, and a leader prints.",
    find: "applyCh chan ApplyMsg) *Raft {",
    replace: "applyCh chan ApplyMsg, gid ...int) *Raft {",
    more: [
      ["Snapshot(index int, snapshot []byte) {", "Snapshot(index int, snapshot []byte, more ...int) {"],
      ["rf.role = Leader\n", 'rf.role = Leader\n\tprintln("I lead term", rf.currentTerm)\n'],
    ],
  },
};

/** Versions with a loop that never waits. `line` is a text in the first line of that loop. */
export const loops = {
  hang: {
    what: "A server never leaves a loop after it has committed entry 2.",
    find: "rf.commitIndex = index\n",
    replace: "rf.commitIndex = index\n\t\tfor index >= 2 {\n\t\t}\n",
    line: "for index >= 2",
  },
  busy: {
    what: "The applier asks for new entries again and again, and holds the lock except for a moment.",
    find: "for rf.lastApplied >= rf.commitIndex {\n\t\t\trf.committed.Wait()\n\t\t}",
    replace: "for rf.lastApplied >= rf.commitIndex {\n\t\t\trf.mu.Unlock()\n\t\t\trf.mu.Lock()\n\t\t}",
    line: "for rf.lastApplied >= rf.commitIndex",
  },
  "long-loop": {
    what: "A server computes for very long after it has committed entry 2.",
    find: "rf.commitIndex = index\n",
    replace: "rf.commitIndex = index\n\t\tfor n := uint64(index); index >= 2 && n != 1; n++ {\n\t\t}\n",
    line: "for n := uint64(index)",
  },
  "long-polling-loop": {
    what: "A server takes a lock in a long loop that ends, as a debug message that formats the whole log does.",
    find: "rf.commitIndex = index\n",
    replace:
      "rf.commitIndex = index\n\t\tfor n := 0; index == 1 && n < 2000000; n++ {\n\t\t\tvar mu sync.Mutex\n\t\t\tmu.Lock()\n\t\t\tmu.Unlock()\n\t\t}\n",
    line: "for n := 0; index == 1",
  },
};
