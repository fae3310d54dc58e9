// Package rpc has the messages of the key/value services with versions, under the names that the labs use since 2025.
package rpc

// An Err is the outcome of a request.
type Err string

const (
	OK             = "OK"
	ErrNoKey       = "ErrNoKey"
	ErrVersion     = "ErrVersion"     // The Put has changed nothing, because the key has another version.
	ErrMaybe       = "ErrMaybe"       // The clerk cannot know whether its Put took effect.
	ErrWrongLeader = "ErrWrongLeader" // Ask another server. The request may take effect all the same.
	ErrWrongGroup  = "ErrWrongGroup"  // The group does not serve the key's shard.
)

// A Tversion counts the writes to a key. A key that does not exist has version 0.
type Tversion uint64

type GetArgs struct{ Key string }

type GetReply struct {
	Value   string
	Version Tversion
	Err     Err
}

type PutArgs struct {
	Key, Value string
	Version    Tversion // The Put takes effect only if the key has this version.
}

type PutReply struct{ Err Err }
