// Versions of the key/value services in src. programs.mjs says what the fields of a version mean.

import { snapshotBugs } from "./bugs.mjs";

const sessions = { folder: "kvraft", file: "kvraft/server.go" };
const sessionsClerk = { folder: "kvraft", file: "kvraft/client.go" };
const rsm = { folder: "kvraft1", file: "kvraft1/rsm/rsm.go" };

/**
 * The broken ones. A failure must match `says`.
 * @type {Record<string, import("./programs.mjs").Version & { says: RegExp }>}
 */
export const bugs = {
  "no-sessions": {
    what: "A repeated request is not recognized, so an Append whose reply was lost is done twice.",
    ...sessions,
    find: " && op.Id.Number > kv.sessions[op.Id.Client]",
    replace: "",
    says: /took effect twice/,
  },
  "lost-sessions": {
    what: "The sessions are not in the snapshot, so a server that starts from one does a repeated Append again.",
    ...sessions,
    find: "state{kv.store, kv.sessions}",
    replace: "state{Store: kv.store}",
    says: /took effect twice/,
  },
  "local-read": {
    what: "A server that believes that it leads answers a Get from its own store, which may be out of date.",
    ...sessions,
    find: 'reply.Value, reply.Err = kv.submit(Op{"Get", args.Key, "", args.Id})',
    replace: `kv.mu.Lock()
	defer kv.mu.Unlock()
	reply.Err = ErrWrongLeader
	if _, leads := kv.rf.GetState(); leads {
		reply.Value, reply.Err = kv.store[args.Key], OK
	}`,
    says: /the answer is stale|Before it began/,
  },
  "any-command": {
    what: "A request waits for its index however long it takes, and is answered by whichever command got that index.",
    ...sessions,
    find: "if applied.id == op.Id {\n\t\t\treturn applied.value, OK\n\t\t}",
    replace: "return applied.value, OK",
    more: [["patience = 500 * time.Millisecond", "patience = time.Hour"]],
    says: /That lacks|no order of the operations/,
  },
  "early-answer": {
    what: "A write is answered right after Start, although its command may still be lost.",
    ...sessions,
    find: "done := make(chan result, 1)",
    replace: 'if op.Kind != "Get" {\n\t\tkv.mu.Unlock()\n\t\treturn "", OK\n\t}\n\tdone := make(chan result, 1)',
    says: /the write is lost|no order of the operations/,
  },
  "locked-answer": {
    what: "The applier holds the lock while it sends a result to a request that has given up, and so waits for ever.",
    ...sessions,
    find: "make(chan result, 1)",
    replace: "make(chan result)",
    more: [["\tdefer kv.stopWaiting(index, done)\n", ""]],
    says: /- applier holds the lock, .* It waits to send on a channel/,
    line: "done <- result",
  },
  // The labs of 2020 have snapshots only in the service.
  "service-older-snapshot": { ...snapshotBugs["older-snapshot"], folder: "kvraft", file: "raft/raft.go" },
  "service-uncommitted-snapshot": { ...snapshotBugs["uncommitted-snapshot"], folder: "kvraft", file: "raft/raft.go" },
  "no-restore": {
    what: "A server does not read its snapshot when it starts, so it has lost the keys in it.",
    ...rsm,
    find: "\t\tsm.Restore(snapshot)\n",
    replace: "",
    says: /the write is lost/,
  },
  "no-maybe": {
    what: "The clerk reports ErrVersion for a repeated Put, although its first request may have taken effect.",
    folder: "kvraft1",
    file: "kvraft1/client.go",
    find: "return rpc.ErrMaybe",
    replace: "return rpc.ErrVersion",
    says: /must return ErrMaybe/,
  },
  "single-no-maybe": {
    what: "The clerk of the single server reports ErrVersion for a repeated Put that may have taken effect.",
    folder: "kvsrv1",
    file: "kvsrv1/client.go",
    find: "return rpc.ErrMaybe",
    replace: "return rpc.ErrVersion",
    says: /must return ErrMaybe/,
  },
  "single-old-version": {
    what: "The single server accepts a Put with an older version, so a repeated Put undoes later ones.",
    folder: "kvsrv1",
    file: "kvsrv1/server.go",
    find: "stored.Version == args.Version",
    replace: "stored.Version >= args.Version",
    says: /only one put can replace a version/,
  },
};

/**
 * Correct ones, as students write them.
 * @type {Record<string, import("./programs.mjs").Version>}
 */
export const harmlessVariants = {
  "counted-clients": {
    what: "Clerks take their ids from a counter of the package. The course's tests make all clerks in one process.",
    ...sessionsClerk,
    find: "Client: newClientId()",
    replace: "Client: atomic.AddInt64(&clients, 1)",
    more: [
      ['\t"time"\n', '\t"sync/atomic"\n\t"time"\n'],
      ["// A Clerk is", "var clients int64\n\n// A Clerk is"],
    ],
  },
  "registered-type": {
    what: "A request holds a type that only StartKVServer registers. The course's clerks share the servers' process.",
    ...sessionsClerk,
    find: "args := PutAppendArgs{op, key, value, ck.last}",
    replace: `args := struct {
		Op, Key, Value string
		Id             RequestId
		Hint           interface{}
	}{op, key, value, ck.last, Op{}}`,
  },
  "busy-handler": {
    what: "A handler waits for its command in an empty loop, which calls small methods that load atomics.",
    ...sessions,
    find: "\tselect {\n\tcase applied := <-done:",
    replace: `	var isLate atomic.Bool
	defer time.AfterFunc(patience, func() { isLate.Store(true) }).Stop()
	for !kv.killed() && len(done) == 0 && !isLate.Load() {
	}
	select {
	case applied := <-done:`,
    more: [
      ["\tcase <-time.After(patience):", "\tdefault:"],
      ['\t"time"\n', '\t"sync/atomic"\n\t"time"\n'],
      ["\tmaxraftstate int //", "\tdead int32\n\tmaxraftstate int //"],
      [
        "// Get answers",
        "func (kv *KVServer) killed() bool { return atomic.LoadInt32(&kv.dead) == 1 }\n\n// Get answers",
      ],
    ],
    line: "for !kv.killed()",
  },
  "restless-clerk": {
    what: "A clerk never sleeps between two attempts.",
    ...sessionsClerk,
    find: "\ttime.Sleep(retryPause)\n",
    replace: "",
  },
};
