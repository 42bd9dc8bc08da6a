//go:build e2e

package e2e

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
)

// systemctlStandIn keeps in a file whether the service is enabled, as systemd does.
const systemctlStandIn = `#!/bin/sh
case "$*" in
*disable*) rm -f "$WANTED" ;;
is-enabled*) test -e "$WANTED" ;;
enable*vigie.service) : >"$WANTED" ;;
esac
`

// TestServiceStaysEnabled: a node whose package was removed and installed again starts with the
// machine, as before; one that its operator has switched off stays off.
func TestServiceStaysEnabled(t *testing.T) {
	dir := t.TempDir()
	bin, wanted := filepath.Join(dir, "bin"), filepath.Join(dir, "etc/systemd/system/multi-user.target.wants/vigie.service")
	for _, d := range []string{bin, filepath.Dir(wanted), filepath.Join(dir, "run/systemd/system"), dir + "/etc/vigie"} {
		must(t, os.MkdirAll(d, 0o700))
	}
	const idle = "#!/bin/sh\n"
	standIns := map[string]string{
		"systemctl": systemctlStandIn, "adduser": idle, "install": idle, "deb-systemd-helper": systemctlStandIn, "deb-systemd-invoke": idle,
	}
	for name, text := range standIns {
		if err := os.WriteFile(filepath.Join(bin, name), []byte(text), 0o700); err != nil { //nolint:gosec // it is run
			t.Fatal(err)
		}
	}
	run := func(script string, args ...string) {
		t.Helper()
		text := strings.NewReplacer("/run/systemd", dir+"/run/systemd", "/etc/", dir+"/etc/", "/var/lib/", dir+"/var/lib/").Replace(string(readFile(t, repoRoot+"/packaging/"+script)))
		text = strings.ReplaceAll(text, "/usr/share/", dir+"/usr/share/")
		cmd := exec.Command("sh", append([]string{"-c", text, script}, args...)...)
		cmd.Env = []string{"PATH=" + bin + ":" + os.Getenv("PATH"), "WANTED=" + wanted}
		if out, err := cmd.CombinedOutput(); err != nil {
			t.Fatalf("%s %v: %v\n%s", script, args, err, out)
		}
	}
	again := func() {
		run("prerm", "remove")
		run("postrm", "remove")
		run("postinst", "configure", "1") // dpkg remembers the version until the package is purged
	}
	enabled := func() bool { _, err := os.Stat(wanted); return err == nil }

	run("postinst", "configure", "")
	writeFile(t, dir+"/etc/vigie/vigie.yaml", nil)
	again()
	if !enabled() {
		t.Error("installed again, the node does not start with the machine")
	}
	if err := os.Remove(wanted); err != nil { // systemctl disable vigie
		t.Fatal(err)
	}
	again()
	if enabled() {
		t.Error("a node that was switched off starts again")
	}
	run("prerm", "remove")
	run("postrm", "purge")
	run("postinst", "configure", "")
	if !enabled() {
		t.Error("after a purge it is a new node")
	}
	run("postrm", "purge")
	if enabled() {
		t.Error("a purge leaves the service enabled")
	}
}
