package main

import (
	"6.5840/counter"
	"6.5840/tester1"
)

func main() { tester.InitDaemon(&counter.Server{}) }
