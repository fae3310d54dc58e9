#!/usr/bin/env bash
# Compares the public items of the crate with those of a commit: tools/semver.sh 37cb9c0
set -euo pipefail
cd "$(dirname "$0")/.."
. tools/versions.sh
tools/setup.sh semver-checks
git cat-file -e "$1^{commit}" || { echo "This clone lacks commit $1, so nothing was compared: run git fetch --unshallow." >&2; exit 1; }
PATH=$SEMVER_CHECKS_HOME/bin:$PATH exec cargo semver-checks --package splitbrain --baseline-rev "$1" --release-type minor
