package shardkv

// The parts of the tests that depend on the year. In 2026 each server is a process.

import (
	"testing"

	kvtest "6.5840/kvtest1"
	"6.5840/labrpc"
	tester "6.5840/tester1"
)

// startStore starts the server that keeps the configurations.
func startStore(network *labrpc.Network) *tester.Group {
	return tester.StartGroup(network, tester.GRP0, 1, "kvsrv1d")
}

// startGroup starts three servers that take snapshots often.
func startGroup(network *labrpc.Network, gid tester.Tgid) *tester.Group {
	return tester.StartGroup(network, gid, 3, "shardgrp1d", "--max-raft-state=1000")
}

// watcher returns a function that wraps each client's clerk, so that a failure comes with the history.
func watcher(t *testing.T) func(kvtest.IKVClerk) kvtest.IKVClerk { return kvtest.MakeHistory(t).Record }
