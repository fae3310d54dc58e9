//go:build js
// +build js

package gobs

import (
	"bytes"
	"encoding/gob"
	"runtime/debug"
	"testing"
)

// A Probe is encoded as the stack trace of its encoder.
type Probe int

func (Probe) GobEncode() ([]byte, error) { return debug.Stack(), nil }

// This passes only in a program that the command has built with the faster gob.
func TestFasterGob(t *testing.T) {
	var stream bytes.Buffer
	gob.NewEncoder(&stream).Encode([]struct{ Command Probe }{{1}})
	if !bytes.Contains(stream.Bytes(), []byte("gob.encodeElements")) {
		t.Fatal("this is Go's own gob")
	}
}
