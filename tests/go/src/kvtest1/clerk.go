// Package kvtest stands in for the course's package of this name.
package kvtest

import "6.5840/kvsrv1/rpc"

// An IKVClerk is a client of a key/value service with versions.
type IKVClerk interface {
	Get(key string) (string, rpc.Tversion, rpc.Err)
	Put(key string, value string, version rpc.Tversion) rpc.Err
}
