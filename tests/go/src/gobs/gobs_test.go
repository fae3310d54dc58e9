// Package gobs prints what encoding/gob writes and reads for many kinds of log. The output must be the same with Splitbrain's faster gob.
package gobs

import (
	"bufio"
	"bytes"
	"crypto/sha256"
	"encoding/gob"
	"encoding/json"
	"fmt"
	"math"
	"reflect"
	"strings"
	"testing"
	"time"
)

type Entry struct {
	Term    int
	Command interface{}
}

type Level int8

type Numbers struct {
	Flag   bool
	A      Level
	B      int16
	C      int32
	D      int64
	hidden int
	E      uint8
	F      uint16
	G      uint32
	H      uint64
	Done   chan bool `json:"-"`
	Undo   *func()   `json:"-"`
	Text   string
	Data   []byte
}

type Op struct {
	Id      int64
	Request interface{}
}

type Tree struct {
	Count    **int
	Left     *Tree
	Children []Tree
	Names    []string
	Grid     [][]int
	Numbers
}

type Unusual struct {
	Share float64
	Table map[string]int
	Pair  [2]int
	At    time.Time
}

type Shouted string

func (s Shouted) GobEncode() ([]byte, error) { return []byte(strings.ToUpper(string(s))), nil }

func (s *Shouted) GobDecode(data []byte) error {
	*s = Shouted(data)
	return nil
}

type (
	Pointed      struct{ Key string }
	OnePointer   struct{ To *int }
	Empty        struct{}
	Private      struct{ secret int }
	HasPrivate   struct{ List []Private }
	Unregistered struct{ A int }
	Named        struct{ Name fmt.Stringer }
)

func init() {
	for _, value := range []interface{}{Numbers{}, Op{}, Tree{}, Unusual{}, Shouted(""), &Pointed{}, OnePointer{}, Empty{},
		HasPrivate{}, Level(0), []Entry{}, time.Second} {
		gob.Register(value)
	}
}

func logOf(commands ...interface{}) (log []Entry) {
	for round := 0; round < 7; round++ {
		for i, command := range commands {
			log = append(log, Entry{round * i * 50, command})
		}
	}
	return log
}

func values() []interface{} {
	zero, seven := 0, 7
	toSeven, toNil := &seven, (*int)(nil)
	least := Numbers{true, -128, math.MinInt16, math.MinInt32, math.MinInt64, 1, 1, 1, 1, 1, nil, nil, "é", []byte{0}}
	most := Numbers{false, 127, math.MaxInt16, math.MaxInt32, math.MaxInt64, 1, 255, 65535, math.MaxUint32, math.MaxUint64, nil, nil, "", nil}
	tree := Tree{&toSeven, &Tree{Count: &toNil}, []Tree{{}, {Numbers: most}}, []string{"", "a"}, [][]int{nil, {0, -1}}, least}
	var texts []interface{}
	for _, length := range []int{0, 1, 125, 126, 127, 128, 254, 255, 70000} {
		texts = append(texts, strings.Repeat("x", length))
	}
	return []interface{}{
		logOf(nil, "a", 0, -65, true, uint8(200), 1.5, []byte("b"), []int{1, 0}, Level(-1)),
		logOf(texts...),
		logOf(least, most, Numbers{}, Empty{}),
		logOf(most, "the same types in another order", Empty{}),
		logOf(Op{1, nil}, Op{2, "get"}, Op{3, most}, Op{4, Op{5, &Pointed{"k"}}}, logOf(tree, "inner")),
		logOf(OnePointer{}, OnePointer{&zero}, OnePointer{&seven}, &Pointed{}),
		logOf(Unusual{}, Unusual{0.5, map[string]int{"k": 1}, [2]int{0, 1}, time.Unix(1, 0).UTC()}, Shouted("a")),
		[]*Entry{{1, "a"}, {}, {2, "b"}},
		[]interface{}{"a", nil, tree, tree},
		[]Named{{}, {time.Second}, {time.Hour}},
		[]struct{ Word Shouted }{{"a"}, {}, {"b"}},
		&struct{ Before, After []Entry }{logOf("a"), logOf(least)},
		// Gob refuses these.
		[]*Entry{{1, "a"}, nil},
		logOf("a", Unregistered{}),
		logOf(&Pointed{}, (*Pointed)(nil)),
		logOf(HasPrivate{}),
		[]chan int{nil},
	}
}

// read decodes a stream to its end, and prints the values and the error.
func read(stream []byte, t reflect.Type) {
	decoder := gob.NewDecoder(bytes.NewReader(stream))
	for {
		value := reflect.New(t)
		if err := decoder.DecodeValue(value); err != nil {
			fmt.Println(" ", err)
			return
		}
		text, err := json.Marshal(value.Interface())
		fmt.Printf(" %.6x %v", sha256.Sum256(text), err)
	}
}

// The second round finds the work of the first in the shared lists.
func TestStreams(t *testing.T) {
	for round := 0; round < 2; round++ {
		for i, value := range values() {
			var stream, buffered bytes.Buffer
			writer := bufio.NewWriter(&buffered)
			for _, encoder := range []*gob.Encoder{gob.NewEncoder(&stream), gob.NewEncoder(writer)} {
				fmt.Println(i, encoder.Encode(value), encoder.Encode(value))
			}
			writer.Flush()
			fmt.Printf("%.6x %.6x", sha256.Sum256(stream.Bytes()), sha256.Sum256(buffered.Bytes()))
			read(stream.Bytes(), reflect.TypeOf(value))
			read(stream.Bytes(), reflect.TypeOf([]struct{ Term int8 }{}))
		}
	}
}

// This also makes more sets of types than are shared.
func TestDamagedStreams(t *testing.T) {
	var stream bytes.Buffer
	gob.NewEncoder(&stream).Encode([]Entry{{1, "a"}, {2, Op{1, Numbers{A: 1}}}, {3, "b"}})
	for at := range stream.Bytes() {
		read(stream.Bytes()[:at], reflect.TypeOf([]Entry{}))
		for _, change := range []byte{1, 2, 4} {
			damaged := bytes.Clone(stream.Bytes())
			damaged[at] ^= change
			read(damaged, reflect.TypeOf([]Entry{}))
		}
	}
	TestStreams(t)
}
