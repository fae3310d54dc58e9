#!/usr/bin/env bash
# Runs one stage of `make test` or `make proofs`: tools/stage.sh KIND NAME SENTENCE COMMAND...
#
# KIND is `tests` for a test runner, which must report at least one test, or `tool` for a program whose exit code is the
# one result, such as a linter.
#
# Writes the output to target/make/NAME.log, and prints it only if the stage fails, because stages run side by side. Writes
# `passed failed seconds cpu-seconds` to NAME.result, and, if the stage passed, an empty file NAME.ok. That file has the time
# of the start, so a source file that was saved while the stage ran makes it out of date.
set -uo pipefail
kind=$1 name=$2 sentence=$3
shift 3
mark=target/make/$name
mkdir -p target/make
rm -f "$mark.ok"
touch "$mark.began"

printf '▸ %s: %s\n' "$name" "$sentence"
# Cargo would look for the job server of make, which only a recursive make is given.
unset MAKEFLAGS MFLAGS
TIMEFORMAT='%0R %0U %0S'
times=$({ time "$@" </dev/null >"$mark.log" 2>&1; } 2>&1)
status=$?
read -r seconds user system <<<"${times##*$'\n'}"

# Adds up the counts of cargo and wasm-bindgen, Vitest, node:test and `go test -v`. node:test reports a file without tests
# as one test that passed.
read -r passed failed empty < <(sed $'s/\x1b\\[[0-9;]*m//g' "$mark.log" | awk '
    /^test result:/ { passed += $4; failed += $6 }
    /^ *Tests  / { for (i = 2; i <= NF; i++) { if ($i ~ /^passed/) passed += $(i - 1); if ($i ~ /^failed/) failed += $(i - 1) } }
    /^(#|ℹ) pass [0-9]+$/ { passed += $3 }
    /^(#|ℹ) fail [0-9]+$/ { failed += $3 }
    /^✔ .*\.test\.mjs \([0-9.]+ms\)$/ { empty += 1 }
    /^--- PASS: / { passed += 1 }
    /^--- FAIL: / { failed += 1 }
    END { print passed - empty, failed + 0, empty + 0 }')

if [ "$kind" = tool ]; then
    passed=$((status == 0)) failed=0
elif [ "$status" -eq 0 ] && { [ "$passed" -eq 0 ] || [ "$empty" -gt 0 ]; }; then
    echo "The stage $name fails because it, or one of its files, ran no test." >>"$mark.log"
    status=1
fi
if [ "$status" -ne 0 ] && [ "$failed" -eq 0 ]; then failed=1; fi
echo "$passed $failed $seconds $((user + system))" >"$mark.result"

if [ "$status" -eq 0 ]; then
    mv "$mark.began" "$mark.ok"
else
    rm -f "$mark.began"
    cat "$mark.log"
    printf '✖ %s failed\n' "$name"
fi
exit "$status"
