#!/usr/bin/env bash
# usage, as root: image.sh STICK VERSION ARCHIVE
#
# Builds packaging/Containerfile from a minimal Debian and the folder of usb.sh, and writes the image vigie:latest as an archive.
# It needs no container engine and no registry.
set -euo pipefail
. "$(dirname "$0")/debian.sh"
[ "$(id -u)" = 0 ] || { echo "image.sh: run 'make image' as root" >&2; exit 1; }
packaging=$(dirname "$0")/../packaging
work=$(mktemp -d)
trap 'rm -rf --one-file-system "$work"' EXIT
context=$work/context
mkdir "$context"

# Without a mirror, mmdebstrap also takes the security updates.
mmdebstrap --variant=minbase --include=tini,curl --quiet "$(print_suite)" "$context/debian.tar"
cp -r "$1" "$context/stick"
cp "$packaging/vigie-container" "$context"

# The format of OCI has no health check.
buildah=(buildah --root "$work/store" --runroot "$work/run" --storage-driver vfs)
"${buildah[@]}" build --isolation chroot --format docker --build-arg "VERSION=$2" --tag vigie --file "$packaging/Containerfile" "$context"
rm -f "$3"
"${buildah[@]}" push --quiet vigie "docker-archive:$3:vigie:latest"
echo "Load $3 ($(du -h "$3" | cut -f1)) with 'podman load -i' or 'docker load -i'. See docs/guide/container.md."
