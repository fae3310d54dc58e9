package kvsrv

import (
	"testing"
	"time"

	kvtest "6.5840/kvtest1"
	"6.5840/labrpc"
	tester "6.5840/tester1"
)

// start starts the server, and returns its network and a clerk.
func start() (*labrpc.Network, kvtest.IKVClerk) {
	network := labrpc.MakeNetwork()
	group := tester.StartGroup(network, tester.GRP0, 1, StartKVServer)
	return network, MakeClerk(tester.MakeClnt(network.AddHost("client")), group.Names[0])
}

func TestVersions(t *testing.T) {
	_, clerk := start()
	kvtest.CheckVersions(t, clerk)
}

func TestLostMessages(t *testing.T) {
	network, clerk := start()
	network.SetLossy(true)
	steps := []func(int) error{kvtest.Writer(clerk, "a"), kvtest.Writer(clerk, "b")}
	kvtest.Repeat(t, steps, func() { time.Sleep(2 * time.Second) })
}
