#!/usr/bin/env bash
# Prints the path of a Chromium or Chrome, with --driver the path of its chromedriver, with --firefox that of
# Firefox, and with --webkit that of WebKitGTK's driver. The variables CHROME, CHROMEDRIVER, FIREFOX and WEBKIT override the search.
# --headless prefers the build of Chromium without windows, in which a visit takes half the CPU time.
#
# If there is none, it prints the remedy, and exits with the code by which tools/stage.sh knows that a stage could not run.
set -euo pipefail
unset CDPATH
cd "$(dirname "$0")/.."
. tools/versions.sh

CHROME_FOR_TESTING="Chrome for Testing (https://googlechromelabs.github.io/chrome-for-testing/)"
EX_UNAVAILABLE=69

fail() {
    printf '  %s\n' "$@" >&2
    exit "$EX_UNAVAILABLE"
}

# first VARIABLE NAME...: prints the path of the first program that runs, or of the one that VARIABLE names.
# A program must be run, because Ubuntu without snaps has stubs that only print an error.
# A snap is taken only if VARIABLE names it. It has a /tmp of its own, so it cannot open the files that tests write there.
first() {
    local variable=$1 name path version
    shift
    if [ -n "${!variable:-}" ]; then set -- "${!variable}"; fi
    for name in "$@"; do
        path=$(command -v "$name") && version=$("$path" --version 2>/dev/null </dev/null) || continue
        [[ $version != *" snap" || -n ${!variable:-} ]] || continue
        echo "$path"
        return
    done
    [ -z "${!variable:-}" ] || fail "$variable names ${!variable}, which does not run. Correct the variable, or unset it."
    return 1
}

# What tools/setup.sh has downloaded comes first, because an installed browser then had no matching driver.
chrome() {
    local downloaded
    for downloaded in "$CHROME_HOME"/chrome/*/*/{chrome,*.app/Contents/MacOS/*}; do
        [ ! -e "$downloaded" ] || break
    done
    first CHROME "$downloaded" chromium chromium-browser google-chrome google-chrome-stable \
        "/Applications/Chromium.app/Contents/MacOS/Chromium" "/Applications/Google Chrome.app/Contents/MacOS/Google Chrome" && return

    local remedy="Install Debian's packages chromium and chromium-driver, or Chrome (https://www.google.com/chrome/). A snap does not count."
    if [ -e "$downloaded" ]; then
        fail "No Chromium or Chrome runs here. The downloaded one may lack a library of the system. It says:" \
            "    $("$downloaded" --version 2>&1 </dev/null | sed -n 1p)" "$remedy"
    fi
    fail "No Chromium or Chrome runs here." "$remedy" "Or download $CHROME_FOR_TESTING, and set CHROME to its path."
}

major_version() { "$1" --version 2>/dev/null | sed -n '1s/^[^0-9]*\([0-9]*\)\..*/\1/p'; }

# Chrome updates itself, and a driver refuses any other major version than its own.
driver() {
    local browser wanted path found drivers=(chromedriver)
    browser=$(chrome) || exit
    wanted=$(major_version "$browser")
    if [[ $browser == "$CHROME_HOME"/* ]]; then drivers=("$CHROME_HOME"/chromedriver/*/*/chromedriver); fi
    local remedy="Get chromedriver ${wanted:+$wanted }from $CHROME_FOR_TESTING, and set CHROMEDRIVER to its path."

    path=$(first CHROMEDRIVER "${drivers[@]}") ||
        fail "No chromedriver runs here. For Debian's Chromium, it is the package chromium-driver." "$remedy"
    found=$(major_version "$path")
    [ "$found" = "${wanted:-$found}" ] || fail "$path has version $found, but $browser needs a chromedriver of version $wanted." "$remedy"
    echo "$path"
}

case ${1:-} in
    --driver) driver ;;
    --headless) first CHROME chromium-headless-shell chrome-headless-shell || chrome ;;
    --firefox)
        first FIREFOX firefox-esr firefox "/Applications/Firefox.app/Contents/MacOS/firefox" ||
            fail "No Firefox runs here. Install it, or set FIREFOX to its path."
        ;;
    --webkit)
        command -v "${WEBKIT:-WebKitWebDriver}" ||
            fail "WebKitWebDriver is missing. Install the package webkit2gtk-driver (Debian, Ubuntu), or set WEBKIT to its path."
        ;;
    *) chrome ;;
esac
