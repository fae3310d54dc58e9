package shardkv

// Stands in for the course's file of this name, as far as Splitbrain's extra test uses it.

import (
	"fmt"
	"testing"

	kvtest "6.5840/kvtest1"
	"6.5840/labrpc"
	"6.5840/shardkv1/shardcfg"
	"6.5840/shardkv1/shardctrler"
	tester "6.5840/tester1"
)

// A Test is a sharded service whose groups start when they first join.
type Test struct {
	network      *labrpc.Network
	maxraftstate int
	running      map[tester.Tgid]*tester.Group
	lastGid      tester.Tgid
	clients      int
}

func MakeTestMaxRaft(t *testing.T, title string, reliable, partition bool, maxraftstate int) *Test {
	ts := &Test{network: labrpc.MakeNetwork(), maxraftstate: maxraftstate, lastGid: shardcfg.Gid1}
	ts.network.SetLossy(!reliable)
	ts.running = map[tester.Tgid]*tester.Group{tester.GRP0: tester.StartGroup(ts.network, tester.GRP0, 1, "kvsrv1d")}
	return ts
}

func (ts *Test) Cleanup() {
	for _, group := range ts.running {
		group.Shutdown()
	}
}

func (ts *Test) Group(gid tester.Tgid) *tester.Group { return ts.running[gid] }

func (ts *Test) ShardCtrler() *shardctrler.ShardCtrler {
	return shardctrler.MakeShardCtrler(ts.client())
}

func (ts *Test) MakeClerk() kvtest.IKVClerk { return MakeClerk(ts.client(), ts.ShardCtrler()) }

func (ts *Test) client() *tester.Clnt {
	ts.clients++
	return tester.MakeClnt(ts.network.AddHost(fmt.Sprint("client ", ts.clients)))
}

// setupKVService starts the first group, which serves all shards.
func (ts *Test) setupKVService() tester.Tgid {
	groups := map[tester.Tgid][]string{shardcfg.Gid1: ts.startGroup(shardcfg.Gid1)}
	ts.ShardCtrler().InitConfig((&shardcfg.ShardConfig{}).Next(groups))
	return shardcfg.Gid1
}

// groups returns the numbers for n more groups.
func (ts *Test) groups(n int) (gids []tester.Tgid) {
	for len(gids) < n {
		ts.lastGid++
		gids = append(gids, ts.lastGid)
	}
	return gids
}

// startGroup returns the names of the group's servers.
func (ts *Test) startGroup(gid tester.Tgid) []string {
	ts.running[gid] = tester.StartGroup(ts.network, gid, 3, "shardgrp1d", fmt.Sprint("--max-raft-state=", ts.maxraftstate))
	return ts.running[gid].Names
}

func (ts *Test) joinGroups(sck *shardctrler.ShardCtrler, gids []tester.Tgid) {
	for _, gid := range gids {
		ts.join(sck, gid, ts.startGroup(gid))
	}
}

func (ts *Test) join(sck *shardctrler.ShardCtrler, gid tester.Tgid, servers []string) {
	current := sck.Query()
	current.Groups[gid] = servers
	sck.ChangeConfigTo(current.Next(current.Groups))
}

func (ts *Test) leave(sck *shardctrler.ShardCtrler, gid tester.Tgid) {
	current := sck.Query()
	delete(current.Groups, gid)
	sck.ChangeConfigTo(current.Next(current.Groups))
}
