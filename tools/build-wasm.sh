#!/usr/bin/env bash
# Builds the npm package `splitbrain` into web/pkg: the engine as WebAssembly, with its JavaScript and its TypeScript
# types. The folder also gets two other modules, which the page loads when they are first needed: the extras, whose files
# keep their published name `labs`, and the interpreter of user programs.
set -euo pipefail
cd "$(dirname "$0")/.."
. tools/versions.sh
. tools/clang.sh
target=${CARGO_TARGET_DIR:-target}
built=wasm32-unknown-unknown/wasm
bound=target/make/pkg
rm -rf "$bound" && mkdir -p "$bound"

# Panic messages contain the paths of source files. The path of cargo's folder is replaced, because the bytes must not depend
# on the machine. The two options of LLVM buy speed with bytes: more inlining, and copies of up to 256 bytes without
# `memory.copy`, which is a call in V8.
flags="'--remap-path-prefix=${CARGO_HOME:-$HOME/.cargo}=cargo', '-Cllvm-args=-inline-threshold=100', '-Cllvm-args=-max-store-memcpy=32'"
options=(--locked --lib --target wasm32-unknown-unknown --profile wasm --config "target.wasm32-unknown-unknown.rustflags=[$flags]")

# Cargo optimises across crates only if a library is built as nothing but a module. That makes the first module smaller and a
# step a tenth quicker. It has a folder of its own, so that the other two are built meanwhile.
cargo rustc --package splitbrain-web --crate-type cdylib --target-dir "$target/first" "${options[@]}" &
first=$!
trap 'kill "$first" 2>/dev/null || true' EXIT
cargo build --package splitbrain-extras --package splitbrain-script "${options[@]}"
wait "$first"

# Creates NAME.js, NAME.d.ts and NAME_bg.wasm of each.
cargo run --locked --manifest-path tools/bindgen/Cargo.toml --target-dir "$BINDGEN_HOME" -- "$bound" \
    "$target/first/$built/splitbrain_web.wasm=splitbrain" "$target/$built/splitbrain_extras.wasm=labs" "$target/$built/splitbrain_script.wasm=script"
# The types name Symbol.dispose, which not every user's compiler settings include.
for name in splitbrain labs script; do
    types=$(cat "$bound/$name.d.ts")
    printf '/// <reference lib="esnext.disposable" />\n%s\n' "$types" >"$bound/$name.d.ts"
done
for wasm in "$bound"/*.wasm; do
    printf '  %s: %d bytes, %d compressed\n' "${wasm/$bound/web/pkg}" "$(wc -c <"$wasm")" "$(gzip -9c "$wasm" | wc -c)"
done

# Node cannot fetch a file, so there each module reads its engine from the disk.
for name in splitbrain labs script; do
    cat >"$bound/$name.node.js" <<END
import { readFile } from "node:fs/promises";
import init from "./$name.js";

export * from "./$name.js";
export default (options = { module_or_path: readFile(new URL("./${name}_bg.wasm", import.meta.url)) }) => init(options);
END
done

# The engine is copied last: if it is there, make knows that the package is complete.
cp LICENSE-* "$bound"/{labs,script}* "$bound"/splitbrain{.js,.node.js,.d.ts} "$bound/splitbrain_bg.wasm.d.ts" web/pkg/
cp "$bound/splitbrain_bg.wasm" web/pkg/
