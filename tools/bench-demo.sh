#!/usr/bin/env bash
# Usage: bench-demo.sh PROGRAM
# Prints how long the program's demonstration takes to be ready, three times.
set -euo pipefail

for round in 1 2 3; do
  took=$("$1" demo --once --json 2>/dev/null | grep -oP '"took_ms": *\K[0-9]+')
  echo "round $round: $took ms"
done
