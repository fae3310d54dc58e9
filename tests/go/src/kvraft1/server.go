// Package kvraft is a replicated key/value service with versions, in the form that lab 4 has had since 2025. It needs no
// sessions: a repeated Put finds another version and changes nothing.
package kvraft

import (
	"bytes"

	"6.5840/kvraft1/rsm"
	"6.5840/kvsrv1/rpc"
	"6.5840/labgob"
	"6.5840/labrpc"
	tester "6.5840/tester1"
)

// A record is what is stored under a key.
type record struct {
	Value   string
	Version rpc.Tversion
}

// A KVServer is one server of the service. It needs no lock, because only rsm reaches the store, one call at a time.
type KVServer struct {
	rsm   *rsm.RSM
	store map[string]record
}

// StartKVServer starts a server with what it saved before a crash, if it did.
func StartKVServer(servers []*labrpc.ClientEnd, gid tester.Tgid, me int, persister *tester.Persister, maxraftstate int) []tester.IService {
	labgob.Register(rpc.GetArgs{})
	labgob.Register(rpc.PutArgs{})
	kv := &KVServer{store: map[string]record{}}
	kv.rsm = rsm.MakeRSM(servers, me, persister, maxraftstate, kv)
	return []tester.IService{kv, kv.rsm.Raft()}
}

// Kill has nothing to stop: the server acts only when its Raft does.
func (kv *KVServer) Kill() {}

// Get answers with the value and the version of a key.
func (kv *KVServer) Get(args *rpc.GetArgs, reply *rpc.GetReply) {
	if err, answer := kv.rsm.Submit(*args); err == rpc.OK {
		*reply = answer.(rpc.GetReply)
	} else {
		reply.Err = err
	}
}

// Put replaces the value of a key that has the version in the request.
func (kv *KVServer) Put(args *rpc.PutArgs, reply *rpc.PutReply) {
	if err, answer := kv.rsm.Submit(*args); err == rpc.OK {
		reply.Err = answer.(rpc.Err)
	} else {
		reply.Err = err
	}
}

// DoOp executes a committed request.
func (kv *KVServer) DoOp(req interface{}) interface{} {
	if args, isGet := req.(rpc.GetArgs); isGet {
		return kv.get(args)
	}
	return kv.put(req.(rpc.PutArgs))
}

func (kv *KVServer) get(args rpc.GetArgs) rpc.GetReply {
	if stored, exists := kv.store[args.Key]; exists {
		return rpc.GetReply{Value: stored.Value, Version: stored.Version, Err: rpc.OK}
	}
	return rpc.GetReply{Err: rpc.ErrNoKey}
}

func (kv *KVServer) put(args rpc.PutArgs) rpc.Err {
	switch stored, exists := kv.store[args.Key]; {
	case stored.Version == args.Version:
		kv.store[args.Key] = record{args.Value, args.Version + 1}
		return rpc.OK
	case exists:
		return rpc.ErrVersion
	default:
		return rpc.ErrNoKey
	}
}

func (kv *KVServer) Snapshot() []byte {
	var data bytes.Buffer
	if err := labgob.NewEncoder(&data).Encode(kv.store); err != nil {
		panic(err)
	}
	return data.Bytes()
}

func (kv *KVServer) Restore(snapshot []byte) {
	kv.store = map[string]record{}
	if err := labgob.NewDecoder(bytes.NewReader(snapshot)).Decode(&kv.store); err != nil {
		panic(err)
	}
}
