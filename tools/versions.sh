# The versions of all programs that the build uses and that are not in the lock files. This file is sourced from the
# repository's root, not run.

RUST_VERSION=$(sed -n 's/^channel = "\(.*\)"/\1/p' rust-toolchain.toml)
# The library and the command-line tool must have exactly the same version.
WASM_BINDGEN_VERSION=$(sed -n '/^name = "wasm-bindgen"$/{n;s/^version = "\(.*\)"/\1/p;}' Cargo.lock)
WASM_PACK_VERSION=0.15.1
# Any clang from CLANG_OLDEST on works. If there is none, the clang 22 in Zig's compiler is installed.
ZIG_VERSION=0.17.1
CLANG_OLDEST=15
CLANG_VERSIONS=$(seq 30 -1 "$CLANG_OLDEST")
# If no browser with a matching driver is installed, this Chrome for Testing is downloaded. Our Playwright is made for it.
CHROME_VERSION=159.0.8154.6
# Go builds the Raft that the tests run as a user's own. If there is none from GO_OLDEST on, GO_VERSION is installed.
GO_OLDEST=1.21
GO_VERSION=1.27.3
# One of each minor version, for tests/go/versions.proof.mjs.
GO_VERSIONS="1.21.13 1.22.10 1.23.9 1.24.11 1.25.5 1.26.6 $GO_VERSION"

TOOLS=${XDG_CACHE_HOME:-${HOME%/}/.cache}
TOOLS=${TOOLS%/}/splitbrain
BINDGEN_HOME=$TOOLS/bindgen-$WASM_BINDGEN_VERSION
WASM_PACK_HOME=$TOOLS/wasm-pack-$WASM_PACK_VERSION
GO_HOME=$TOOLS/go-$GO_VERSION
ZIG_HOME=$TOOLS/zig-$ZIG_VERSION
CHROME_HOME=$TOOLS/chrome-$CHROME_VERSION
