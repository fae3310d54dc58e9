// Splitbrain adds this file to Go's encoding/gob when it builds a lab (see overlay.mjs). A Raft encodes its whole log each time that it
// persists, and most of a test's time went into gob's reflection on the entries. This file encodes the elements of a slice directly from
// memory, with the same bytes. It leaves an element to gob if that has anything unusual in it, or needs the description of a type first.

package gob

import (
	"math/bits"
	"reflect"
	"unsafe"
)

func init() {
	for _, kind := range []reflect.Kind{reflect.Struct, reflect.Pointer, reflect.Interface} {
		encSliceHelper[kind] = encodeElements
	}
}

// layout says how the values of a type lie in memory.
type layout struct {
	// Invalid stands for a type that is left to gob, and Array for a slice of bytes.
	kind   reflect.Kind
	size   uintptr
	elem   *layout
	fields []field
}

type field struct {
	offset uintptr
	*layout
}

// layoutOf makes the layout of a type that gob can encode. known has the layouts that are being made, since a type may contain itself.
func layoutOf(t reflect.Type, known map[reflect.Type]*layout) *layout {
	if l := known[t]; l != nil {
		return l
	}
	l := &layout{kind: t.Kind(), size: t.Size()}
	known[t] = l
	switch kind := t.Kind(); {
	case userType(t).externalEnc != 0, kind == reflect.Array, kind == reflect.Interface && t.NumMethod() > 0:
		l.kind = reflect.Invalid
	case kind == reflect.Slice && t.Elem().Kind() == reflect.Uint8:
		l.kind = reflect.Array
	case kind == reflect.Slice, kind == reflect.Pointer:
		l.elem = layoutOf(t.Elem(), known)
	case kind == reflect.Struct:
		for i := 0; i < t.NumField(); i++ {
			if f := t.Field(i); f.IsExported() && isData(f.Type) {
				l.fields = append(l.fields, field{f.Offset, layoutOf(f.Type, known)})
			}
		}
	}
	return l
}

// isData is false for channels, functions and pointers to them, which gob leaves out of a struct. Gob's own function for this has other
// parameters in Go 1.22.
func isData(t reflect.Type) bool {
	kind := userType(t).base.Kind()
	return kind != reflect.Chan && kind != reflect.Func
}

// element is the type of a slice's elements, with gob's own way to encode one.
type element struct {
	*layout
	typ   unsafe.Pointer
	op    encOp
	indir int
}

var elements []*element

func elementOf(t reflect.Type) *element {
	for _, e := range elements {
		if e.typ == addressOf(t) {
			return e
		}
	}
	op, indir := encOpFor(t, map[reflect.Type]*encOp{}, nil)
	e := &element{layoutOf(t, map[reflect.Type]*layout{}), addressOf(t), *op, indir}
	elements = with(elements, e)
	return e
}

// command is a type that has been sent and is found in an interface, as the command of a log entry is.
type command struct {
	*layout
	typ unsafe.Pointer
	// The type's name and id, and a byte for the length of the value.
	header []byte
	// Whether the interface holds the value itself, and not its address.
	isDirect bool
}

// addCommand returns nil if the type has not been sent yet, or is not registered.
func (sent *sentTypes) addCommand(value any) *command {
	t := reflect.TypeOf(value)
	ut := userType(t)
	id, isSent := sent.ids[ut.base]
	name, isRegistered := concreteTypeToName.Load(ut.base)
	if !isSent || !isRegistered {
		return nil
	}
	getEncEngine(ut, nil) // This raises gob's error for a type that it can describe but not encode.
	header := append(appendUint(nil, uint64(len(name.(string)))), name.(string)...)
	header = append(appendUint(header, uint64(id)<<1), 0)
	zero := reflect.Zero(t).Interface()
	isDirect := (*words)(unsafe.Pointer(&zero)).data == nil
	c := &command{layoutOf(t, map[reflect.Type]*layout{}), addressOf(t), header, isDirect}
	sent.commands = with(sent.commands, c)
	return c
}

// encodeElements writes the elements of a slice, whose length has been written. It returns false if it has written nothing.
func encodeElements(state *encoderState, slice reflect.Value) bool {
	if state.enc.shared == nil {
		return false
	}
	e, first, length := elementOf(slice.Type().Elem()), slice.UnsafePointer(), slice.Len()
	data := state.b.data
	for i := 0; i < length; i++ {
		if i == 4 && length > 16 {
			// Without an estimate of the size, a long log would be copied a dozen times while the buffer grows.
			if room := (len(data) - len(state.b.data)) / 2 * length; room > cap(data) && room < 1<<20 {
				data = append(make([]byte, 0, len(data)+room), data...)
			}
		}
		if sent := state.enc.shared; sent != nil {
			if longer := sent.appendValue(data, e.layout, unsafe.Add(first, uintptr(i)*e.size)); longer != nil {
				data = longer
				continue
			}
		}
		value := encIndirect(slice.Index(i), e.indir)
		if e.indir > 0 && !valid(value) {
			errorf("encodeArray: nil element")
		}
		state.b.data = data
		e.op(nil, state, value)
		data = state.b.data
	}
	state.b.data = data
	return true
}

// appendValue appends the value at the address p. It returns nil if the value is left to gob.
func (sent *sentTypes) appendValue(data []byte, l *layout, p unsafe.Pointer) []byte {
	switch l.kind {
	case reflect.Struct:
		return sent.appendStruct(data, l, p)
	case reflect.String, reflect.Array:
		text := *(*string)(p)
		return append(appendUint(data, uint64(len(text))), text...)
	case reflect.Interface:
		return sent.appendInterface(data, p)
	case reflect.Pointer:
		if p = *(*unsafe.Pointer)(p); p == nil {
			return nil
		}
		return sent.appendValue(data, l.elem, p)
	case reflect.Slice:
		slice := *(*[]byte)(p)
		data = appendUint(data, uint64(len(slice)))
		for i := 0; i < len(slice) && data != nil; i++ {
			data = sent.appendValue(data, l.elem, unsafe.Add(unsafe.Pointer(&slice[0]), uintptr(i)*l.elem.size))
		}
		return data
	}
	if !l.isNumber() {
		return nil
	}
	return appendUint(data, l.number(p))
}

// appendStruct appends the fields that are not empty, each after its distance from the one before.
func (sent *sentTypes) appendStruct(data []byte, l *layout, start unsafe.Pointer) []byte {
	distance := uint64(0)
fields:
	for _, f := range l.fields {
		distance++
		l, p := f.layout, unsafe.Add(start, f.offset)
		for ; l.kind == reflect.Pointer; l = l.elem {
			if p = *(*unsafe.Pointer)(p); p == nil {
				continue fields
			}
		}
		if l.isNumber() {
			if number := l.number(p); number != 0 {
				data, distance = appendUint(appendUint(data, distance), number), 0
			}
			continue
		}
		switch l.kind {
		case reflect.String, reflect.Array, reflect.Slice:
			if len(*(*string)(p)) == 0 {
				continue
			}
		case reflect.Interface, reflect.Map:
			if *(*unsafe.Pointer)(p) == nil {
				continue
			}
		}
		if data, distance = sent.appendValue(appendUint(data, distance), l, p), 0; data == nil {
			return nil
		}
	}
	return append(data, 0)
}

// appendInterface appends the name and the id of the value's type, the length of the value, and the value.
func (sent *sentTypes) appendInterface(data []byte, p unsafe.Pointer) []byte {
	held := (*words)(p)
	if held.typ == nil {
		return append(data, 0)
	}
	var c *command
	for _, known := range sent.commands {
		if known.typ == held.typ {
			c = known
		}
	}
	if c == nil {
		if c = sent.addCommand(*(*any)(p)); c == nil {
			return nil
		}
	}
	l, p := c.layout, held.data
	if c.isDirect {
		p = unsafe.Pointer(&held.data)
	}
	for ; l.kind == reflect.Pointer; l = l.elem {
		if p = *(*unsafe.Pointer)(p); p == nil {
			return nil
		}
	}
	data = append(data, c.header...)
	start := len(data)
	if l.kind != reflect.Struct {
		data = append(data, 0)
	}
	if data = sent.appendValue(data, l, p); data == nil {
		return nil
	}
	if length := len(data) - start; length <= 0x7f {
		data[start-1] = byte(length)
	} else {
		var room [maxLength]byte
		count := appendUint(room[:0], uint64(length))
		data = append(data, count[1:]...)
		copy(data[start-1+len(count):], data[start:start+length])
		copy(data[start-1:], count)
	}
	return data
}

func (l *layout) isNumber() bool { return reflect.Bool <= l.kind && l.kind <= reflect.Uintptr }

// number reads an integer or a bool as gob sends it: a signed integer has its sign in the lowest bit.
func (l *layout) number(p unsafe.Pointer) uint64 {
	var word uint64
	switch l.size {
	case 8:
		word = *(*uint64)(p)
	case 4:
		word = uint64(*(*uint32)(p))
	case 2:
		word = uint64(*(*uint16)(p))
	default:
		word = uint64(*(*uint8)(p))
	}
	if reflect.Int <= l.kind && l.kind <= reflect.Int64 {
		unused := (64 - 8*l.size) & 63
		signed := int64(word<<unused) >> unused
		return uint64(signed<<1 ^ signed>>63)
	}
	return word
}

func appendUint(data []byte, x uint64) []byte {
	if x <= 0x7f {
		return append(data, byte(x))
	}
	return appendLongUint(data, x)
}

// appendLongUint appends the negated count of a number's bytes, and then these bytes.
func appendLongUint(data []byte, x uint64) []byte {
	count := (bits.Len64(x) + 7) / 8
	data = append(data, byte(-count))
	for shift := 8 * (count - 1); shift >= 0; shift -= 8 {
		data = append(data, byte(x>>(shift&63)))
	}
	return data
}

// The name and the id with which a string begins in an interface.
const stringHeader = "\x06string\x0c"

// decodeInterface reads a short string directly, which is what the commands of Splitbrain's tests are. Gob reads anything else.
func (dec *Decoder) decodeInterface(t reflect.Type, state *decoderState, value reflect.Value) {
	// Behind the header come the length of the value, a zero, the length of the string, and the string.
	const start = len(stringHeader) + 3
	if rest := state.b.Bytes(); len(rest) >= start && string(rest[:len(stringHeader)]) == stringHeader {
		end := start + int(rest[start-1])
		if rest[start-3] <= 0x7f && rest[start-2] == 0 && rest[start-1] <= 0x7f && end <= len(rest) && t.NumMethod() == 0 && value.CanSet() {
			*(*any)(unsafe.Pointer(value.UnsafeAddr())) = string(rest[start:end])
			state.b.Drop(end)
			return
		}
	}
	dec.originalDecodeInterface(t, state, value)
}
