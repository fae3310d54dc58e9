// The process of the key/value server. The tester starts it.
package main

import (
	"log"
	"os"

	kvsrv "6.5840/kvsrv1"
	tester "6.5840/tester1"
)

func main() {
	if err := tester.InitDaemon(os.Args[1:], kvsrv.StartKVServer); err != nil {
		log.Fatal(err)
	}
}
