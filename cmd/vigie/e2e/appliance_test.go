//go:build e2e

package e2e

import (
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"
)

const operationsGuide = "docs/guide/operations.md"

// byInstructions lets a machine's time pass by its instructions. Otherwise emulation exceeds the time limits of the face engine.
var byInstructions = []string{"-icount", "shift=1,sleep=on"}

// newApplianceTechnician returns a technician who uses the guides' own addresses, in the network namespace of make test-appliance.
func newApplianceTechnician(t *testing.T) *technician {
	if os.Getenv("VIGIE_APPLIANCE") == "" {
		t.Skip("make test-appliance runs this")
	}
	t.Parallel()
	if routes := runOutside(t, ".", "ip", "route"); routes != "" {
		t.Fatal("this test changes addresses, and needs a network namespace of its own")
	}
	runOutside(t, ".", "ip", "link", "set", "lo", "up")
	te := &technician{t: t, dir: t.TempDir(), words: map[string]string{}, nodes: map[string]*os.Process{}}
	_, portraits := needFaces(t)
	for _, machine := range []string{"office", "tablet"} {
		te.typeLine(machine, installCommand)
		writeFile(t, te.path(machine, "face.jpg"), readFile(t, filepath.Join(portraits, "profile-picture-1.jpg")))
	}
	return te
}

const (
	wantedByName = "match name 'Zoumana Konaté' --birth 1984-05-17 --purpose test --reason trial"
	wantedByFace = "match photo face.jpg --purpose test --reason trial --timeout 15m"
)

func (te *technician) listWanted() {
	te.runVigie("office", "entry add --name 'KONATE, Zoumana' --birth 1984-05-17 --category smuggler --action arrest --photo face.jpg "+
		"--legal-basis warrant --offence smuggling --case DKR-12 --timeout 15m --until "+time.Now().AddDate(0, 6, 0).Format(time.DateOnly))
}

func (te *technician) findWanted(machine string) {
	te.t.Helper()
	for _, search := range []string{wantedByName, wantedByFace} {
		te.shell(machine).has(te.runVigie(machine, search), "KONATE")
	}
	te.t.Log("found by name and by face")
}

// awaitProblem waits until the home has the post's whole state, with a problem or without it.
func (te *technician) awaitProblem(code string, isWanted bool) {
	te.t.Helper()
	until(te.t, emulatedPatience, "the home is wrong about the problem "+code, func() bool {
		time.Sleep(time.Second)
		posts := te.runVigie("office", "cluster post list --json")
		return strings.Contains(posts, `"`+code+`"`) == isWanted && !strings.Contains(posts, "not_reported")
	})
}

// startHome starts a home on this machine, with the recommended models and a wanted man.
func (te *technician) startHome() {
	runOutside(te.t, ".", "ip", "address", "replace", "10.9.0.1", "dev", "lo")
	const create = "init --host 10.9.0.1 --country SEN --authority Police --data-dir data --set node.master_key=none --set faces.models_dir="
	te.runVigie("office", create+recommendedDir(te.t))
	te.startNode("office", "10.9.0.1:8443")
	te.listWanted()
}

// signInAtPost adds a supervisor at home, who signs in at the post from the tablet.
func (te *technician) signInAtPost(post *virtualMachine) {
	writeFile(te.t, te.path("tablet", "ca.pem"), []byte(post.run("cat /etc/vigie/ca.pem", "END CERTIFICATE")))
	added := te.runVigie("office", "user add a.diop --role supervisor --post kidira")
	te.words["PASSWORD"] = regexp.MustCompile(`\w{5}(-\w{5}){3}`).FindString(added)
	until(te.t, emulatedPatience, "the post does not get its staff", func() bool { time.Sleep(time.Second); return te.hasHeard("a.diop") })
	te.runVigie("tablet", "login a.diop --server 10.1.0.1:8443 --ca ca.pem")
	te.words["PASSWORD"] = chosenPassword
}

// TestAppliancePost takes an edge post from a bare Debian through a power cut, a new address and a full disk.
func TestAppliancePost(t *testing.T) {
	te := newApplianceTechnician(t)
	te.startHome()

	post := newVirtualMachine(t, "disk")
	te.booted = map[string]*virtualMachine{"kidira": post}
	post.boot("")
	post.run(installCommand, "is installed")
	post.run("echo '/dev/vdb /var/lib/vigie ext4 defaults 0 2' >>/etc/fstab; sync")
	post.boot("10.1.0.1", byInstructions...)
	te.shell("office").has(te.follow(postsGuide, "Add a crossing"), "dlib and reid-0095")

	t.Log("the power fails right after set-up")
	post.boot("10.1.0.1", byInstructions...)
	te.signInAtPost(post)
	te.awaitProblem("models", false)
	te.findWanted("tablet")

	t.Log("DHCP gives another address")
	post.boot("10.1.0.7", byInstructions...)
	post.run("echo '" + chosenPassword + "' | vigie login a.diop")
	post.run("vigie status; vigie "+wantedByName, "does not have the address", "KONATE")
	post.run(`! ss -Hltn | awk '{ print $4 }' | grep -v '^127.0.0.1:\|^10.1.0.1:'`)
	post.run("journalctl -b -u vigie -p err", "address_missing")
	post.run("! journalctl -b -u vigie -p warning | grep INFO")
	te.awaitProblem("address", true)
	te.follow(operationsGuide, "Change a machine's address")
	post.run("vigie "+wantedByName, "KONATE")
	te.runVigie("tablet", "login a.diop --server 10.1.0.7:8443")
	te.awaitProblem("address", false)
	te.findWanted("tablet")

	t.Log("root fills both disks")
	post.run("for f in /fill /var/lib/vigie/fill; do fallocate -l 10G $f; cat /dev/zero >$f.rest; done; sync", "No space left")
	post.boot("10.1.0.7", byInstructions...)
	te.findWanted("tablet")
}

// TestApplianceUpgrade sets a home up with the last release's package and upgrades it from the stick. Then its clock's battery dies.
func TestApplianceUpgrade(t *testing.T) {
	te := newApplianceTechnician(t)
	home := newVirtualMachine(t, "master")
	te.booted = map[string]*virtualMachine{"dakar-1": home}
	home.boot("10.0.0.1", byInstructions...)
	firstVoter, _, _ := strings.Cut(readSection(t, countryGuide, "The home"), "Add the other voters")
	te.typeText(strings.Replace(firstVoter, "\n"+installCommand, "", 1))
	te.listWanted()

	// Releases before 1.3.0 left the service of a master image disabled, and an upgrade must warn of that.
	home.run("systemctl is-enabled vigie && systemctl disable vigie")
	te.shell("office").has(te.follow("docs/guide/upgrade.md", "Upgrade the nodes"), "Run 'systemctl enable vigie'")
	home.run("systemctl enable vigie")
	version := strings.Fields(te.runVigie("office", "version"))[1]
	te.shell("office").has(te.runVigie("office", "status"), "version "+version)
	te.findWanted("office")
	home.run("vigie-run doctor || true", "the service starts at boot", "dakar-1: healthy", "reid-0095, which is installed")
	te.runVigie("office", "backup now")
	before := strings.TrimSpace(home.run("sync; ls /var/backups/vigie"))

	t.Log("the power fails, and the clock starts in the past")
	home.boot("10.0.0.1", append([]string{"-rtc", "base=2010-01-01"}, byInstructions...)...)
	te.findWanted("office")
	te.runVigie("office", "backup now")
	after := strings.TrimSpace(home.run("ls /var/backups/vigie"))
	if !strings.HasPrefix(after, before+"\n") {
		t.Errorf("the new backup does not sort after %s:\n%s", before, after)
	}
}
