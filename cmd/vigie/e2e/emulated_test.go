//go:build e2e

package e2e

import (
	"os"
	"testing"
)

// TestEmulatedDemo installs the package on an Atom or an arm64 board, and runs the demo with faces.
func TestEmulatedDemo(t *testing.T) {
	newApplianceTechnician(t)
	m := newVirtualMachine(t, "disk")
	m.boot("", "-smp", "3")
	m.run(installCommand+" && sync", "is installed")
	m.run("! grep -w avx /proc/cpuinfo")
	m.run("nproc; systemd-run --quiet --pipe -p CPUQuota=200% vigie doctor || true", "3\n", "2 cores may be used")
	m.boot("", append([]string{"-m", "4096"}, byInstructions...)...)
	kernel := map[string]string{"atom": "portable", "arm64": "neon"}[os.Getenv("VIGIE_APPLIANCE")]
	m.run("vigie doctor || true", "faces are searched with "+kernel, "the fast path gives go-face's", "can open no file")
	m.run("vigie demo --once", "A face is found")
}

// TestEmulatedPost has such a machine follow a home on this one, and find the face that the home has encoded.
func TestEmulatedPost(t *testing.T) {
	te := newApplianceTechnician(t)
	te.startHome()
	post := newVirtualMachine(t, "disk")
	te.booted = map[string]*virtualMachine{"kidira": post}
	post.boot("")
	post.run(installCommand+" && sync", "is installed")
	post.boot("10.1.0.1", byInstructions...)
	te.shell("office").has(te.follow(postsGuide, "Add a crossing"), "dlib and reid-0095")
	te.signInAtPost(post)
	te.awaitProblem("models", false)
	te.findWanted("tablet")
	post.run("! journalctl -b -u vigie | grep face_worker_unconfined")

	// A PDF goes through vigie-decode, which has a filter of its own.
	writeFile(t, te.path("tablet", "face.pdf"), readFile(t, cards+"dct.pdf"))
	te.runVigie("tablet", "match photo face.pdf --purpose test --reason trial --timeout 15m")
}
