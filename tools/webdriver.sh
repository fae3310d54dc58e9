# Tells wasm-bindgen's test runner which chromedriver and which browser to use. This file is sourced from the repository's root, not run.

CHROMEDRIVER=$(tools/browser.sh --driver)
export CHROMEDRIVER

# chromedriver finds an installed browser by itself, but it does not know CHROME. So that goes into a copy of our options.
if [ -n "${CHROME:-}" ]; then
    export WASM_BINDGEN_TEST_WEBDRIVER_JSON=$PWD/target/make/webdriver.json
    mkdir -p target/make
    node -p '
        const options = require("./web/webdriver.json");
        options["goog:chromeOptions"].binary = process.argv[1];
        JSON.stringify(options)
    ' "$(tools/browser.sh)" >"$WASM_BINDGEN_TEST_WEBDRIVER_JSON"
fi
