// Splitbrain adds this file to Go's encoding/gob when it builds a lab (see overlay.mjs). The labs make a new Encoder and a new Decoder
// for each message, and each would describe or compile the same types again. Here they share that work. The bytes stay the same.
//
// WebAssembly has one thread, so the shared lists need no lock. But a goroutine can lose its turn at any call, so an item is complete
// before it is added, and never changes afterwards.

package gob

import (
	"bytes"
	"io"
	"reflect"
	"unsafe"
)

// A program that sends types in ever new orders must not fill its memory with them. After so many sets, no further one is shared.
const maxSharedSets = 1000

var sharedSets int

// words is the layout of an interface value.
type words struct{ typ, data unsafe.Pointer }

// addressOf identifies a type. Addresses are compared without a call.
func addressOf(t reflect.Type) unsafe.Pointer { return (*words)(unsafe.Pointer(&t)).data }

var recentUserTypes [251]*userTypeInfo

func validUserType(t reflect.Type) (*userTypeInfo, error) {
	recent := &recentUserTypes[uintptr(addressOf(t))%uintptr(len(recentUserTypes))]
	if ut := *recent; ut != nil && addressOf(ut.user) == addressOf(t) {
		return ut, nil
	}
	ut, err := originalValidUserType(t)
	if err == nil {
		*recent = ut
	}
	return ut, err
}

// ---- Sending types ------------------------------------------------------------------------------------------------

// sentTypes is shared by all encoders that have sent the same types in the same order.
type sentTypes struct {
	ids      map[reflect.Type]typeId
	steps    []sendStep
	commands []*command
}

// sendStep has the descriptions that must come before a value of one type.
type sendStep struct {
	ut           *userTypeInfo
	descriptions [][]byte
	after        *sentTypes
}

var nothingSent = &sentTypes{}

func (enc *Encoder) sendTypeDescriptor(w io.Writer, state *encoderState, ut *userTypeInfo) {
	// Another writer could fail between two descriptions.
	if _, isBuffer := enc.w[0].(*bytes.Buffer); isBuffer && enc.shared == nil && len(enc.sent) == 0 {
		enc.shared = nothingSent
	}
	if enc.shared != nil {
		if step := enc.shared.stepFor(ut); step != nil {
			for _, description := range step.descriptions {
				state.b.Write(description)
				enc.writeMessage(w, state.b)
			}
			enc.shared, enc.sent = step.after, step.after.ids
			return
		}
		enc.shared, enc.sent = nil, copyOf(enc.sent)
	}
	enc.originalSendTypeDescriptor(w, state, ut)
}

// stepFor returns nil if the type cannot be sent, or if no further set is shared.
func (sent *sentTypes) stepFor(ut *userTypeInfo) *sendStep {
	for i := range sent.steps {
		if sent.steps[i].ut == ut {
			return &sent.steps[i]
		}
	}
	if sharedSets >= maxSharedSets {
		return nil
	}
	var messages messageList
	enc := NewEncoder(&messages)
	enc.sent = copyOf(sent.ids)
	enc.byteBuf.Write(spaceForLength)
	enc.originalSendTypeDescriptor(&messages, enc.newEncoderState(&enc.byteBuf), ut)
	if enc.err != nil {
		return nil
	}
	step := sendStep{ut, messages, sent}
	if len(enc.sent) > len(sent.ids) {
		step.after = &sentTypes{ids: enc.sent}
		sharedSets++
	}
	sent.steps = with(sent.steps, step)
	return &step
}

// messageList collects an encoder's messages, without their lengths.
type messageList [][]byte

func (list *messageList) Write(message []byte) (int, error) {
	lengthBytes := 1
	if message[0] > 0x7f {
		lengthBytes -= int(int8(message[0]))
	}
	*list = append(*list, bytes.Clone(message[lengthBytes:]))
	return len(message), nil
}

// ---- Receiving types ----------------------------------------------------------------------------------------------

// receivedTypes is shared by all decoders that have received the same descriptions in the same order.
type receivedTypes struct {
	wireTypes map[typeId]*wireType
	steps     []receiveStep
	engines   []compiledEngine
}

type receiveStep struct {
	id          typeId
	description []byte
	// A description may also end where its message ends. The same bytes with more behind them could be another description.
	endsMessage bool
	after       *receivedTypes
}

type compiledEngine struct {
	id     typeId
	ut     *userTypeInfo
	engine **decEngine
}

var nothingReceived = &receivedTypes{}

// sharedTypes returns nil if the decoder has types of its own.
func (dec *Decoder) sharedTypes() *receivedTypes {
	if dec.shared == nil && len(dec.wireType) == 0 {
		return nothingReceived
	}
	return dec.shared
}

func (dec *Decoder) recvType(id typeId) {
	before, rest := dec.sharedTypes(), dec.buf.Bytes()
	if before == nil {
		dec.originalRecvType(id)
		return
	}
	for _, step := range before.steps {
		if step.id == id && bytes.HasPrefix(rest, step.description) && (!step.endsMessage || len(rest) == len(step.description)) {
			dec.buf.Drop(len(step.description))
			dec.shared, dec.wireType = step.after, step.after.wireTypes
			return
		}
	}
	dec.shared, dec.wireType = nil, copyOf(dec.wireType)
	dec.originalRecvType(id)
	if dec.err == nil && sharedSets < maxSharedSets {
		sharedSets++
		dec.shared = &receivedTypes{wireTypes: dec.wireType}
		description := bytes.Clone(rest[:len(rest)-dec.buf.Len()])
		before.steps = with(before.steps, receiveStep{id, description, dec.buf.Len() == 0, dec.shared})
	}
}

// sharedEngine returns the engine that decodes the sender's type id into the local type ut.
func (dec *Decoder) sharedEngine(id typeId, ut *userTypeInfo) (**decEngine, error) {
	shared := dec.sharedTypes()
	if shared == nil {
		return dec.getDecEnginePtr(id, ut)
	}
	for i := range shared.engines {
		if compiled := &shared.engines[i]; compiled.id == id && compiled.ut == ut {
			return compiled.engine, nil
		}
	}
	// A failed compilation leaves incomplete engines in its decoder, so a new decoder compiles.
	compiler := NewDecoder(&dec.buf)
	compiler.wireType = dec.wireType
	engine, err := compiler.getDecEnginePtr(id, ut)
	if err == nil {
		shared.engines = with(shared.engines, compiledEngine{id, ut, engine})
	}
	return engine, err
}

// with returns a longer copy of a shared list.
func with[T any](list []T, item T) []T { return append(list[:len(list):len(list)], item) }

func copyOf[K comparable, V any](original map[K]V) map[K]V {
	copied := make(map[K]V, len(original)+1)
	for key, value := range original {
		copied[key] = value
	}
	return copied
}
