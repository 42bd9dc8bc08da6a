//go:build e2e

package e2e

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"

	"vigie/node/account"
	"vigie/node/config"
	"vigie/node/search"
	"vigie/node/upkeep/backup"
)

func TestMain(m *testing.M) {
	// A command in this process starts this program again to decode a photo.
	if slices.Contains(os.Args, search.WorkerCommand) {
		if search.RunWorker(1, config.Default().Faces.MaxBytes, os.Stderr) != nil {
			os.Exit(1)
		}
		return
	}
	// A command in this process finds vigie-decode on PATH.
	bin, _ := filepath.Abs(repoRoot + "/bin")
	os.Setenv("PATH", os.Getenv("PATH")+":"+bin)
	account.LowerPasswordCostForTests()
	backup.WaitToBeAskedForTests()
	m.Run()
}

var (
	findShippedBuild = sync.OnceValues(func() (string, error) { return findProgram("VIGIE_BINARY", "build", "bin/vigie") })
	findTestBuild    = sync.OnceValues(func() (string, error) { return findProgram("VIGIE_TEST_BINARY", "bin/vigie-test", "bin/vigie-test") })
)

// makeLock keeps two runs of make from writing the same files.
var makeLock sync.Mutex

// findProgram returns the program that a variable names. Without the variable it has make bring the file up to date.
func findProgram(variable, target, file string) (string, error) {
	if path := os.Getenv(variable); path != "" {
		return path, nil
	}
	makeLock.Lock()
	defer makeLock.Unlock()
	if text, err := exec.Command("make", "-C", repoRoot, target).CombinedOutput(); err != nil {
		return "", fmt.Errorf("make %s: %w\n%s", target, err, text)
	}
	return filepath.Abs(filepath.Join(repoRoot, file))
}

// usesShippedBuild reports whether a test's nodes and all its commands are processes of the shipped program. That holds for the
// main journeys, for the tests that record and read a release, and for every test with VIGIE_SHIPPED=1.
func usesShippedBuild(t *testing.T) bool {
	hasPrefix := func(prefix string) bool { return strings.HasPrefix(t.Name(), prefix) }
	return os.Getenv("VIGIE_SHIPPED") != "" || slices.ContainsFunc([]string{"TestJourney", "TestReleased", "TestRecordRelease"}, hasPrefix)
}

func findBinary(t *testing.T) (string, error) {
	if usesShippedBuild(t) {
		return findShippedBuild()
	}
	return findTestBuild()
}

func vigieBinary(t *testing.T) string {
	t.Helper()
	path, err := findBinary(t)
	must(t, err)
	return path
}

// clientCommands talk to a node or read files. The others also depend on their process: its path, user, signals or face engine.
var clientCommands = []string{
	"audit", "calibration", "cluster", "country", "document", "dossier", "entry", "export", "faces", "hit", "import", "incident", "key",
	"login", "logout", "match", "names", "partner", "provisional", "request", "search-rules", "statistics", "status", "today", "token", "user",
}

// runsInProcess reports whether a command runs in the test's process, which saves the start of a program.
func runsInProcess(t *testing.T, args []string) bool {
	return len(args) > 0 && slices.Contains(clientCommands, args[0]) && !usesShippedBuild(t)
}
