// Package shardgrp is a group of servers that serves some shards of a key/value service with versions.
package shardgrp

import (
	"bytes"

	"6.5840/kvraft1/rsm"
	"6.5840/kvsrv1/rpc"
	"6.5840/labgob"
	"6.5840/labrpc"
	"6.5840/shardkv1/shardcfg"
	"6.5840/shardkv1/shardgrp/shardrpc"
	tester "6.5840/tester1"
)

// A record is what is stored under a key.
type record struct {
	Value   string
	Version rpc.Tversion
}

// A shard is what a group knows of one shard.
type shard struct {
	Num    shardcfg.Tnum // The configuration of its latest move to or from this group. Older moves are ignored.
	Serves bool
	Store  map[string]record // A frozen shard is no longer served, but still has its keys.
}

// An answer is the outcome of a committed request, with the fields that its kind has.
type answer struct {
	err rpc.Err
	record
	state []byte
}

// A KVServer is one server of a group. It needs no lock, because only rsm reaches the shards, one call at a time.
type KVServer struct {
	rsm    *rsm.RSM
	shards [shardcfg.NShards]shard
}

// StartServerShardGrp starts a server with what it saved before a crash, if it did.
func StartServerShardGrp(servers []*labrpc.ClientEnd, gid tester.Tgid, me int, persister *tester.Persister, maxraftstate int) []tester.IService {
	labgob.Register(rpc.GetArgs{})
	labgob.Register(rpc.PutArgs{})
	labgob.Register(shardrpc.FreezeShardArgs{})
	labgob.Register(shardrpc.InstallShardArgs{})
	labgob.Register(shardrpc.DeleteShardArgs{})
	kv := &KVServer{}
	for i := range kv.shards {
		kv.shards[i].Serves = gid == shardcfg.Gid1
	}
	kv.rsm = rsm.MakeRSM(servers, me, persister, maxraftstate, kv)
	return []tester.IService{kv, kv.rsm.Raft()}
}

// Kill has nothing to stop: the server acts only when its Raft does.
func (kv *KVServer) Kill() {}

// ---- Requests, which all go through the log ----

func (kv *KVServer) Get(args *rpc.GetArgs, reply *rpc.GetReply) {
	got := kv.submit(*args)
	*reply = rpc.GetReply{Value: got.Value, Version: got.Version, Err: got.err}
}

func (kv *KVServer) Put(args *rpc.PutArgs, reply *rpc.PutReply) { reply.Err = kv.submit(*args).err }

// FreezeShard stops serving a shard, and answers with its keys.
func (kv *KVServer) FreezeShard(args *shardrpc.FreezeShardArgs, reply *shardrpc.FreezeShardReply) {
	got := kv.submit(*args)
	reply.State, reply.Err = got.state, got.err
}

// InstallShard starts serving a shard with the keys in the request.
func (kv *KVServer) InstallShard(args *shardrpc.InstallShardArgs, reply *shardrpc.InstallShardReply) {
	reply.Err = kv.submit(*args).err
}

// DeleteShard drops the keys of a frozen shard.
func (kv *KVServer) DeleteShard(args *shardrpc.DeleteShardArgs, reply *shardrpc.DeleteShardReply) {
	reply.Err = kv.submit(*args).err
}

func (kv *KVServer) submit(req interface{}) answer {
	err, got := kv.rsm.Submit(req)
	if err != rpc.OK {
		return answer{err: err}
	}
	return got.(answer)
}

// ---- The state machine ----

// DoOp executes a committed request.
func (kv *KVServer) DoOp(req interface{}) interface{} {
	switch args := req.(type) {
	case rpc.GetArgs:
		return kv.shards[shardcfg.Key2Shard(args.Key)].get(args)
	case rpc.PutArgs:
		return answer{err: kv.shards[shardcfg.Key2Shard(args.Key)].put(args)}
	case shardrpc.FreezeShardArgs:
		return answer{err: rpc.OK, state: kv.shards[args.Shard].freeze(args.Num)}
	case shardrpc.InstallShardArgs:
		kv.shards[args.Shard].install(args.Num, args.State)
	case shardrpc.DeleteShardArgs:
		kv.shards[args.Shard].delete(args.Num)
	}
	return answer{err: rpc.OK}
}

func (kv *KVServer) Snapshot() []byte { return encode(kv.shards) }

func (kv *KVServer) Restore(snapshot []byte) {
	// Decoding leaves a field as it is if the saved value is zero.
	kv.shards = [shardcfg.NShards]shard{}
	decode(snapshot, &kv.shards)
}

func (s *shard) get(args rpc.GetArgs) answer {
	switch stored, exists := s.Store[args.Key]; {
	case !s.Serves:
		return answer{err: rpc.ErrWrongGroup}
	case exists:
		return answer{err: rpc.OK, record: stored}
	default:
		return answer{err: rpc.ErrNoKey}
	}
}

func (s *shard) put(args rpc.PutArgs) rpc.Err {
	switch stored, exists := s.Store[args.Key]; {
	case !s.Serves:
		return rpc.ErrWrongGroup
	case stored.Version == args.Version:
		if s.Store == nil {
			s.Store = map[string]record{}
		}
		s.Store[args.Key] = record{args.Value, args.Version + 1}
		return rpc.OK
	case exists:
		return rpc.ErrVersion
	default:
		return rpc.ErrNoKey
	}
}

// freeze returns the shard's keys. If the move is long done they are the wrong ones, but then nobody installs them.
func (s *shard) freeze(num shardcfg.Tnum) []byte {
	if num > s.Num {
		s.Num, s.Serves = num, false
	}
	return encode(s.Store)
}

func (s *shard) install(num shardcfg.Tnum, state []byte) {
	if num <= s.Num {
		return
	}
	*s = shard{Num: num, Serves: true}
	decode(state, &s.Store)
}

func (s *shard) delete(num shardcfg.Tnum) {
	if num == s.Num {
		*s = shard{Num: num}
	}
}

func encode(value interface{}) []byte {
	var data bytes.Buffer
	if err := labgob.NewEncoder(&data).Encode(value); err != nil {
		panic(err)
	}
	return data.Bytes()
}

func decode(data []byte, value interface{}) {
	if err := labgob.NewDecoder(bytes.NewReader(data)).Decode(value); err != nil {
		panic(err)
	}
}
