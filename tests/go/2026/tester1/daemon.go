package tester

// The part of the tester that runs in each server's process.

import (
	"flag"
	"net"
	"net/rpc"

	"6.5840/labrpc"
)

// MaxRaftState is the size of Raft's state in bytes at which a server takes a snapshot; -1: never.
var MaxRaftState int

func init() { flag.IntVar(&MaxRaftState, "max-raft-state", -1, "take a snapshot at this size") }

// A TesterClnt is a server's connection to the tester.
type TesterClnt struct{ client *rpc.Client }

// An FstartServer starts server me of a group, and returns its services.
type FstartServer func(tc *TesterClnt, ends []*labrpc.ClientEnd, gid Tgid, me int, persister *Persister) []any

// A Disk is what a server has saved.
type Disk struct{ RaftState, Snapshot []byte }

// A Boot tells a new process which server it is.
type Boot struct {
	Gid   Tgid
	Me    int
	Names []string
	Disk  Disk
}

// A Request is a call of a server's method, on its way between two processes.
type Request struct {
	To, Method string
	Args       []byte
}

// A Reply is the answer to a Request.
type Reply struct {
	Data []byte
	Ok   bool
}

// A Daemon has the methods that the tester calls in a server's process.
type Daemon struct {
	tester    *TesterClnt
	start     FstartServer
	persister Persister
	services  []any
}

// InitDaemon is the main function of a server's process. The last argument is the tester's socket. It returns when the
// tester has gone.
func InitDaemon(args []string, start FstartServer) error {
	flag.Parse()
	socket := args[len(args)-1]
	outgoing, err := rpc.Dial("unix", socket)
	if err != nil {
		return err
	}
	incoming, err := net.Dial("unix", socket)
	if err != nil {
		return err
	}
	return serve(&Daemon{tester: &TesterClnt{outgoing}, start: start}, incoming)
}

// Start starts the server with the disk that the tester has kept.
func (d *Daemon) Start(boot Boot, _ *struct{}) error {
	d.persister.Save(boot.Disk.RaftState, boot.Disk.Snapshot)
	d.services = d.start(d.tester, labrpc.EndsThrough(d.tester.send, boot.Names), boot.Gid, boot.Me, &d.persister)
	return nil
}

// Deliver passes a request to one of the server's services.
func (d *Daemon) Deliver(request Request, reply *[]byte) error {
	*reply = labrpc.Dispatch(d.services, request.Method, request.Args)
	return nil
}

// ReadDisk answers with what the server has saved so far.
func (d *Daemon) ReadDisk(_ struct{}, disk *Disk) error {
	saved := d.persister.Copy()
	*disk = Disk{saved.ReadRaftState(), saved.ReadSnapshot()}
	return nil
}

// send passes a request to the tester, whose network may lose it.
func (tc *TesterClnt) send(to string, method string, args []byte) ([]byte, bool) {
	var reply Reply
	err := tc.client.Call("Relay.Send", Request{to, method, args}, &reply)
	return reply.Data, err == nil && reply.Ok
}

// serve answers the calls of the receiver's methods until the connection is closed.
func serve(receiver any, connection net.Conn) error {
	server := rpc.NewServer()
	if err := server.Register(receiver); err != nil {
		return err
	}
	server.ServeConn(connection)
	return nil
}
