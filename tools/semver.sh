#!/usr/bin/env bash
# Compares the public items of the crate with those of a commit, without and with the unstable flag: tools/semver.sh 856c160b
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

# document WORKSPACE FLAGS...: describes the crate in $documented. The private items tell which structs users can write out in full.
# The empty variables override .cargo/config.toml, so the unstable flag is on only if it is among the FLAGS.
document() {
    rm -f "$documented"
    CARGO_ENCODED_RUSTFLAGS='' CARGO_ENCODED_RUSTDOCFLAGS='' RUSTC_BOOTSTRAP=1 \
        cargo rustdoc --quiet --locked --manifest-path "$1/Cargo.toml" --target-dir "$work" --package splitbrain --lib \
        -- -Z unstable-options --output-format json --document-private-items --document-hidden-items --cap-lints allow "${@:2}"
    [ $# = 1 ] || allow_growth
}

# With the unstable flag, any type may grow. cargo-semver-checks allows that for types that are marked as non-exhaustive.
allow_growth() {
    node -e '
        const fs = require("node:fs");
        const crate = JSON.parse(fs.readFileSync(process.argv[1], "utf8"));
        for (const { inner, attrs } of Object.values(crate.index))
            if ((inner.struct || inner.enum || inner.variant) && !attrs.includes("non_exhaustive")) attrs.push("non_exhaustive");
        fs.writeFileSync(process.argv[1], JSON.stringify(crate));
    ' "$documented"
}

# compare NAME FLAGS...
compare() {
    local baseline=$TOOLS/rustdoc-$RUST_VERSION-$commit-$1.json
    shift
    if [ ! -f "$baseline" ]; then
        git archive "$commit" | tar -xm -C "$sources"
        document "$sources" "$@"
        cp "$documented" "$baseline.$$" && mv "$baseline.$$" "$baseline"
    fi
    document . "$@"
    PATH=$SEMVER_CHECKS_HOME/bin:$PATH cargo semver-checks --baseline-rustdoc "$baseline" --current-rustdoc "$documented" --release-type minor
}

sources=$(mktemp -d)
trap 'rm -rf "$sources"' EXIT
compare stable
compare unstable --cfg splitbrain_unstable
