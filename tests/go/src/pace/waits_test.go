//go:build js
// +build js

package pace

import (
	"runtime"
	"sync"
	"sync/atomic"
	"testing"
	"time"
)

// A flag can be read in all the ways in which students wait. Each loop of a test has a comment with the test's name.
type flag struct {
	mu      sync.Mutex
	dead    int32
	atomic  atomic.Bool
	locked  bool
	plain   bool
	channel chan bool
}

// later returns a flag that is set after ten seconds.
func later() *flag {
	f := &flag{channel: make(chan bool)}
	time.AfterFunc(10*time.Second, func() {
		// The collector must find all that a parked goroutine holds.
		runtime.GC()
		f.mu.Lock()
		f.locked = true
		f.mu.Unlock()
		f.atomic.Store(true)
		f.plain = true
		close(f.channel)
	})
	return f
}

func (f *flag) killed() bool { return atomic.LoadInt32(&f.dead) == 1 }

func (f *flag) isSet() bool {
	f.mu.Lock()
	defer f.mu.Unlock()
	return f.locked
}

// await is small enough to be inlined.
func (f *flag) await() {
	for !f.plain { // TestWaitsInInlinedFunction
	}
}

func TestWaitsOnAtomics(t *testing.T) {
	f := later()
	for !f.killed() && !f.atomic.Load() { // TestWaitsOnAtomics
	}
}

func TestWaitsOnLock(t *testing.T) {
	f := later()
	for !f.isSet() { // TestWaitsOnLock
	}
}

func TestWaitsHoldingLock(t *testing.T) {
	f := later()
	f.mu.Lock()
	defer f.mu.Unlock()
	for !f.locked { // TestWaitsHoldingLock
		f.mu.Unlock()
		f.mu.Lock()
	}
}

func TestWaitsOnSelect(t *testing.T) {
	f, never := later(), make(chan bool)
	for !f.killed() { // TestWaitsOnSelect
		select {
		case <-never:
		case <-f.channel:
			return
		default:
		}
	}
}

func TestWaitsWithGosched(t *testing.T) {
	f := later()
	for !f.plain { // TestWaitsWithGosched
		runtime.Gosched()
	}
}

func TestWaitsOnClock(t *testing.T) {
	began := time.Now()
	for time.Since(began) < 10*time.Second { // TestWaitsOnClock
	}
	if took := time.Since(began); took > 10020*time.Millisecond {
		t.Fatal("the loop has ended after", took)
	}
}

func TestWaitsOnVariable(t *testing.T) {
	f, half := later(), float64(time.Now().Year())/2
	for !f.plain { // TestWaitsOnVariable
	}
	if half != 1013 {
		t.Fatal("a variable has changed to", half)
	}
}

func TestWaitsInInlinedFunction(t *testing.T) {
	later().await()
}

var garbage []int

func TestWaitsAndAllocates(t *testing.T) {
	f := later()
	for !f.isSet() { // TestWaitsAndAllocates
		garbage = make([]int, 3)
	}
}

func TestWaitsAmongBusyGoroutines(t *testing.T) {
	count := chatter()
	for *count < 1000 { // TestWaitsAmongBusyGoroutines
	}
}

// The loop changes its registers, so it is never parked. It must be interrupted at the end of each turn.
func TestCountsWhileItWaits(t *testing.T) {
	done, count, sum := new(bool), 0, 0.0
	time.AfterFunc(100*time.Millisecond, func() { runtime.GC(); *done = true })
	for !*done {
		count, sum = count+1, sum+0.5
	}
	if float64(count) != 2*sum {
		t.Fatal(count, "passes have the sum", sum)
	}
}

// The stack is the same in each pass, but the loop ends by itself.
func TestCountsInMemory(t *testing.T) {
	f, began := later(), time.Now()
	for garbage = make([]int, 1); garbage[0] < 300000; garbage[0]++ {
		f.isSet()
	}
	if took := time.Since(began); took > time.Second {
		t.Fatal("counting took", took)
	}
}

// The loop polls for so long that it is parked, and then misses its deadline.
func TestCountsVeryLong(t *testing.T) {
	f := &flag{}
	deadline := time.AfterFunc(5*time.Second, func() { panic("too late") })
	defer deadline.Stop()
	for i := 0; i < 5000000; i++ {
		f.killed()
	}
}

func TestBadWait(t *testing.T) {
	f := &flag{}
	go func() {
		for !f.killed() { // TestBadWait
		}
	}()
	time.Sleep(time.Second)
	t.Fatal("no answer")
}
