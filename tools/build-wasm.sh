#!/usr/bin/env bash
# Builds the WebAssembly modules into web/pkg, each with its JavaScript and its TypeScript types: tools/build-wasm.sh PROFILE
#
#   splitbrain   the engine, which opens every run
#   labs         the extras, under their published name
#   script       the interpreter of user programs
#
# The profile `wasm` builds what is published, and `quick` compiles sooner. Each compiles the core and the binding once.
set -euo pipefail
unset CDPATH
cd "$(dirname "$0")/.."
. tools/wasm.sh
use_profile "$1"
built=${CARGO_TARGET_DIR:-target}/wasm32-unknown-unknown/$1
bound=target/make/pkg
rm -rf "$bound" && mkdir -p "$bound" web/pkg/internal
library=(--lib --target wasm32-unknown-unknown "${wasm_options[@]}")
bindgen=(--locked --quiet --manifest-path tools/bindgen/Cargo.toml --target-dir "$BINDGEN_HOME" --bin splitbrain-bindgen)

# The published engine is optimised across crates, which makes it smaller and a step a fifth quicker. Little more is inlined then.
linking=()
if [ "$1" = wasm ]; then
    linking=(-Clto=fat -Copt-level=z -Cllvm-args=-inline-instr-cost=15)
    # Even less is inlined on the way to a panic, and few branches are duplicated.
    linking+=(-Cllvm-args=-{inlinecold-threshold=5,inline-cold-callsite-threshold=5,jump-threading-threshold=1,rotation-max-header-size=2})
    # Each copy of more than 16 bytes is left to tools/bindgen/copies.rs, whose code compresses better.
    linking+=(-Cllvm-args=-max-store-memcpy=2)
fi

trap 'kill $(jobs -p) 2>/dev/null || true' EXIT
nice cargo build "${bindgen[@]}" &
cargo build --package splitbrain-extras --package splitbrain-script "${library[@]}"
cargo rustc --package splitbrain-engine "${library[@]}" -- ${linking[@]+"${linking[@]}"}
wait $!

# Creates NAME.js, NAME.d.ts and NAME_bg.wasm of each.
cargo run "${bindgen[@]}" -- "$bound" \
    "$built/splitbrain_engine.wasm=splitbrain" "$built/splitbrain_extras.wasm=labs" "$built/splitbrain_script.wasm=script"
node tools/finish-modules.mjs "$bound"
wc -c "$bound"/*.wasm

# tools/public-types.mjs makes the published types from these.
cp "$bound"/{splitbrain,labs,script}.d.ts web/pkg/internal/
# The engine is copied last: if it is there, make knows that the modules are complete.
cp "$bound"/*.js "$bound"/{labs,script}_bg.wasm web/pkg/
cp "$bound/splitbrain_bg.wasm" web/pkg/
