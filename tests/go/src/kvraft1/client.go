package kvraft

import (
	"time"

	"6.5840/kvsrv1/rpc"
	kvtest "6.5840/kvtest1"
	tester "6.5840/tester1"
)

// retryPause is the time between a request that failed and its repetition at the next server.
const retryPause = 20 * time.Millisecond

// A Clerk is a client of the service. It has one request at a time, and repeats it until a leader answers.
type Clerk struct {
	clnt    *tester.Clnt
	servers []string
	leader  int // The server to ask first.
}

func MakeClerk(clnt *tester.Clnt, servers []string) kvtest.IKVClerk {
	return &Clerk{clnt: clnt, servers: servers}
}

// Get returns the value and the version of a key, or ErrNoKey.
func (ck *Clerk) Get(key string) (string, rpc.Tversion, rpc.Err) {
	args := rpc.GetArgs{Key: key}
	for {
		var reply rpc.GetReply
		if ck.clnt.Call(ck.servers[ck.leader], "KVServer.Get", &args, &reply) && reply.Err != rpc.ErrWrongLeader {
			return reply.Value, reply.Version, reply.Err
		}
		ck.tryNextServer()
	}
}

// Put replaces the value of a key that has this version. If a repeated request finds another version, an earlier request
// may be the cause, so the outcome is ErrMaybe.
func (ck *Clerk) Put(key string, value string, version rpc.Tversion) rpc.Err {
	args := rpc.PutArgs{Key: key, Value: value, Version: version}
	repeated := false
	for {
		var reply rpc.PutReply
		answered := ck.clnt.Call(ck.servers[ck.leader], "KVServer.Put", &args, &reply)
		if answered && reply.Err != rpc.ErrWrongLeader {
			if repeated && reply.Err == rpc.ErrVersion {
				return rpc.ErrMaybe
			}
			return reply.Err
		}
		repeated = true
		ck.tryNextServer()
	}
}

func (ck *Clerk) tryNextServer() {
	ck.leader = (ck.leader + 1) % len(ck.servers)
	time.Sleep(retryPause)
}
