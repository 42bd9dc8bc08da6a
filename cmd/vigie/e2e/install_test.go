//go:build e2e

package e2e

import (
	"debug/buildinfo"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
)

// runOutside runs a program in dir, without the variables that would lead it to the checkout, and returns its output.
func runOutside(t *testing.T, dir, program string, args ...string) string {
	t.Helper()
	cmd := exec.CommandContext(t.Context(), program, args...)
	cmd.Dir = dir
	cmd.Env = slices.DeleteFunc(os.Environ(), func(v string) bool { return strings.HasPrefix(v, "VIGIE_") || strings.HasPrefix(v, "MAKE") })
	out, err := cmd.CombinedOutput()
	if err != nil {
		t.Fatalf("%s %q: %v\n%s", program, args, err, out)
	}
	return string(out)
}

// checkManual checks that the manual under prefix is whole: every link and picture of every page leads to a file.
func checkManual(t *testing.T, prefix string) {
	t.Helper()
	doc := os.DirFS(filepath.Join(prefix, "share/doc/vigie"))
	link, pictures := regexp.MustCompile(`(?:\]\(|src=")([^)#":\s]+)[)#"]`), 0
	err := fs.WalkDir(doc, ".", func(page string, _ fs.DirEntry, err error) error {
		if err != nil || filepath.Ext(page) != ".md" {
			return err
		}
		text, err := fs.ReadFile(doc, page)
		text = regexp.MustCompile("(?s)```go.*?```").ReplaceAll(text, nil) // A call of a generic function looks like a link.
		for _, m := range link.FindAllStringSubmatch(string(text), -1) {
			if _, err := fs.Stat(doc, filepath.Join(filepath.Dir(page), m[1])); err != nil {
				t.Errorf("%s links to %s, which is not installed", page, m[1])
			}
			if filepath.Ext(m[1]) == ".webp" {
				pictures++
			}
		}
		return err
	})
	if err != nil || pictures == 0 {
		t.Errorf("%d pictures: %v", pictures, err)
	}
}

// checkNotices checks that the licences of other people's files are installed with them.
func checkNotices(t *testing.T, prefix string) {
	t.Helper()
	for name, owner := range map[string]string{
		"demo-faces.copyright": "Themesberg", "onnxruntime.copyright": "Microsoft", "vigie-decode.copyright": "poppler",
		"models.copyright": "Intel", "libraries.copyright": "HashiCorp",
	} {
		if !strings.Contains(string(readFile(t, filepath.Join(prefix, "share/doc/vigie", name))), owner) {
			t.Errorf("%s does not name %s", name, owner)
		}
	}
}

// TestNoticesNameEveryModule holds the generated notices against what the linker wrote into the program.
func TestNoticesNameEveryModule(t *testing.T) {
	t.Parallel()
	notices := runOutside(t, repoRoot, "tools/notices.sh")
	linked, err := buildinfo.ReadFile(vigieBinary(t))
	must(t, err)
	wanted := []string{"## svelte", "## fflate", "The Go Authors"}
	for _, module := range linked.Deps {
		wanted = append(wanted, "==== "+module.Path+"@"+module.Version)
	}
	for _, title := range wanted {
		if !strings.Contains(notices, title) {
			t.Errorf("no notice for %s", title)
		}
	}
}

func TestInstalledManual(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	runOutside(t, repoRoot, "make", "install-manual", "DESTDIR="+dir, "PREFIX=/opt/a b")
	checkManual(t, filepath.Join(dir, "opt/a b"))
}

// TestDemoCompilesOnce: of all that `make demo` does in a fresh clone, one step compiles the program.
func TestDemoCompilesOnce(t *testing.T) {
	t.Parallel()
	if plan := runOutside(t, repoRoot, "make", "--dry-run", "--always-make", "demo"); strings.Count(plan, " ./cmd/vigie") != 1 {
		t.Errorf("make demo would run:\n%s", plan)
	}
}

// TestInstallFromClone installs from the git URL in $VIGIE_CLONE, deletes the clone, and runs the demo through a symbolic
// link from an empty folder (make test-install).
func TestInstallFromClone(t *testing.T) {
	url := os.Getenv("VIGIE_CLONE")
	if url == "" {
		t.Skip("make test-install runs this")
	}
	dir, elsewhere := t.TempDir(), t.TempDir()
	clone, prefix := filepath.Join(dir, "clone"), filepath.Join(dir, "stage/opt/a b")
	runOutside(t, dir, "git", "clone", "--quiet", url, clone)
	runOutside(t, clone, "make", "install", "DOWNLOAD=no", "DESTDIR="+filepath.Join(dir, "stage"), "PREFIX=/opt/a b")
	must(t, os.RemoveAll(clone))
	checkManual(t, prefix)
	checkNotices(t, prefix)
	vigie := filepath.Join(elsewhere, "vigie")
	must(t, os.Symlink(filepath.Join(prefix, "bin/vigie"), vigie))
	if out := runOutside(t, elsewhere, vigie, "models", "verify"); !strings.Contains(out, prefix) {
		t.Errorf("the models are not the installed ones: %s", out)
	}
	if out := runOutside(t, elsewhere, vigie, "demo", "--once"); !strings.Contains(out, "A face is found") {
		t.Errorf("the demo ran without faces:\n%s", out)
	}
	if _, missing := os.Stat(filepath.Join(prefix, "share/vigie/models/libonnxruntime.so.1")); missing != nil {
		t.Error(missing)
	}
}
