#!/usr/bin/env bash
# Usage: bench-demo.sh PROGRAM RELEASE
# Compares how long the two programs' demonstrations take to be ready. They take turns, so that both meet the same machine.
set -euo pipefail

time_demo() {
  "$1" demo --once --json 2>/dev/null | grep -oP '"took_ms": *\K[0-9]+'
}

ours=0
theirs=0
for round in 1 2 3; do
  now=$(time_demo "$1")
  before=$(time_demo "$2")
  echo "round $round: $now ms, and $before ms for the release"
  ours=$((ours + now))
  theirs=$((theirs + before))
done
echo "$((100 * ours / theirs)) % of the release's time"
