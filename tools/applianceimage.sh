#!/usr/bin/env bash
# usage, as root: applianceimage.sh FOLDER ARCH [PACKAGE]
#
# Writes the kernel and the disk of a minimal Debian, of this machine's release, for TestAppliance. The system takes its address
# by DHCP, and has a root shell on its second serial port. With a PACKAGE, a second disk, "master", has it installed.
set -euo pipefail
out=$(realpath -m "$1")
arch=$2
package=${3:+$(realpath "$3")}
tools=$(realpath "$(dirname "$0")")
. "$tools/debian.sh"
root=$out/root
rm -rf --one-file-system "$root"
mkdir -p "$out"
cd "$out"

keyboard=/dev/ttyS1
if [ "$arch" = arm64 ]; then
  keyboard=/dev/ttyS0 # The first port is ttyAMA0.
  # Where systemd runs, qemu-user-static has registered itself for arm64 programs.
  binfmt=/proc/sys/fs/binfmt_misc
  if [ "$(uname -m)" != aarch64 ]; then
    mountpoint -q $binfmt || mount -t binfmt_misc none $binfmt
    [ -e $binfmt/qemu-aarch64 ] || cat /usr/lib/binfmt.d/qemu-aarch64.conf >$binfmt/register
  fi
fi

system=systemd,systemd-sysv,dbus,iproute2,udev,kmod,ca-certificates
unshare --mount debootstrap --arch="$arch" --variant=minbase --include=$system "$(print_suite)" "$root" "$(print_mirror)" >log
rm -f "$root"/var/cache/apt/archives/*.deb

# This kernel needs no initrd on an NVMe disk, so its package is only unpacked.
open_apt "$out/apt" "$arch" >>log
kernel=$("${apt[@]}" install --simulate "linux-image-cloud-$arch" | sed -n 's/^Inst linux-image-\([0-9][^ ]*\).*/\1/p')
"${apt[@]}" download "linux-image-$kernel" >>log
dpkg-deb --fsys-tarfile linux-image-*.deb | tar -x --keep-directory-symlink -C "$root"
rm -r linux-image-*.deb apt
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
ExecStart=/bin/sh -c 'exec <>$keyboard >&0 2>&0; stty raw -echo; echo "ended with 0"; cat | bash 2>&1 | cat'
[Install]
WantedBy=multi-user.target
END
chroot "$root" systemctl enable --quiet systemd-networkd keyboard

rm -f disk.partial master
mke2fs -q -t ext4 -d "$root" disk.partial 3G

if [ -n "$package" ]; then
  "$tools/usb.sh" "$package" "$root/mnt/usb" >>log
  unshare --mount chroot "$root" env -u TMPDIR sh -c 'mount -t proc none /proc && sh /mnt/usb/install.sh' >>log
  rm -r "$root/mnt/usb"
  mke2fs -q -t ext4 -d "$root" master 3G
fi
mv disk.partial disk
rm -rf --one-file-system "$root"
