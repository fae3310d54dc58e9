// Package sockrpc stands in for the course's package of this name. It carries calls between processes over Unix sockets.
package sockrpc

import (
	"errors"
	"log"
	"net"
	"net/rpc"
	"os"
	"path/filepath"

	"6.5840/labrpc"
)

// SockName returns the path of the socket with this name.
func SockName(name string) string { return filepath.Join(os.TempDir(), "labs-"+name) }

// An RPCSrv answers the calls to one socket.
type RPCSrv struct {
	listener net.Listener
	services *labrpc.Server
}

// An Envelope is a call with encoded arguments.
type Envelope struct {
	Method string
	Args   []byte
}

// A Door has the one method that net/rpc sees.
type Door struct{ services *labrpc.Server }

func (d *Door) Pass(call Envelope, reply *[]byte) error {
	answer, ok := d.services.Dispatch("", call.Method, "", call.Args)
	if !ok {
		return errors.New("no reply")
	}
	*reply = answer
	return nil
}

func NewRPCSrv(name string) *RPCSrv {
	listener, err := net.Listen("unix", SockName(name))
	if err != nil {
		log.Fatal(err)
	}
	s, server := &RPCSrv{listener, labrpc.MakeServer()}, rpc.NewServer()
	if err := server.Register(&Door{s.services}); err != nil {
		log.Fatal(err)
	}
	go func() {
		for connection, err := listener.Accept(); err == nil; connection, err = listener.Accept() {
			go server.ServeConn(connection)
		}
	}()
	return s
}

func (s *RPCSrv) AddService(service any) { s.services.AddService(labrpc.MakeService(service)) }

func (s *RPCSrv) Close() { s.listener.Close() }

// An RPCClnt makes calls to one socket. They return false if the other process has gone.
type RPCClnt struct{ client *rpc.Client }

func NewRPCClnt(clientName, serverName string) *RPCClnt {
	client, err := rpc.Dial("unix", SockName(serverName))
	if err != nil {
		log.Fatal(clientName, ": ", err)
	}
	return &RPCClnt{client}
}

func (c *RPCClnt) RPC(method string, args []byte) ([]byte, bool) {
	var reply []byte
	err := c.client.Call("Door.Pass", Envelope{method, args}, &reply)
	return reply, err == nil
}

func (c *RPCClnt) RPCMarshall(method string, args any, reply any) bool {
	answer, ok := c.RPC(method, labrpc.Marshall(args))
	if ok {
		labrpc.Unmarshall(answer, reply)
	}
	return ok
}

func (c *RPCClnt) Close() { c.client.Close() }
