package kvsrv

import (
	"time"

	"6.5840/kvsrv1/rpc"
	kvtest "6.5840/kvtest1"
	tester "6.5840/tester1"
)

// retryPause is the time between a request without a reply and its repetition.
const retryPause = 20 * time.Millisecond

// A Clerk is a client of the server. It repeats each request until a reply comes.
type Clerk struct {
	clnt   *tester.Clnt
	server string
}

func MakeClerk(clnt *tester.Clnt, server string) kvtest.IKVClerk { return &Clerk{clnt, server} }

// Get returns the value and the version of a key, or ErrNoKey.
func (ck *Clerk) Get(key string) (string, rpc.Tversion, rpc.Err) {
	for {
		var reply rpc.GetReply
		if ck.clnt.Call(ck.server, "KVServer.Get", &rpc.GetArgs{Key: key}, &reply) {
			return reply.Value, reply.Version, reply.Err
		}
		time.Sleep(retryPause)
	}
}

// Put replaces the value of a key that has this version. If a repeated request finds another version, the first request
// may be the cause, so the outcome is ErrMaybe.
func (ck *Clerk) Put(key string, value string, version rpc.Tversion) rpc.Err {
	args := rpc.PutArgs{Key: key, Value: value, Version: version}
	for repeated := false; ; repeated = true {
		var reply rpc.PutReply
		if ck.clnt.Call(ck.server, "KVServer.Put", &args, &reply) {
			if repeated && reply.Err == rpc.ErrVersion {
				return rpc.ErrMaybe
			}
			return reply.Err
		}
		time.Sleep(retryPause)
	}
}
