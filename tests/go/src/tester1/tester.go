// Package tester stands in for the course's package of this name, which the labs have had since 2025.
package tester

import (
	"fmt"
	"sync"

	"6.5840/labrpc"
	"6.5840/raft"
)

// A Persister is a server's disk.
type Persister = raft.Persister

// A Tgid is the number of a group of servers.
type Tgid int

// GRP0 is the first group, and in most labs the only one.
const GRP0 = 0

// An IService is an object of a server whose methods others can call.
type IService interface{ Kill() }

// ServerName returns the name under which clients reach server i of a group.
func ServerName(gid Tgid, i int) string { return fmt.Sprintf("server-%d-%d", gid, i) }

// A Clnt is a client's access to the network. It has the field ends as the course's Clnt has, because Splitbrain puts
// its own ClientEnds there.
type Clnt struct {
	mu   sync.Mutex
	host *labrpc.Host
	ends map[string]end
}

type end struct {
	name string
	end  *labrpc.ClientEnd
}

func MakeClnt(host *labrpc.Host) *Clnt { return &Clnt{host: host, ends: map[string]end{}} }

// Call sends a request to the named server. It returns false if no reply came.
func (clnt *Clnt) Call(server, method string, args interface{}, reply interface{}) bool {
	return clnt.endTo(server).Call(method, args, reply)
}

func (clnt *Clnt) endTo(server string) *labrpc.ClientEnd {
	clnt.mu.Lock()
	defer clnt.mu.Unlock()
	if _, known := clnt.ends[server]; !known {
		clnt.ends[server] = end{server, clnt.host.MakeEnds([]string{server})[0]}
	}
	return clnt.ends[server].end
}
