// Package kvsrv is a key/value server with versions on one machine, in the form that lab 2 has had since 2025.
package kvsrv

import (
	"sync"

	"6.5840/kvsrv1/rpc"
	"6.5840/labrpc"
	tester "6.5840/tester1"
)

// A record is what is stored under a key.
type record struct {
	Value   string
	Version rpc.Tversion
}

// A KVServer is the server. It keeps nothing on disk.
type KVServer struct {
	mu    sync.Mutex
	store map[string]record
}

func MakeKVServer() *KVServer { return &KVServer{store: map[string]record{}} }

// StartKVServer starts the server. The parameters are those of a replicated service, and one server needs none of them.
func StartKVServer(ends []*labrpc.ClientEnd, gid tester.Tgid, srv int, persister *tester.Persister) []tester.IService {
	return []tester.IService{MakeKVServer()}
}

// Kill has nothing to stop, because the server has no goroutine of its own.
func (kv *KVServer) Kill() {}

// Get answers with the value and the version of a key.
func (kv *KVServer) Get(args *rpc.GetArgs, reply *rpc.GetReply) {
	kv.mu.Lock()
	defer kv.mu.Unlock()
	if stored, exists := kv.store[args.Key]; exists {
		*reply = rpc.GetReply{Value: stored.Value, Version: stored.Version, Err: rpc.OK}
	} else {
		reply.Err = rpc.ErrNoKey
	}
}

// Put replaces the value of a key that has the version in the request.
func (kv *KVServer) Put(args *rpc.PutArgs, reply *rpc.PutReply) {
	kv.mu.Lock()
	defer kv.mu.Unlock()
	switch stored, exists := kv.store[args.Key]; {
	case stored.Version == args.Version:
		kv.store[args.Key] = record{args.Value, args.Version + 1}
		reply.Err = rpc.OK
	case exists:
		reply.Err = rpc.ErrVersion
	default:
		reply.Err = rpc.ErrNoKey
	}
}
