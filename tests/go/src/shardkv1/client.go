// Package shardkv is a sharded key/value service with versions, in the form that lab 5 has had since 2025. This file is
// its client, shardgrp has its servers, and shardctrler moves shards between them.
package shardkv

import (
	"time"

	"6.5840/kvsrv1/rpc"
	kvtest "6.5840/kvtest1"
	"6.5840/shardkv1/shardcfg"
	"6.5840/shardkv1/shardctrler"
	"6.5840/shardkv1/shardgrp"
	tester "6.5840/tester1"
)

// movePause is how long a client waits for a shard that is on its way to another group.
const movePause = 50 * time.Millisecond

// A Clerk is a client of the service. It reads the configuration again whenever a group turns it away.
type Clerk struct {
	clnt   *tester.Clnt
	sck    *shardctrler.ShardCtrler
	config *shardcfg.ShardConfig // Nil if it must be read.
	groups map[tester.Tgid]*shardgrp.Clerk
}

func MakeClerk(clnt *tester.Clnt, sck *shardctrler.ShardCtrler) kvtest.IKVClerk {
	return &Clerk{clnt: clnt, sck: sck, groups: map[tester.Tgid]*shardgrp.Clerk{}}
}

// Get returns the value and the version of a key, or ErrNoKey.
func (ck *Clerk) Get(key string) (string, rpc.Tversion, rpc.Err) {
	for {
		if value, version, err := ck.groupOf(key).Get(key); err != rpc.ErrWrongGroup {
			return value, version, err
		}
		ck.awaitMove()
	}
}

// Put replaces the value of a key that has this version. If it finds another version after an attempt that may have
// taken effect, in this group or in an earlier one, the outcome is ErrMaybe.
func (ck *Clerk) Put(key string, value string, version rpc.Tversion) rpc.Err {
	inDoubt := false
	for {
		err, repeated := ck.groupOf(key).Put(key, value, version)
		inDoubt = inDoubt || repeated
		if err == rpc.ErrVersion && inDoubt {
			return rpc.ErrMaybe
		}
		if err != rpc.ErrWrongGroup {
			return err
		}
		ck.awaitMove()
	}
}

// groupOf returns the clerk of the group that serves a key, as far as this client knows.
func (ck *Clerk) groupOf(key string) *shardgrp.Clerk {
	if ck.config == nil {
		ck.config = ck.sck.Query()
	}
	gid := ck.config.Shards[shardcfg.Key2Shard(key)]
	if ck.groups[gid] == nil {
		ck.groups[gid] = shardgrp.MakeClerk(ck.clnt, ck.config.Groups[gid])
	}
	return ck.groups[gid]
}

func (ck *Clerk) awaitMove() {
	time.Sleep(movePause)
	ck.config = nil
}
