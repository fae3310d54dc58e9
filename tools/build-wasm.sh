#!/usr/bin/env bash
# Builds the WebAssembly modules into web/pkg, each with its JavaScript and its TypeScript types: tools/build-wasm.sh PROFILE
#
#   splitbrain   the engine, which the page loads first
#   player       the engine with the stories, which an embedded cluster loads in its place
#   labs         the extras, under their published name
#   script       the interpreter of user programs
#
# The profile `wasm` builds what is published. The profile `quick` compiles the core only once, and uses the player as the engine.
set -euo pipefail
cd "$(dirname "$0")/.."
. tools/wasm.sh
profile=$1
target=${CARGO_TARGET_DIR:-target}
built=wasm32-unknown-unknown/$profile
bound=target/make/pkg
rm -rf "$bound" && mkdir -p "$bound" web/pkg
library=(--lib --target wasm32-unknown-unknown)
bindgen=(--locked --quiet --manifest-path tools/bindgen/Cargo.toml --target-dir "$BINDGEN_HOME")

# The builds run side by side, so each has a folder of its own. Each Cargo is a job of this shell, so that the trap reaches it.
trap 'kill $(jobs -p) 2>/dev/null || true' EXIT
nice cargo build "${bindgen[@]}" &
if [ "$profile" = quick ]; then
    player=$target/$built/splitbrain_player.wasm
    engine=$player
else
    engine=$target/first/$built/splitbrain_web.wasm
    player=$target/player/wasm32-unknown-unknown/player/splitbrain_player.wasm
    # These two are built without the core's optional features, and optimised across crates, which makes them smaller and a step a tenth
    # quicker. SIMD copies 16 bytes at a time, which keeps the first load within its limit.
    alone=(cargo rustc --crate-type cdylib "${library[@]}" --config "$(rustflags "'-Ctarget-feature=+simd128'")")
    use_profile wasm
    # The options after `--` do not reach the core's own compilation. So a step keeps its speed, while the binding is optimised for size,
    # and little more is inlined across crates.
    "${alone[@]}" --package splitbrain-web --target-dir "$target/first" "${wasm_options[@]}" \
        --config "$(rustflags "'-Cembed-bitcode=yes'")" -- -Clto=fat -Copt-level=z -Cllvm-args=-inline-instr-cost=15 &
    use_profile player
    "${alone[@]}" --package splitbrain-player --target-dir "$target/player" "${wasm_options[@]}" &
fi
others=$(jobs -p)
use_profile "$profile"
cargo build --package splitbrain-player --package splitbrain-extras --package splitbrain-script "${library[@]}" "${wasm_options[@]}" &
for job in $! $others; do wait "$job"; done

# Creates NAME.js, NAME.d.ts and NAME_bg.wasm of each.
cargo run "${bindgen[@]}" -- "$bound" \
    "$engine=splitbrain" "$player=player" \
    "$target/$built/splitbrain_extras.wasm=labs" "$target/$built/splitbrain_script.wasm=script"
node tools/finish-modules.mjs "$bound"
wc -c "$bound"/*.wasm

# The engine is copied last: if it is there, make knows that the modules are complete.
cp "$bound"/{player,labs,script}* "$bound"/splitbrain{.js,.node.js,.d.ts,_bg.wasm.d.ts} web/pkg/
cp "$bound/splitbrain_bg.wasm" web/pkg/
