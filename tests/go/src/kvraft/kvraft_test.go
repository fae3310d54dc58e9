package kvraft

import (
	"fmt"
	"testing"
	"time"

	kvtest "6.5840/kvtest1"
	"6.5840/labrpc"
	tester "6.5840/tester1"
)

// A service is three servers that take snapshots, with their network.
type service struct {
	*tester.Group
	network *labrpc.Network
}

func start(t *testing.T) service {
	network := labrpc.MakeNetwork()
	group := tester.StartGroup(network, tester.GRP0, 3,
		func(ends []*labrpc.ClientEnd, _ tester.Tgid, me int, disk *tester.Persister) []tester.IService {
			kv := StartKVServer(ends, me, disk, 1000)
			return []tester.IService{kv, kv.rf}
		})
	t.Cleanup(group.Stop)
	return service{group, network}
}

// appender returns a step that appends to a key of its own and reads it back. Every tenth round starts again with a Put.
func (s service) appender(key string) func(round int) error {
	clerk, wanted := MakeClerk(s.network.AddHost(key).MakeEnds(s.Names)), ""
	return func(round int) error {
		piece := fmt.Sprint(round, ";")
		if round%10 == 0 {
			clerk.Put(key, piece)
			wanted = piece
		} else {
			clerk.Append(key, piece)
			wanted += piece
		}
		if value := clerk.Get(key); value != wanted {
			return fmt.Errorf("Get(%q) returned %q, not %q", key, value, wanted)
		}
		return nil
	}
}

// write lets two clients write while the faults happen.
func (s service) write(t *testing.T, faults func()) {
	kvtest.Repeat(t, []func(int) error{s.appender("a"), s.appender("b")}, faults)
}

// On a network without delays the clients never wait for a timer.
func TestBusyClients4A(t *testing.T) {
	start(t).write(t, func() { time.Sleep(time.Second) })
}

func TestFaults4B(t *testing.T) {
	s := start(t)
	s.network.SetLossy(true)
	s.write(t, func() {
		for round := 0; round < 2; round++ {
			s.CutOffOne()
			s.CutOffOne()
			s.Restart()
		}
	})
}
