// Our extra test of the sharded service. It is a Go test, in go/shards_test.go, which the command adds to the tests in
// the folder.

export const EXTRA_TEST = { name: "TestSplitbrainFaults", title: "Faults at the worst moments" } as const;
