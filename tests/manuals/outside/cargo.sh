#!/usr/bin/env bash
# Runs cargo in a user's crate outside the workspace: tests/manuals/outside/cargo.sh run --bin check-history
#
# That crate depends on the unpacked package of splitbrain. Its binaries are the example check-history, and the files in the folder $PROGRAMS.
# It is in target/outside, and splitbrain is compiled again only if a file of the package has changed.
set -euo pipefail
unset CDPATH
cd "$(dirname "$0")/../../.."
root=$PWD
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

cp "$root/tests/manuals/outside/Cargo.toml" "$root/Cargo.lock" .
ln -sf "$root/tests/manuals/outside/engine.rs" .
ln -s ../../splitbrain/examples/check-history.rs src/bin/
if [ -n "${PROGRAMS:-}" ]; then cp "$PROGRAMS"/*.rs src/bin/; fi

# An empty CARGO_ENCODED_RUSTFLAGS overrides RUSTFLAGS and the repository's .cargo/config.toml.
CARGO_ENCODED_RUSTFLAGS='' CARGO_ENCODED_RUSTDOCFLAGS='' CARGO_TARGET_DIR=$outside STORED=$root/tests/stored cargo "$@"
