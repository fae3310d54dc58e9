package tester

import (
	"fmt"
	"log"
	"net"
	"net/rpc"
	"os"
	"os/exec"
	"path/filepath"
	"strings"

	"6.5840/labrpc"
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
	host    *labrpc.Host
	process *exec.Cmd // Nil after the server has been stopped.
	daemon  *rpc.Client
	disk    Disk // What the server had saved when it was stopped.
}

// A Relay puts the requests of one server on the tester's network.
type Relay struct{ host *labrpc.Host }

func (r *Relay) Send(request Request, reply *Reply) error {
	reply.Data, reply.Ok = r.host.Send(request.To, request.Method, request.Args)
	return nil
}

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
		server.host.Connect(false)
		check(server.daemon.Call("Daemon.ReadDisk", struct{}{}, &server.disk))
		check(server.process.Process.Kill())
		server.process.Wait()
		server.daemon.Close()
		server.process = nil
	}
}

// Restart kills all servers, and starts new ones with what they have saved.
func (g *Group) Restart() {
	g.Stop()
	for i, old := range g.servers {
		g.servers[i] = runDaemon(g, i, old.disk)
	}
}

// runDaemon starts the process of server i. The process connects twice: for its own requests, then for the tester's.
func runDaemon(g *Group, i int, disk Disk) *server {
	socket := filepath.Join(os.TempDir(), fmt.Sprintf("labs-%d-%s", os.Getpid(), g.Names[i]))
	listener, err := net.Listen("unix", socket)
	check(err)
	defer listener.Close()

	s := &server{host: g.network.AddHost(g.Names[i])}
	s.process = exec.Command(pathOf(g.program), append(append([]string{}, g.args...), socket)...)
	s.process.Stdout, s.process.Stderr = os.Stdout, os.Stderr
	check(s.process.Start())
	incoming, err := listener.Accept()
	check(err)
	go func() { check(serve(&Relay{s.host}, incoming)) }()
	outgoing, err := listener.Accept()
	check(err)
	s.daemon = rpc.NewClient(outgoing)

	check(s.daemon.Call("Daemon.Start", Boot{g.gid, i, g.Names, disk}, &struct{}{}))
	s.host.Serve(func(method string, args []byte) ([]byte, bool) {
		var reply []byte
		err := s.daemon.Call("Daemon.Deliver", Request{Method: method, Args: args}, &reply)
		return reply, err == nil
	})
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
