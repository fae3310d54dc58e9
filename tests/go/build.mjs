// Builds the programs of programs.mjs as a user would, with Splitbrain's file beside them, into target/go/<name>.wasm.
//
//   node tests/go/build.mjs [name]...     those that `make test` and the page need, if none is named
//
// Only what is older than its sources, or was built by another version of Go, is built. `go build -overlay` adds and
// replaces files for the compiler alone, so no file is copied into the sources.

import { execFileSync } from "node:child_process";
import { existsSync, mkdirSync, readdirSync, readFileSync, renameSync, statSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { serviceFile } from "../../web/addons/go-host/go/compose.mjs";
import { programs, usual } from "./programs.mjs";

const root = fileURLToPath(new URL("../..", import.meta.url));
const source = join(root, "tests/go/src");
const out = join(root, "target/go");
const go = execFileSync(join(root, "tools/go.sh"), { encoding: "utf8" }).trim();
const env = {
  ...process.env,
  GOOS: "js",
  GOARCH: "wasm",
  GOTOOLCHAIN: "local",
  GOFLAGS: "",
  GOENV: "off",
  GO111MODULE: "on",
  GOWORK: "off",
};

const ours = (file) => readFileSync(join(root, "web/addons/go-host/go", file), "utf8");

/** Returns the text of splitbrain_test.go for the package in a folder of src, or null if it gets none. */
function hostFile(folder) {
  if (folder === "raft") return ours("splitbrain_test.go");
  if (folder === "mr") return ours("mapreduce_test.go");
  const [, service] = /^(kvraft|kvsrv)1?$/.exec(folder) ?? [];
  return service ? serviceFile(service, ours("splitbrain_test.go"), ours("service.go.txt")) : null;
}

/** Returns the text of a program's file after its edits. */
const edited = ({ file, find, replace, more = [] }) =>
  [[find, replace], ...more].reduce(
    (text, [find, replace]) => {
      const parts = text.split(find);
      if (parts.length !== 2)
        throw new Error(`${file} has ${parts.length - 1} places with ${JSON.stringify(find)}, not 1`);
      return parts.join(replace);
    },
    readFileSync(join(source, file), "utf8"),
  );

/**
 * Lets `make` write the file `name` of target/go, and returns its path. The file appears whole, since proofs build side
 * by side.
 */
function made(name, make) {
  const temporary = join(out, `${name}.${process.pid}`);
  make(temporary);
  renameSync(temporary, join(out, name));
  return join(out, name);
}

const written = (name, text) => made(name, (path) => writeFileSync(path, text));

/** Writes the overlay of a program: which files the compiler reads in place of those in src. Returns its path. */
function overlayOf(name) {
  const program = programs[name];
  const replace = {};
  for (const [file, other] of Object.entries(program.files ?? {}))
    replace[join(source, file)] = other && join(source, other);
  if (program.find) replace[join(source, program.file)] = written(`${name}.go`, edited(program));
  const host = hostFile(program.folder);
  if (host) replace[join(source, program.folder, "splitbrain_test.go")] = written(`${name}.host.go`, host);
  for (const [file, find, replacement] of program.edits ?? []) {
    const path = join(source, program.folder, file);
    const text = readFileSync(replace[path] ?? path, "utf8");
    if (!text.includes(find)) throw new Error(`${file} has no ${JSON.stringify(find)}`);
    replace[path] = written(`${name}-${file}`, text.replaceAll(find, replacement));
  }
  return written(`${name}.json`, JSON.stringify({ Replace: replace }));
}

function compile(name) {
  // The command that users type, but without the paths of this machine, and without vet: that of older Go ignores
  // overlays.
  const options = ["-overlay", overlayOf(name), "-trimpath", "-vet=off", `./${programs[name].folder}`];
  const wasm = made(`${name}.wasm`, (path) =>
    execFileSync(go, ["test", "-c", "-o", path, ...options], { cwd: source, env, stdio: "inherit" }),
  );
  console.log(`  target/go/${name}.wasm: ${statSync(wasm).size} bytes`);
}

/** Returns the path of a file that has Go's version, and is as old as the last change of that version. */
function versionFile() {
  const [path, version] = [join(out, "version"), execFileSync(go, ["env", "GOVERSION"], { env, encoding: "utf8" })];
  mkdirSync(out, { recursive: true });
  return existsSync(path) && readFileSync(path, "utf8") === version ? path : written("version", version);
}

const changed = (file) => statSync(file, { throwIfNoEntry: false })?.mtimeMs ?? 0;
const sources = ["tests/go", "web/addons/go-host/go"].flatMap((folder) =>
  readdirSync(join(root, folder), { recursive: true }).map((file) => join(root, folder, file)),
);
const isTest = (file) => /\.(test|proof)\.mjs$|[\\/](proofs|support)\b/.test(file.slice(root.length));
const newest = Math.max(...[...sources.filter((file) => !isTest(file)), versionFile()].map(changed));

/** Builds a program unless it is up to date, and returns the path of its file. */
export function build(name) {
  if (!Object.hasOwn(programs, name)) throw new Error(`unknown: ${name}; known: ${Object.keys(programs).join(", ")}`);
  const wasm = join(out, `${name}.wasm`);
  if (changed(wasm) < newest) compile(name);
  return wasm;
}

if (process.argv[1] === fileURLToPath(import.meta.url))
  for (const name of process.argv.length > 2 ? process.argv.slice(2) : usual) build(name);
