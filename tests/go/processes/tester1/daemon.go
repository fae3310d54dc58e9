// Package tester starts servers as processes, as the course's tester does since 2026.
package tester

import (
	"os"
	"os/exec"

	"6.5840/tester1/sockrpc"
)

type Daemon struct {
	*sockrpc.RPCClnt
	command *exec.Cmd
}

// Start starts a program that listens under a name, and connects to it.
func Start(program, name string) *Daemon {
	command := exec.Command("/src/main/"+program, name)
	if err := command.Start(); err != nil {
		panic(err)
	}
	return &Daemon{sockrpc.NewRPCClnt("tester", name), command}
}

// Kill returns how the process has ended.
func (d *Daemon) Kill() error {
	d.command.Process.Kill()
	return d.command.Wait()
}

func InitDaemon(service any) {
	sockrpc.NewRPCSrv(os.Args[1]).AddService(service)
	select {}
}
