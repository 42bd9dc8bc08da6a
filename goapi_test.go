package vigie_test

import (
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"vigie/internal/testsize"
)

// allowedChange matches what apidiff calls incompatible although no program loses a name by it: a new
// operation in the interfaces generated from openapi.yaml, and constants that are meant to change.
var allowedChange = regexp.MustCompile(`^- \./(` +
	`api/(client|gen)\.\w*Interface\.\w+: added` +
	`|models\.DetectorURL: value changed .*` +
	`|(cluster/registry\.Format|watchlist/command\.Reader|watchlist/names\.Version|matcher/score\.MaxBirthLLR): value changed .*)$`)

var (
	changedType = regexp.MustCompile(`: changed from (.*) to (.*)$`)
	movedPrefix = regexp.MustCompile(`vigie/((api|cluster)/internal/\w+|internal/backend)\.`)
)

// onlyMoved reports whether apidiff's line is about a type that moved and left an alias of the same name, which apidiff
// takes for another type. TestAliasedTypesKeepTheirMembers in api and in cluster checks the members of those types.
func onlyMoved(line string) bool {
	m := changedType.FindStringSubmatch(movedPrefix.ReplaceAllString(line, ""))
	return m != nil && m[1] == m[2]
}

// TestReleasedGoAPI: a Go program that compiled against a release still compiles.
func TestReleasedGoAPI(t *testing.T) {
	testsize.Mark(t, testsize.Medium)
	releases, err := filepath.Glob("testdata/releases/*/go-api.zip")
	if err != nil || len(releases) == 0 {
		t.Fatalf("no release in testdata/releases: %v", err)
	}
	// Loading the module takes longest, so it is done once for all releases.
	current := filepath.Join(t.TempDir(), "go-api.zip")
	runAPIDiff(t, "-w", current, module)
	for _, release := range releases {
		for line := range strings.Lines(runAPIDiff(t, "-incompatible", release, current)) {
			if line = strings.TrimSpace(line); !allowedChange.MatchString(line) && !onlyMoved(line) {
				t.Errorf("since %s: %s", filepath.Base(filepath.Dir(release)), line)
			}
		}
	}
}

func runAPIDiff(t *testing.T, args ...string) string {
	t.Helper()
	var errs strings.Builder
	run := []string{"run", "-modfile=tools/apidiff/go.mod", "golang.org/x/exp/cmd/apidiff", "-m"}
	cmd := exec.CommandContext(t.Context(), "go", append(run, args...)...)
	cmd.Env = append(cmd.Environ(), "GOFLAGS="+os.Getenv("GOFLAGS")+" -trimpath -tags=nodlib") // as the release's was recorded
	cmd.Stderr = &errs
	out, err := cmd.Output()
	if err != nil {
		t.Fatalf("apidiff: %v\n%s", err, &errs)
	}
	return string(out)
}
