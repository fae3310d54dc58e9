#!/usr/bin/env bash
# Runs a command with the path of a browser in CHROME: tools/in-chrome.sh [--headless] [NAME=VALUE...] COMMAND...
#
# Without a browser it ends as tools/browser.sh does, and runs nothing.
set -euo pipefail
option=
if [ "$1" = --headless ]; then
    option=$1
    shift
fi
browser=$("$(dirname "$0")/browser.sh" "$option")
exec env CHROME="$browser" "$@"
