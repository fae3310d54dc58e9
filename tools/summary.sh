#!/usr/bin/env bash
# Prints the result of `make check`, `make test` or `make proofs` from the files that its stages wrote: one line for each
# stage, the failures, and the totals.
set -euo pipefail
out=target/make
all_passed=0 all_failed=0 failed_stages=
echo
for name in "$@"; do
    if [ -e "$out/$name.ok" ]; then
        read -r passed failed seconds cpu <"$out/$name.result"
        if [ "$out/$name.ok" -nt "$out/started" ]; then note="$seconds s, $cpu s of CPU"; else note="unchanged since it passed"; fi
    elif [ "$out/$name.result" -nt "$out/started" ]; then
        read -r passed failed seconds cpu <"$out/$name.result"
        note="FAILED, see $out/$name.log"
        failed_stages+=" $name"
    else
        # A file that the stage needs could not be built.
        passed=0 failed=1 note="NOT RUN"
    fi
    printf '  %-16s %5d passed %4d failed   %s\n' "$name" "$passed" "$failed" "$note"
    all_passed=$((all_passed + passed)) all_failed=$((all_failed + failed))
done

# A CI service may keep only the end of the output, so the failures are repeated here. Each begins with a line on which Vitest,
# node:test, cargo or `go test` names the test.
for name in $failed_stages; do
    printf '\n▸ %s\n' "$name"
    sed $'s/\x1b\\[[0-9;]*m//g' "$out/$name.log" | awk '
        /^ FAIL |^✖ |^---- .* ----$|^--- FAIL: / { left = 9 }
        left > 0 && NF > 0 { left--; if (!seen[$0]++ && shown++ < 24) print "  " substr($0, 1, 200) }'
done
printf '\n%d passed, %d failed\n' "$all_passed" "$all_failed"
