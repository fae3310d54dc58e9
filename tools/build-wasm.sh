#!/usr/bin/env bash
# Builds the npm package `splitbrain` into web/pkg: the engine as WebAssembly, with its JavaScript and its TypeScript
# types. The folder also gets two other modules, which the page loads when they are first needed: the extras, whose files
# keep their published name `labs`, and the interpreter of user programs.
set -euo pipefail
cd "$(dirname "$0")/.."
. tools/versions.sh
. tools/clang.sh
built=${CARGO_TARGET_DIR:-target}/wasm32-unknown-unknown/wasm
bound=target/make/pkg
rm -rf "$bound" && mkdir -p "$bound"

# A single call builds all three, so that one is compiled while another is linked. Panic messages contain the paths of
# source files. The path of cargo's folder is replaced, because the bytes must not depend on the machine.
# The option of LLVM buys speed with bytes: copies of up to 256 bytes go without `memory.copy`, which is a call in V8.
cargo build --locked --package splitbrain-web --package splitbrain-extras --package splitbrain-script --lib \
    --target wasm32-unknown-unknown --profile wasm \
    --config "target.wasm32-unknown-unknown.rustflags=['--remap-path-prefix=${CARGO_HOME:-$HOME/.cargo}=cargo', '-Cllvm-args=-max-store-memcpy=32']"

# Creates NAME.js, NAME.d.ts and NAME_bg.wasm of each.
cargo run --locked --manifest-path tools/bindgen/Cargo.toml --target-dir target/bindgen -- "$bound" \
    "$built/splitbrain_web.wasm=splitbrain" "$built/splitbrain_extras.wasm=labs" "$built/splitbrain_script.wasm=script"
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
