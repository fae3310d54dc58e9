// Labs as they are before they are finished: two of each kind of mistake. programs.mjs explains the fields.

const raft = { folder: "raft", file: "raft/raft.go", test: /basic agreement/ };
const service = { folder: "kvraft1", test: /progress in majority/ };
const START = "(int, int, bool) {\n";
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
  says: /^missed: .*a snapshot up to index \d+ after it had delivered|^missed: .*delivered index \d+ after/,
});

/**
 * `test` matches the name of a test that fails, and `says` its class and its reason.
 * @type {Record<string, import("./programs.mjs").Version & { test: RegExp, says: RegExp }>}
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
    says: /^course: .*in Submit \(rsm\.go:78\)/,
  },
  "snapshot-from-goroutine": snapshotRace("go func() { rf.applyCh <- message }()"),
  "snapshot-unlocked": snapshotRace("rf.mu.Unlock(); rf.applyCh <- message; rf.mu.Lock()"),
  "lock-left-held": {
    ...raft,
    find: "rf.mu.Unlock()\n\t\ttime.Sleep(wait)",
    replace: "if rf.role != Leader { rf.mu.Unlock() }\n\t\ttime.Sleep(wait)",
    test: /initial election/,
    says: /^course: .*still holds the lock that it took at [\d.]+ s in ticker \(raft\.go:149\)/,
  },
  "early-return": {
    ...raft,
    find: `${START}\trf.mu.Lock()\n\tdefer rf.mu.Unlock()`,
    replace: `${START}\trf.mu.Lock()\n\tif rf.role == Leader { defer rf.mu.Unlock() }`,
    says: /^course: .*still holds the lock that it took at [\d.]+ s in Start \(raft\.go:86\)/,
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
