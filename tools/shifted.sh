#!/bin/sh
# Builds, for tests, a vigie whose wall clock is off by the seconds behind the @ in the name that it is called by, as in
# vigie@-3600. The shift is patched into Go's package time, so the product has no such switch. Usage: shifted.sh OUTPUT
set -eu
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
original=$(go env GOROOT)/src/time/time.go
sed '/^func Now() Time {$/{n;s/$/; sec += Shift/}' "$original" >"$work/time.go"
grep -q 'runtimeNow(); sec += Shift' "$work/time.go"
echo 'var Shift int64' >>"$work/time.go"
cat >"$work/shift.go" <<'END'
package main

import ("os"; "strconv"; "strings"; "time")

func init() { time.Shift, _ = strconv.ParseInt(os.Args[0][strings.LastIndex(os.Args[0], "@")+1:], 10, 64) }
END
printf '{"Replace":{"%s":"%s","%s":"%s"}}' "$original" "$work/time.go" "$PWD/cmd/vigie/shift.go" "$work/shift.go" >"$work/overlay.json"
CGO_ENABLED=0 go build -trimpath -tags nodlib -overlay "$work/overlay.json" -o "$1" ./cmd/vigie
