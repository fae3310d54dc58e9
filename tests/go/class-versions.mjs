// Versions of our Raft and our service whose classes depend on the test, the year and the network. programs.mjs
// explains the fields.

/** @type {Record<string, import("./programs.mjs").Version>} */
export const versions = {
  twice: {
    what: "A server delivers its second command twice, and Start sleeps before it takes the lock.",
    folder: "raft",
    file: "raft/raft.go",
    find: "\t\trf.applyCh <- message\n",
    replace: "\t\trf.applyCh <- message\n\t\tif message.CommandIndex == 2 {\n\t\t\trf.applyCh <- message\n\t\t}\n",
    more: [
      ["(int, int, bool) {\n\trf.mu.Lock()", "(int, int, bool) {\n\ttime.Sleep(time.Millisecond)\n\trf.mu.Lock()"],
    ],
  },
  pausing: {
    what: "A write pauses for 30.5 ms, or for 36 ms with snapshots. The course allows 33 ms.",
    folder: "kvraft",
    file: "kvraft/server.go",
    find: "\t_, reply.Err = kv.submit(",
    replace: `	time.Sleep(30500 * time.Microsecond)
	if kv.maxraftstate > 0 {
		time.Sleep(5500 * time.Microsecond)
	}
	_, reply.Err = kv.submit(`,
  },
};
