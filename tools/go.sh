#!/usr/bin/env bash
# Prints the path of a Go that can build for the browser: the one on the PATH if it is new enough, otherwise the one that
# `tools/setup.sh go` has installed.
set -euo pipefail
unset CDPATH
cd "$(dirname "$0")/.."
. tools/versions.sh

# Go 1.21 is the first that can import functions from JavaScript (go:wasmimport).
new_enough() {
    local version
    version=$(GOTOOLCHAIN=local "$1" env GOVERSION 2>/dev/null) || return
    [ "$(printf 'go%s\n%s\n' "$GO_OLDEST" "$version" | sort -V | head -n 1)" = "go$GO_OLDEST" ]
}

for go in "$(command -v go || true)" "$GO_HOME/bin/go"; do
    if [ -x "$go" ] && new_enough "$go"; then
        echo "$go"
        exit
    fi
done
echo "  no Go $GO_OLDEST or newer found: run tools/setup.sh go, or install it from https://go.dev/dl" >&2
exit 1
