// Builds the MapReduce in src/mr as a user would, with Splitbrain's file beside it, into target/go/mr.wasm, and each of
// its versions into target/go/<name>.wasm.
//
//   node tests/go/mapreduce-build.mjs [a version's name]...     all, if none is named
//
// Only what is older than its sources is built. `go build -overlay` adds and replaces files for the compiler alone.

import { execFileSync } from "node:child_process";
import { mkdirSync, readdirSync, readFileSync, statSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { correct, mistakes } from "./mapreduce-versions.mjs";

const root = fileURLToPath(new URL("../..", import.meta.url));
const source = join(root, "tests/go/src/mr");
const out = join(root, "target/go");
const versions = { ...correct, ...mistakes };

/** The path of each file of the package, by the name that it has there. */
const files = {
  ...Object.fromEntries(readdirSync(source).map((file) => [file, join(source, file)])),
  "splitbrain_test.go": join(root, "www/go/mapreduce_test.go"),
};

const changed = (file) => statSync(file, { throwIfNoEntry: false })?.mtimeMs ?? 0;

/** Builds the named versions unless they are up to date, and returns the paths of their programs. */
export function build(names = Object.keys(versions)) {
  const recipes = ["tests/go/mapreduce-build.mjs", "tests/go/mapreduce-versions.mjs", "tools/versions.sh"];
  const newest = Math.max(...[...Object.values(files), ...recipes.map((file) => join(root, file))].map(changed));
  return names.map((name) => {
    if (!Object.hasOwn(versions, name)) throw new Error(`unknown: ${name}; known: ${Object.keys(versions).join(", ")}`);
    const wasm = join(out, `${name}.wasm`);
    if (changed(wasm) < newest) compile(name, wasm);
    return wasm;
  });
}

function compile(name, wasm) {
  mkdirSync(out, { recursive: true });
  const paths = { ...files };
  for (const [file, find, replacement] of versions[name].edits) {
    const text = readFileSync(paths[file], "utf8");
    if (!text.includes(find)) throw new Error(`${file} has no ${JSON.stringify(find)}`);
    paths[file] = join(out, `${name}-${file}`);
    writeFileSync(paths[file], text.replaceAll(find, replacement));
  }
  const overlay = join(out, `${name}.json`);
  const replaced = Object.entries(paths).map(([file, path]) => [join(source, file), path]);
  writeFileSync(overlay, JSON.stringify({ Replace: Object.fromEntries(replaced) }));
  const go = execFileSync(join(root, "tools/go.sh"), { encoding: "utf8" }).trim();
  // The command that users type, but without the paths of this machine, and without vet: that of older Go ignores overlays.
  execFileSync(go, ["test", "-c", "-o", wasm, "-overlay", overlay, "-trimpath", "-vet=off"], {
    cwd: source,
    env: { ...process.env, GOOS: "js", GOARCH: "wasm", GOTOOLCHAIN: "local", GOFLAGS: "" },
    stdio: "inherit",
  });
  console.log(`  target/go/${name}.wasm: ${statSync(wasm).size} bytes`);
}

if (process.argv[1] === fileURLToPath(import.meta.url))
  build(process.argv.length > 2 ? process.argv.slice(2) : undefined);
