//go:build e2e

package e2e

import (
	"context"
	"fmt"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"vigie/cluster/clustertest"
)

// TestE2ENotify: the service manager is told when the node serves, that it lives, and
// that it stops.
func TestE2ENotify(t *testing.T) {
	t.Parallel()
	path := filepath.Join(t.TempDir(), "n")
	l, err := net.ListenPacket("unixgram", path)
	if err != nil {
		t.Skip(err)
	}
	defer l.Close()
	c := startNodes(t, clustertest.Options{Nodes: 1, Env: append(os.Environ(), "NOTIFY_SOCKET="+path, "WATCHDOG_USEC=300000")})
	want := func(state string) {
		t.Helper()
		buf := make([]byte, 100)
		for deadline := time.Now().Add(patience); ; {
			must(t, l.SetReadDeadline(deadline))
			n, _, err := l.ReadFrom(buf)
			if err != nil {
				t.Fatalf("no %s: %v", state, err)
			}
			if strings.HasPrefix(string(buf[:n]), state) {
				return
			}
		}
	}
	want("READY=1")
	want("WATCHDOG=1")
	must(t, c.Stop(0))
	want("STOPPING=1")
}

// TestUnit has systemd read the units.
func TestUnit(t *testing.T) {
	if _, err := exec.LookPath("systemd-analyze"); err != nil {
		loudSkip(t, "no systemd-analyze")
	}
	dir, args := t.TempDir(), []string{"verify", "--man=no"}
	for _, name := range []string{
		"vigie.service", "vigie-unseal.socket", "vigie-unseal@.service",
	} {
		unit := string(readFile(t, repoRoot+"/packaging/"+name))
		unit = strings.NewReplacer("/usr/bin/vigie", "/bin/true", "/usr/sbin/vigie-run", "/bin/true").Replace(unit)
		writeFile(t, filepath.Join(dir, name), []byte(unit))
		args = append(args, filepath.Join(dir, name))
	}
	if out, err := exec.Command("systemd-analyze", args...).CombinedOutput(); err != nil || len(out) > 0 {
		t.Errorf("%v\n%s", err, out)
	}
}

// installed is what an operator does with the package, in a copy of this machine's file
// system that is thrown away.
const installed = `set -eux
export DEBIAN_FRONTEND=noninteractive VIGIE_TPM=none
as() { runuser -u vigie -- "$@"; }
run() {
	${1:-as vigie} serve --config /etc/vigie/vigie.yaml & pid=$!
	for i in $(seq 100); do as env VIGIE_CONTEXT=/etc/vigie/context.json vigie status && break; sleep 0.2; done
	as env VIGIE_CONTEXT=/etc/vigie/context.json vigie status
	kill $(pgrep -P $pid | head -1) 2>/dev/null || kill $pid
	wait $pid || true
}
cd /tmp
dpkg -i /package.deb
vigie demo --once >demo.log 2>&1 || { cat demo.log; false; }
grep -q 'A face is found' demo.log
test -L /etc/systemd/system/multi-user.target.wants/vigie.service
test -s /usr/share/bash-completion/completions/vigie
vigie-run --start init 2>&1 | grep 'nothing was set up'
test "$(stat -c %U:%a /var/backups/vigie)" = vigie:700
test "$(stat -c %U:%a /var/lib/vigie)" = vigie:700
test -s /usr/share/vigie/models/libonnxruntime.so.1
as env VIGIE_CONTEXT=/etc/vigie/context.json vigie init --config /etc/vigie/vigie.yaml --name n1 --country SEN --authority Test --api 127.0.0.1:PORT1 --cluster 127.0.0.1:PORT2 >/dev/null
run
rm /etc/systemd/system/multi-user.target.wants/vigie.service
# An upgrade removes the timer of 1.5.0.
mkdir -p /etc/systemd/system/timers.target.wants; ln -s /lib/systemd/system/vigie-backup.timer /etc/systemd/system/timers.target.wants/
# A model that the former package brought outlasts a package without it.
echo weights >/usr/share/vigie/models/former.onnx; echo /usr/share/vigie/models/former.onnx >>/var/lib/dpkg/info/vigie.list
dpkg -i /package.deb
test -s /usr/share/vigie/models/former.onnx -a ! -L /etc/systemd/system/multi-user.target.wants/vigie.service
test ! -L /etc/systemd/system/timers.target.wants/vigie-backup.timer
run
as vigie fsck --config /etc/vigie/vigie.yaml

sealed() { [ "$(grep -l '^vigie-sealed-key/1 credential:vigie-master$' /var/lib/vigie/keys/*.key | wc -l)" = "$1" ]; }
clean() { rm -rf /var/lib/vigie/* /etc/vigie/*; }
flags='--config /etc/vigie/vigie.yaml --name n1 --country SEN --authority Test --api 127.0.0.1:PORT1 --cluster 127.0.0.1:PORT2'
# Without systemd, and where it can't hand out credentials, the keys are bare and the operator is told.
clean; vigie-run init $flags 2>&1 | grep 'NOT SEALED'; sealed 0
mkdir -p /run/systemd/system; ln -s /bin/true /usr/local/bin/systemctl; ln -s /bin/false /usr/local/bin/systemd-run
clean; vigie-run init $flags 2>&1 | grep 'NOT SEALED'; sealed 0; test -z "$(ls -A /etc/credstore.encrypted)"
# systemd-creds is the real one; only the service manager is a stand-in.
ln -sf /bin/true /usr/local/bin/systemd-run
clean; vigie-run --start init ${flags#--config * } >/dev/null; sealed 2
grep LoadCredentialEncrypted=vigie-master /etc/systemd/system/vigie.service.d/credential.conf
run vigie-run
vigie-run fsck --config /etc/vigie/vigie.yaml
if as vigie fsck --config /etc/vigie/vigie.yaml; then false; fi
vigie backup key --out /tmp/backup.key | grep -o 'age1[a-z0-9]*' | head -1 >/tmp/recipient; chown vigie /tmp/backup.key
vigie-run backup --config /etc/vigie/vigie.yaml --to /var/backups/vigie/b --recipient "$(cat /tmp/recipient)"
before=$(cat /etc/credstore.encrypted/vigie-master)
rm -rf /var/lib/vigie/*; chown root: /var/lib/vigie /etc/vigie/vigie.yaml
vigie-run restore /var/backups/vigie/b --identity /tmp/backup.key --reason 'a test' --config /etc/vigie/vigie.yaml >/dev/null
sealed "$(ls /var/lib/vigie/keys/*.key | wc -l)"
test "$before" = "$(cat /etc/credstore.encrypted/vigie-master)" -a -z "$(find /run -name 'vigie-run.*')"
dpkg -P vigie
test -e /var/lib/vigie/registry.db -a -e /etc/credstore.encrypted/vigie-master -a ! -e /usr/bin/vigie
echo ALL GOOD
`

// TestPackage installs the package that $VIGIE_DEB names, runs the demo and a node from it, installs it again over that,
// makes nodes with sealed keys, and removes it (make test-deb).
func TestPackage(t *testing.T) {
	deb := os.Getenv("VIGIE_DEB")
	if deb == "" {
		t.Skip("make test-deb runs this")
	}
	dir, unpacked := t.TempDir(), t.TempDir()
	if out, err := exec.Command("dpkg-deb", "--extract", deb, unpacked).CombinedOutput(); err != nil {
		t.Fatalf("%v\n%s", err, out)
	}
	fields, architecture := runOutside(t, dir, "dpkg-deb", "--field", deb), runOutside(t, dir, "dpkg", "--print-architecture")
	for _, want := range []string{"Architecture: " + architecture, "libdlib", "libdav1d", "libc6 (>= "} {
		if !strings.Contains(fields, want) {
			t.Errorf("no %q in\n%s", want, fields)
		}
	}
	checkManual(t, filepath.Join(unpacked, "usr"))
	checkNotices(t, filepath.Join(unpacked, "usr"))
	script := strings.NewReplacer("PORT1", freePort(t), "PORT2", freePort(t)).Replace(installed)
	ctx, cancel := context.WithTimeout(t.Context(), 20*time.Minute)
	defer cancel()
	cmd := exec.CommandContext(ctx, "unshare", "--mount", "--pid", "--fork", "--kill-child", "bash", "-c", fmt.Sprintf(`set -e
mount -t tmpfs none %[1]s; mkdir %[1]s/up %[1]s/work %[1]s/root
mount -t overlay none -o lowerdir=/,upperdir=%[1]s/up,workdir=%[1]s/work %[1]s/root
mount -t proc none %[1]s/root/proc; mount --bind /dev %[1]s/root/dev; mount -t tmpfs none %[1]s/root/run
cp %[2]s %[1]s/root/package.deb
exec chroot %[1]s/root bash -c "$0"`, dir, deb), script)
	out, err := cmd.CombinedOutput()
	if err != nil || !strings.Contains(string(out), "ALL GOOD") {
		t.Errorf("%v\n%s", err, out)
	}
}

func freePort(t *testing.T) string {
	t.Helper()
	_, port, err := net.SplitHostPort(freeAddr(t))
	must(t, err)
	return port
}
