// The labs in Go of a user, for the tests of the command. Nothing is compiled: a stand-in for Go gives the program that
// a release built.

import { mkdirSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { RELEASES, type Release } from "./releases.js";

/**
 * Writes the programs of a release and of those before it into a folder, and a lab in src/kvraft. Returns a PATH whose
 * `go` builds kvraft.wasm from that lab.
 */
export function addLabs(folder: string, release: Release): string {
  const write = (name: string, content: string | Uint8Array) => {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), content, { mode: 0o755 });
  };
  const untilRelease = RELEASES.slice(0, RELEASES.indexOf(release) + 1);
  for (const { files, program } of untilRelease.filter(({ has }) => has("failures")))
    for (const name of files("failures", ".wasm.gz").map((file) => file.replace(/\.gz$/, "")))
      write(name, program(name));
  write("src/go.mod", "module 6.5840\n");
  write("src/kvraft/server.go", "package kvraft\n");
  write(
    "bin/go",
    `#!/bin/sh
[ "$1" = version ] && echo "go version go1.27.3"
while [ $# -gt 1 ]; do
    [ "$1" = -o ] && exec cp "$(dirname "$0")/../kvraft.wasm" "$2"
    shift
done
`,
  );
  return `${join(folder, "bin")}:${process.env.PATH}`;
}
