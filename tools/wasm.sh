# The options of Cargo for WebAssembly. With equal options, the modules, their tests and the linter share what is compiled.
# This file is sourced from the repository's root, not run.

. tools/versions.sh
. tools/clang.sh
# QuickJS parses a regular expression by recursion. clang 22 inlines so much into these functions that a deeply nested one takes
# three quarters of a browser's stack before it reaches the interpreter's own limit.
CFLAGS_wasm32_unknown_unknown=$(printf -- '-mllvm -force-attribute=re_parse_%s:optsize ' term alternative disjunction)
export CFLAGS_wasm32_unknown_unknown
# A user's CFLAGS, such as -march=native, are meant for this machine. Cargo's build scripts would add them to ours.
unset CFLAGS TARGET_CFLAGS
# Cargo would look for the job server of make, which only a recursive make is given.
unset MAKEFLAGS MFLAGS

# use_profile PROFILE: sets `wasm_options` to the options for that profile of Cargo.toml.
use_profile() {
    # Panic messages contain the paths of source files. The path of cargo's folder is replaced, because the bytes must not depend on the machine.
    local flags="'--remap-path-prefix=${CARGO_HOME:-$HOME/.cargo}=cargo'"
    if [ "$1" = wasm ]; then
        # LLVM inlines more, which buys speed with bytes.
        flags+=", '-Cllvm-args=-inline-threshold=75'"
        # The engine is optimised again when it is linked.
        flags+=", '-Cembed-bitcode=yes'"
    fi
    # Cargo adds these flags to those of .cargo/config.toml.
    wasm_options=(--locked --profile "$1" --config "target.wasm32-unknown-unknown.rustflags=[$flags]")
}
