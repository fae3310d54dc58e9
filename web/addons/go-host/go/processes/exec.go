package splitbrain

// This file stands in for the part of os/exec that the course's tester uses. Every process runs the same program: it
// holds the tests, and the main function of each server.

import (
	"errors"
	"io"
	"os"
	"path"
	"strconv"
)

var mains = map[string]func(){}

// RunServer runs the main function that this process was started for, and exits. It returns in the process of the tests.
func RunServer(servers map[string]func()) {
	mains = servers
	if main, ok := mains[path.Base(os.Args[0])]; ok {
		main()
		os.Exit(0)
	}
}

// A Cmd prints to the output of the test, whatever Stdout and Stderr are.
type Cmd struct {
	Path           string
	Args, Env      []string
	Dir            string
	Stdout, Stderr io.Writer
	Process        *Process
}

type Process struct {
	Pid    int
	name   string
	status chan string
}

func Command(name string, args ...string) *Cmd {
	return &Cmd{Path: name, Args: append([]string{name}, args...)}
}

func (c *Cmd) Start() error {
	if _, ok := mains[path.Base(c.Path)]; !ok {
		Send("missing", "", []byte(path.Base(c.Path)))
		return &os.PathError{Op: "fork/exec", Path: c.Path, Err: os.ErrNotExist}
	}
	process, pid := &Process{name: NewName(), status: make(chan string, 1)}, make(chan string, 1)
	Handle(process.name, func(kind string, fields [][]byte) {
		if kind == "started" {
			pid <- string(fields[0])
		} else {
			Forget(process.name)
			process.status <- string(fields[0])
		}
	})
	environment := c.Env
	if environment == nil {
		environment = os.Environ()
	}
	Send("start", process.name, []byte(c.Dir), joinTexts(c.Args), joinTexts(environment))
	process.Pid, _ = strconv.Atoi(<-pid)
	c.Process = process
	return nil
}

func (c *Cmd) Wait() error {
	if c.Process == nil {
		return errors.New("exec: not started")
	}
	status, ok := <-c.Process.status
	if !ok {
		return errors.New("exec: Wait was already called")
	}
	close(c.Process.status)
	if status == "" {
		return nil
	}
	return errors.New(status)
}

func (c *Cmd) Run() error {
	if err := c.Start(); err != nil {
		return err
	}
	return c.Wait()
}

func (p *Process) Kill() error {
	Send("kill", p.name)
	return nil
}

func joinTexts(texts []string) []byte {
	fields := make([][]byte, len(texts))
	for i, text := range texts {
		fields[i] = []byte(text)
	}
	return Join(fields)
}
