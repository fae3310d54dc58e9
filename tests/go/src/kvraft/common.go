package kvraft

// An Err is the outcome of a request.
type Err string

const (
	OK             = "OK"
	ErrWrongLeader = "ErrWrongLeader" // Ask another server. The request may take effect all the same.
)

// A RequestId names a request. A clerk numbers its requests from 1, and keeps the number when it repeats one.
type RequestId struct {
	Client int64
	Number int64
}

type GetArgs struct {
	Key string
	Id  RequestId
}

type GetReply struct {
	Err   Err
	Value string
}

type PutAppendArgs struct {
	Op         string // "Put" or "Append".
	Key, Value string
	Id         RequestId
}

type PutAppendReply struct{ Err Err }
