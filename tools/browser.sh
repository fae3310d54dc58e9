#!/usr/bin/env bash
# Prints the path of an installed Chromium or Chrome, with --driver the path of its chromedriver, with --firefox that of
# Firefox, and with --webkit that of WebKitGTK's driver. The variables CHROME, CHROMEDRIVER, FIREFOX and WEBKIT have priority.
# --headless prefers the build of Chromium without windows, in which a visit takes half the CPU time.
set -euo pipefail

first() {
    local candidate path
    for candidate in "$@"; do
        [ -n "$candidate" ] || continue
        path=$(command -v "$candidate") && [ -x "$path" ] && echo "$path" && return
    done
    return 1
}

if [ "${1:-}" = --driver ]; then
    first "${CHROMEDRIVER:-}" chromedriver /usr/lib/chromium/chromedriver /usr/lib/chromium-browser/chromedriver && exit
    echo "  chromedriver is missing: install the package chromium-driver (Debian), chromium-chromedriver (Ubuntu, Alpine), chromedriver (brew)" >&2
elif [ "${1:-}" = --headless ]; then
    first "${CHROME:-}" chromium-headless-shell chrome-headless-shell || exec "$0"
    exit
elif [ "${1:-}" = --firefox ]; then
    first "${FIREFOX:-}" firefox-esr firefox "/Applications/Firefox.app/Contents/MacOS/firefox" && exit
    echo "  no Firefox found: install it, or set FIREFOX to its path" >&2
elif [ "${1:-}" = --webkit ]; then
    first "${WEBKIT:-}" WebKitWebDriver && exit
    echo "  no WebKitWebDriver found: install the package webkit2gtk-driver (Debian, Ubuntu), or set WEBKIT to its path" >&2
else
    first "${CHROME:-}" chromium chromium-browser google-chrome google-chrome-stable \
        "/Applications/Chromium.app/Contents/MacOS/Chromium" "/Applications/Google Chrome.app/Contents/MacOS/Google Chrome" && exit
    echo "  no Chromium or Chrome found: install one, or set CHROME to its path" >&2
fi
exit 1
