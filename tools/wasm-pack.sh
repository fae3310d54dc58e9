#!/usr/bin/env bash
# Runs wasm-pack with the installed wasm-bindgen, which also runs the tests, and with the browser's driver. It uses the core that
# tools/build-wasm.sh has compiled.
set -euo pipefail
cd "$(dirname "$0")/.."
. tools/wasm.sh
PATH=$WASM_BINDGEN_HOME/bin:$WASM_PACK_HOME/bin:$PATH
CHROMEDRIVER=$(tools/browser.sh --driver)
export PATH CHROMEDRIVER
exec wasm-pack --log-level warn "$@" "${wasm_options[@]}"
