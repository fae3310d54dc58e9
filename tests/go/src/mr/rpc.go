// Package mr is a MapReduce in the form of the course's lab 1. The tests run it, and broken versions of it, as a user's own.
package mr

import (
	"fmt"
	"os"
)

// Kind says what a worker is to do.
type Kind string

const (
	Map    Kind = "map"
	Reduce Kind = "reduce"
	Wait   Kind = "wait"
	Exit   Kind = "exit"
)

// Task is the coordinator's answer to a worker that asks for work.
type Task struct {
	Kind    Kind
	Number  int
	File    string
	Maps    int
	Reduces int
}

// Request asks for a task.
type Request struct{ Worker int }

// Report says that a task's files are complete.
type Report struct {
	Kind   Kind
	Number int
}

var socket = fmt.Sprintf("/var/tmp/our-mapreduce-%d", os.Getuid())
