#!/usr/bin/env bash
# Prints the licences and notices of Go, of every module that the program links, and of the packages in the console.
# It fails if a module has none.
set -euo pipefail
go=${GO:-go}

# Prints the licence files in the folder $2, under the title $1.
print_licences() {
  local files file
  files=$(find "$2/" -type f -regextype egrep -iregex '.*/((un)?licen[cs]e|copying|notice|patents)[^/]*' \
    ! -name '*.go' ! -path '*/testdata/*' -printf '%P\n' | LC_ALL=C sort)
  if [ -z "$files" ]; then
    echo "notices.sh: $1 has no licence file in $2" >&2
    exit 1
  fi
  while read -r file; do
    printf '\n==== %s: %s\n\n' "$1" "$file"
    cat "$2/$file"
  done <<<"$files"
}

echo "Vigie contains the following works of others."
# Some distributions move Go's licence out of its root. The libraries that Go vendors have the same text.
print_licences "$($go env GOVERSION)" "$($go env GOROOT)/src/vendor/golang.org/x/crypto"
$go list -deps -f '{{with .Module}}{{if not .Main}}{{.Path}}@{{.Version}} {{.Dir}}{{end}}{{end}}' ./cmd/vigie | LC_ALL=C sort -u |
  while read -r module folder; do
    print_licences "$module" "$folder"
  done
if [ -e api/console/pages/app/index.html ]; then
  print_licences "The console" api/console/pages/app/.vite
fi
