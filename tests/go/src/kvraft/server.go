// Package kvraft is a key/value service on top of Raft, in the form that the labs had until 2024. Every request goes
// through the log. A session is the number of a client's latest write, by which a repeated request is recognized.
package kvraft

import (
	"bytes"
	"sync"
	"time"

	"6.5840/labgob"
	"6.5840/labrpc"
	"6.5840/raft"
)

// patience is how long a request waits for its command. A leader that is cut off never learns the command's fate.
const patience = 500 * time.Millisecond

// An Op is a command in the log.
type Op struct {
	Kind       string // "Get", "Put" or "Append".
	Key, Value string
	Id         RequestId
}

// A result says which request was applied at an index, and what value its key had afterwards.
type result struct {
	id    RequestId
	value string
}

// A KVServer is one server of the service.
type KVServer struct {
	mu           sync.Mutex // Protects the maps.
	rf           *raft.Raft
	persister    *raft.Persister
	maxraftstate int // The size of Raft's state in bytes at which a snapshot is taken; -1: never.

	store    map[string]string
	sessions map[int64]int64
	waiting  map[int]chan result // The requests that wait, by the index of their command.
}

// StartKVServer starts a server with what it saved before a crash, if it did.
func StartKVServer(servers []*labrpc.ClientEnd, me int, persister *raft.Persister, maxraftstate int) *KVServer {
	labgob.Register(Op{})
	kv := &KVServer{persister: persister, maxraftstate: maxraftstate, waiting: map[int]chan result{}}
	kv.store, kv.sessions = map[string]string{}, map[int64]int64{}
	kv.restore(persister.ReadSnapshot())
	applyCh := make(chan raft.ApplyMsg)
	kv.rf = raft.Make(servers, me, persister, applyCh)
	go kv.applier(applyCh)
	return kv
}

// Kill quiets a server that a test has cut off for good.
func (kv *KVServer) Kill() { kv.rf.Kill() }

// Get answers with the value of a key.
func (kv *KVServer) Get(args *GetArgs, reply *GetReply) {
	reply.Value, reply.Err = kv.submit(Op{"Get", args.Key, "", args.Id})
}

// PutAppend changes the value of a key.
func (kv *KVServer) PutAppend(args *PutAppendArgs, reply *PutAppendReply) {
	_, reply.Err = kv.submit(Op{args.Op, args.Key, args.Value, args.Id})
}

// submit adds a command to the log and waits until it is applied. Another leader may give its index to another command.
func (kv *KVServer) submit(op Op) (string, Err) {
	kv.mu.Lock()
	index, _, leads := kv.rf.Start(op)
	if !leads {
		kv.mu.Unlock()
		return "", ErrWrongLeader
	}
	done := make(chan result, 1)
	kv.waiting[index] = done
	kv.mu.Unlock()
	defer kv.stopWaiting(index, done)
	select {
	case applied := <-done:
		if applied.id == op.Id {
			return applied.value, OK
		}
	case <-time.After(patience):
	}
	return "", ErrWrongLeader
}

// stopWaiting forgets a waiting request, unless a later one has taken its index.
func (kv *KVServer) stopWaiting(index int, done chan result) {
	kv.mu.Lock()
	defer kv.mu.Unlock()
	if kv.waiting[index] == done {
		delete(kv.waiting, index)
	}
}

// applier takes the committed commands and the installed snapshots from Raft.
func (kv *KVServer) applier(applyCh chan raft.ApplyMsg) {
	for message := range applyCh {
		kv.mu.Lock()
		if message.SnapshotValid {
			kv.restore(message.Snapshot)
		} else {
			kv.apply(message.CommandIndex, message.Command.(Op))
		}
		kv.mu.Unlock()
	}
}

// apply executes a command, answers the request that waits for its index, and takes a snapshot if the log is too long.
func (kv *KVServer) apply(index int, op Op) {
	if op.Kind != "Get" && op.Id.Number > kv.sessions[op.Id.Client] {
		kv.sessions[op.Id.Client] = op.Id.Number
		if op.Kind == "Put" {
			kv.store[op.Key] = op.Value
		} else {
			kv.store[op.Key] += op.Value
		}
	}
	if done, waits := kv.waiting[index]; waits {
		done <- result{op.Id, kv.store[op.Key]}
	}
	if kv.maxraftstate != -1 && kv.persister.RaftStateSize() >= kv.maxraftstate {
		kv.rf.Snapshot(index, kv.snapshot())
	}
}

// A state is the contents of a snapshot.
type state struct {
	Store    map[string]string
	Sessions map[int64]int64
}

func (kv *KVServer) snapshot() []byte {
	var data bytes.Buffer
	if err := labgob.NewEncoder(&data).Encode(state{kv.store, kv.sessions}); err != nil {
		panic(err)
	}
	return data.Bytes()
}

func (kv *KVServer) restore(snapshot []byte) {
	if len(snapshot) == 0 {
		return
	}
	saved := state{map[string]string{}, map[int64]int64{}}
	if err := labgob.NewDecoder(bytes.NewReader(snapshot)).Decode(&saved); err != nil {
		panic(err)
	}
	kv.store, kv.sessions = saved.Store, saved.Sessions
}
