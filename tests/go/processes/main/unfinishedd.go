// This server belongs to another lab, and does not compile. It must not block the build.
package main

func main() { tester.InitDaemon(later) }
