// Splitbrain runs your MapReduce as a coordinator and several workers, in virtual time.
//
// Save this file as splitbrain_test.go beside your worker.go (src/mr). With Go 1.21 or newer, type there:
//
//	GOOS=js GOARCH=wasm go test -c -o mr.wasm
//
// The labs until 2020 have no go.mod and no coordinator: put GO111MODULE=off before that command, and change one word
// in the line `var splitbrainMake` below.
//
// You change none of your own files, and your normal tests never see this file: the line `go:build` below excludes it
// from them. It does what mrcoordinator.go and mrworker.go do. Go for WebAssembly has sockets that work only within
// one process, so this file carries their bytes to and from the simulation.

//go:build js && wasm
// +build js,wasm

package mr

import (
	"encoding/binary"
	"fmt"
	"net"
	"os"
	"reflect"
	"runtime"
	"strconv"
	"sync"
	"sync/atomic"
	"syscall/js"
	"testing"
	"time"
	"unsafe"
)

var splitbrainMake interface{} = MakeCoordinator // For the labs until 2020, write MakeMaster here.

// TestSplitbrain is where each process starts. It is a test, so that all your functions init have run before it.
func TestSplitbrain(t *testing.T) {
	if os.Getenv("SPLITBRAIN_MAPREDUCE") == "" {
		t.Skip("only Splitbrain runs this")
	}
	splitbrainMapReduce()
}

// splitbrainMapReduce handles the simulation's events until the process exits. Splitbrain recognises a program of
// lab 1 by the name of this function.
//
//go:noinline
func splitbrainMapReduce() {
	var events splitbrainQueue
	js.Global().Set("splitbrainWake", js.FuncOf(func(js.Value, []js.Value) interface{} {
		event := splitbrainNextEvent()
		events.add(func() { splitbrainHandle(event[0], event[1:]) })
		return nil
	}))
	_, thisFile, _, _ := runtime.Caller(0)
	splitbrainSend("ready", thisFile)
	select {}
}

func splitbrainHandle(kind string, fields []string) {
	switch kind {
	case "coordinate":
		go splitbrainCoordinate(fields[0], fields[1], fields[2:])
	case "work":
		go splitbrainWork(fields[0])
	case "result":
		waiting, _ := splitbrainCalls.LoadAndDelete(fields[0])
		waiting.(chan []string) <- fields[1:]
	case "probe":
		splitbrainProbe(fields[0], fields[1])
	case "listen":
		splitbrainListen(fields[0], fields[1])
	case "unlisten":
		if listener, ok := splitbrainListeners.LoadAndDelete(fields[0]); ok {
			listener.(net.Listener).Close()
		}
	case "dial":
		splitbrainDial(fields[0], fields[1], fields[2])
	case "data", "close":
		splitbrainDeliver(kind, fields)
	case "stacks":
		stacks := make([]byte, 1<<20)
		splitbrainSend("stacks", string(stacks[:runtime.Stack(stacks, true)]))
	}
}

// ---- The coordinator and the worker -------------------------------------------------------------------------------

func splitbrainCoordinate(socket, reduces string, files []string) {
	nReduce, _ := strconv.Atoi(reduces)
	results := splitbrainCall(splitbrainMake, "MakeCoordinator(files []string, nReduce int)", socket, files, nReduce)
	var coordinator interface{ Done() bool }
	if len(results) > 0 {
		coordinator, _ = results[0].Interface().(interface{ Done() bool })
	}
	if coordinator == nil {
		splitbrainRefuse("MakeCoordinator must return a coordinator with the method Done() bool.")
	}
	for !coordinator.Done() {
		time.Sleep(time.Second)
	}
	splitbrainSend("done")
	time.Sleep(time.Second)
	os.Exit(0)
}

// splitbrainWork runs your Worker. Plugins do not exist in WebAssembly, so the simulation computes map and reduce. It
// also decides how long a call takes, and whether the worker survives it.
func splitbrainWork(socket string) {
	mapf := func(file, contents string) []KeyValue {
		fields := splitbrainAsk("map", file, contents)
		pairs := make([]KeyValue, len(fields)/2)
		for i := range pairs {
			pairs[i].Key, pairs[i].Value = fields[2*i], fields[2*i+1]
		}
		return pairs
	}
	reducef := func(key string, values []string) string {
		return splitbrainAsk("reduce", append([]string{key}, values...)...)[0]
	}
	splitbrainCall(Worker, "Worker(mapf, reducef)", socket, mapf, reducef)
	os.Exit(0)
}

// splitbrainCall calls one of your functions with two arguments. Since 2026 the name of the socket comes before them.
func splitbrainCall(function interface{}, form, socket string, first, second interface{}) []reflect.Value {
	t := reflect.TypeOf(function)
	args := []reflect.Value{reflect.ValueOf(first), reflect.ValueOf(second)}
	if t.NumIn() > 0 && t.In(0).Kind() == reflect.String {
		splitbrainSend("takes socket")
		args = append([]reflect.Value{reflect.ValueOf(socket)}, args...)
	}
	fits := t.NumIn() == len(args) && !t.IsVariadic() || t.NumIn() == len(args)+1 && t.IsVariadic()
	for i, arg := range args {
		fits = fits && arg.Type().AssignableTo(t.In(i))
	}
	if !fits {
		splitbrainRefuse(fmt.Sprintf("%s is the course's form, since 2026 with the name of a socket first, but yours is a %v.", form, t))
	}
	return reflect.ValueOf(function).Call(args)
}

func splitbrainRefuse(why string) {
	splitbrainSend("unsuitable", why)
	select {}
}

// The calls of map and reduce that wait for their result, by name.
var splitbrainCalls sync.Map

func splitbrainAsk(kind string, fields ...string) []string {
	name, result := splitbrainNewName(), make(chan []string, 1)
	splitbrainCalls.Store(name, result)
	splitbrainSend(append([]string{kind, name}, fields...)...)
	return <-result
}

var splitbrainNames int64

// splitbrainNewName returns a name that no process has used yet.
func splitbrainNewName() string {
	return strconv.Itoa(os.Getpid()) + "." + strconv.FormatInt(atomic.AddInt64(&splitbrainNames, 1), 10)
}

// ---- Sockets ------------------------------------------------------------------------------------------------------

// The listeners that stand in for the sockets of other processes, by address, and the open connections, by name.
var splitbrainListeners, splitbrainConnections sync.Map

type splitbrainConnection struct {
	net.Conn
	writes splitbrainQueue
}

// splitbrainProbe tells the simulation if your code in this process listens at an address.
func splitbrainProbe(network, address string) {
	if connection, err := net.Dial(network, address); err == nil {
		connection.Close()
		splitbrainSend("listens", network, address)
	}
}

// splitbrainListen stands in for the socket of another process.
func splitbrainListen(network, address string) {
	listener, err := net.Listen(network, address)
	if err != nil {
		return // Your code in this process listens there itself.
	}
	if unix, ok := listener.(*net.UnixListener); ok {
		unix.SetUnlinkOnClose(false)
	}
	splitbrainListeners.Store(address, listener)
	go func() {
		for {
			connection, err := listener.Accept()
			if err != nil || connection == nil {
				return
			}
			name := splitbrainNewName()
			splitbrainSend("dialed", name, address)
			splitbrainRelay(name, connection)
		}
	}()
}

// splitbrainDial connects to your listener in this process, on behalf of another process.
func splitbrainDial(name, network, address string) {
	if connection, err := net.Dial(network, address); err == nil {
		splitbrainRelay(name, connection)
	} else {
		splitbrainSend("close", name)
	}
}

// splitbrainRelay passes on what your code writes to a connection, until it is closed.
func splitbrainRelay(name string, connection net.Conn) {
	splitbrainConnections.Store(name, &splitbrainConnection{Conn: connection})
	go func() {
		buffer := make([]byte, 2048)
		for {
			length, err := connection.Read(buffer)
			if length > 0 {
				splitbrainSend("data", name, string(buffer[:length]))
			}
			if err != nil {
				splitbrainConnections.Delete(name)
				connection.Close()
				splitbrainSend("close", name)
				return
			}
		}
	}()
}

// splitbrainDeliver does to a connection what the other process has done to its end: it writes to it, or closes it.
func splitbrainDeliver(kind string, fields []string) {
	found, ok := splitbrainConnections.Load(fields[0])
	if !ok {
		return
	}
	connection := found.(*splitbrainConnection)
	connection.writes.add(func() {
		if kind == "data" {
			connection.Write([]byte(fields[1]))
		} else {
			connection.Close()
		}
	})
}

// splitbrainQueue runs functions one after another. Adding one never waits.
type splitbrainQueue struct{ last chan bool }

func (q *splitbrainQueue) add(f func()) {
	before, done := q.last, make(chan bool)
	q.last = done
	go func() {
		if before != nil {
			<-before
		}
		f()
		close(done)
	}()
}

// ---- The connection to the simulation -----------------------------------------------------------------------------

// The simulation sends events and gets records. Both are a list of texts, each after its length in four bytes. The
// first text is the kind.

// splitbrainEmit gives one record to the simulation.
//
//go:wasmimport lab emit
func splitbrainEmit(record unsafe.Pointer, length int32)

// splitbrainReceive copies the waiting event if it fits, and returns its length.
//
//go:wasmimport lab recv
func splitbrainReceive(event unsafe.Pointer, length int32) int32

func splitbrainSend(fields ...string) {
	var record []byte
	for _, field := range fields {
		record = append(binary.LittleEndian.AppendUint32(record, uint32(len(field))), field...)
	}
	splitbrainEmit(unsafe.Pointer(&record[0]), int32(len(record)))
}

func splitbrainNextEvent() (fields []string) {
	event := make([]byte, splitbrainReceive(nil, 0))
	splitbrainReceive(unsafe.Pointer(&event[0]), int32(len(event)))
	for len(event) > 0 {
		end := 4 + binary.LittleEndian.Uint32(event)
		fields, event = append(fields, string(event[4:end])), event[end:]
	}
	return fields
}
