// Labs as they are before they are finished: two of each kind of mistake. programs.mjs explains the fields.

const raft = { folder: "raft", file: "raft/raft.go", test: /basic agreement/ };
const service = { folder: "kvraft1", test: /progress in majority/ };
const START = "(int, int, bool) {\n";
const APPLY = "func (kv *KVServer) apply(index int, op Op) {";
const FOR_EVER = { find: "const patience = ", replace: "const patience = 1000*time.Hour + " };
const SNAPSHOT = `rf.commitIndex, rf.lastApplied = args.LastIncludedIndex, args.LastIncludedIndex
	message := ApplyMsg{SnapshotValid: true, Snapshot: args.Data, SnapshotTerm: rf.log[0].Term, SnapshotIndex: rf.lastApplied}`;
const snapshotRace = (delivery) => ({
  ...raft,
  find: "rf.commit(args.LastIncludedIndex)",
  replace: `${SNAPSHOT}\n${delivery}`,
  more: [
    [
      "rf.matched(peer, args.LastIncludedIndex)",
      "rf.matched(peer, args.LastIncludedIndex); go rf.replicate(peer, args.Term)",
    ],
  ],
  test: /install snapshots \(disconnect.unreliable/,
  says: new RegExp(
    String.raw`^missed: .*(a snapshot up to index \d+ after it had delivered|delivered index \d+ after).*` +
      String.raw`the goroutine (of|started in) InstallSnapshot .*raft\.go:467.*about to send the snapshot.*sent index \d+ in applier \(raft\.go:411\)`,
    "s",
  ),
});

/**
 * `test` matches the name of a test that fails on one of the first `seeds`, and `says` its class and its reason.
 * @type {Record<string, import("./programs.mjs").Version & { test: RegExp, seeds?: number, says: RegExp }>}
 */
export const versions = {
  "no-heartbeats": {
    ...raft,
    find: "go rf.sendHeartbeats(rf.currentTerm)",
    replace: "",
    more: [["go rf.applier()", ""]],
    says: /^course: .*so it is not bad luck/,
  },
  "no-replication": {
    ...raft,
    find: "go rf.replicate(peer, rf.currentTerm)",
    replace: "",
    says: /^course: .*so it is not bad luck/,
  },
  "no-start": { ...raft, find: START, replace: `${START}return -1, -1, true\n`, says: /^course: .*Start returned -1/ },
  "no-index": {
    ...raft,
    find: "return rf.lastIndex(), rf.currentTerm, true",
    replace: "return -1, rf.currentTerm, true",
    says: /^course: .*Start returned -1/,
  },
  "handler-hangs": {
    folder: "kvraft",
    file: "kvraft/server.go",
    ...FOR_EVER,
    test: /partitions, one client/,
    says: /^course: .*Its handler on S\d has waited since [\d.]+ s in submit \(server\.go:80\)/,
  },
  "submit-hangs": {
    ...service,
    file: "kvraft1/rsm/rsm.go",
    ...FOR_EVER,
    test: /partitions, one client/,
    // About one seed in three leaves the client waiting at a deposed leader. Users get ten seeds by default.
    seeds: 10,
    says: /^course: .*in Submit \(rsm\.go:78\)/,
  },
  "snapshot-from-goroutine": snapshotRace("go func() { rf.applyCh <- message }()"),
  "snapshot-unlocked": snapshotRace("rf.mu.Unlock(); rf.applyCh <- message; rf.mu.Lock()"),
  "stale-index": {
    ...raft,
    find: "args := AppendEntriesArgs{",
    replace: "rf.mu.Unlock(); rf.mu.Lock(); args := AppendEntriesArgs{",
    test: /snapshots basic/,
    says: /panic: .*goroutine of replicate was delayed .* before a lock in replicate \(raft\.go:283\).*Meanwhile.* Snapshot \(raft\.go:420\)/s,
  },
  "command-from-goroutine": {
    ...raft,
    folder: "kvraft",
    find: "rf.applyCh <- message",
    replace: "go func() { rf.applyCh <- message }(); time.Sleep(time.Millisecond)",
    edits: [["server.go", APPLY, `var last int; ${APPLY} if last++; index != last { panic("gap") }`]],
    test: /concurrent append to same key/,
    says: /panic: gap.*started in applier \(raft\.go:411\).*about to send index \d+ in .*Meanwhile.* sent index \d+ in applier\.func1 \(raft\.go:411\)/s,
  },
  "locked-signal": {
    ...raft,
    find: "reply.Success = true",
    replace: "reply.Success = true; heard <- true",
    more: [
      ["func (rf *Raft) ticker() {", "var heard = make(chan bool); func (rf *Raft) ticker() {"],
      ["time.Sleep(wait)", "select { case <-heard: time.Sleep(150 * time.Millisecond); case <-time.After(wait): }"],
    ],
    says: /deadlocked:\n- AppendEntries holds the lock, .* It waits to send .*raft\.go:374.*\n- ticker waits for the lock in ticker \(raft\.go:149/s,
  },
  "lock-left-held": {
    ...raft,
    find: "rf.mu.Unlock()\n\t\ttime.Sleep(wait)",
    replace: "if rf.role != Leader { rf.mu.Unlock() }\n\t\ttime.Sleep(wait)",
    test: /initial election/,
    says: /^course: .* is deadlocked:\n- ticker holds the lock, taken at [\d.]+ s in ticker \(raft\.go:149\)/,
  },
  "early-return": {
    ...raft,
    find: `${START}\trf.mu.Lock()\n\tdefer rf.mu.Unlock()`,
    replace: `${START}\trf.mu.Lock()\n\tif rf.role == Leader { defer rf.mu.Unlock() }`,
    says: /^course: .* is deadlocked:\n- A call has returned without releasing the lock, taken at [\d.]+ s in Start \(raft\.go:86\)/,
  },
  "lock-order": {
    ...raft,
    find: START,
    replace: `${START}\tvar rw sync.RWMutex; rw.RLock(); go func() { rf.mu.Lock(); rw.Lock() }(); time.Sleep(time.Second / 4);`,
    says: /deadlocked:(?=.*Start holds lock 1, taken for reading[^\n]* It waits for lock 2).*func1 holds lock 2, [^,]* It waits for lock 1/s,
  },
  "locked-sleep": {
    ...raft,
    find: "rf.mu.Unlock()\n\t\ttime.Sleep(wait)",
    replace: "time.Sleep(100 * wait); rf.mu.Unlock()",
    test: /initial election/,
    says: /is blocked:\n- ticker holds the lock, .* It waits for the end of a sleep/,
  },
  "get-stays": {
    ...service,
    file: "kvraft1/client.go",
    find: 'if ck.clnt.Call(ck.servers[ck.leader], "KVServer.Get", &args, &reply) &&',
    replace: 'if !ck.clnt.Call(ck.servers[ck.leader], "KVServer.Get", &args, &reply) { continue }; if',
    says: /^missed: .*“get 1”.*requests to S\d, which it cannot reach\. With/,
  },
  "put-stays": {
    ...service,
    file: "kvraft1/client.go",
    find: "repeated = true",
    replace: "repeated = true; if !answered { continue }",
    says: /^course: .*“put 1 .*requests to S\d, which it cannot reach/,
  },
  "missing-key-ok": {
    ...service,
    file: "kvraft1/server.go",
    find: "rpc.GetReply{Err: rpc.ErrNoKey}",
    replace: "rpc.GetReply{Err: rpc.OK}",
    says: /OK instead of ErrNoKey/,
  },
  "clerk-hides-no-key": {
    ...service,
    file: "kvraft1/client.go",
    find: "reply.Version, reply.Err",
    replace: "reply.Version, rpc.OK",
    says: /OK instead of ErrNoKey/,
  },
};
