// Package rsm replicates any state machine with Raft, in the form that lab 4 has had since 2025.
package rsm

import (
	"crypto/rand"
	"encoding/binary"
	"sync"
	"time"

	"6.5840/kvsrv1/rpc"
	"6.5840/labgob"
	"6.5840/labrpc"
	"6.5840/raft"
	tester "6.5840/tester1"
)

// patience is how long a request waits for its command. A leader that is cut off never learns the command's fate.
const patience = 500 * time.Millisecond

// A StateMachine is the service that is replicated. Its methods are called one at a time.
type StateMachine interface {
	DoOp(request interface{}) interface{}
	Snapshot() []byte
	Restore(snapshot []byte)
}

// An Op is a command in the log.
type Op struct {
	Id  int64 // Random, so that it differs from those of other servers and from those before a restart.
	Req interface{}
}

// A result says which command was applied at an index, and what the state machine answered.
type result struct {
	id     int64
	answer interface{}
}

// An RSM is one replica of a state machine.
type RSM struct {
	mu           sync.Mutex // Protects sm and waiting.
	rf           *raft.Raft
	persister    *tester.Persister
	maxraftstate int // The size of Raft's state in bytes at which a snapshot is taken; -1: never.
	sm           StateMachine
	waiting      map[int]chan result // The requests that wait, by the index of their command.
}

// MakeRSM starts a replica with what it saved before a crash, if it did.
func MakeRSM(servers []*labrpc.ClientEnd, me int, persister *tester.Persister, maxraftstate int, sm StateMachine) *RSM {
	labgob.Register(Op{})
	rsm := &RSM{persister: persister, maxraftstate: maxraftstate, sm: sm, waiting: map[int]chan result{}}
	if snapshot := persister.ReadSnapshot(); len(snapshot) > 0 {
		sm.Restore(snapshot)
	}
	applyCh := make(chan raft.ApplyMsg)
	rsm.rf = raft.Make(servers, me, persister, applyCh)
	go rsm.reader(applyCh)
	return rsm
}

func (rsm *RSM) Raft() *raft.Raft { return rsm.rf }

// Submit adds a request to the log, and returns the state machine's answer. Another leader may give its index to another
// command. After ErrWrongLeader the request may still take effect.
func (rsm *RSM) Submit(req interface{}) (rpc.Err, interface{}) {
	op := Op{newId(), req}
	rsm.mu.Lock()
	index, _, leads := rsm.rf.Start(op)
	if !leads {
		rsm.mu.Unlock()
		return rpc.ErrWrongLeader, nil
	}
	done := make(chan result, 1)
	rsm.waiting[index] = done
	rsm.mu.Unlock()
	defer rsm.stopWaiting(index, done)
	select {
	case applied := <-done:
		if applied.id == op.Id {
			return rpc.OK, applied.answer
		}
	case <-time.After(patience):
	}
	return rpc.ErrWrongLeader, nil
}

// stopWaiting forgets a waiting request, unless a later one has taken its index.
func (rsm *RSM) stopWaiting(index int, done chan result) {
	rsm.mu.Lock()
	defer rsm.mu.Unlock()
	if rsm.waiting[index] == done {
		delete(rsm.waiting, index)
	}
}

// reader takes the committed commands and the installed snapshots from Raft.
func (rsm *RSM) reader(applyCh chan raft.ApplyMsg) {
	for message := range applyCh {
		rsm.mu.Lock()
		if message.SnapshotValid {
			rsm.sm.Restore(message.Snapshot)
		} else {
			rsm.apply(message.CommandIndex, message.Command.(Op))
		}
		rsm.mu.Unlock()
	}
}

// apply executes a command, answers the request that waits for its index, and takes a snapshot if the log is too long.
func (rsm *RSM) apply(index int, op Op) {
	answer := rsm.sm.DoOp(op.Req)
	if done, waits := rsm.waiting[index]; waits {
		done <- result{op.Id, answer}
	}
	if rsm.maxraftstate != -1 && rsm.persister.RaftStateSize() >= rsm.maxraftstate {
		rsm.rf.Snapshot(index, rsm.sm.Snapshot())
	}
}

func newId() (id int64) {
	if err := binary.Read(rand.Reader, binary.BigEndian, &id); err != nil {
		panic(err)
	}
	return id
}
