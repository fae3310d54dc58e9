package kvraft

import (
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
		func(ends []*labrpc.ClientEnd, gid tester.Tgid, me int, disk *tester.Persister) []tester.IService {
			return StartKVServer(ends, gid, me, disk, 1000)
		})
	t.Cleanup(group.Stop)
	return service{group, network}
}

func (s service) clerk(name string) kvtest.IKVClerk {
	return MakeClerk(tester.MakeClnt(s.network.AddHost(name)), s.Names)
}

// write lets two clients write while the faults happen.
func (s service) write(t *testing.T, faults func()) {
	kvtest.Repeat(t, []func(int) error{kvtest.Writer(s.clerk("a"), "a"), kvtest.Writer(s.clerk("b"), "b")}, faults)
}

func TestVersions4B(t *testing.T) {
	kvtest.CheckVersions(t, start(t).clerk("client"))
}

// On a network without delays the clients never wait for a timer.
func TestBusyClients4B(t *testing.T) {
	start(t).write(t, func() { time.Sleep(time.Second) })
}

func TestFaults4C(t *testing.T) {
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
