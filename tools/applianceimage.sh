#!/usr/bin/env bash
# usage, as root: applianceimage.sh FOLDER PACKAGE
#
# Writes the kernel and the disk of a minimal Debian, of this machine's release, for TestAppliance. The system takes its address
# by DHCP, and has a root shell on its second serial port. A second disk, "master", also has the PACKAGE installed.
set -euo pipefail
out=$(realpath -m "$1")
package=$(realpath "$2")
tools=$(realpath "$(dirname "$0")")
root=$out/root
rm -rf --one-file-system "$root"
mkdir -p "$out"
cd "$out"

suite=$(sed -n 's/^VERSION_CODENAME=//p' /etc/os-release)
mirror=$(apt-get indextargets --format '$(REPO_URI)' 'Label: Debian' 'Identifier: Packages' | sed -n 1p)
system=systemd,systemd-sysv,dbus,iproute2,udev,kmod,ca-certificates
unshare --mount debootstrap --variant=minbase --include=$system "$suite" "$root" "$mirror" >log
rm -f "$root"/var/cache/apt/archives/*.deb

# This kernel needs no initrd on an NVMe disk, so its package is only unpacked.
kernel=$(apt-cache depends linux-image-cloud-amd64 | sed -n 's/.*Depends: linux-image-//p')
apt-get download -qq "linux-image-$kernel"
dpkg-deb --fsys-tarfile linux-image-*.deb | tar -x --keep-directory-symlink -C "$root"
rm linux-image-*.deb
chroot "$root" depmod "$kernel"
cp "$root/boot/vmlinuz-$kernel" vmlinuz

cat >"$root/etc/systemd/network/wired.network" <<END
[Match]
Type=ether
[Network]
DHCP=ipv4
LinkLocalAddressing=no
END
cat >"$root/etc/systemd/system/keyboard.service" <<END
[Service]
User=root
WorkingDirectory=/root
ExecStart=/bin/sh -c 'exec <>/dev/ttyS1 >&0 2>&0; stty raw -echo; echo "ended with 0"; cat | bash 2>&1 | cat'
[Install]
WantedBy=multi-user.target
END
chroot "$root" systemctl enable --quiet systemd-networkd keyboard

rm -f disk.partial master
mke2fs -q -t ext4 -d "$root" disk.partial 3G

"$tools/usb.sh" "$package" "$root/mnt/usb" >>log
unshare --mount chroot "$root" env -u TMPDIR sh -c 'mount -t proc none /proc && sh /mnt/usb/install.sh' >>log
rm -r "$root/mnt/usb"
mke2fs -q -t ext4 -d "$root" master 3G
mv disk.partial disk
rm -rf --one-file-system "$root"
