#!/usr/bin/env bash
# Fuzzes one reader: tests/fuzz/run.sh TARGET [SECONDS], by default for ten minutes.
#
# The corpus grows in target/fuzz/corpus. An input that panics, or takes more than ten seconds, is saved in target/fuzz/failures.
# To run only that input, give its file in place of SECONDS.
set -euo pipefail
unset CDPATH
cd "$(dirname "$0")/../.."
target=${1:?name a target of tests/fuzz/Cargo.toml}
seconds_or_file=${2:-600}
out=target/fuzz

node tests/fuzz/seeds.mjs "$target" "$out/corpus/$target"
mkdir -p "$out/failures"

# LLVM's coverage counters work on stable Rust. A sanitizer would not, and the readers have no unsafe code.
flags="-Cpasses=sancov-module"
for option in level=4 inline-8bit-counters pc-table trace-compares; do
    flags+=" -Cllvm-args=-sanitizer-coverage-$option"
done
# With --target, Cargo keeps these flags away from build scripts, which are not linked with libFuzzer.
host=$(rustc --print host-tuple)
RUSTFLAGS=$flags "${CARGO:-cargo}" build --locked --quiet --manifest-path tests/fuzz/Cargo.toml --target "$host" --target-dir "$out"

fuzzer=("$out/$host/debug/$target" -timeout=10 -artifact_prefix="$out/failures/$target-")
if [ -f "$seconds_or_file" ]; then exec "${fuzzer[@]}" "$seconds_or_file"; fi
exec "${fuzzer[@]}" -max_total_time="$seconds_or_file" -max_len=4096 -verbosity=0 -print_funcs=0 -print_final_stats=1 "$out/corpus/$target"
