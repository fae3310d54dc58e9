# The options of Cargo for WebAssembly. With equal options, the modules, their tests and the linter share what is compiled.
# This file is sourced from the repository's root, not run.

. tools/versions.sh
. tools/clang.sh
# Cargo would look for the job server of make, which only a recursive make is given.
unset MAKEFLAGS MFLAGS

# rustflags FLAGS: prints the setting that adds these flags. They replace those of .cargo/config.toml, and Cargo joins several such settings.
rustflags() { echo "target.wasm32-unknown-unknown.rustflags=[$1]"; }

# use_profile PROFILE: sets `wasm_options` to the options for that profile of Cargo.toml.
use_profile() {
    # Panic messages contain the paths of source files. The path of cargo's folder is replaced, because the bytes must not depend on the machine.
    local flags="'--cfg=splitbrain_unstable', '--remap-path-prefix=${CARGO_HOME:-$HOME/.cargo}=cargo'"
    if [ "$1" = wasm ]; then
        # These options of LLVM buy speed with bytes: more inlining, and copies of up to 256 bytes without `memory.copy`, which is a call in V8.
        flags+=", '-Cllvm-args=-inline-threshold=75', '-Cllvm-args=-max-store-memcpy=32'"
    fi
    wasm_options=(--locked --profile "$1" --config "$(rustflags "$flags")")
}
