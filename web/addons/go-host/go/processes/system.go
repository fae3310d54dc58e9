// Package splitbrain connects a process of the course's tests to the simulated system: it starts and kills processes,
// and carries messages between them. The command adds it to a build as tester1/splitbrain.
//
// The system sends events and gets records. Both are lists of fields, each after its length in four bytes. The first
// field is the kind, and the second is the name of the connection or the child process that it is about.
package splitbrain

import (
	"encoding/binary"
	"os"
	"runtime"
	"strconv"
	"sync"
	"sync/atomic"
	"syscall/js"
	"time"
	"unsafe"
)

// A process that never waits would keep the system's only processor. So it offers the processor to the others at each
// tick. Ticks cost time, so they are rare until the system reports that the process is busy.
const (
	rareTick      = 50 * time.Millisecond
	frequentTick  = time.Millisecond
	frequentTicks = 1000
)

// A Handler gets the events about one name. It must not wait.
type Handler func(kind string, fields [][]byte)

var (
	handlers sync.Map
	names    int64
	started  sync.Once
)

// Handle passes the events about a name to a handler, until Forget is called.
func Handle(name string, handler Handler) {
	started.Do(splitbrainProcesses)
	handlers.Store(name, handler)
}

func Forget(name string) { handlers.Delete(name) }

// NewName returns a name that no process has used yet.
func NewName() string {
	return strconv.Itoa(os.Getpid()) + "." + strconv.FormatInt(atomic.AddInt64(&names, 1), 10)
}

// Send gives a record to the system.
func Send(kind, name string, fields ...[]byte) {
	record := Join(append([][]byte{[]byte(kind), []byte(name)}, fields...))
	emit(unsafe.Pointer(&record[0]), int32(len(record)))
}

// Join encodes a list of fields.
func Join(fields [][]byte) []byte {
	size := 0
	for _, field := range fields {
		size += 4 + len(field)
	}
	joined := make([]byte, 0, size)
	for _, field := range fields {
		joined = append(binary.LittleEndian.AppendUint32(joined, uint32(len(field))), field...)
	}
	return joined
}

// Split decodes a list of fields.
func Split(joined []byte) [][]byte {
	fields := make([][]byte, 0, 6)
	for len(joined) > 0 {
		end := 4 + binary.LittleEndian.Uint32(joined)
		fields, joined = append(fields, joined[4:end:end]), joined[end:]
	}
	return fields
}

// splitbrainProcesses starts to handle events. Splitbrain recognises a program with this package by the function's name.
//
//go:noinline
func splitbrainProcesses() {
	wake := make(chan bool, 1)
	js.Global().Set("splitbrainWake", js.FuncOf(func(js.Value, []js.Value) interface{} {
		select {
		case wake <- true:
		default:
		}
		return nil
	}))
	go handleEvents(wake)
}

func handleEvents(wake chan bool) {
	timer, ticksLeft := time.NewTimer(rareTick), 0
	for {
		isTick := false
		select {
		case <-wake:
		case <-timer.C:
			isTick = true
			// The system may suspend the process at the next switch of goroutines, so one must follow.
			Send("tick", "")
			runtime.Gosched()
		}
		for _, event := range Split(nextEvents()) {
			fields := Split(event)
			if kind := string(fields[0]); kind == "busy" {
				ticksLeft = frequentTicks
			} else if kind == "stacks" {
				stacks := make([]byte, 1<<20)
				Send("stacks", "", stacks[:runtime.Stack(stacks, true)])
			} else if handler, ok := handlers.Load(string(fields[1])); ok {
				handler.(Handler)(kind, fields[2:])
			}
		}
		if isTick && ticksLeft > 0 {
			ticksLeft--
			timer.Reset(frequentTick)
		} else if isTick {
			timer.Reset(rareTick)
		}
	}
}

func nextEvents() []byte {
	length := receive(nil, 0)
	if length == 0 {
		return nil
	}
	events := make([]byte, length)
	receive(unsafe.Pointer(&events[0]), length)
	return events
}

//go:wasmimport lab emit
func emit(record unsafe.Pointer, length int32)

// receive moves the waiting events to an address if they fit, and returns their length.
//
//go:wasmimport lab recv
func receive(events unsafe.Pointer, length int32) int32
