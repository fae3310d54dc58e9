# Tells wasm-bindgen's test runner which chromedriver and which browser to use. This file is sourced from the repository's root,
# after tools/versions.sh. Its argument is a file that it may write.

CHROMEDRIVER=$(tools/browser.sh --driver)
export CHROMEDRIVER
browser=$(tools/browser.sh)

# The test runner would send its requests for chromedriver to the user's proxy.
no_proxy=127.0.0.1,localhost,${no_proxy:-${NO_PROXY:-}}
export no_proxy=${no_proxy%,} NO_PROXY=${no_proxy%,}

# chromedriver finds only an installed browser by itself. The path of another one goes into a copy of our options.
# Without the pipe, chromedriver would look for the browser's port in a file in /tmp, which a snap does not share.
if [ -n "${CHROME:-}" ] || [[ $browser == "$CHROME_HOME"/* ]]; then
    export WASM_BINDGEN_TEST_WEBDRIVER_JSON=$1
    mkdir -p "$(dirname "$1")"
    node -p '
        const options = require("./web/webdriver.json");
        options["goog:chromeOptions"].binary = process.argv[1];
        options["goog:chromeOptions"].args.push("--remote-debugging-pipe");
        JSON.stringify(options)
    ' "$browser" >"$1"
fi
