package tester

import (
	"math/rand"
	"time"

	"6.5840/labrpc"
)

// A StartServer starts server me of a group, and returns its services.
type StartServer func(ends []*labrpc.ClientEnd, gid Tgid, me int, persister *Persister) []IService

// A Group is the servers that replicate one service in a test.
type Group struct {
	Names   []string
	network *labrpc.Network
	gid     Tgid
	start   StartServer
	servers []server
}

type server struct {
	host     *labrpc.Host
	disk     *Persister
	services []IService
}

// StartGroup starts size servers with empty disks.
func StartGroup(network *labrpc.Network, gid Tgid, size int, start StartServer) *Group {
	g := &Group{network: network, gid: gid, start: start, servers: make([]server, size)}
	for i := range g.servers {
		g.Names = append(g.Names, ServerName(gid, i))
	}
	for i := range g.servers {
		g.boot(i, &Persister{})
	}
	return g
}

// Stop cuts off all servers for good.
func (g *Group) Stop() {
	for _, server := range g.servers {
		server.host.Connect(false)
		for _, service := range server.services {
			service.Kill()
		}
	}
}

// Restart crashes all servers, and starts new ones with what they have saved.
func (g *Group) Restart() {
	g.Stop()
	for i, old := range g.servers {
		g.boot(i, old.disk.Copy())
	}
}

// CutOffOne disconnects a random server for long enough that the others elect a leader.
func (g *Group) CutOffOne() {
	host := g.servers[rand.Intn(len(g.servers))].host
	host.Connect(false)
	time.Sleep(time.Second)
	host.Connect(true)
}

func (g *Group) boot(i int, disk *Persister) {
	host := g.network.AddHost(g.Names[i])
	g.servers[i] = server{host, disk, g.start(host.MakeEnds(g.Names), g.gid, i, disk)}
	for _, service := range g.servers[i].services {
		host.Serve(service)
	}
}
