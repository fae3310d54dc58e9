// The process of a server of a shard group. The tester starts it.
package main

import (
	"log"
	"os"

	"6.5840/shardkv1/shardgrp"
	tester "6.5840/tester1"
)

func main() {
	if err := tester.InitDaemon(os.Args[1:], shardgrp.NewServer); err != nil {
		log.Fatal(err)
	}
}
