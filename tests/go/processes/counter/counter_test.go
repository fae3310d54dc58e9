package counter

import (
	"fmt"
	"math/rand"
	"os"
	"os/exec"
	"testing"
	"time"

	"6.5840/tester1"
)

// call returns the reply, or -1 if there is none.
func call(server *tester.Daemon, method string, argument int64) (reply int64) {
	if !server.RPCMarshall("Server."+method, &argument, &reply) {
		return -1
	}
	return reply
}

func expect(t *testing.T, got, wanted any) {
	t.Helper()
	if fmt.Sprint(got) != fmt.Sprint(wanted) {
		t.Fatalf("got %v, wanted %v", got, wanted)
	}
}

func TestOwnGlobals(t *testing.T) {
	a, b := tester.Start("counterd", "a"), tester.Start("counterd", "b")
	expect(t, []int64{call(a, "Add", 1), call(b, "Add", 5), call(a, "Add", 1), count.Load()}, []int{1, 5, 2, 0})
	expect(t, a.Kill(), "signal: killed")
	expect(t, call(a, "Add", 1), -1)
	expect(t, call(tester.Start("counterd", "a"), "Add", 1), 1)
}

func TestKillEndsGoroutines(t *testing.T) {
	server := tester.Start("counterd", "a")
	call(server, "Beat", 1)
	time.Sleep(105 * time.Millisecond)
	server.Kill()
	time.Sleep(time.Second)
	beats, _ := os.ReadFile("beats")
	expect(t, len(beats), 10)
}

func TestBusyServersTakeTurns(t *testing.T) {
	servers, done := []*tester.Daemon{tester.Start("counterd", "a"), tester.Start("counterd", "b")}, make(chan int64)
	for _, server := range servers {
		go func(server *tester.Daemon) { done <- call(server, "Await", 1) }(server)
	}
	time.Sleep(10 * time.Millisecond)
	for _, server := range servers {
		call(server, "Add", 1)
	}
	expect(t, <-done > 0 && <-done > 0, true)
}

func TestCrashBeforeKill(t *testing.T) {
	server := tester.Start("counterd", "a")
	expect(t, call(server, "GiveUp", 1), -1)
	expect(t, server.Kill(), "exit status 1")
	time.Sleep(5 * time.Second)
}

func TestDevicesAndSettings(t *testing.T) {
	expect(t, os.WriteFile("log", nil, 0o644), nil)
	for _, name := range []string{os.DevNull, "/dev/stdout", "log"} {
		file, err := os.OpenFile(name, os.O_WRONLY|os.O_SYNC, 0)
		expect(t, err, nil)
		_, err = file.WriteString("written\n")
		expect(t, err, nil)
	}
	_, err := os.UserHomeDir()
	expect(t, err, nil)
	zone, err := time.LoadLocation("Asia/Kolkata")
	expect(t, err, nil)
	expect(t, time.Now().In(zone).Format("15:04"), "05:30")
}

// failIn waits for a server as a clerk does: for ever.
func failIn(method string) {
	server := tester.Start("counterd", "a")
	for call(server, method, 0) < 0 {
		time.Sleep(100 * time.Millisecond)
	}
}

func TestPanic(t *testing.T) { failIn("Divide") }

func TestFatal(t *testing.T) { failIn("GiveUp") }

func TestSymbolicLink(t *testing.T) { failIn("Link") }

func TestDeadlock(t *testing.T) {
	server := tester.Start("counterd", "a")
	call(server, "Lock", 1)
	call(server, "Lock", 1)
}

func TestOtherProgram(t *testing.T) { expect(t, exec.Command("ls").Run(), nil) }

func TestUnknownServer(t *testing.T) { tester.Start("other", "a") }

func TestChance(t *testing.T) {
	call(tester.Start("counterd", "a"), "Add", 1)
	t.Fatal(time.Now().UnixNano(), rand.Int())
}
