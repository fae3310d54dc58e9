#!/usr/bin/env bash
# Runs tests/wasm in headless Chrome: tools/test-binding.sh PROFILE
#
# With the profile and the options of the modules, it does not compile the core again. The proof `wasm-pack` runs the same tests through wasm-pack.
set -euo pipefail
unset CDPATH
cd "$(dirname "$0")/.."
. tools/wasm.sh
use_profile "$1"

tools/setup.sh wasm-bindgen
PATH=$BINDGEN_HOME/debug:$PATH
. tools/webdriver.sh "$PWD/target/make/webdriver.json"
export CARGO_TARGET_WASM32_UNKNOWN_UNKNOWN_RUNNER=wasm-bindgen-test-runner
exec cargo test --package splitbrain-web --test browser --target wasm32-unknown-unknown "${wasm_options[@]}"
