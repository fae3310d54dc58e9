package mr

import (
	"encoding/json"
	"fmt"
	"hash/fnv"
	"net/rpc"
	"os"
	"sort"
	"time"
)

// KeyValue is one result of a map function.
type KeyValue struct {
	Key   string
	Value string
}

// Worker does tasks until the job is done or the coordinator is gone.
func Worker(mapf func(string, string) []KeyValue, reducef func(string, []string) string) {
	for {
		var task Task
		if !ask("Assign", &Request{os.Getpid()}, &task) || task.Kind == Exit {
			return
		}
		switch task.Kind {
		case Wait:
			time.Sleep(500 * time.Millisecond)
			continue
		case Map:
			runMap(task, mapf)
		case Reduce:
			runReduce(task, reducef)
		}
		ask("Finish", &Report{task.Kind, task.Number}, new(bool))
	}
}

func runMap(task Task, mapf func(string, string) []KeyValue) {
	contents, err := os.ReadFile(task.File)
	check(err)
	parts := make([][]KeyValue, task.Reduces)
	for _, pair := range mapf(task.File, string(contents)) {
		hash := fnv.New32a()
		hash.Write([]byte(pair.Key))
		part := int(hash.Sum32()&0x7fffffff) % task.Reduces
		parts[part] = append(parts[part], pair)
	}
	for part, pairs := range parts {
		writeWhole(fmt.Sprintf("mr-%d-%d", task.Number, part), func(file *os.File) {
			for _, pair := range pairs {
				check(json.NewEncoder(file).Encode(pair))
			}
		})
	}
}

func runReduce(task Task, reducef func(string, []string) string) {
	values := map[string][]string{}
	for from := 0; from < task.Maps; from++ {
		file, err := os.Open(fmt.Sprintf("mr-%d-%d", from, task.Number))
		if err != nil {
			continue
		}
		var pair KeyValue
		for decoder := json.NewDecoder(file); decoder.Decode(&pair) == nil; {
			values[pair.Key] = append(values[pair.Key], pair.Value)
		}
		file.Close()
	}
	var keys []string
	for key := range values {
		keys = append(keys, key)
	}
	sort.Strings(keys)
	writeWhole(fmt.Sprintf("mr-out-%d", task.Number), func(file *os.File) {
		for _, key := range keys {
			fmt.Fprintln(file, key, reducef(key, values[key]))
		}
	})
}

// writeWhole gives a file its name only when it is complete.
func writeWhole(name string, write func(*os.File)) {
	file, err := os.CreateTemp(".", "unfinished-")
	check(err)
	write(file)
	check(file.Close())
	check(os.Rename(file.Name(), name))
}

func ask(method string, args, reply interface{}) bool {
	client, err := rpc.DialHTTP("unix", socket)
	if err != nil {
		return false
	}
	defer client.Close()
	return client.Call("Coordinator."+method, args, reply) == nil
}
