#!/usr/bin/env bash
# Runs 'go test' with the given arguments. Under stages.sh it also records why tests were skipped.
set -euo pipefail
go=${GO:-go}
if [ -z "${VIGIE_SKIPS:-}" ]; then exec "$go" test "$@"; fi
"$go" test -json "$@" | "$go" run vigie/cmd/internal/testlog
