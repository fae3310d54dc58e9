package tester

import "6.5840/labrpc"

// A Relay has the methods that one server's process calls in the tester.
type Relay struct {
	host    *labrpc.Host
	boot    Boot
	ready   chan struct{}
	stopped chan struct{}
}

// A Boot tells a new process which server it is.
type Boot struct {
	Gid   Tgid
	Me    int
	Names []string
	Disk  Disk
}

// A Disk is what a server has saved.
type Disk struct{ RaftState, Snapshot []byte }

// A Request is one server's call of another.
type Request struct {
	To, Method string
	Args       []byte
}

// A Reply is the answer to a Request.
type Reply struct {
	Data []byte
	Ok   bool
}

// relayOf returns the name of the relay's socket for the process whose own socket has this name.
func relayOf(name string) string { return name + "-relay" }

func (r *Relay) Boot(_ *struct{}, boot *Boot) { *boot = r.boot }

// Serve reports that the server takes requests. It returns only after the server has been stopped.
func (r *Relay) Serve(_ *struct{}, _ *struct{}) {
	close(r.ready)
	<-r.stopped
}

// Send puts a request on the tester's network.
func (r *Relay) Send(request *Request, reply *Reply) {
	reply.Data, reply.Ok = r.host.Send(request.To, request.Method, request.Args)
}
