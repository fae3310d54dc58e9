package tester

// The part of the tester that runs in each server's process.

import (
	"errors"
	"flag"

	"6.5840/labrpc"
	"6.5840/tester1/sockrpc"
)

// MaxRaftState is the size of Raft's state in bytes at which a server takes a snapshot; -1: never.
var MaxRaftState int

func init() { flag.IntVar(&MaxRaftState, "max-raft-state", -1, "take a snapshot at this size") }

// A TesterClnt is a server's connection to the tester.
type TesterClnt struct{ relay *sockrpc.RPCClnt }

// An FstartServer starts server me of a group, and returns its services.
type FstartServer func(tc *TesterClnt, ends []*labrpc.ClientEnd, gid Tgid, me int, persister *Persister) []any

// A Daemon has the method that the tester calls in a server's process.
type Daemon struct{ persister Persister }

// InitDaemon is the main function of a server's process. The last argument is the name of the process's socket. It
// returns when the tester has gone.
func InitDaemon(args []string, start FstartServer) error {
	flag.Parse()
	name := args[len(args)-1]
	tc, daemon := &TesterClnt{sockrpc.NewRPCClnt(name, relayOf(name))}, &Daemon{}
	var boot Boot
	if !tc.relay.RPCMarshall("Relay.Boot", &struct{}{}, &boot) {
		return errors.New("the tester does not answer")
	}
	daemon.persister.Save(boot.Disk.RaftState, boot.Disk.Snapshot)
	socket := sockrpc.NewRPCSrv(name)
	defer socket.Close()
	socket.AddService(daemon)
	for _, service := range start(tc, labrpc.EndsThrough(tc.send, boot.Names), boot.Gid, boot.Me, &daemon.persister) {
		socket.AddService(service)
	}
	tc.relay.RPCMarshall("Relay.Serve", &struct{}{}, &struct{}{})
	return nil
}

// ReadDisk answers with what the server has saved so far.
func (d *Daemon) ReadDisk(_ *struct{}, disk *Disk) {
	saved := d.persister.Copy()
	*disk = Disk{saved.ReadRaftState(), saved.ReadSnapshot()}
}

// send passes a request to the tester, whose network may lose it.
func (tc *TesterClnt) send(to string, method string, args []byte) ([]byte, bool) {
	var reply Reply
	ok := tc.relay.RPCMarshall("Relay.Send", &Request{to, method, args}, &reply)
	return reply.Data, ok && reply.Ok
}
