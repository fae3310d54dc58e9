package shardkv

// The parts of the tests that depend on the year. In 2025 the servers run in the test's process.

import (
	"testing"

	kvsrv "6.5840/kvsrv1"
	kvtest "6.5840/kvtest1"
	"6.5840/labrpc"
	"6.5840/shardkv1/shardgrp"
	tester "6.5840/tester1"
)

// startStore starts the server that keeps the configurations.
func startStore(network *labrpc.Network) *tester.Group {
	return tester.StartGroup(network, tester.GRP0, 1, kvsrv.StartKVServer)
}

// startGroup starts three servers that take snapshots often.
func startGroup(network *labrpc.Network, gid tester.Tgid) *tester.Group {
	return tester.StartGroup(network, gid, 3,
		func(ends []*labrpc.ClientEnd, gid tester.Tgid, me int, disk *tester.Persister) []tester.IService {
			return shardgrp.StartServerShardGrp(ends, gid, me, disk, 1000)
		})
}

// watcher returns a function that wraps each client's clerk. These tests keep no history.
func watcher(*testing.T) func(kvtest.IKVClerk) kvtest.IKVClerk {
	return func(clerk kvtest.IKVClerk) kvtest.IKVClerk { return clerk }
}
