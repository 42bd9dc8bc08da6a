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
			if err := l.SetReadDeadline(deadline); err != nil {
				t.Fatal(err)
			}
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
	if err := c.Stop(0); err != nil {
		t.Fatal(err)
	}
	want("STOPPING=1")
}

// TestUnit has systemd read the unit.
func TestUnit(t *testing.T) {
	if _, err := exec.LookPath("systemd-analyze"); err != nil {
		loudSkip(t, "no systemd-analyze")
	}
	unit := strings.Replace(string(readFile(t, repoRoot+"/packaging/vigie.service")), "/usr/bin/vigie", "/bin/true", 1)
	file := filepath.Join(t.TempDir(), "vigie.service")
	writeFile(t, file, []byte(unit))
	if out, err := exec.Command("systemd-analyze", "verify", "--man=no", file).CombinedOutput(); err != nil || len(out) > 0 {
		t.Errorf("%v\n%s", err, out)
	}
}

// installed is what an operator does with the package, in a copy of this machine's file
// system that is thrown away.
const installed = `set -eux
export DEBIAN_FRONTEND=noninteractive
as() { runuser -u vigie -- "$@"; }
run() {
	as vigie serve --config /etc/vigie/vigie.yaml & pid=$!
	for i in $(seq 100); do as env VIGIE_CONTEXT=/etc/vigie/context.json vigie status && break; sleep 0.2; done
	as env VIGIE_CONTEXT=/etc/vigie/context.json vigie status
	kill $(pgrep -P $pid | head -1) 2>/dev/null || kill $pid
	wait $pid || true
}
dpkg -i /package.deb
test "$(stat -c %U:%a /var/lib/vigie)" = vigie:700
test -s /usr/share/vigie/models/libonnxruntime.so.1
as env VIGIE_CONTEXT=/etc/vigie/context.json vigie init --config /etc/vigie/vigie.yaml --name n1 --country SEN --authority Test --api 127.0.0.1:PORT1 --cluster 127.0.0.1:PORT2 >/dev/null
run
dpkg -i /package.deb
run
dpkg -P vigie
test -e /var/lib/vigie/registry.db -a ! -e /usr/bin/vigie
echo ALL GOOD
`

// TestPackage installs the package that $VIGIE_DEB names, runs a node from it, installs
// it again over that, and removes it (make test-deb).
func TestPackage(t *testing.T) {
	deb := os.Getenv("VIGIE_DEB")
	if deb == "" {
		t.Skip("make test-deb runs this")
	}
	dir := t.TempDir()
	script := strings.NewReplacer("PORT1", freePort(t), "PORT2", freePort(t)).Replace(installed)
	ctx, cancel := context.WithTimeout(t.Context(), 5*time.Minute)
	defer cancel()
	cmd := exec.CommandContext(ctx, "unshare", "--mount", "--pid", "--fork", "--kill-child", "bash", "-c", fmt.Sprintf(`set -e
mount -t tmpfs none %[1]s; mkdir %[1]s/up %[1]s/work %[1]s/root
mount -t overlay none -o lowerdir=/,upperdir=%[1]s/up,workdir=%[1]s/work %[1]s/root
mount -t proc none %[1]s/root/proc; mount --bind /dev %[1]s/root/dev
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
	if err != nil {
		t.Fatal(err)
	}
	return port
}
