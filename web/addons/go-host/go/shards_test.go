package shardkv

// Splitbrain's extra test of the sharded service of 2025 and later. The command adds this file to the build.
//
// The course's tests never restart a group that has a snapshot, and while shards move their clients write only one key.
// This test does both, with a key in every shard. It uses the course's tester, and only part A of the lab.

import (
	"fmt"
	"testing"
	"time"

	"6.5840/kvsrv1/rpc"
	kvtest "6.5840/kvtest1"
	"6.5840/shardkv1/shardcfg"
)

const (
	// splitbrainPatience is how long a call may take while all servers are up and the network loses nothing.
	splitbrainPatience = 30 * time.Second
	// splitbrainMaxRaftState leads to a snapshot every few commands.
	splitbrainMaxRaftState = 1000
	splitbrainWriters      = 4
)

// A splitbrainKey is a key that one client at a time writes, so every answer is known beforehand.
type splitbrainKey struct {
	name    string
	version rpc.Tversion
}

// A splitbrainFault is a failed check. The host reads the cause from the message, whose form must therefore stay.
type splitbrainFault struct{ cause, what string }

func TestSplitbrainFaults(t *testing.T) {
	ts := MakeTestMaxRaft(t, "Test: faults at the worst moments ...", true, false, splitbrainMaxRaftState)
	defer ts.Cleanup()
	first, added := ts.setupKVService(), ts.groups(1)
	second, controller, keys := added[0], ts.ShardCtrler(), splitbrainKeys()
	check := func(when string, fault *splitbrainFault) {
		if fault != nil {
			t.Fatalf("Splitbrain (%s): %s, %s", fault.cause, when, fault.what)
		}
	}
	var writers []kvtest.IKVClerk
	for len(writers) < splitbrainWriters {
		writers = append(writers, ts.MakeClerk())
	}
	// This clerk rests during each change, so the configuration that it knows is out of date.
	sleeper := ts.MakeClerk()
	// change makes a change while clients write, lets both groups take snapshots, and restarts all their servers.
	change := func(what string, do func()) {
		check("While "+what, splitbrainWriteDuring(writers, keys, do))
		for round := 0; round < 3; round++ {
			check("After "+what, splitbrainWrite(writers[0], keys))
		}
		ts.Group(first).Shutdown()
		ts.Group(second).Shutdown()
		ts.Group(first).StartServers()
		ts.Group(second).StartServers()
		check("After "+what+" and all servers restart from their snapshots", splitbrainWrite(sleeper, keys))
	}

	check("With one group", splitbrainWrite(sleeper, keys))
	change(fmt.Sprintf("group %d joins", second), func() { ts.joinGroups(controller, added) })
	change(fmt.Sprintf("group %d leaves", first), func() { ts.leave(controller, first) })
	change(fmt.Sprintf("group %d joins again", first), func() { ts.join(controller, first, ts.Group(first).SrvNames()) })
}

// splitbrainKeys returns a key of each shard.
func splitbrainKeys() []*splitbrainKey {
	keys := make([]*splitbrainKey, shardcfg.NShards)
	for i, found := 0, 0; found < len(keys); i++ {
		name := fmt.Sprint("k", i)
		if shard := shardcfg.Key2Shard(name); keys[shard] == nil {
			keys[shard] = &splitbrainKey{name: name}
			found++
		}
	}
	return keys
}

// splitbrainWriteDuring lets each clerk write its share of the keys again and again, until the change has returned.
func splitbrainWriteDuring(clerks []kvtest.IKVClerk, keys []*splitbrainKey, change func()) *splitbrainFault {
	over, faults := make(chan struct{}), make(chan *splitbrainFault, len(clerks))
	for i, clerk := range clerks {
		go func(clerk kvtest.IKVClerk, share []*splitbrainKey) {
			for {
				select {
				case <-over:
					faults <- nil
					return
				case <-time.After(time.Millisecond):
				}
				if fault := splitbrainWrite(clerk, share); fault != nil {
					faults <- fault
					return
				}
			}
		}(clerk, keys[i*len(keys)/len(clerks):(i+1)*len(keys)/len(clerks)])
	}
	fault := splitbrainAwait("ChangeConfigTo", "ChangeConfigTo", change)
	close(over)
	for range clerks {
		if next := <-faults; fault == nil {
			fault = next
		}
	}
	return fault
}

// splitbrainWrite reads each key, and writes its next version.
func splitbrainWrite(clerk kvtest.IKVClerk, keys []*splitbrainKey) *splitbrainFault {
	for _, key := range keys {
		if fault := key.get(clerk); fault != nil {
			return fault
		}
		if fault := key.put(clerk); fault != nil {
			return fault
		}
	}
	return nil
}

func (key *splitbrainKey) get(clerk kvtest.IKVClerk) *splitbrainFault {
	var value string
	var version rpc.Tversion
	var err rpc.Err
	get := key.inShard("“get " + key.name + "”")
	if fault := splitbrainAwait("Get", get, func() { value, version, err = clerk.Get(key.name) }); fault != nil {
		return fault
	}
	answer := fmt.Sprintf("%s returns %q at version %d", get, value, version)
	if err != rpc.OK {
		answer = fmt.Sprintf("%s returns %s", get, err)
	}
	switch {
	case key.version == 0 && err == rpc.ErrNoKey, err == rpc.OK && version == key.version && value == splitbrainValue(version):
		return nil
	case key.version == 0 || err != rpc.OK && err != rpc.ErrNoKey:
		return &splitbrainFault{"wrong error", answer}
	case err == rpc.ErrNoKey || version < key.version:
		lacks := ". That lacks " + key.putTo(key.version) + ": the answer is stale, or the write is lost"
		return &splitbrainFault{"lost put", answer + lacks}
	default:
		return &splitbrainFault{"wrong value", answer + ", but the last write was " + key.putTo(key.version)}
	}
}

func (key *splitbrainKey) put(clerk kvtest.IKVClerk) *splitbrainFault {
	var err rpc.Err
	version := key.version
	put := key.inShard(key.putTo(version + 1))
	if fault := splitbrainAwait("Put", put, func() { err = clerk.Put(key.name, splitbrainValue(version+1), version) }); fault != nil {
		return fault
	}
	// No other client writes the key, so ErrMaybe means that an earlier copy of this put took effect.
	if err == rpc.OK || err == rpc.ErrMaybe {
		key.version++
		return nil
	}
	what := fmt.Sprintf("%s returns %s, although a get has just returned that version and no other client writes the key", put, err)
	if err == rpc.ErrVersion {
		return &splitbrainFault{"wrong ErrVersion", what + ". A put that was sent again must return ErrMaybe"}
	}
	return &splitbrainFault{"wrong error", what}
}

// putTo names the put that leads to a version of the key.
func (key *splitbrainKey) putTo(version rpc.Tversion) string {
	return fmt.Sprintf("“put %s %s at %d”", key.name, splitbrainValue(version), version-1)
}

func (key *splitbrainKey) inShard(operation string) string {
	return fmt.Sprintf("%s (shard %d)", operation, shardcfg.Key2Shard(key.name))
}

func splitbrainValue(version rpc.Tversion) string { return fmt.Sprint("v", version) }

// splitbrainAwait makes a call of this method, and gives up if it takes too long.
func splitbrainAwait(method string, operation string, call func()) *splitbrainFault {
	done := make(chan struct{})
	go func() {
		call()
		close(done)
	}()
	timer := time.NewTimer(splitbrainPatience)
	defer timer.Stop()
	select {
	case <-done:
		return nil
	case <-timer.C:
		return &splitbrainFault{method + " does not return", fmt.Sprintf("%s has not returned after %v", operation, splitbrainPatience)}
	}
}
