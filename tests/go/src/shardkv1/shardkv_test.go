package shardkv

import (
	"fmt"
	"testing"
	"time"

	kvtest "6.5840/kvtest1"
	"6.5840/labrpc"
	"6.5840/shardkv1/shardcfg"
	"6.5840/shardkv1/shardctrler"
	"6.5840/shardkv1/shardgrp"
	tester "6.5840/tester1"
)

// A service is the server with the configurations, groups 1 and 2 of three servers each, and a controller.
type service struct {
	network    *labrpc.Network
	groups     map[tester.Tgid]*tester.Group
	controller *shardctrler.ShardCtrler
	watch      func(kvtest.IKVClerk) kvtest.IKVClerk
}

// start starts a service in which group 1 serves all shards.
func start(t *testing.T) *service {
	s := &service{network: labrpc.MakeNetwork(), groups: map[tester.Tgid]*tester.Group{}, watch: watcher(t)}
	t.Cleanup(startStore(s.network).Stop)
	for _, gid := range []tester.Tgid{1, 2} {
		s.groups[gid] = startGroup(s.network, gid)
		t.Cleanup(s.groups[gid].Stop)
	}
	s.controller = shardctrler.MakeShardCtrler(s.client("controller"))
	s.controller.InitConfig(s.after(&shardcfg.ShardConfig{}, 1))
	return s
}

func (s *service) client(name string) *tester.Clnt { return tester.MakeClnt(s.network.AddHost(name)) }

// after returns the configuration with these groups that follows another.
func (s *service) after(before *shardcfg.ShardConfig, gids ...tester.Tgid) *shardcfg.ShardConfig {
	names := map[tester.Tgid][]string{}
	for _, gid := range gids {
		names[gid] = s.groups[gid].Names
	}
	return before.Next(names)
}

// changeTo spreads the shards over these groups.
func (s *service) changeTo(gids ...tester.Tgid) {
	s.controller.ChangeConfigTo(s.after(s.controller.Query(), gids...))
}

// writer returns a step that writes a key and reads it back, with a clerk of its own.
func (s *service) writer(key string) func(round int) error {
	clnt := s.client(key)
	return kvtest.Writer(s.watch(MakeClerk(clnt, shardctrler.MakeShardCtrler(clnt))), key)
}

// write lets three clients write while the changes happen.
func (s *service) write(t *testing.T, changes func()) {
	var steps []func(int) error
	for i := 0; i < 3; i++ {
		steps = append(steps, s.writer(fmt.Sprint("key ", i)))
	}
	kvtest.Repeat(t, steps, changes)
}

func TestJoinAndLeave5A(t *testing.T) {
	s := start(t)
	s.write(t, func() {
		s.changeTo(1, 2)
		s.changeTo(2)
		s.groups[1].Stop()
	})
}

// The first controller is cut off in the middle of a change, and goes on after a second one has made the next change.
func TestTwoControllers5B(t *testing.T) {
	s := start(t)
	s.network.SetLossy(true)
	s.write(t, func() {
		host := s.network.AddHost("first controller")
		done := make(chan struct{})
		go func() {
			shardctrler.MakeShardCtrler(tester.MakeClnt(host)).ChangeConfigTo(s.after(s.controller.Query(), 1, 2))
			close(done)
		}()
		time.Sleep(1500 * time.Millisecond)
		host.Connect(false)
		s.groups[2].Restart()
		s.controller.InitController()
		s.changeTo(1)
		host.Connect(true)
		<-done
	})
}

// The requests of a move come again after the shard has been written to, and after its new group has restarted.
func TestLateMove5C(t *testing.T) {
	s := start(t)
	write, round := s.writer("key"), 0
	writeSome := func() {
		// So many commands lead to a snapshot.
		for end := round + 10; round < end; round++ {
			if err := write(round); err != nil {
				t.Fatal(err)
			}
		}
	}
	writeSome()
	s.changeTo(2)
	writeSome()
	s.groups[2].Restart()
	writeSome()
	shard, num, late := shardcfg.Key2Shard("key"), s.controller.Query().Num, s.client("late controller")
	state, _ := shardgrp.MakeClerk(late, s.groups[1].Names).FreezeShard(shard, num)
	shardgrp.MakeClerk(late, s.groups[2].Names).InstallShard(shard, state, num)
	writeSome()
}
