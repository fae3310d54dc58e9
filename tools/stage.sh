#!/usr/bin/env bash
# Runs one stage of a build or a test run: tools/stage.sh KIND NAME SENTENCE COMMAND...
#
# KIND is `tests` for a test runner, which must report at least one test; `tool` for a program whose exit code is the one result, such
# as a linter; or `build` for a step that makes files, and shows Cargo's progress.
#
# Stages run side by side, so the output is printed only after a failure. A stage leaves these files in target/make:
#
#   NAME.log      the output
#   NAME.result   `kind passed failed seconds cpu-seconds`
#   NAME.counts   a line for each browser visit and each start of the command: see tests/support/count.mjs
#   NAME.ok       only if it passed. It has the time of the start, so a source file that was saved meanwhile makes it out of date.
#
# If the command exits with EX_UNAVAILABLE, the stage lacks a program, such as a browser. It then has no result, and its log has the remedy.
set -uo pipefail
kind=$1 name=$2 sentence=$3
shift 3
mark=target/make/$name
timer=target/make/cpu-time
EX_UNAVAILABLE=69

# On a terminal, each line replaces the line of progress.
if [ -t 1 ]; then erase=$'\r\033[K'; else erase=; fi
say() { printf '%s%s\n' "$erase" "$*"; }

# Another stage may compile it at the same time, so it is moved to its place when complete.
build_timer() {
    local source
    source=$(dirname "$0")/cpu-time.c
    [ "$timer" -nt "$source" ] && return
    # CC may have several words, such as `ccache cc`.
    ${CC:-cc} -o "$timer.$$" "$source" && mv "$timer.$$" "$timer"
}

# Shows Cargo's latest progress bar: every second on a terminal, and once a minute in a file.
show_progress() {
    local bar
    while sleep 1 >/dev/null 2>&1; do
        bar=$(tr '\r' '\n' <"$mark.log" | sed -n 's/^ *Building \[.*\] \([0-9].*[^ ]\) *$/\1/p' | tail -n 1)
        [ -n "$bar" ] || continue
        if [ -t 1 ]; then
            printf '%s  %.70s' "$erase" "$name, $SECONDS s, $bar"
        elif [ $((SECONDS / 60)) -gt "${minutes:-0}" ]; then
            minutes=$((SECONDS / 60))
            say "  $name, $SECONDS s, $bar"
        fi
    done
}

# Prints `passed failed files-without-tests`, from the counts of cargo and wasm-bindgen, Vitest, node:test and `go test -v`.
# node:test reports a file without tests as one test that passed.
count_tests() {
    sed $'s/\x1b\\[[0-9;]*m//g' "$mark.log" | awk '
        /^test result:/ { passed += $4; failed += $6 }
        /^ *Tests  / { for (i = 2; i <= NF; i++) { if ($i ~ /^passed/) passed += $(i - 1); if ($i ~ /^failed/) failed += $(i - 1) } }
        /^(#|ℹ) pass [0-9]+$/ { passed += $3 }
        /^(#|ℹ) fail [0-9]+$/ { failed += $3 }
        /^✔ .*\.test\.mjs \([0-9.]+ms\)$/ { empty += 1 }
        /^--- PASS: / { passed += 1 }
        /^--- FAIL: / { failed += 1 }
        END { print passed - empty, failed + 0, empty + 0 }'
}

mkdir -p target/make
build_timer || exit
rm -f "$mark.ok"
touch "$mark.began"
: >"$mark.log"
: >"$mark.counts"
export SPLITBRAIN_COUNTS=$PWD/$mark.counts
# Cargo would look for the job server of make, which only a recursive make is given.
unset MAKEFLAGS MFLAGS

# Vitest kills its workers, and tests kill servers, so not every process can remove its own temporary files.
TMPDIR=${TMPDIR:-/tmp}
TMPDIR=$(mktemp -d "${TMPDIR%/}/stage.XXXXXX") || exit
export TMPDIR
trap 'kill $(jobs -p) 2>/dev/null; rm -rf "$TMPDIR"' EXIT

say "▸ $name: $sentence"
if [ "$kind" = build ]; then
    export CARGO_TERM_PROGRESS_WHEN=always CARGO_TERM_PROGRESS_WIDTH=140
    show_progress &
fi
"$timer" "$mark.cpu" "$@" </dev/null >"$mark.log" 2>&1
status=$?

if [ "$status" -eq "$EX_UNAVAILABLE" ] && [ "$kind" != build ]; then
    rm -f "$mark".{began,cpu,result}
    say "✖ $name could not run"
    exit "$status"
fi

case $kind in
    tests) read -r passed failed empty < <(count_tests) ;;
    tool) passed=$((status == 0)) failed=0 ;;
    build) passed=0 failed=0 ;;
esac
if [ "$kind" = tests ] && [ "$status" -eq 0 ] && { [ "$passed" -eq 0 ] || [ "$empty" -gt 0 ]; }; then
    echo "The stage $name fails because it, or one of its files, ran no test." >>"$mark.log"
    status=1
fi
if [ "$status" -ne 0 ] && [ "$failed" -eq 0 ]; then failed=1; fi
echo "$kind $passed $failed $SECONDS $(cat "$mark.cpu")" >"$mark.result"
rm -f "$mark.cpu"

if [ "$status" -eq 0 ]; then
    mv "$mark.began" "$mark.ok"
    printf '%s' "$erase"
else
    rm -f "$mark.began"
    tr '\r' '\n' <"$mark.log" | grep -av '^ *Building \['
    say "✖ $name failed"
fi
exit "$status"
