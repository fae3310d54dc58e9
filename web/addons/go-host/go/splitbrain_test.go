// Splitbrain runs your Raft as the servers of a simulated cluster, in a browser tab.
//
// Save this file beside your raft.go (src/raft, or src/raft1 since 2025). With Go 1.21 or newer, type there:
//
//	GOOS=js GOARCH=wasm go test -c -o raft.wasm
//
// The labs until 2020 have no go.mod: put GO111MODULE=off GOFLAGS=-vet=off GOPATH="$(cd ../.. && pwd)" before that command.
// Leave out GOPATH if your files import "../labrpc".
//
// Then open raft.wasm on Splitbrain's page. You change none of your own files, and your normal tests never see this
// file: the line `go:build` below excludes it from them. It uses no network and no files. It calls your Make with the
// peers, the persister and the applyCh that the course's tests would give it, and carries their messages to and from
// the page.

//go:build js && wasm
// +build js,wasm

package raft

import (
	"bytes"
	"encoding/binary"
	"encoding/gob"
	"fmt"
	"math/rand"
	"reflect"
	"runtime"
	"strconv"
	"strings"
	"sync"
	"syscall"
	"syscall/js"
	"time"
	"unsafe"
)

// The page also shows these parts of your Raft struct. They are found by the names of your fields: capitals and
// underscores do not matter, and a field may be in a struct inside Raft. If the page does not show one of them, add
// your name for it to its line.
var splitbrainNames = map[string]string{
	"vote":    "votedFor voteFor vote",
	"commit":  "commitIndex committedIndex commitIdx",
	"applied": "lastApplied lastAppliedIndex appliedIndex",
	"role":    "state role status serverState nodeState peerState raftState identity",
	"next":    "nextIndex nextIndexes nextIndices nextIdx",
	"match":   "matchIndex matchIndexes matchIndices matchIdx",
	"log":     "log logs logEntries entries",

	// The index of the last snapshot, or the first index in the log: without it the page cannot number a shortened log.
	"snapshot": "lastIncludedIndex lastIncludeIndex lastSnapshotIndex snapshotIndex snapshotLastIndex snapIndex " +
		"firstIndex firstLogIndex startIndex logStart baseIndex logOffset offset index0",

	// The fields of one entry of the log. The index is optional.
	"entry.term":    "term logTerm entryTerm",
	"entry.command": "command cmd op data content",
	"entry.index":   "index logIndex entryIndex idx",
}

// ---- The connection to the page -----------------------------------------------------------------------------------

// splitbrainEmit gives one record to the page.
//
//go:wasmimport lab emit
func splitbrainEmit(record unsafe.Pointer, length int32)

// splitbrainReceive copies the waiting event if it fits, and returns its length, or 0 if there is none.
//
//go:wasmimport lab recv
func splitbrainReceive(event unsafe.Pointer, length int32) int32

// The page sends events and gets records. Both are a byte for the kind, three numbers, and data.
const (
	splitbrainEventBoot = iota + 1
	splitbrainEventRequest
	splitbrainEventReply
	splitbrainEventStart
	splitbrainEventSnapshot
	splitbrainEventTell
	splitbrainEventWaitForReplies = 10
)

const (
	splitbrainRequest = iota + 1
	splitbrainReply
	splitbrainStarted
	splitbrainApplied
	splitbrainInstalled
	splitbrainSaved
	splitbrainSavedSnapshot
	splitbrainState
	splitbrainLog
	splitbrainTold
)

type splitbrainEvent struct {
	kind    byte
	a, b, c int64
	data    []byte
}

func splitbrainNextEvent() (event splitbrainEvent, ok bool) {
	length := splitbrainReceive(nil, 0)
	if length == 0 {
		return event, false
	}
	memory := make([]byte, length)
	splitbrainReceive(unsafe.Pointer(&memory[0]), length)
	number := func(at int) int64 { return int64(binary.LittleEndian.Uint64(memory[at:])) }
	return splitbrainEvent{memory[0], number(1), number(9), number(17), memory[25:]}, true
}

// splitbrain is one server: your Raft, and what connects it to the page.
type splitbrain struct {
	raft interface {
		Start(command interface{}) (index int, term int, leads bool)
		GetState() (term int, leads bool)
	}
	methods map[string]*splitbrainMethod
	work    chan func()
	looks   chan bool
	view    splitbrainView

	// The objects whose methods others can call, the first one for any name that none of them has.
	receivers []reflect.Value

	// The snapshots for the goroutine that reads the applyCh; nil if another goroutine takes them.
	snapshots chan splitbrainEvent

	// The two fields of the persister, and what the page has already saved of them.
	state, snapshot           *[]byte
	savedState, savedSnapshot []byte

	// The calls that wait for a reply, by number, and the longest time that a reply has lately taken.
	calls    map[int64]splitbrainCall
	lastCall int64
	booted   time.Time
	patience time.Duration // The shortest time that a call waits for its reply.
	slowest  time.Duration
	slowAt   time.Time

	// Guards calls. There is only one thread, but the garbage collector can switch goroutines while the map grows.
	mu sync.Mutex
}

var splitbrainServer = splitbrain{
	methods: map[string]*splitbrainMethod{},
	work:    make(chan func()),
	looks:   make(chan bool),
	calls:   map[int64]splitbrainCall{},

	patience: 100 * time.Millisecond,
}

// The page calls this function after it has put an event in place. It must be the first js.Func of the program, so it
// is made before any function init runs.
var splitbrainWake = js.FuncOf(func(js.Value, []js.Value) interface{} {
	splitbrainServer.handle()
	return nil
})

// The program is a server if an event waits for it at the start. Otherwise it runs the tests that it also contains.
func init() {
	if event, ok := splitbrainNextEvent(); ok {
		splitbrainServer.booted = time.Now()
		splitbrainServer.boot(event)
	}
}

// load makes the server's persister, of the pointer type t, with what the server had saved.
func (s *splitbrain) load(t reflect.Type, state, snapshot []byte) reflect.Value {
	persister := reflect.New(t.Elem())
	s.state = splitbrainField(persister, "raftstate").Addr().Interface().(*[]byte)
	s.snapshot = splitbrainField(persister, "snapshot").Addr().Interface().(*[]byte)
	if len(state) > 0 {
		length := len(state) - 2 // See flush for the last two bytes.
		*s.state, s.view.placeholder, s.view.base = state[:length:length], int(state[length]), int(state[length+1])
	}
	if len(snapshot) > 0 {
		*s.snapshot, s.view.snapshot = snapshot, -1
	}
	s.savedState, s.savedSnapshot = *s.state, *s.snapshot
	return persister
}

// isRaft returns true if the value is a pointer to something with the methods Start and GetState.
func (s *splitbrain) isRaft(value reflect.Value) bool {
	return value.Kind() == reflect.Ptr && !value.IsNil() && value.Type().Implements(reflect.TypeOf(&s.raft).Elem())
}

// show lets the page see this Raft from now on.
func (s *splitbrain) show(raft reflect.Value, isNew bool) {
	s.view.find(raft.Elem(), isNew)
	reflect.ValueOf(&s.raft).Elem().Set(raft)
	go s.watch()
}

// handle must not wait for anything: the page's events all come through here.
func (s *splitbrain) handle() {
	event, ok := splitbrainNextEvent()
	if !ok {
		// The page asks what has changed. Nobody listens while your GetState still waits for its lock.
		select {
		case s.looks <- true:
		default:
		}
		return
	}
	switch event.kind {
	case splitbrainEventReply:
		s.replied(event)
		return
	case splitbrainEventWaitForReplies:
		// From now on the page says when a call has failed, as the course's network does.
		s.patience = 24 * time.Hour
		s.mu.Lock()
		for _, call := range s.calls {
			call.expiry.Stop()
		}
		s.mu.Unlock()
		return
	case splitbrainEventTell:
		s.send(splitbrainTold, 0, 0, 0, []byte(s.describe()))
		stacks := make([]byte, 1<<20)
		s.send(splitbrainTold, 1, 0, 0, stacks[:runtime.Stack(stacks, true)])
		return
	}
	if event.kind != splitbrainEventRequest {
		s.obey(event)
	} else if s.receivers != nil { // Otherwise the server is still starting, so others cannot reach it.
		s.run(func() { s.serve(event) })
	}
}

// run calls a function that may wait for your locks. Its goroutines are used again, because the stack of a new one is
// small and must grow first.
func (s *splitbrain) run(f func()) {
	select {
	case s.work <- f:
	default:
		go func() {
			for ; ; f = <-s.work {
				f()
			}
		}()
	}
}

func (s *splitbrain) send(kind byte, a, b, c int64, data []byte) {
	record := splitbrainRecord(kind, a, b, c, data)
	s.flush()
	splitbrainEmit(unsafe.Pointer(&record[0]), int32(len(record)))
}

func splitbrainRecord(kind byte, a, b, c int64, data []byte) []byte {
	record := make([]byte, 25, 25+len(data))
	record[0] = kind
	binary.LittleEndian.PutUint64(record[1:], uint64(a))
	binary.LittleEndian.PutUint64(record[9:], uint64(b))
	binary.LittleEndian.PutUint64(record[17:], uint64(c))
	return append(record, data...)
}

// flush sends what your Raft has given to the persister: that must be on the server's disk before others see anything that
// follows from it.
//
// The persister keeps new slices for each write, so it is enough to compare where the slices are. Other goroutines may run
// whenever memory is allocated, so nothing is allocated between the last comparison and the end. The page takes a snapshot and
// the state right after it as one write.
func (s *splitbrain) flush() {
	if s.state == nil {
		return // A client has no disk.
	}
	same := func(a, b []byte) bool { return len(a) == len(b) && (len(a) == 0 || &a[0] == &b[0]) }
	for !same(*s.snapshot, s.savedSnapshot) || !same(*s.state, s.savedState) {
		snapshot, state := *s.snapshot, *s.state
		first := splitbrainRecord(splitbrainSavedSnapshot, 0, 0, 0, snapshot)
		// Two bytes more, for the view: after a restart it can no longer see how an empty log looks.
		second := splitbrainRecord(splitbrainSaved, 0, 0, 0,
			append(state[:len(state):len(state)], byte(s.view.placeholder), byte(s.view.base)))
		if !same(snapshot, *s.snapshot) || !same(state, *s.state) {
			continue
		}
		if !same(snapshot, s.savedSnapshot) {
			splitbrainEmit(unsafe.Pointer(&first[0]), int32(len(first)))
			if s.view.snapshot == 0 && splitbrainLab == "service" {
				s.view.snapshot = -1 // The service has shortened the log, and only its Raft knows how far.
			}
		}
		splitbrainEmit(unsafe.Pointer(&second[0]), int32(len(second)))
		s.savedSnapshot, s.savedState = snapshot, state
	}
}

// ---- Calls to other servers ---------------------------------------------------------------------------------------

type splitbrainCall struct {
	answer func(ok bool, reply []byte)
	expiry *time.Timer
}

// peers makes the labrpc.ClientEnds. Since 2026 they have a method SetCall, for networks other than the course's.
// Before that, each one sends its requests over a channel to the course's network, whose place is taken here.
func (s *splitbrain) peers(t reflect.Type, servers int) reflect.Value {
	peers := reflect.MakeSlice(t, servers, servers)
	var network reflect.Value
	for i := 0; i < servers; i++ {
		peer := reflect.New(t.Elem().Elem())
		peers.Index(i).Set(peer)
		splitbrainField(peer, "endname").Set(reflect.ValueOf(strconv.Itoa(i)))
		if setCall := peer.MethodByName("SetCall"); setCall.IsValid() {
			setCall.Call([]reflect.Value{reflect.ValueOf(s.callAndWait).Convert(setCall.Type().In(0))})
			continue
		}
		requests, done := splitbrainField(peer, "ch"), splitbrainField(peer, "done")
		if !network.IsValid() {
			network = reflect.MakeChan(requests.Type(), 0)
			go s.forward(network)
		}
		requests.Set(network)
		done.Set(reflect.MakeChan(done.Type(), 0))
	}
	return peers
}

func (s *splitbrain) callAndWait(peer, method string, args []byte) (reply []byte, ok bool) {
	done := make(chan bool, 1)
	s.call(peer, method, args, func(answered bool, data []byte) {
		reply = data
		done <- answered
	})
	ok = <-done
	return reply, ok
}

func (s *splitbrain) forward(network reflect.Value) {
	for {
		message, _ := network.Recv()
		request := reflect.New(message.Type())
		request.Elem().Set(message)
		peer := splitbrainField(request, "endname").Interface().(string)
		method := splitbrainField(request, "svcMeth").String()
		replies := splitbrainField(request, "replyCh")
		s.call(peer, method, splitbrainField(request, "args").Bytes(), func(ok bool, data []byte) {
			reply := reflect.New(replies.Type().Elem())
			splitbrainField(reply, "ok").SetBool(ok)
			splitbrainField(reply, "reply").SetBytes(data)
			replies.Send(reply.Elem())
		})
	}
}

func (s *splitbrain) call(peer, method string, args []byte, answer func(ok bool, reply []byte)) {
	to, _ := strconv.Atoi(peer)
	// The number of a call is the time at which it was sent. So even a reply that comes too late tells how slow the
	// links are.
	number := int64(time.Since(s.booted))
	if number <= s.lastCall {
		number = s.lastCall + 1
	}
	s.lastCall = number
	// As in the labs, a call without a reply returns false after a moment. Slow links need a longer one.
	patience := s.patience + time.Duration(rand.Int63n(int64(s.patience)))
	slowest := s.slowest
	if s.state == nil && slowest > 2*s.patience {
		slowest = 2 * s.patience // A client's reply is late mostly because the server had no majority, not because of the link.
	}
	if patience < 2*slowest {
		patience = 2 * slowest
	}
	s.mu.Lock()
	s.calls[number] = splitbrainCall{answer, time.AfterFunc(patience, func() { s.finish(number, false, nil) })}
	s.mu.Unlock()
	s.send(splitbrainRequest, int64(to), number, 0, append([]byte(method+"\x00"), args...))
}

func (s *splitbrain) replied(event splitbrainEvent) {
	ok, number := event.a == 1, event.b
	took := time.Since(s.booted) - time.Duration(number)
	if ok && (took >= s.slowest || time.Since(s.slowAt) > 2*time.Second) {
		s.slowest, s.slowAt = took, time.Now()
	}
	s.finish(number, ok, event.data)
}

func (s *splitbrain) finish(number int64, ok bool, reply []byte) {
	s.mu.Lock()
	call, waits := s.calls[number]
	delete(s.calls, number)
	s.mu.Unlock()
	if waits {
		call.expiry.Stop()
		call.answer(ok, reply)
	}
}

// ---- Calls from other servers -------------------------------------------------------------------------------------

// splitbrainMethod is a method of your Raft that other servers call, such as RequestVote.
type splitbrainMethod struct {
	function    reflect.Value
	args, reply reflect.Type
	// Each message begins with definitions of its types, which take longer to read than the rest. So there is one
	// decoder for each such beginning, which has already read it.
	decoders map[string]*splitbrainDecoder
}

type splitbrainDecoder struct {
	*gob.Decoder
	input bytes.Buffer
}

func (s *splitbrain) serve(event splitbrainEvent) {
	end := bytes.IndexByte(event.data, 0)
	method := s.method(string(event.data[:end]))
	args, reply := method.decode(event.data[end+1:]), reflect.New(method.reply)
	method.function.Call([]reflect.Value{args, reply})
	var data bytes.Buffer
	if err := gob.NewEncoder(&data).EncodeValue(reply); err != nil {
		splitbrainStop("gob cannot encode a %v: %v.", method.reply, err)
	}
	s.send(splitbrainReply, 0, event.b, 0, data.Bytes())
}

func (s *splitbrain) method(name string) *splitbrainMethod {
	if method := s.methods[name]; method != nil {
		return method
	}
	receiver := s.receivers[0]
	for _, other := range s.receivers {
		if strings.HasPrefix(name, reflect.Indirect(other).Type().Name()+".") {
			receiver = other
		}
	}
	function := receiver.MethodByName(name[strings.LastIndexByte(name, '.')+1:])
	if !function.IsValid() {
		splitbrainStop("another node called %s, but %v has no such method. "+
			"Its name must start with a capital letter.", name, receiver.Type())
	}
	t := function.Type()
	if t.NumIn() != 2 || t.In(1).Kind() != reflect.Ptr {
		splitbrainStop("%s is a %v. It needs two parameters: the arguments, and a pointer to the reply.", name, t)
	}
	s.methods[name] = &splitbrainMethod{function, t.In(0), t.In(1).Elem(), map[string]*splitbrainDecoder{}}
	return s.methods[name]
}

func (m *splitbrainMethod) decode(message []byte) reflect.Value {
	start := splitbrainTypesLength(message)
	decoder := m.decoders[string(message[:start])]
	if decoder == nil {
		decoder = new(splitbrainDecoder)
		decoder.Decoder = gob.NewDecoder(&decoder.input)
		m.decoders[string(message[:start])] = decoder
		start = 0
	}
	args := reflect.New(m.args)
	decoder.input.Reset()
	decoder.input.Write(message[start:])
	if decoder.DecodeValue(args) != nil {
		// A decoder accepts each definition only once, but a command that is a struct always brings its own.
		args = reflect.New(m.args)
		if err := gob.NewDecoder(bytes.NewReader(message)).DecodeValue(args); err != nil {
			splitbrainStop("gob cannot decode a %v: %v.", m.args, err)
		}
	}
	return args.Elem()
}

// splitbrainTypesLength returns the length of the definitions at the beginning of a message. Each part of a message
// is its length and then a number, which is negative if the part is a definition.
func splitbrainTypesLength(message []byte) int {
	// Numbers below 128 are one byte. Others are the negated count of their bytes, and then these bytes.
	number := func(at int) (value, next int) {
		if message[at] < 128 {
			return int(message[at]), at + 1
		}
		next = at + 1 + 256 - int(message[at])
		for _, digit := range message[at+1 : next] {
			value = value<<8 | int(digit)
		}
		return value, next
	}
	at := 0
	for at < len(message) {
		length, start := number(at)
		if id, _ := number(start); id&1 == 0 { // The lowest bit is the sign.
			break
		}
		at = start + length
	}
	return at
}

// ---- What the page shows of your Raft -----------------------------------------------------------------------------

// splitbrainView reads the fields of your Raft that it has found by name.
type splitbrainView struct {
	raft     reflect.Value
	fields   map[string][]int // The way to each field: its position in Raft, or in a struct inside Raft.
	follower string           // The role of a new server.

	// The first element of the log's slice is often no entry, but a placeholder with the index before the first entry.
	placeholder int // 1 if there is one, 0 if not, 2 if unknown.
	base        int // The value of the field `snapshot` in a new server: 1 if it is the first index in the log.
	snapshot    int // The index of the snapshot that has shortened the log, 0 if none has, -1 if unknown.

	// What the page already has.
	term    int64
	leads   bool
	text    []byte
	entries reflect.Value
	dropped int // The index before the first entry.
}

func (s *splitbrain) watch() {
	for range s.looks {
		s.flush()
		// GetState waits for your lock, so no change is half done when it returns.
		term, leads := s.raft.GetState()
		if s.view.changed(int64(term), leads) {
			s.send(splitbrainState, int64(term), splitbrainBit(leads), 0, s.view.text)
		}
		if from, entries, changed := s.view.newEntries(); changed {
			s.send(splitbrainLog, int64(from), int64(s.view.dropped), 0, entries)
		}
	}
}

func (v *splitbrainView) changed(term int64, leads bool) bool {
	text := make([]byte, 0, len(v.text)+16)
	for _, name := range [...]string{"vote", "commit", "applied"} {
		if number, ok := splitbrainNumber(v.field(name)); ok {
			text = append(strconv.AppendInt(append(append(text, name...), '='), number, 10), '\n')
		}
	}
	for _, name := range [...]string{"next", "match"} {
		if numbers := v.field(name); numbers.IsValid() && numbers.Len() > 0 {
			text = append(text, name...)
			separator := byte('=')
			for i := 0; i < numbers.Len(); i++ {
				number, _ := splitbrainNumber(numbers.Index(i))
				text = strconv.AppendInt(append(text, separator), number, 10)
				separator = ','
			}
			text = append(text, '\n')
		}
	}
	// Only GetState knows which of your values means leader. A new server is a follower, so the third value is a
	// candidate.
	if role := v.role(); role != "" {
		if leads {
			role = "leader"
		} else if role == v.follower {
			role = "follower"
		} else {
			role = "candidate"
		}
		text = append(append(append(text, "role="...), role...), '\n')
	}
	same := term == v.term && leads == v.leads && bytes.Equal(text, v.text) && v.text != nil
	v.term, v.leads, v.text = term, leads, text
	return !same
}

func (v *splitbrainView) role() string {
	role := v.field("role")
	if number, ok := splitbrainNumber(role); ok {
		return strconv.FormatInt(number, 10)
	}
	if role.IsValid() {
		return role.String()
	}
	return ""
}

// log returns the entries and the index before the first one. It returns false if an index is not certain: the page
// shows no log rather than a wrong one.
func (v *splitbrainView) log() (entries reflect.Value, dropped int, ok bool) {
	entries = v.field("log")
	if !entries.IsValid() {
		return entries, 0, false
	}
	length := entries.Len()
	if length > 0 && v.fields["entry.index"] != nil {
		// If entries have an index, the last one tells the others. Code that never sets it is found by its zeros.
		last, _ := splitbrainNumber(v.part(entries.Index(length-1), "entry.index"))
		first := int(last) - (length - 1)
		if v.placeholder == 1 && first >= 0 {
			return entries.Slice(1, length), first, true
		}
		if v.placeholder == 0 && first > 0 {
			return entries, first - 1, true
		}
	}
	if v.placeholder > 1 || v.placeholder > length {
		return entries, 0, false
	}
	if number, _ := splitbrainNumber(v.field("snapshot")); int(number) > v.base {
		dropped = int(number) - v.base
	}
	return entries.Slice(v.placeholder, length), dropped, dropped > 0 || v.snapshot == 0
}

func (v *splitbrainView) length() int {
	if entries := v.field("log"); entries.IsValid() {
		return entries.Len()
	}
	return 0
}

// newEntries returns the index of the first entry that the page does not have, and all entries from there on. This runs
// after each event, so it compares the memory of the entries, not their contents.
func (v *splitbrainView) newEntries() (from int, data []byte, changed bool) {
	entries, dropped, ok := v.log()
	if !ok {
		// The page must forget what it has.
		changed = v.entries.IsValid()
		v.entries, v.dropped = reflect.Value{}, 0
		return 0, nil, changed
	}
	first := !v.entries.IsValid()
	if first {
		v.entries = reflect.MakeSlice(entries.Type(), 0, 0)
	}
	known := v.entries
	if gone := dropped - v.dropped; gone >= 0 && gone <= known.Len() {
		known = known.Slice(gone, known.Len())
	} else {
		known = known.Slice(0, 0)
	}
	same := splitbrainSame(known, entries)
	if !first && same == known.Len() && same == entries.Len() && dropped == v.dropped {
		return 0, nil, false
	}
	// The copy also keeps the commands from being freed, so that their addresses cannot be used again.
	v.entries, v.dropped = reflect.AppendSlice(known.Slice(0, same), entries.Slice(same, entries.Len())), dropped
	for i := same; i < entries.Len(); i++ {
		term, _ := splitbrainNumber(v.part(entries.Index(i), "entry.term"))
		command, _ := splitbrainText(v.part(entries.Index(i), "entry.command"))
		var header [12]byte
		binary.LittleEndian.PutUint64(header[:], uint64(term))
		binary.LittleEndian.PutUint32(header[8:], uint32(len(command)))
		data = append(append(data, header[:]...), command...)
	}
	return dropped + 1 + same, data, true
}

// splitbrainSame returns how many elements at the beginning of two slices are the same in memory.
func splitbrainSame(a, b reflect.Value) int {
	length, size := a.Len(), int(a.Type().Elem().Size())
	if length > b.Len() {
		length = b.Len()
	}
	if length == 0 {
		return 0
	}
	x := (*[1 << 30]byte)(unsafe.Pointer(a.Pointer()))[:length*size]
	y := (*[1 << 30]byte)(unsafe.Pointer(b.Pointer()))[:length*size]
	if bytes.Equal(x, y) {
		return length
	}
	same := 0
	for x[same] == y[same] {
		same++
	}
	return same / size
}

// ---- Finding your fields ------------------------------------------------------------------------------------------

func (v *splitbrainView) find(raft reflect.Value, isNew bool) {
	v.raft, v.fields = raft, map[string][]int{}
	find := func(name string, t reflect.Type, fits func(reflect.Type) bool) bool {
		v.fields[name] = splitbrainFind(splitbrainNames[name], t, fits, 1)
		return v.fields[name] != nil
	}
	for _, name := range [...]string{"vote", "commit", "applied", "snapshot"} {
		find(name, raft.Type(), splitbrainIsNumber)
	}
	numbers := func(t reflect.Type) bool { return t.Kind() == reflect.Slice && splitbrainIsNumber(t.Elem()) }
	find("next", raft.Type(), numbers)
	find("match", raft.Type(), numbers)
	find("role", raft.Type(), func(t reflect.Type) bool { return t.Kind() == reflect.String || splitbrainIsNumber(t) })
	v.follower = v.role()
	find("log", raft.Type(), func(t reflect.Type) bool {
		if t.Kind() != reflect.Slice {
			return false
		}
		entry := t.Elem()
		if entry.Kind() == reflect.Ptr {
			entry = entry.Elem()
		}
		if entry.Kind() != reflect.Struct {
			return false
		}
		anything := func(reflect.Type) bool { return true }
		find("entry.index", entry, splitbrainIsNumber)
		return find("entry.term", entry, splitbrainIsNumber) && find("entry.command", entry, anything)
	})
	if log := v.field("log"); isNew && log.IsValid() {
		// A new log has no entries, so an element can only be a placeholder.
		snapshot, _ := splitbrainNumber(v.field("snapshot"))
		if v.placeholder = log.Len(); v.placeholder > 1 || snapshot > 1 {
			v.placeholder = 2
		} else if snapshot == 1 {
			v.base = 1
		}
	}
}

// splitbrainFind returns the way to the first field with one of the names and a type that fits, in a struct or in the
// structs inside it, down to a depth.
func splitbrainFind(names string, t reflect.Type, fits func(reflect.Type) bool, depth int) []int {
	plain := func(name string) string { return strings.ToLower(strings.Replace(name, "_", "", -1)) }
	for _, name := range strings.Fields(names) {
		for i := 0; i < t.NumField(); i++ {
			if plain(t.Field(i).Name) == plain(name) && fits(t.Field(i).Type) {
				return []int{i}
			}
		}
	}
	for i := 0; i < t.NumField() && depth > 0; i++ {
		inner := t.Field(i).Type
		if inner.Kind() == reflect.Ptr {
			inner = inner.Elem()
		}
		// Only your own structs count. A sync.Mutex, for example, also has a field `state`.
		if inner.Kind() == reflect.Struct && inner.PkgPath() == t.PkgPath() {
			if way := splitbrainFind(names, inner, fits, depth-1); way != nil {
				return append([]int{i}, way...)
			}
		}
	}
	return nil
}

func (v *splitbrainView) field(name string) reflect.Value { return v.part(v.raft, name) }

// part returns a field of a struct, or an invalid value if there is none or if a pointer on the way is nil.
func (v *splitbrainView) part(value reflect.Value, name string) reflect.Value {
	way := v.fields[name]
	if way == nil {
		return reflect.Value{}
	}
	for _, i := range way {
		if value.Kind() == reflect.Ptr {
			value = value.Elem()
		}
		if !value.IsValid() {
			return value
		}
		value = value.Field(i)
	}
	return splitbrainOpen(value)
}

func splitbrainIsNumber(t reflect.Type) bool {
	_, ok := splitbrainNumber(reflect.Zero(t))
	return ok
}

// splitbrainNumber reads an integer, an atomic.Int64 and the like, or a pointer to one. A nil pointer is -1.
func splitbrainNumber(value reflect.Value) (number int64, ok bool) {
	switch value.Kind() {
	case reflect.Int, reflect.Int8, reflect.Int16, reflect.Int32, reflect.Int64:
		return value.Int(), true
	case reflect.Uint, reflect.Uint8, reflect.Uint16, reflect.Uint32, reflect.Uint64:
		return int64(value.Uint()), true
	case reflect.Ptr:
		if value.IsNil() {
			return -1, splitbrainIsNumber(value.Type().Elem())
		}
		return splitbrainNumber(value.Elem())
	case reflect.Struct:
		if value.Type().PkgPath() == "sync/atomic" {
			return splitbrainNumber(value.FieldByName("v"))
		}
	}
	return 0, false
}

func splitbrainText(value reflect.Value) (text string, isString bool) {
	if value.Kind() == reflect.Interface {
		value = value.Elem()
	}
	if value.Kind() == reflect.String {
		return value.String(), true
	}
	return fmt.Sprint(value), false
}

// splitbrainField returns a field of one of the course's structs.
func splitbrainField(pointer reflect.Value, name string) reflect.Value {
	field := pointer.Elem().FieldByName(name)
	if !field.IsValid() {
		splitbrainStop("%v has no field %s, as it has in the course. "+
			"Put the course's own labrpc.go and persister.go back.", pointer.Type().Elem(), name)
	}
	return splitbrainOpen(field)
}

// splitbrainOpen makes a field usable whose name starts with a small letter.
func splitbrainOpen(field reflect.Value) reflect.Value {
	return reflect.NewAt(field.Type(), unsafe.Pointer(field.UnsafeAddr())).Elem()
}

func splitbrainBit(yes bool) int64 {
	if yes {
		return 1
	}
	return 0
}

func splitbrainStop(format string, args ...interface{}) {
	panic("Splitbrain cannot run this " + splitbrainLab + ": " + fmt.Sprintf(format, args...))
}

// ---- Your lab -----------------------------------------------------------------------------------------------------

const splitbrainLab = "Raft"

func (s *splitbrain) boot(event splitbrainEvent) {
	me, servers, state, snapshot := int(event.a), int(event.b), event.data[:event.c:event.c], event.data[event.c:]

	create := reflect.ValueOf(Make) // If Make is undefined here, this file is not in the folder of your Raft.
	t := create.Type()
	if t.NumIn() != 4 && !(t.NumIn() == 5 && t.IsVariadic()) ||
		t.NumOut() != 1 || t.In(0).Kind() != reflect.Slice || t.In(1).Kind() != reflect.Int ||
		t.In(2).Kind() != reflect.Ptr || t.In(3).Kind() != reflect.Chan {
		splitbrainStop("your Make is a %v. Give it the course's form again: "+
			"Make(peers []*labrpc.ClientEnd, me int, persister *Persister, applyCh chan ApplyMsg).", t)
	}
	for _, name := range [...]string{"CommandValid", "Command", "CommandIndex"} {
		if _, ok := t.In(3).Elem().FieldByName(name); !ok {
			splitbrainStop("%v has no field %s. Give it the fields that it has in the course since 2018.", t.In(3).Elem(), name)
		}
	}

	persister, applyCh := s.load(t.In(2), state, snapshot), reflect.MakeChan(t.In(3), 0)
	raft := create.Call([]reflect.Value{s.peers(t.In(0), servers), reflect.ValueOf(me), persister, applyCh})[0]
	if raft.Kind() == reflect.Interface {
		raft = raft.Elem()
	}
	if !s.isRaft(raft) {
		splitbrainStop("your Make must return a *Raft with the course's methods " +
			"Start(command interface{}) (int, int, bool) and GetState() (int, bool).")
	}
	s.show(raft, len(state) == 0)
	s.receivers = []reflect.Value{raft}
	if _, ok := s.raft.(splitbrainSnapshots); !ok {
		s.send(splitbrainTold, 2, 0, 0, []byte("no method Snapshot"))
	} else if _, between := syscall.Getenv("SPLITBRAIN_SNAPSHOTS"); between {
		s.snapshots = make(chan splitbrainEvent)
	}
	s.apply(applyCh)
}

// obey does what the page asks for in the place of a service. It must not wait.
func (s *splitbrain) obey(event splitbrainEvent) {
	if s.raft == nil {
		return // Your Make has not returned yet.
	}
	switch event.kind {
	case splitbrainEventStart:
		s.run(func() {
			index, term, leads := s.raft.Start(string(event.data))
			s.send(splitbrainStarted, int64(index), int64(term), splitbrainBit(leads), nil)
		})
	case splitbrainEventSnapshot:
		if s.snapshots != nil {
			s.run(func() { s.snapshots <- event })
		} else {
			s.run(func() { s.takeSnapshot(event) })
		}
	}
}

func (s *splitbrain) describe() string { return fmt.Sprintf("%+v", s.view.raft) }

// apply reads the applyCh. As in the course's tests, it reads nothing while it calls Snapshot.
func (s *splitbrain) apply(applyCh reflect.Value) {
	sources := []reflect.SelectCase{
		{Dir: reflect.SelectRecv, Chan: applyCh},
		{Dir: reflect.SelectRecv, Chan: reflect.ValueOf(s.snapshots)},
	}
	for {
		source, message, open := reflect.Select(sources)
		if source == 1 {
			s.takeSnapshot(message.Interface().(splitbrainEvent))
			continue
		}
		if !open {
			select {}
		}
		field := message.FieldByName
		if field("CommandValid").Bool() {
			text, isString := splitbrainText(field("Command"))
			s.send(splitbrainApplied, field("CommandIndex").Int(), splitbrainBit(isString), 0, []byte(text))
			// The course takes a snapshot at these indexes. The page hears of a command only when all goroutines wait.
			if s.snapshots != nil && (field("CommandIndex").Int()+1)%10 == 0 {
				select {
				case event := <-s.snapshots:
					s.takeSnapshot(event)
				case <-time.After(time.Millisecond):
				}
			}
		} else if valid := field("SnapshotValid"); valid.IsValid() && valid.Bool() {
			index, term := field("SnapshotIndex").Int(), field("SnapshotTerm").Int()
			snapshot := field("Snapshot").Bytes()
			// Until 2022 the service asked your Raft whether it may install the snapshot.
			raft, asks := s.raft.(interface {
				CondInstallSnapshot(term int, index int, snapshot []byte) bool
			})
			if !asks || raft.CondInstallSnapshot(int(term), int(index), snapshot) {
				s.view.snapshot = int(index)
				s.send(splitbrainInstalled, index, term, 0, snapshot)
			}
		}
	}
}

type splitbrainSnapshots interface {
	Snapshot(index int, snapshot []byte)
}

func (s *splitbrain) takeSnapshot(event splitbrainEvent) {
	raft, ok := s.raft.(splitbrainSnapshots)
	if !ok {
		return // The labs until 2020 have no such method. The page was told at the start.
	}
	index := int(event.a)
	before := s.view.length()
	raft.Snapshot(index, event.data)
	if s.view.length() < before { // Otherwise yours does nothing yet.
		s.view.snapshot = index
	}
}
