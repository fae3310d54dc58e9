// The faster encoding/gob with which the command builds. versions.proof.mjs tries it with every version of Go, and on
// damaged streams.

import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { readFileSync, writeFileSync } from "node:fs";
import { delimiter, join } from "node:path";
import { test } from "node:test";
import { gobFiles } from "../../web/addons/go-host/go/gob/overlay.mjs";
import { scratch } from "../embedding/support/packed.mjs";
import { commandIn, env, go, repository } from "./support/class.mjs";
import { assertFasterGob } from "./support/gob.mjs";

test("a lab is built with the faster gob, which does what Go's own does", () => assertFasterGob(env, ["TestStreams"]));

test("if our additions do not compile, a lab is built with Go's own gob", () => {
  const folder = scratch();
  repository(folder);
  // This Go finds a call in our file that its gob does not have.
  const script = `#!/bin/sh
for file in "$GOTMPDIR"/*-splitbrain_entries.go; do [ -f "$file" ] && echo 'var _ = gone()' >>"$file"; done
exec "${go}" "$@"
`;
  writeFileSync(join(folder, "go"), script, { mode: 0o755 });
  const command = commandIn(folder, { ...env, PATH: folder + delimiter + env.PATH });
  const { stdout, stderr } = command("test src/gobs --own --run FasterGob --seeds 1 --jobs 1");
  assert.match(stdout, /this is Go's own gob/, stderr);
});

test("a Go that is newer than any we know keeps its own gob", () => {
  const home = join(execFileSync(go, ["env", "GOROOT"], { encoding: "utf8" }).trim(), "src/encoding/gob");
  const filesFor = (version) =>
    gobFiles(version, (name) => readFileSync(join(home, name), "utf8"), { types: "", entries: "" });
  assert.notDeepEqual(filesFor("go1.22.10"), {});
  for (const version of ["go1.99.0", "go1.220", "devel go1.27"]) assert.deepEqual(filesFor(version), {});
});
