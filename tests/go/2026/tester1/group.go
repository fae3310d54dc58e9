package tester

import (
	"fmt"
	"log"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"sync/atomic"

	"6.5840/labrpc"
	"6.5840/tester1/sockrpc"
)

// A Group is the servers that replicate one service in a test. Each is a process.
type Group struct {
	Names   []string
	network *labrpc.Network
	gid     Tgid
	program string
	args    []string
	servers []*server
}

type server struct {
	socket  string
	relay   *Relay
	process *exec.Cmd // Nil after the server has been stopped.
	daemon  *sockrpc.RPCClnt
	disk    Disk // What the server had saved when it was stopped.
}

// started counts the processes, so that each has sockets of its own.
var started atomic.Int64

// StartGroup starts size servers with empty disks. Each runs the program of this name in src/main, with these arguments.
func StartGroup(network *labrpc.Network, gid Tgid, size int, program string, args ...string) *Group {
	g := &Group{network: network, gid: gid, program: program, args: args}
	for i := 0; i < size; i++ {
		g.Names = append(g.Names, ServerName(gid, i))
	}
	for i := range g.Names {
		g.servers = append(g.servers, runDaemon(g, i, Disk{}))
	}
	return g
}

// Stop kills all servers.
func (g *Group) Stop() {
	for _, server := range g.servers {
		if server.process == nil {
			continue
		}
		// The server is cut off first, so that it confirms nothing that the copy of its disk lacks.
		server.relay.host.Connect(false)
		if !server.daemon.RPCMarshall("Daemon.ReadDisk", &struct{}{}, &server.disk) {
			log.Fatal("a server has ended by itself")
		}
		check(server.process.Process.Kill())
		server.process.Wait()
		server.process = nil
		server.daemon.Close()
		close(server.relay.stopped)
		os.Remove(sockrpc.SockName(server.socket))
	}
}

// Restart kills all servers, and starts new ones with what they have saved.
func (g *Group) Restart() {
	g.Stop()
	g.StartServers()
}

// Shutdown is the course's name for Stop.
func (g *Group) Shutdown() { g.Stop() }

func (g *Group) SrvNames() []string { return g.Names }

// StartServers starts stopped servers again, with what they have saved.
func (g *Group) StartServers() {
	for i, old := range g.servers {
		g.servers[i] = runDaemon(g, i, old.disk)
	}
}

// runDaemon starts the process of server i, and returns when it takes requests.
func runDaemon(g *Group, i int, disk Disk) *server {
	host := g.network.AddHost(g.Names[i])
	s := &server{
		socket: fmt.Sprintf("%d-%d", os.Getpid(), started.Add(1)),
		relay:  &Relay{host, Boot{g.gid, i, g.Names, disk}, make(chan struct{}), make(chan struct{})},
	}
	listener := sockrpc.NewRPCSrv(relayOf(s.socket))
	listener.AddService(s.relay)
	// Closing ends only the listening. The process keeps its connection.
	defer listener.Close()

	s.process = exec.Command(pathOf(g.program), append(append([]string{}, g.args...), s.socket)...)
	s.process.Stdout, s.process.Stderr = os.Stdout, os.Stderr
	check(s.process.Start())
	<-s.relay.ready
	s.daemon = sockrpc.NewRPCClnt("tester", s.socket)
	host.Serve(s.daemon.RPC)
	return s
}

// pathOf returns the path of a program in src/main. A test runs in its package's folder, somewhere below src.
func pathOf(program string) string {
	folder, err := os.Getwd()
	check(err)
	return filepath.Join(folder[:strings.LastIndex(folder, "src")], "src", "main", program)
}

func check(err error) {
	if err != nil {
		log.Fatal(err)
	}
}
