// Subtle bugs under names that give nothing away, for trying whether a person finds the cause with Splitbrain alone.
// Do not read on if you want to try. programs.mjs says what the fields of a version mean.

/** @type {Record<string, import("./programs.mjs").Version>} */
export const bugs = {
  "hidden-1": {
    what: "A repeated request is recognized when it arrives, not when it is applied, so two copies in the log both count.",
    folder: "kvraft",
    file: "kvraft/server.go",
    find: " && op.Id.Number > kv.sessions[op.Id.Client]",
    replace: "",
    more: [
      [
        "index, _, leads := kv.rf.Start(op)",
        `if op.Kind != "Get" && op.Id.Number <= kv.sessions[op.Id.Client] {
		kv.mu.Unlock()
		return "", OK
	}
	index, _, leads := kv.rf.Start(op)`,
      ],
    ],
    says: /took effect twice/,
  },
  "hidden-2": {
    what: "The clerk takes ErrWrongLeader to mean that its Put had no effect, but the next leader may commit it.",
    folder: "kvraft1",
    file: "kvraft1/client.go",
    find: "repeated = true",
    replace: "repeated = repeated || !answered",
    says: /must return ErrMaybe/,
  },
  "hidden-3": {
    what: "A candidate counts votes that come late, for an election before its current one (§5.2).",
    folder: "raft",
    file: "raft/raft.go",
    find: "rf.role == Candidate && rf.currentTerm == args.Term",
    replace: "rf.role == Candidate",
    says: /servers voted for it in that term|had already led/,
  },
};
