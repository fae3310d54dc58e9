// Package labgob stands in for the course's package of this name.
package labgob

import (
	"encoding/gob"
	"io"
)

func NewEncoder(w io.Writer) *gob.Encoder { return gob.NewEncoder(w) }

func NewDecoder(r io.Reader) *gob.Decoder { return gob.NewDecoder(r) }

// Register announces a type that is sent in a field of the type interface{}.
func Register(value interface{}) { gob.Register(value) }
