// Package sockrpc takes the place of the course's tester1/sockrpc, which carries calls between the tester and its
// servers. It has the same API and behaviour. The course's version wraps each message in gob two or three more times,
// which would take most of a test's time here. Loss and delay stay with the course's labrpc.
package sockrpc

import (
	"log"
	"reflect"
	"strconv"
	"sync"
	"time"

	"6.5840/labrpc"
	"6.5840/tester1/splitbrain"
)

// As in the course's version.
const (
	dialAttempts = 100
	dialPause    = 100 * time.Millisecond
)

// Every call between two servers passes through this method of the tester, so its arguments are sent without gob. Such
// a request names no method.
const forwardService, forwardMethod = "TesterRPC", "Forward"

func SockName(endName string) string { return "/tmp/6.5840-" + endName }

// ---- The server ---------------------------------------------------------------------------------------------------

type RPCSrv struct {
	name    string
	server  *labrpc.Server
	forward reflect.Value
}

func NewRPCSrv(name string) *RPCSrv {
	s := &RPCSrv{name: name, server: labrpc.MakeServer()}
	splitbrain.Handle(SockName(name), func(_ string, fields [][]byte) { s.accept(string(fields[0])) })
	splitbrain.Send("listen", SockName(name))
	return s
}

func (s *RPCSrv) Name() string { return s.name }

// Close refuses new connections. The open ones are still served.
func (s *RPCSrv) Close() { splitbrain.Send("unlisten", SockName(s.name)) }

func (s *RPCSrv) AddService(service interface{}) {
	s.server.AddService(labrpc.MakeService(service))
	if value := reflect.ValueOf(service); reflect.Indirect(value).Type().Name() == forwardService {
		s.forward = value.MethodByName(forwardMethod)
	}
}

// accept serves a connection. A request is a tag, the client's name, a method and its arguments. The reply is the tag
// and, unless the call has failed, the result.
func (s *RPCSrv) accept(connection string) {
	splitbrain.Handle(connection, func(kind string, request [][]byte) {
		if kind == "close" {
			splitbrain.Forget(connection)
			return
		}
		go func() {
			if result, ok := s.serve(string(request[1]), string(request[2]), request[3]); ok {
				splitbrain.Send("data", connection, request[0], result)
			} else {
				splitbrain.Send("data", connection, request[0])
			}
		}()
	})
}

func (s *RPCSrv) serve(client, method string, args []byte) ([]byte, bool) {
	if method != "" {
		return s.server.Dispatch(s.name, method, client, args)
	}
	form := s.forward.Type()
	argument, reply := reflect.New(form.In(0)).Elem(), reflect.New(form.In(1).Elem())
	if argument.Kind() == reflect.Pointer {
		argument = reflect.New(form.In(0).Elem())
	}
	decodeFlat(args, argument)
	s.forward.Call([]reflect.Value{argument, reply})
	return encodeFlat(reply), true
}

// ---- The client ---------------------------------------------------------------------------------------------------

type RPCClnt struct {
	name, server, connection string

	mu      sync.Mutex
	lastTag int
	// The calls that wait for their reply, in the order of their tags. A map would make them fail in a random order.
	calls    []call
	isClosed bool
}

type call struct {
	tag string
	// result gets a list of the result, or an empty list if the call has failed.
	result chan [][]byte
}

func NewRPCClnt(name, server string) *RPCClnt {
	for i := 0; i < dialAttempts; i++ {
		c, isAccepted := &RPCClnt{name: name, server: server, connection: splitbrain.NewName()}, make(chan bool, 1)
		splitbrain.Handle(c.connection, func(kind string, fields [][]byte) {
			switch kind {
			case "connected", "refused":
				isAccepted <- kind == "connected"
			case "data":
				c.deliver(string(fields[0]), fields[1:])
			case "close":
				c.failCalls()
			}
		})
		splitbrain.Send("dial", c.connection, []byte(SockName(server)))
		if <-isAccepted {
			return c
		}
		splitbrain.Forget(c.connection)
		time.Sleep(dialPause)
	}
	log.Fatalf("%v: Dial %v err connection refused", name, server)
	return nil
}

func (c *RPCClnt) Server() string { return c.server }

func (c *RPCClnt) Close() {
	splitbrain.Send("close", c.connection)
	c.failCalls()
}

func (c *RPCClnt) RPC(method string, args []byte) ([]byte, bool) {
	c.mu.Lock()
	if c.isClosed {
		c.mu.Unlock()
		return nil, false
	}
	c.lastTag++
	waiting := call{strconv.Itoa(c.lastTag), make(chan [][]byte, 1)}
	c.calls = append(c.calls, waiting)
	c.mu.Unlock()
	splitbrain.Send("data", c.connection, []byte(waiting.tag), []byte(c.name), []byte(method), args)
	if result := <-waiting.result; len(result) > 0 {
		return result[0], true
	}
	return nil, false
}

func (c *RPCClnt) RPCMarshall(method string, args, reply interface{}) bool {
	if method == forwardService+"."+forwardMethod && isFlat(args) && isFlat(reply) {
		result, ok := c.RPC("", encodeFlat(reflect.ValueOf(args)))
		if ok {
			decodeFlat(result, reflect.ValueOf(reply))
		}
		return ok
	}
	result, ok := c.RPC(method, labrpc.Marshall(args))
	if ok {
		labrpc.Unmarshall(result, reply)
	}
	return ok
}

func (c *RPCClnt) deliver(tag string, result [][]byte) {
	c.mu.Lock()
	defer c.mu.Unlock()
	for i, waiting := range c.calls {
		if waiting.tag == tag {
			c.calls = append(c.calls[:i], c.calls[i+1:]...)
			waiting.result <- result
			return
		}
	}
}

func (c *RPCClnt) failCalls() {
	splitbrain.Forget(c.connection)
	c.mu.Lock()
	defer c.mu.Unlock()
	for _, waiting := range c.calls {
		waiting.result <- nil
	}
	c.calls, c.isClosed = nil, true
}

// ---- Structs without gob ------------------------------------------------------------------------------------------

var bytesType = reflect.TypeOf([]byte(nil))

// isFlat returns true for a pointer to a struct of only texts, bytes, integers and Booleans.
func isFlat(pointer interface{}) bool {
	value := reflect.ValueOf(pointer)
	if value.Kind() != reflect.Pointer || value.Elem().Kind() != reflect.Struct {
		return false
	}
	for i := 0; i < value.Elem().NumField(); i++ {
		field := value.Elem().Field(i)
		isSimple := field.Kind() == reflect.String || field.Kind() == reflect.Bool || field.CanInt()
		if !field.CanSet() || !isSimple && field.Type() != bytesType {
			return false
		}
	}
	return true
}

func encodeFlat(value reflect.Value) []byte {
	value = reflect.Indirect(value)
	fields := make([][]byte, value.NumField())
	for i := range fields {
		switch field := value.Field(i); field.Kind() {
		case reflect.String:
			fields[i] = []byte(field.String())
		case reflect.Slice:
			fields[i] = field.Bytes()
		case reflect.Bool:
			fields[i] = strconv.AppendBool(nil, field.Bool())
		default:
			fields[i] = strconv.AppendInt(nil, field.Int(), 10)
		}
	}
	return splitbrain.Join(fields)
}

func decodeFlat(encoded []byte, value reflect.Value) {
	for i, bytes := range splitbrain.Split(encoded) {
		switch field := reflect.Indirect(value).Field(i); field.Kind() {
		case reflect.String:
			field.SetString(string(bytes))
		case reflect.Slice:
			field.SetBytes(bytes)
		case reflect.Bool:
			field.SetBool(string(bytes) == "true")
		default:
			number, _ := strconv.ParseInt(string(bytes), 10, 64)
			field.SetInt(number)
		}
	}
}
