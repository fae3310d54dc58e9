# Sets `wasm_options`, the options of Cargo for everything that is compiled to WebAssembly, apart from the profile. With equal options, the
# modules, their tests and the linter share what is compiled. This file is sourced from the repository's root, not run.

. tools/versions.sh
. tools/clang.sh
# Cargo would look for the job server of make, which only a recursive make is given.
unset MAKEFLAGS MFLAGS

# Panic messages contain the paths of source files. The path of cargo's folder is replaced, because the bytes must not depend
# on the machine. The two options of LLVM buy speed with bytes: more inlining, and copies of up to 256 bytes without
# `memory.copy`, which is a call in V8. These flags replace those of .cargo/config.toml, so its switch is repeated.
flags="'--cfg=splitbrain_unstable', '--remap-path-prefix=${CARGO_HOME:-$HOME/.cargo}=cargo'"
flags+=", '-Cllvm-args=-inline-threshold=75', '-Cllvm-args=-max-store-memcpy=32'"
wasm_options=(--locked --config "target.wasm32-unknown-unknown.rustflags=[$flags]")
