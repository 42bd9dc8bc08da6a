package repocheck

import (
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
)

// TestInvariantsHaveRun reads the results that `make test SIZE=medium` has left. CI thus fails if it has left out a test that
// docs/reference/invariants.md names, or a part of one.
func TestInvariantsHaveRun(t *testing.T) {
	dir := os.Getenv("VIGIE_STAGES")
	if dir == "" {
		t.Skip("make test-invariants runs this")
	}
	results := readText(t, filepath.Join(dir, "test-unit.tsv")) + readText(t, filepath.Join(dir, "test-e2e.tsv"))
	for _, name := range listUnrunTests(readText(t, "docs/reference/invariants.md"), results) {
		t.Errorf("%s guards an invariant, and has not run: it must be small or medium", name)
	}
}

func TestUnrunTestsAreFound(t *testing.T) {
	const page = "`TestPassed`, `TestLarge`, `FuzzAbsent`, `TestInPart`, `TestOld`"
	const results = "1\tpass\tp\tTestPassed\t\n" +
		"0\tskip\tp\tTestLarge\tlarge test\n" +
		"0\tskip\tp\tTestInPart/half\tlarge test\n" +
		"1\tpass\tp\tTestInPart\t\n" +
		"0\tskip\tp\tTestOld\tneeds a released program\n"
	if got := listUnrunTests(page, results); !slices.Equal(got, []string{"TestLarge", "FuzzAbsent", "TestInPart"}) {
		t.Errorf("found %q", got)
	}
}

// excusedSkip matches the skips for want of an older release or QEMU, and for what a machine may lack: data, rights or instructions.
var excusedSkip = regexp.MustCompile(`needs a released program|make test-appliance|VIGIE_TESTDATA|no right to|\broot\b|AVX`)

// listUnrunTests returns the tests that a page names and that results, as cmd/internal/testlog writes them, lack in whole or in part.
func listUnrunTests(page, results string) (unrun []string) {
	isSeen, isLeftOut := map[string]bool{}, map[string]bool{}
	for line := range strings.Lines(results) {
		fields := strings.Split(line, "\t")
		name, _, _ := strings.Cut(fields[3], "/")
		isSeen[name] = true
		if fields[1] == "skip" && !excusedSkip.MatchString(fields[4]) {
			isLeftOut[name] = true
		}
	}
	for _, named := range namedTest.FindAllStringSubmatch(page, -1) {
		if name := named[1]; !isSeen[name] || isLeftOut[name] {
			unrun = append(unrun, name)
		}
	}
	return unrun
}

var namedTest = regexp.MustCompile("`((?:Test|Fuzz)[A-Za-z0-9]+)`")

func readText(t *testing.T, path string) string {
	t.Helper()
	text, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	return string(text)
}
