#!/usr/bin/env bash
# Compares the public items of the crate with those of a commit: tools/semver.sh 286b7fbf
#
# cargo-semver-checks could document both versions itself, but it would compile their dependencies twice, and document the commit at
# every run. Here they share their dependencies, and the commit is documented once for each version of Rust.
set -euo pipefail
cd "$(dirname "$0")/.."
. tools/versions.sh
tools/setup.sh semver-checks
commit=$(git rev-parse --quiet --verify "$1^{commit}") ||
    { echo "This clone lacks commit $1, so nothing was compared: run git fetch --unshallow." >&2; exit 1; }

# A folder of its own, because RUSTC_BOOTSTRAP makes cargo rebuild whatever it finds.
work=${CARGO_TARGET_DIR:-target}/semver
documented=$work/doc/splitbrain.json
baseline=$TOOLS/rustdoc-$RUST_VERSION-$commit.json

# document WORKSPACE: describes the crate in $documented. The private items tell which structs users can write out in full.
# The empty flags override .cargo/config.toml: users build without splitbrain_unstable.
document() {
    rm -f "$documented"
    CARGO_ENCODED_RUSTFLAGS='' CARGO_ENCODED_RUSTDOCFLAGS='' RUSTC_BOOTSTRAP=1 \
        cargo rustdoc --quiet --locked --manifest-path "$1/Cargo.toml" --target-dir "$work" --package splitbrain --lib \
        -- -Z unstable-options --output-format json --document-private-items --document-hidden-items --cap-lints allow
}

if [ ! -f "$baseline" ]; then
    sources=$(mktemp -d)
    trap 'rm -rf "$sources"' EXIT
    git archive "$commit" | tar -xm -C "$sources"
    document "$sources"
    cp "$documented" "$baseline.$$" && mv "$baseline.$$" "$baseline"
fi
document .
PATH=$SEMVER_CHECKS_HOME/bin:$PATH cargo semver-checks --baseline-rustdoc "$baseline" --current-rustdoc "$documented" --release-type minor
