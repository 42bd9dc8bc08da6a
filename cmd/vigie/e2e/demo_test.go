//go:build e2e

package e2e

import (
	"bufio"
	"bytes"
	"context"
	"image"
	"image/png"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"vigie/cmd/internal/cli/demo"
	"vigie/internal/testkit"
	"vigie/matcher/face/dlib"
)

// demoCommand prepares `vigie demo` as a user would run it from the repository.
// The returned folder is where it keeps its data.
func demoCommand(t *testing.T, args ...string) (cmd *exec.Cmd, tmp string, faces bool) {
	t.Helper()
	exe := vigieBinary(t)
	root, err := filepath.Abs(repoRoot)
	must(t, err)
	if faces = dlib.Available(); faces {
		if _, missing := testModels(); missing != "" {
			loudSkip(t, missing)
		}
		if _, missing := demoFaces(); missing != "" {
			loudSkip(t, missing)
		}
	}
	// The demo prints paths, and those of t.TempDir would fill a line.
	tmp, err = os.MkdirTemp("", "demo")
	must(t, err)
	t.Cleanup(func() { must(t, os.RemoveAll(tmp)) })
	ctx, cancel := context.WithTimeout(t.Context(), 5*patience)
	t.Cleanup(cancel)
	cmd = exec.CommandContext(ctx, exe, append([]string{"demo"}, args...)...)
	cmd.Dir = root
	cmd.Env = append(os.Environ(), "TMPDIR="+tmp, "HOME="+tmp)
	return cmd, tmp, faces
}

// checkGone fails when a demonstration left data or processes behind.
func checkGone(t *testing.T, tmp string) {
	t.Helper()
	left, err := filepath.Glob(filepath.Join(tmp, "vigie-demo-*"))
	if err != nil || len(left) > 0 {
		t.Errorf("left behind: %v %v", left, err)
	}
	procs, err := filepath.Glob("/proc/[0-9]*/cmdline")
	must(t, err)
	for _, p := range procs {
		if b, err := os.ReadFile(p); err == nil && strings.Contains(string(b), tmp) {
			t.Errorf("a process was left behind: %q", b)
		}
	}
}

// TestDemoTakesOwnPortraits gives the demo a person with two photos, one with a single photo, and a picture without a face.
func TestDemoTakesOwnPortraits(t *testing.T) {
	testkit.MarkSize(t, testkit.Large)
	t.Parallel()
	own, data := t.TempDir(), t.TempDir()
	cmd, _, faces := demoCommand(t, "--once", "--faces", own, "--data", data)
	if !faces {
		loudSkip(t, "this build has no face engine")
	}
	stock, _ := demoFaces()
	portrait := readFile(t, filepath.Join(stock, "profile-picture-4.jpg"))
	second, err := demo.SpecimenProbe(portrait)
	must(t, err)
	var blank bytes.Buffer
	must(t, png.Encode(&blank, image.NewGray(image.Rect(0, 0, 400, 400))))
	must(t, os.Mkdir(filepath.Join(own, "Zoran Twice"), 0o700))
	writeFile(t, filepath.Join(own, "Zoran Twice", "1.jpg"), portrait)
	writeFile(t, filepath.Join(own, "Zoran Twice", "2.jpg"), second)
	writeFile(t, filepath.Join(own, "Ada Once.jpg"), readFile(t, filepath.Join(stock, "profile-picture-3.jpg")))
	writeFile(t, filepath.Join(own, "Nobody.png"), blank.Bytes())
	story, err := cmd.CombinedOutput()
	if err != nil {
		t.Fatalf("%v\n%s", err, story)
	}
	checkStory(t, string(story), "Nobody is left out", "lists 302 persons", "another photo of Zoran Twice", "1. SPECIMEN Zoran Twice")

	again, _, _ := demoCommand(t, "--once", "--data", data)
	if out, err := again.CombinedOutput(); err == nil || !strings.Contains(string(out), "holds a cluster already") {
		t.Errorf("a second run in the same folder: %v\n%s", err, out)
	}
	checkGone(t, data)
}

// checkStory checks that the demo told these things, in this order.
func checkStory(t *testing.T, story string, parts ...string) {
	t.Helper()
	rest := story
	for _, part := range parts {
		var found bool
		if _, rest, found = strings.Cut(rest, part); !found {
			t.Fatalf("the story lacks %q in its place:\n%s", part, story)
		}
	}
}

// TestDemoWaitsForCtrlC runs the commands that the demonstration prints, while
// it waits, and then ends it as Ctrl-C does.
func TestDemoWaitsForCtrlC(t *testing.T) {
	testkit.MarkSize(t, testkit.Large)
	t.Parallel()
	if _, err := exec.LookPath("curl"); err != nil {
		loudSkip(t, "curl is not installed")
	}
	cmd, tmp, _ := demoCommand(t)
	out, err := cmd.StdoutPipe()
	must(t, err)
	cmd.Stderr = cmd.Stdout
	must(t, cmd.Start())
	story := ""
	for sc := bufio.NewScanner(out); sc.Scan(); {
		story += sc.Text() + "\n"
		if !strings.Contains(sc.Text(), "until you press Ctrl-C") {
			continue
		}
		for label, want := range map[string]string{"curl": "Mamadou Sékou Diallo", "commands": "node3"} {
			_, rest, _ := strings.Cut(strings.ReplaceAll(story, "\\\n", ""), "\n   "+label+" ")
			line, _, _ := strings.Cut(rest, "\n")
			answer, err := exec.Command("sh", "-c", line).CombinedOutput()
			if err != nil || !strings.Contains(string(answer), want) {
				t.Errorf("%v from %s\n%s", err, line, answer)
			}
		}
		must(t, cmd.Process.Signal(os.Interrupt))
	}
	if err := cmd.Wait(); err != nil {
		t.Errorf("Ctrl-C: %v", err)
	}
	checkStory(t, story, "All went as it should", "until you press Ctrl-C")
	checkGone(t, tmp)
}

// TestDemoRunsWithoutModels checks that the demonstration goes on by names, and says what is missing.
func TestDemoRunsWithoutModels(t *testing.T) {
	testkit.MarkSize(t, testkit.Large)
	t.Parallel()
	cmd, tmp, _ := demoCommand(t, "--once")
	cmd.Dir, cmd.Env = tmp, append(cmd.Env, "VIGIE_MODELS="+t.TempDir())
	story, err := cmd.CombinedOutput()
	if err != nil {
		t.Fatalf("%v\n%s", err, story)
	}
	checkStory(t, string(story), "WITHOUT FACES", "Mamadou Sékou Diallo", "http://127.0.0.1:", "All went as it should")
}
