#!/bin/sh
# Installs or upgrades Vigie from the folder of this script, without a network. As root: sh install.sh
set -eu

fail() { printf 'install.sh: %s\n' "$*" >&2; exit 1; }

cd "$(dirname "$0")"
[ "$(id -u)" = 0 ] || fail "run it as root"
sha256sum --check --strict --quiet SHA256SUMS || fail "this copy is damaged, and nothing was installed. Copy the folder to the stick again."
echo "The folder's fingerprint is $(sha256sum <SHA256SUMS | cut -c-64)."

suite=$(sed -n 's/^VERSION_CODENAME=//p' /etc/os-release)
[ "$suite" = "$(cat suite)" ] || fail "this folder is for $(cat suite), and this machine runs $suite. Run 'make usb' on $suite."
made_for=$(dpkg-deb --field vigie.deb Architecture)
here=$(dpkg --print-architecture)
[ "$here" = "$made_for" ] || fail "this folder is for $made_for, and this machine is $here. Run 'make usb ARCH=$here'."

# apt sees this folder alone, and the machine's own sources stay as they are. The link hides spaces in the stick's name.
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
mkdir -p "$work/lists/partial" "$work/none"
ln -s "$PWD" "$work/stick"
echo "deb [trusted=yes] file:$work/stick ./" >"$work/sources.list"
run_apt() {
	apt-get -o "Dir::Etc::SourceList=$work/sources.list" -o "Dir::Etc::SourceParts=$work/none" -o "Dir::State::lists=$work/lists" \
		-o Dir::Cache::pkgcache= -o Dir::Cache::srcpkgcache= -o APT::Sandbox::User=root "$@"
}

export DEBIAN_FRONTEND=noninteractive
# This finishes an installation that a power cut interrupted. apt mends what is left, or says why it can't.
dpkg --configure --pending || true
run_apt -qq update
run_apt -q install --yes --no-remove --install-recommends --fix-broken
run_apt -q install --yes --no-remove --install-recommends "vigie=$(dpkg-deb --field vigie.deb Version)"
sync
echo "Vigie $(dpkg-query --show --showformat='${Version}' vigie) is installed."
