package raft

// A few tests with the names of the course's: Splitbrain's page can also run the tests of a program.

import (
	"testing"
	"time"

	"6.5840/labrpc"
)

type server interface {
	Start(command interface{}) (int, int, bool)
	GetState() (int, bool)
	Snapshot(index int, snapshot []byte)
}

type cluster struct {
	*testing.T
	hosts   []*labrpc.Host
	servers []server
	applied []chan ApplyMsg
	disks   []*Persister
}

func start(t *testing.T, disks ...*Persister) *cluster {
	size := len(disks)
	c := &cluster{t, make([]*labrpc.Host, size), make([]server, size), make([]chan ApplyMsg, size), disks}
	network, names := labrpc.MakeNetwork(), []string{"0", "1", "2"}
	for i, disk := range disks {
		c.hosts[i] = network.AddHost(names[i])
		c.applied[i] = make(chan ApplyMsg, 100)
		c.servers[i] = Make(c.hosts[i].MakeEnds(names), i, disk, c.applied[i])
		c.hosts[i].Serve(c.servers[i])
	}
	return c
}

// restart ends all servers and starts new ones with what they have saved. The old ones go on, but without a network and
// with disks of their own.
func (c *cluster) restart() *cluster {
	disks := []*Persister{}
	for i, old := range c.disks {
		c.hosts[i].Connect(false)
		disks = append(disks, old.Copy())
	}
	return start(c.T, disks...)
}

// leader waits for a leader other than the given server.
func (c *cluster) leader(except int) int {
	for tries := 0; tries < 50; tries++ {
		time.Sleep(100 * time.Millisecond)
		for i, server := range c.servers {
			if _, leads := server.GetState(); leads && i != except {
				return i
			}
		}
	}
	c.Fatal("no leader in 5 seconds")
	return -1
}

// agree gives the leader a command and waits until all servers have applied it.
func (c *cluster) agree(command string) (index int) {
	index, _, leads := c.servers[c.leader(-1)].Start(command)
	if !leads {
		c.Fatal("the leader refused a command")
	}
	for i := range c.servers {
		for c.next(i).Command != command {
		}
	}
	return index
}

func (c *cluster) next(i int) ApplyMsg {
	select {
	case message := <-c.applied[i]:
		return message
	case <-time.After(5 * time.Second):
		c.Fatalf("server %d has applied nothing for 5 seconds", i)
		return ApplyMsg{}
	}
}

func TestInitialElection3A(t *testing.T) {
	c := start(t, &Persister{}, &Persister{}, &Persister{})
	first := c.leader(-1)
	c.hosts[first].Connect(false)
	c.leader(first)
}

func TestBasicAgree3B(t *testing.T) {
	c := start(t, &Persister{}, &Persister{}, &Persister{})
	for i, command := range []string{"one", "two", "three"} {
		if index := c.agree(command); index != i+1 {
			t.Fatalf("command %s has index %d, not %d", command, index, i+1)
		}
	}
}

func TestPersist3C(t *testing.T) {
	c := start(t, &Persister{}, &Persister{}, &Persister{})
	c.agree("one")
	c = c.restart()
	if index := c.agree("two"); index != 2 {
		t.Fatalf("after a restart the second command has index %d", index)
	}
}

func TestSnapshotBasic3D(t *testing.T) {
	c := start(t, &Persister{}, &Persister{}, &Persister{})
	c.agree("one")
	index := c.agree("two")
	for _, server := range c.servers {
		server.Snapshot(index, []byte("one, two"))
	}
	c = c.restart()
	c.servers[c.leader(-1)].Start("three")
	if message := c.next(0); message.CommandIndex != 3 {
		t.Fatalf("after a restart with a snapshot the first command is %d, not 3", message.CommandIndex)
	}
}
