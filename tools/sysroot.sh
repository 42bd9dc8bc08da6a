#!/usr/bin/env bash
# usage: sysroot.sh FOLDER PACKAGE...
#
# Unpacks Debian's packages for arm64, with all that they depend on. FOLDER/gcc and FOLDER/g++ then compile against them, and
# FOLDER/DEBIAN tells dpkg-shlibdeps which package has which library.
set -euo pipefail
. "$(dirname "$0")/debian.sh"
root=$(realpath -m "$1")
shift
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
open_apt "$work" arm64
"${apt[@]}" install --yes --download-only --no-install-recommends "$@"

rm -rf "$root"
mkdir -p "$root"/{DEBIAN,usr/lib}
ln -s usr/lib "$root/lib"
for file in "$work"/archives/*.deb; do
  dpkg-deb --fsys-tarfile "$file" | tar -x --keep-directory-symlink -C "$root"
  for table in shlibs symbols; do
    dpkg-deb --info "$file" $table >>"$root/DEBIAN/$table" 2>/dev/null || true # Only packages of libraries have them.
  done
done

# Absolute links would lead out of the folder, and the links that update-alternatives makes are missing.
find "$root" -type l -lname '/*' | while read -r link; do
  ln -sfnr "$root$(readlink "$link")" "$link"
done
libraries=$root/usr/lib/aarch64-linux-gnu
ln -sfr "$libraries"/openblas-pthread/*.so* "$libraries"

for compiler in gcc g++; do
  printf '#!/bin/sh\nexec aarch64-linux-gnu-%s --sysroot=%q -Wl,-rpath-link,%q "$@"\n' $compiler "$root" "$libraries" >"$root/$compiler"
  chmod +x "$root/$compiler"
done
