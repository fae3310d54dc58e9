package kvtest

import (
	"fmt"
	"sync"
	"testing"

	"6.5840/kvsrv1/rpc"
)

// Repeat calls each step again and again, each in a goroutine of its own, until faults has returned. A step gets the
// number of its round, from 0. The first error of a step fails the test and ends that step.
func Repeat(t *testing.T, steps []func(round int) error, faults func()) {
	var running sync.WaitGroup
	over := make(chan struct{})
	for _, step := range steps {
		running.Add(1)
		go func(step func(int) error) {
			defer running.Done()
			for round, last := 0, false; !last; round++ {
				// One more round follows the last fault, to see what that fault has left.
				select {
				case <-over:
					last = true
				default:
				}
				if err := step(round); err != nil {
					t.Error(err)
					return
				}
			}
		}(step)
	}
	faults()
	close(over)
	running.Wait()
}

// Writer returns a step for Repeat that writes the next version of a key and reads it back. No other client may write
// the key, so each answer is known beforehand.
func Writer(clerk IKVClerk, key string) func(round int) error {
	return func(round int) error {
		value, version := fmt.Sprint("value ", round), rpc.Tversion(round)
		if err := clerk.Put(key, value, version); err != rpc.OK && err != rpc.ErrMaybe {
			return fmt.Errorf("Put(%q) with the right version %d returned %s", key, version, err)
		}
		if read, at, err := clerk.Get(key); read != value || at != version+1 {
			return fmt.Errorf("Get(%q) returned %q, version %d, %s after version %d was written", key, read, at, err, version+1)
		}
		return nil
	}
}

// CheckVersions checks the answers to wrong versions and to a missing key. The network must lose nothing.
func CheckVersions(t *testing.T, clerk IKVClerk) {
	expect := func(what string, got rpc.Err, wanted rpc.Err) {
		if got != wanted {
			t.Fatalf("%s returned %s, not %s", what, got, wanted)
		}
	}
	_, _, err := clerk.Get("key")
	expect("Get of a missing key", err, rpc.ErrNoKey)
	expect("Put of a missing key with version 1", clerk.Put("key", "a", 1), rpc.ErrNoKey)
	expect("Put of a missing key with version 0", clerk.Put("key", "b", 0), rpc.OK)
	expect("Put with an old version", clerk.Put("key", "c", 0), rpc.ErrVersion)
	expect("Put with a future version", clerk.Put("key", "d", 2), rpc.ErrVersion)
	expect("Put with the right version", clerk.Put("key", "e", 1), rpc.OK)
}
