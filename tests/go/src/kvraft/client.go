package kvraft

import (
	"crypto/rand"
	"encoding/binary"
	"time"

	"6.5840/labrpc"
)

// retryPause is the time between a request that failed and its repetition at the next server.
const retryPause = 20 * time.Millisecond

// A Clerk is a client of the service. It has one request at a time, and repeats it until a leader answers.
type Clerk struct {
	servers []*labrpc.ClientEnd
	leader  int       // The server to ask first.
	last    RequestId // The latest request.
}

func MakeClerk(servers []*labrpc.ClientEnd) *Clerk {
	return &Clerk{servers: servers, last: RequestId{Client: newClientId()}}
}

// Get returns the value of a key, or "" if it has none.
func (ck *Clerk) Get(key string) string {
	ck.last.Number++
	args := GetArgs{key, ck.last}
	for {
		var reply GetReply
		if ck.servers[ck.leader].Call("KVServer.Get", &args, &reply) && reply.Err == OK {
			return reply.Value
		}
		ck.tryNextServer()
	}
}

func (ck *Clerk) Put(key string, value string) { ck.PutAppend(key, value, "Put") }

func (ck *Clerk) Append(key string, value string) { ck.PutAppend(key, value, "Append") }

// PutAppend changes the value of a key exactly once.
func (ck *Clerk) PutAppend(key string, value string, op string) {
	ck.last.Number++
	args := PutAppendArgs{op, key, value, ck.last}
	for {
		var reply PutAppendReply
		if ck.servers[ck.leader].Call("KVServer.PutAppend", &args, &reply) && reply.Err == OK {
			return
		}
		ck.tryNextServer()
	}
}

func (ck *Clerk) tryNextServer() {
	ck.leader = (ck.leader + 1) % len(ck.servers)
	time.Sleep(retryPause)
}

func newClientId() (id int64) {
	if err := binary.Read(rand.Reader, binary.BigEndian, &id); err != nil {
		panic(err)
	}
	return id
}
