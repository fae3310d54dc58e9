#!/usr/bin/env bash
# Runs wasm-pack with the arguments as they are given: tools/wasm-pack.sh test --headless --chrome web
#
# It installs wasm-pack, wasm-bindgen and the browser's driver if they are missing, and points to them, so that wasm-pack downloads nothing.
set -euo pipefail
unset CDPATH
cd "$(dirname "$0")/.."
. tools/versions.sh
tools/setup.sh rust wasm-target wasm-bindgen wasm-pack
PATH=$BINDGEN_HOME/debug:$WASM_PACK_HOME/bin:$PATH
if [ "${1:-}" = test ]; then
    tools/setup.sh browser
    . tools/webdriver.sh "$PWD/target/make/webdriver.json"
    set -- test --chromedriver "$CHROMEDRIVER" "${@:2}"
fi
exec wasm-pack "$@"
