#!/usr/bin/env bash
# Runs files of browser tests. Under stages.sh it also records why tests were skipped.
set -uo pipefail
tap=$(mktemp)
trap 'rm -f "$tap"' EXIT
node --test --test-concurrency=3 --test-reporter=spec --test-reporter-destination=stdout \
  --test-reporter=tap --test-reporter-destination="$tap" "$@"
status=$?
sed -n 's/^ *ok .* # SKIP *//p' "$tap" >>"${VIGIE_SKIPS:-/dev/null}"
exit $status
