// Package lock is a lock on top of the key/value server, in the form that lab 2 has had since 2026.
package lock

import (
	"crypto/rand"
	"encoding/hex"
	"time"

	"6.5840/kvsrv1/rpc"
	kvtest "6.5840/kvtest1"
)

// pollPause is the time between two looks at a lock that another client holds.
const pollPause = 20 * time.Millisecond

// free is the value of a lock that no client holds. A key that does not exist reads the same.
const free = ""

// A Lock is one client's access to a lock. The lock's name is a key, whose value is the id of the holder.
type Lock struct {
	ck       kvtest.IKVClerk
	name, id string
}

func MakeLock(ck kvtest.IKVClerk, lockname string) *Lock {
	id := make([]byte, 8)
	if _, err := rand.Read(id); err != nil {
		panic(err)
	}
	return &Lock{ck, lockname, hex.EncodeToString(id)}
}

// Acquire waits until this client holds the lock. After ErrMaybe, the next Get shows whether the Put took effect.
func (lk *Lock) Acquire() {
	for {
		holder, version, _ := lk.ck.Get(lk.name)
		if holder == lk.id {
			return
		}
		if holder == free && lk.ck.Put(lk.name, lk.id, version) == rpc.OK {
			return
		}
		time.Sleep(pollPause)
	}
}

// Release frees the lock. After ErrMaybe another client may hold the lock already, so it looks before it writes again.
func (lk *Lock) Release() {
	for {
		holder, version, _ := lk.ck.Get(lk.name)
		if holder != lk.id || lk.ck.Put(lk.name, free, version) == rpc.OK {
			return
		}
	}
}
