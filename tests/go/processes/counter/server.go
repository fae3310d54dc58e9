// Package counter is a server with a global variable, and with a method for each way to go wrong.
package counter

import (
	"log"
	"os"
	"sync"
	"sync/atomic"
	"time"
)

var (
	count atomic.Int64
	mu    sync.Mutex
)

type Server struct{}

func (*Server) Add(amount, sum *int64) { *sum = count.Add(*amount) }

// Await never pauses until another call has raised the count. Its loop changes a variable, so it cannot be parked.
func (*Server) Await(wanted, passes *int64) {
	for count.Load() < *wanted {
		mu.Lock()
		*passes++
		mu.Unlock()
	}
}

// Beat appends to a file for as long as the process lives.
func (*Server) Beat(_, _ *int64) {
	file, _ := os.Create("beats")
	go func() {
		for range time.Tick(10 * time.Millisecond) {
			file.WriteString(".")
		}
	}()
}

func (*Server) Divide(divisor, quotient *int64) { *quotient = count.Load() / *divisor }

func (*Server) GiveUp(_, _ *int64) { log.Fatal("no way out") }

func (*Server) Lock(_, _ *int64) { mu.Lock() }

func (*Server) Link(_, _ *int64) {
	if err := os.Symlink("a", "b"); err != nil {
		log.Fatal(err)
	}
}
