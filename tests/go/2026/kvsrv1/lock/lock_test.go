package lock

import (
	"fmt"
	"sync/atomic"
	"testing"
	"time"

	kvsrv "6.5840/kvsrv1"
	kvtest "6.5840/kvtest1"
	"6.5840/labrpc"
	tester "6.5840/tester1"
)

// start starts the server, and returns a function that makes a clerk for a new client.
func start(t *testing.T, lossy bool) func(client int) kvtest.IKVClerk {
	network := labrpc.MakeNetwork()
	network.SetLossy(lossy)
	group := tester.StartGroup(network, tester.GRP0, 1, "kvsrv1d")
	t.Cleanup(group.Stop)
	return func(client int) kvtest.IKVClerk {
		return kvsrv.MakeClerk(tester.MakeClnt(network.AddHost(fmt.Sprint("client ", client))), group.Names[0])
	}
}

// compete lets clients take one lock in turn. As in the course's test, a client that fails keeps the lock.
func compete(t *testing.T, clients int, lossy bool) {
	const nobody = -1
	makeClerk := start(t, lossy)
	var holder atomic.Int64
	holder.Store(nobody)
	var steps []func(int) error
	for client := 0; client < clients; client++ {
		me, lock := int64(client), MakeLock(makeClerk(client), "lock")
		steps = append(steps, func(int) error {
			lock.Acquire()
			if other := holder.Swap(me); other != nobody {
				return fmt.Errorf("%d: two clients acquired lock %d", me, other)
			}
			time.Sleep(100 * time.Millisecond)
			holder.Store(nobody)
			lock.Release()
			return nil
		})
	}
	kvtest.Repeat(t, steps, func() { time.Sleep(5 * time.Second) })
}

func TestTwoLocks(t *testing.T) {
	clerk := start(t, false)(0)
	first, second := MakeLock(clerk, "first"), MakeLock(clerk, "second")
	first.Acquire()
	second.Acquire()
	first.Release()
	first.Acquire()
}

func TestManyClientsReliable(t *testing.T) { compete(t, 5, false) }

func TestOneClientUnreliable(t *testing.T) { compete(t, 1, true) }

func TestManyClientsUnreliable(t *testing.T) { compete(t, 5, true) }
