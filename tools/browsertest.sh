#!/usr/bin/env bash
# Runs those of the given files of browser tests that VIGIE_TEST_SIZE admits. A file states its size in a line "// size: medium" or
# "// size: large". Files without that line are the main journeys, and drive the shipped program; the others drive the tests' build.
# Under stages.sh it also records why tests were skipped.
set -uo pipefail
skips=${VIGIE_SKIPS:-/dev/null}
tap=$(mktemp)
trap 'rm -f "$tap"' EXIT
status=0

run_files() {
  [ $# -gt 0 ] || return 0
  node --test --test-concurrency=3 --test-reporter=spec --test-reporter-destination=stdout \
    --test-reporter=tap --test-reporter-destination="$tap" "$@" || status=1
  sed -n 's/^ *ok .* # SKIP *//p' "$tap" >>"$skips"
}

small=()
larger=()
for file in "$@"; do
  size=$(sed -n 's|^// size: ||p' "$file")
  case "$size/${VIGIE_TEST_SIZE:-medium}" in
    /*) small+=("$file") ;;
    medium/medium | medium/large | large/large) larger+=("$file") ;;
    medium/* | large/*) echo "$size test: make test SIZE=$size runs it" >>"$skips" ;;
    *)
      echo "$file has the size '$size': write medium or large" >&2
      exit 2
      ;;
  esac
done
run_files "${small[@]}"
VIGIE_TEST_BINARY=$PWD/bin/vigie-test run_files "${larger[@]}"
exit $status
