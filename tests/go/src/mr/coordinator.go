package mr

import (
	"log"
	"net"
	"net/http"
	"net/rpc"
	"os"
	"sync"
	"time"
)

// patience is the time after which a task is given to another worker.
const patience = 10 * time.Second

type progress struct {
	givenAt time.Time // Zero until the task is given out.
	done    bool
}

// phase is all map tasks, or all reduce tasks.
type phase struct {
	tasks []progress
	left  int
}

// take marks a task that needs a worker as given out, and returns its number.
func (p *phase) take() (int, bool) {
	for number, task := range p.tasks {
		overdue := time.Since(task.givenAt) > patience
		if !task.done && overdue {
			p.tasks[number].givenAt = time.Now()
			return number, true
		}
	}
	return 0, false
}

// Coordinator gives out the map tasks, and then the reduce tasks.
type Coordinator struct {
	mu            sync.Mutex
	files         []string
	maps, reduces phase
}

// Assign answers a worker that asks for work.
func (c *Coordinator) Assign(_ *Request, task *Task) error {
	c.mu.Lock()
	defer c.mu.Unlock()
	*task = Task{Kind: Wait, Maps: len(c.maps.tasks), Reduces: len(c.reduces.tasks)}
	if number, ok := c.maps.take(); ok {
		task.Kind, task.Number, task.File = Map, number, c.files[number]
	} else if c.maps.left > 0 {
		return nil
	} else if number, ok := c.reduces.take(); ok {
		task.Kind, task.Number = Reduce, number
	} else if c.reduces.left <= 0 {
		task.Kind = Exit
	}
	return nil
}

// Finish takes a worker's report. Two workers may report the same task.
func (c *Coordinator) Finish(report *Report, _ *bool) error {
	c.mu.Lock()
	defer c.mu.Unlock()
	p := &c.maps
	if report.Kind == Reduce {
		p = &c.reduces
	}
	if p.tasks[report.Number].done {
		return nil // The report is late.
	}
	p.tasks[report.Number].done = true
	p.left--
	return nil
}

// Done says whether the whole output is written.
func (c *Coordinator) Done() bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.reduces.left <= 0
}

// MakeCoordinator starts a job with one map task for each file.
func MakeCoordinator(files []string, nReduce int) *Coordinator {
	c := &Coordinator{
		files:   files,
		maps:    phase{make([]progress, len(files)), len(files)},
		reduces: phase{make([]progress, nReduce), nReduce},
	}
	check(rpc.Register(c))
	rpc.HandleHTTP()
	os.Remove(socket)
	listener, err := net.Listen("unix", socket)
	check(err)
	go http.Serve(listener, nil)
	return c
}

func check(err error) {
	if err != nil {
		log.Fatal(err)
	}
}
