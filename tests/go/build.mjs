// Builds the Raft in src/raft as a user would, with Splitbrain's file beside it, into target/go/raft.wasm, and each
// of its broken versions into target/go/<bug>.wasm. `2026` is the same Raft in the form that the course has had since
// then.
//
//   node tests/go/build.mjs [raft | 2026 | a bug's name]...     all, if none is named
//
// Only what is older than its sources is built. `go build -overlay` adds and replaces files for the compiler alone,
// so no file is copied into the sources.

import { execFileSync } from "node:child_process";
import { mkdirSync, readdirSync, readFileSync, statSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { bugs, habits } from "./bugs.mjs";

const root = fileURLToPath(new URL("../..", import.meta.url));
const source = join(root, "tests/go/src");
const raft = join(source, "raft/raft.go");
const out = join(root, "target/go");

const programs = {
  raft: {},
  2026: {
    files: { [join(source, "labrpc/end.go")]: join(root, "tests/go/2026/end.go") },
    find: "applyCh chan ApplyMsg) *Raft {",
    replace: "applyCh chan ApplyMsg) server {",
  },
  unsuitable: {
    find: "me int, persister *Persister, applyCh chan ApplyMsg) *Raft {",
    replace: "id interface{}, persister *Persister, applyCh chan ApplyMsg) *Raft {\n\tme := id.(int)",
  },
  ...bugs,
  ...habits,
};

const edited = ({ find, replace, more = [] }) =>
  [[find, replace], ...more].reduce(
    (text, [find, replace]) => {
      const parts = text.split(find);
      if (parts.length !== 2)
        throw new Error(`raft.go has ${parts.length - 1} places with ${JSON.stringify(find)}, not 1`);
      return parts.join(replace);
    },
    readFileSync(raft, "utf8"),
  );

function build(name) {
  const program = programs[name];
  const wasm = join(out, `${name}.wasm`);
  const replace = {
    ...program.files,
    // An empty path removes a file. The tests beside the Raft need all of its methods.
    ...(name === "2020" && { [join(source, "raft/raft_test.go")]: "" }),
    [join(source, "raft/splitbrain_test.go")]: join(root, "www/go/splitbrain_test.go"),
  };
  if (program.find) {
    replace[raft] = join(out, `${name}.go`);
    writeFileSync(replace[raft], edited(program));
  }
  const overlay = join(out, `${name}.json`);
  writeFileSync(overlay, JSON.stringify({ Replace: replace }));
  // The command that users type, but without the paths of this machine, and without vet: that of older Go ignores
  // overlays.
  execFileSync(go, ["test", "-c", "-o", wasm, "-overlay", overlay, "-trimpath", "-vet=off", "./raft"], {
    cwd: source,
    env: { ...process.env, GOOS: "js", GOARCH: "wasm", GOTOOLCHAIN: "local", GOFLAGS: "" },
    stdio: "inherit",
  });
  console.log(`  target/go/${name}.wasm: ${statSync(wasm).size} bytes`);
}

const changed = (file) => statSync(file, { throwIfNoEntry: false })?.mtimeMs ?? 0;
const sources = ["tests/go", "www/go"].flatMap((folder) =>
  readdirSync(join(root, folder), { recursive: true }).map((file) => join(root, folder, file)),
);
const newest = Math.max(...[...sources, join(root, "tools/versions.sh")].map(changed));

const names = process.argv.length > 2 ? process.argv.slice(2) : Object.keys(programs);
const unknown = names.filter((name) => !Object.hasOwn(programs, name));
if (unknown.length > 0) {
  console.error(`  unknown: ${unknown.join(", ")}; known: ${Object.keys(programs).join(", ")}`);
  process.exit(1);
}
const stale = names.filter((name) => changed(join(out, `${name}.wasm`)) < newest);
const go = stale.length > 0 && execFileSync(join(root, "tools/go.sh"), { encoding: "utf8" }).trim();
mkdirSync(out, { recursive: true });
for (const name of stale) build(name);
