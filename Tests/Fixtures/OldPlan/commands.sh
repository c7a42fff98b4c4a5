#!/bin/sh
# Runs "rehearse apply" on this folder, and passes its arguments on. See README.md.
program=/opt/removed/rehearse
[ -x "$program" ] || program=$(command -v rehearse) || { echo 'error: rehearse is not in PATH' >&2; exit 1; }
# Without a terminal, running this script is the approval.
[ -t 0 ] || set -- --yes "$@"
exec "$program" apply "$(dirname "$0")" "$@"
