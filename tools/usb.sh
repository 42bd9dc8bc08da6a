#!/usr/bin/env bash
# usage: usb.sh PACKAGE FOLDER
#
# Writes an apt repository with Vigie's package and all that it depends on or recommends, with checksums and the script that
# installs from it. The folder takes its place only when it is whole.
set -euo pipefail
. "$(dirname "$0")/debian.sh"
package=$(realpath "$1")
out=$(realpath -m "$2")
new=$out.partial
work=$(mktemp -d)
trap 'rm -rf "$work" "$new"' EXIT
rm -rf "$new"
mkdir -p "$new/debian"

open_apt "$work" "$(dpkg-deb --field "$package" Architecture)"
needs="$(dpkg-deb --field "$package" Recommends), $(dpkg-deb --field "$package" Depends)"
"${apt[@]}" satisfy --yes --download-only --no-install-recommends "$needs"

# The names leave the versions out, which hold characters that a stick's file system may refuse.
for file in "$work"/archives/*.deb; do
  cp "$file" "$new/debian/$(dpkg-deb --field "$file" Package).deb"
done
cp "$package" "$new/vigie.deb"
cp "$(dirname "$0")/../packaging/install.sh" "$new"
cd "$new"
print_suite >suite
dpkg-scanpackages . >Packages
sha256sum install.sh suite Packages vigie.deb debian/*.deb >SHA256SUMS
rm -rf "$out"
mv "$new" "$out"
echo "Copy $2 ($(du -sh "$out" | cut -f1)) to a USB stick. On each machine, run its install.sh as root."
echo "That prints the folder's fingerprint, which must be $(sha256sum <SHA256SUMS | cut -c-64)."
