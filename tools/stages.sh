#!/usr/bin/env bash
# usage: stages.sh [--resume] TARGET...
#
# Makes the targets one after another, since the race detector beside real processes starves their timeouts. It ends with
# each stage's result and the count of skipped tests by reason, which it keeps in var/stages with the logs. The log of a failure,
# which has the seeds of its random tests, also goes into var/stages/failed, where no later run replaces it.
# With --resume it goes on after a failure, and leaves out the stages that have passed on this very commit at this SIZE.
# With VIGIE_STRICT_SKIPS=1, a stage fails if a test skips for a reason that expected-skips.txt does not list.
set -uo pipefail
resume=false
if [ "$1" = --resume ]; then
  resume=true
  shift
fi
dir=$PWD/var/stages
mkdir -p "$dir"
commit=$(git rev-parse --short HEAD 2>/dev/null) || commit=unknown-dirty
if [ -n "$(git status --porcelain 2>/dev/null)" ]; then commit+=-dirty; fi

has_passed() {
  [[ $commit != *-dirty ]] && grep -qs " passed  $commit ${SIZE:-small} " "$dir/$1.result"
}

# Prints the unexpected reasons in the file $1. Tests may lack the test data only where there is none at all.
print_unexpected_skips() {
  local without_data=()
  [ -d "${VIGIE_TESTDATA:-../shared/data}" ] || without_data=(-e VIGIE_TESTDATA)
  grep -vE -f <(grep -v '^#' "$(dirname "$0")/expected-skips.txt") "${without_data[@]}" "$1" | sed 's/^/UNEXPECTED SKIP: /'
}

run_stage() {
  local began=$SECONDS result=passed
  echo "== Stage $1"
  rm -f "$dir/$1.result"
  : >"$dir/$1.skips"
  : >"$dir/$1.tsv"
  VIGIE_SKIPS=$dir/$1.skips VIGIE_RESULTS=$dir/$1.tsv \
    "${MAKE:-make}" --no-print-directory -j1 "$1" 2>&1 | tee "$dir/$1.log" || result=FAILED
  if [ -n "${VIGIE_STRICT_SKIPS:-}" ] && print_unexpected_skips "$dir/$1.skips"; then result=FAILED; fi
  printf '%-16s %s  %s %s %6d s\n' "$1" $result "$commit" "${SIZE:-small}" $((SECONDS - began)) >"$dir/$1.result"
  [ $result = passed ] && return
  install -D -m 0644 "$dir/$1.log" "$dir/failed/$1-$commit-$(date -u +%Y%m%dT%H%M%S).log"
  return 1
}

status=0
seen=()
for stage in "$@"; do
  seen+=("$dir/$stage")
  if $resume && has_passed "$stage"; then continue; fi
  if ! run_stage "$stage"; then
    status=1
    $resume || break
  fi
done

echo
cat "${seen[@]/%/.result}"
echo "Skipped tests: $(cat "${seen[@]/%/.skips}" | wc -l)"
sort "${seen[@]/%/.skips}" | uniq -c | sort -rn
exit $status
