package eval

import (
	"os"
	"os/exec"
	"strings"
	"testing"
)

func TestResultsLeaveTheCommitClean(t *testing.T) {
	t.Chdir(t.TempDir())
	t.Setenv("GIT_CONFIG_GLOBAL", os.DevNull)
	run := func(script string) {
		t.Helper()
		if out, err := exec.Command("sh", "-ec", script).CombinedOutput(); err != nil {
			t.Fatalf("%v: %s", err, out)
		}
	}
	run(`git init
		mkdir -p docs/benchmarks
		touch go.mod docs/benchmarks/speed.md
		git add .
		git -c user.name=test -c user.email=test@example.org commit -m first`)
	t.Chdir("docs") // Benchmarks that are tests run in a folder of their own.

	run("echo figure >benchmarks/speed.md")
	commit := describeCommit()
	if commit == "" || strings.HasSuffix(commit, "-dirty") {
		t.Errorf("after a result, the commit is %q", commit)
	}
	run("echo change >../go.mod")
	if got := describeCommit(); got != commit+"-dirty" {
		t.Errorf("after a change of the code, the commit is %q", got)
	}
}
