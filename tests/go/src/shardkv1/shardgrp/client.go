package shardgrp

import (
	"time"

	"6.5840/kvsrv1/rpc"
	"6.5840/shardkv1/shardcfg"
	"6.5840/shardkv1/shardgrp/shardrpc"
	tester "6.5840/tester1"
)

const (
	// retryPause is the time between a request that failed and its repetition at the next server.
	retryPause = 20 * time.Millisecond
	// mostAttempts limits the repetitions, because a group that has left may never answer again.
	mostAttempts = 20
)

// A Clerk is a client of one group. Its methods return ErrWrongGroup also if no leader has answered.
type Clerk struct {
	clnt    *tester.Clnt
	servers []string
	leader  int // The server to ask first.
}

func MakeClerk(clnt *tester.Clnt, servers []string) *Clerk {
	return &Clerk{clnt: clnt, servers: servers}
}

func (ck *Clerk) Get(key string) (string, rpc.Tversion, rpc.Err) {
	var reply rpc.GetReply
	err, _ := ck.call("KVServer.Get", &rpc.GetArgs{Key: key}, &reply, &reply.Err)
	return reply.Value, reply.Version, err
}

// Put also returns whether an attempt without a leader's answer was made. Such an attempt may have taken effect.
func (ck *Clerk) Put(key string, value string, version rpc.Tversion) (rpc.Err, bool) {
	var reply rpc.PutReply
	return ck.call("KVServer.Put", &rpc.PutArgs{Key: key, Value: value, Version: version}, &reply, &reply.Err)
}

func (ck *Clerk) FreezeShard(shard shardcfg.Tshid, num shardcfg.Tnum) ([]byte, rpc.Err) {
	var reply shardrpc.FreezeShardReply
	err, _ := ck.call("KVServer.FreezeShard", &shardrpc.FreezeShardArgs{Shard: shard, Num: num}, &reply, &reply.Err)
	return reply.State, err
}

func (ck *Clerk) InstallShard(shard shardcfg.Tshid, state []byte, num shardcfg.Tnum) rpc.Err {
	var reply shardrpc.InstallShardReply
	args := shardrpc.InstallShardArgs{Shard: shard, State: state, Num: num}
	err, _ := ck.call("KVServer.InstallShard", &args, &reply, &reply.Err)
	return err
}

func (ck *Clerk) DeleteShard(shard shardcfg.Tshid, num shardcfg.Tnum) rpc.Err {
	var reply shardrpc.DeleteShardReply
	err, _ := ck.call("KVServer.DeleteShard", &shardrpc.DeleteShardArgs{Shard: shard, Num: num}, &reply, &reply.Err)
	return err
}

// call asks one server after another until a leader answers. outcome points to the field Err of the reply. It returns
// the outcome, and whether an attempt has failed.
func (ck *Clerk) call(method string, args interface{}, reply interface{}, outcome *rpc.Err) (rpc.Err, bool) {
	for attempt := 0; attempt < mostAttempts; attempt++ {
		if ck.clnt.Call(ck.servers[ck.leader], method, args, reply) && *outcome != rpc.ErrWrongLeader {
			return *outcome, attempt > 0
		}
		ck.leader = (ck.leader + 1) % len(ck.servers)
		time.Sleep(retryPause)
	}
	return rpc.ErrWrongGroup, true
}
