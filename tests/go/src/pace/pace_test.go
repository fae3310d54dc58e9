// Package pace has tests that keep the computer busy in the ways that students' programs do. They try how Splitbrain
// runs tests in virtual time. Those whose names begin with TestBad are meant to fail or to be skipped, so the file is
// built for WebAssembly only.

//go:build js
// +build js

package pace

import (
	"bytes"
	"fmt"
	"os"
	"sync"
	"testing"
	"time"
)

// chatter starts two goroutines that wake each other for ever, as a client and a server do. It returns their count.
func chatter() *int {
	count, requests := 0, make(chan []byte)
	go func() {
		for {
			requests <- bytes.ToUpper(bytes.Repeat([]byte("request"), 100))
		}
	}()
	go func() {
		for range requests {
			count++
		}
	}()
	return &count
}

func TestPrintsAndWritesAmongBusyGoroutines(t *testing.T) {
	chatter()
	time.Sleep(100 * time.Millisecond)
	fmt.Println("printed")
	if err := os.WriteFile(t.TempDir()+"/log", []byte("written"), 0o600); err != nil {
		t.Fatal(err)
	}
}

func TestLoopThatOnlyLocksGivesWay(t *testing.T) {
	var mu sync.Mutex
	done := false
	time.AfterFunc(100*time.Millisecond, func() {
		mu.Lock()
		defer mu.Unlock()
		done = true
	})
	for seen := false; !seen; {
		mu.Lock()
		seen = done
		mu.Unlock()
	}
}

// The slowed computer does not reach this count.
func TestNeedsFastComputer(t *testing.T) {
	count := chatter()
	time.Sleep(200 * time.Millisecond)
	t.Log(*count)
	if *count < 5000 {
		t.Fatal("only", *count, "requests")
	}
}

// The slowed computer misses this deadline.
func TestPanicsAfterDeadline(t *testing.T) {
	count := chatter()
	time.Sleep(200 * time.Millisecond)
	if *count < 5000 {
		panic("too late")
	}
}

func TestBadAnswerAtAnySpeed(t *testing.T) {
	chatter()
	time.Sleep(200 * time.Millisecond)
	panic("wrong answer")
}

func TestBadAnswer(t *testing.T) {
	t.Log("an earlier message")
	t.Fatal("wanted 1,\ngot 2")
}

func TestBadDeadlock(t *testing.T) {
	var mu sync.Mutex
	mu.Lock()
	mu.Lock()
}

func TestBadLoopWithoutCalls(t *testing.T) {
	for {
	}
}

func TestBadLoopWithCalls(t *testing.T) {
	for start := []byte("text"); len(start) > 0; {
		start = []byte(fmt.Sprintf("%.4s", start))
	}
}

func TestBadAppetite(t *testing.T) {
	t.Log(len(make([]byte, 1<<30)))
}
