// Package shardctrler changes the configuration of a sharded service. A controller keeps nothing itself: the current
// configuration and the next one are two keys of a single key/value server, so another controller can finish a change.
package shardctrler

import (
	kvsrv "6.5840/kvsrv1"
	"6.5840/kvsrv1/rpc"
	kvtest "6.5840/kvtest1"
	"6.5840/shardkv1/shardcfg"
	"6.5840/shardkv1/shardgrp"
	tester "6.5840/tester1"
)

// The two keys. Each is written once for each configuration, so its version is the number of the configuration in it.
const (
	currentKey = "current"
	nextKey    = "next"
)

// A ShardCtrler is a controller. Several may work at the same time.
type ShardCtrler struct {
	clnt  *tester.Clnt
	store kvtest.IKVClerk
}

func MakeShardCtrler(clnt *tester.Clnt) *ShardCtrler {
	return &ShardCtrler{clnt, kvsrv.MakeClerk(clnt, tester.ServerName(tester.GRP0, 0))}
}

// InitConfig stores configuration 1.
func (sck *ShardCtrler) InitConfig(first *shardcfg.ShardConfig) {
	sck.write(nextKey, first)
	sck.write(currentKey, first)
}

// InitController finishes the change that has been started, if there is one.
func (sck *ShardCtrler) InitController() {
	current, next := sck.Query(), sck.read(nextKey)
	if next.Num != current.Num+1 {
		return
	}
	for i := range next.Shards {
		shard := shardcfg.Tshid(i)
		for current.Shards[shard] != next.Shards[shard] && !sck.move(shard, current, next) {
			// Another controller may have finished, and the group may have left since.
			if sck.Query().Num >= next.Num {
				return
			}
		}
	}
	sck.write(currentKey, next)
}

// ChangeConfigTo moves shards until next is the current configuration. If another controller has proposed a configuration
// with this number before, that one is carried out.
func (sck *ShardCtrler) ChangeConfigTo(next *shardcfg.ShardConfig) {
	sck.write(nextKey, next)
	sck.InitController()
}

// Query returns the current configuration.
func (sck *ShardCtrler) Query() *shardcfg.ShardConfig { return sck.read(currentKey) }

// move moves a shard to its next group. It returns false if a group has not answered. Each step can be repeated.
func (sck *ShardCtrler) move(shard shardcfg.Tshid, current, next *shardcfg.ShardConfig) bool {
	from, to := shardgrp.MakeClerk(sck.clnt, current.Servers(shard)), shardgrp.MakeClerk(sck.clnt, next.Servers(shard))
	state, err := from.FreezeShard(shard, next.Num)
	return err == rpc.OK && to.InstallShard(shard, state, next.Num) == rpc.OK && from.DeleteShard(shard, next.Num) == rpc.OK
}

func (sck *ShardCtrler) read(key string) *shardcfg.ShardConfig {
	text, _, _ := sck.store.Get(key)
	return shardcfg.FromString(text)
}

// write stores a configuration, if the key has the one before it.
func (sck *ShardCtrler) write(key string, cfg *shardcfg.ShardConfig) {
	sck.store.Put(key, cfg.String(), rpc.Tversion(cfg.Num-1))
}
