package kvtest

import (
	"encoding/json"
	"fmt"
	"os"
	"sync"
	"testing"
	"time"

	"6.5840/kvsrv1/rpc"
)

// A History is the operations of a test's clients, in the form in which Porcupine's page has them.
type History struct {
	mu         sync.Mutex
	clients    int
	operations []operation
}

type operation struct {
	ClientId    int
	Start, End  int64
	Description string
}

// A recorder is a clerk whose operations are added to a history.
type recorder struct {
	clerk   IKVClerk
	history *History
	id      int
}

// MakeHistory returns an empty history. If the test fails, it writes the history and reports it as the course's tester
// does. It needs no checker, because a Writer fails only on an answer that is not linearizable.
func MakeHistory(t *testing.T) *History {
	h := &History{}
	t.Cleanup(func() {
		if t.Failed() {
			fmt.Println("info: wrote history visualization to", h.write(t))
			t.Error("history is not linearizable")
		}
	})
	return h
}

// Record returns a clerk that adds its operations to the history, as the next client.
func (h *History) Record(clerk IKVClerk) IKVClerk {
	h.mu.Lock()
	defer h.mu.Unlock()
	h.clients++
	return &recorder{clerk, h, h.clients - 1}
}

// write writes the page, and returns its path.
func (h *History) write(t *testing.T) string {
	h.mu.Lock()
	defer h.mu.Unlock()
	data, err := json.Marshal(map[string]any{"Partitions": []any{map[string]any{"History": h.operations}}})
	if err != nil {
		t.Fatal(err)
	}
	file, err := os.CreateTemp("", "porcupine-*.html")
	if err != nil {
		t.Fatal(err)
	}
	defer file.Close()
	fmt.Fprintf(file, "<!doctype html>\n<script>const data = %s</script>\n", data)
	return file.Name()
}

func (r *recorder) Get(key string) (string, rpc.Tversion, rpc.Err) {
	start := time.Now()
	value, version, err := r.clerk.Get(key)
	r.add(start, fmt.Sprintf("get('%s') -> ('%s', '%d', '%s')", key, value, version, err))
	return value, version, err
}

func (r *recorder) Put(key string, value string, version rpc.Tversion) rpc.Err {
	start := time.Now()
	err := r.clerk.Put(key, value, version)
	r.add(start, fmt.Sprintf("put('%s', '%s', '%d') -> ('%s')", key, value, version, err))
	if err == rpc.ErrVersion {
		// As in the course's tests, a Get shows what the key has instead.
		r.Get(key)
	}
	return err
}

func (r *recorder) add(start time.Time, description string) {
	end := time.Now()
	r.history.mu.Lock()
	defer r.history.mu.Unlock()
	r.history.operations = append(r.history.operations, operation{r.id, start.UnixNano(), end.UnixNano(), description})
}
