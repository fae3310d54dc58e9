#!/usr/bin/env bash
# Runs cargo in a user's crate outside the workspace: tests/stored/outside/cargo.sh test --test promises
#
# That crate depends on the unpacked package of splitbrain, and has the Rust programs of all releases as its binaries, named COMMIT-FILE.
# It is in target/outside, and is compiled again only if a file of the package has changed.
set -euo pipefail
cd "$(dirname "$0")/../../.."
root=$PWD
released=$root/tests/stored
mkdir -p "${CARGO_TARGET_DIR:-target}/outside"
outside=$(cd "${CARGO_TARGET_DIR:-target}/outside" && pwd)

rm -rf "$outside"/{package,unpacked,src}
cargo package --quiet --package splitbrain --locked --allow-dirty --no-verify --target-dir "$outside"
cd "$outside"
mkdir -p unpacked src/bin
# Cargo notices a change only by the time of a file, and all files of a package have the same old time. So -m gives them a new one.
tar -xzmf package/splitbrain-*.crate -C unpacked --strip-components 1
rm -f unpacked/.cargo_vcs_info.json
diff -rq unpacked splitbrain >/dev/null 2>&1 || { rm -rf splitbrain && mv unpacked splitbrain; }

cp "$released/outside/Cargo.toml" "$root/Cargo.lock" .
ln -sfn "$root/core/mit" course
ln -sf "$released/outside/promises.rs" "$root/tests/engine/simulation.rs" .
ln -s ../../splitbrain/examples/check-history.rs src/bin/
for program in "$released"/*/programs/*.rs; do
    ln -s "$program" "src/bin/$(basename "${program%/programs/*}")-$(basename "$program")"
done

# An empty CARGO_ENCODED_RUSTFLAGS overrides RUSTFLAGS and the repository's .cargo/config.toml, which turns on splitbrain_unstable.
CARGO_ENCODED_RUSTFLAGS='' CARGO_ENCODED_RUSTDOCFLAGS='' CARGO_TARGET_DIR=$outside RELEASED=$released cargo "$@" ||
    { echo 'If the error is in a program or a run of a release, a promise is broken: see tests/stored/README.md.' >&2; exit 1; }
