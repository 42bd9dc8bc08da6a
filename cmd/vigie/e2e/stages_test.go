//go:build e2e

package e2e

import (
	"path/filepath"
	"strings"
	"testing"
)

func TestAnUnexpectedSkipFailsItsStage(t *testing.T) {
	t.Parallel()
	stages, err := filepath.Abs(repoRoot + "/tools/stages.sh")
	must(t, err)
	dir := t.TempDir()
	writeFile(t, filepath.Join(dir, "Makefile"), []byte("stage:\n\t@echo \"$$REASON\" >>$$VIGIE_SKIPS\n"))
	for _, c := range []struct{ reason, data, want string }{
		{"large test: make test SIZE=large runs it", dir, "passed"},
		{"the ONNX Runtime is not in var/models", "absent", "FAILED"},
		{"no photos; set VIGIE_TESTDATA", dir, "FAILED"},
		{"no photos; set VIGIE_TESTDATA", "absent", "passed"},
	} {
		out := runOutside(t, dir, "env", "VIGIE_STRICT_SKIPS=1", "VIGIE_TESTDATA="+c.data, "REASON="+c.reason,
			"sh", "-c", `"$0" stage || true`, stages)
		if !strings.Contains(out, c.want) {
			t.Errorf("%+v:\n%s", c, out)
		}
	}
}

func TestAFailedStageKeepsItsLog(t *testing.T) {
	t.Parallel()
	stages, err := filepath.Abs(repoRoot + "/tools/stages.sh")
	must(t, err)
	dir := t.TempDir()
	writeFile(t, filepath.Join(dir, "Makefile"), []byte("stage:\n\t@echo seed $$SEED && [ $$SEED != 7 ]\n"))
	runOutside(t, dir, "sh", "-c", `SEED=7 "$0" stage; SEED=8 "$0" stage`, stages)
	kept, err := filepath.Glob(filepath.Join(dir, "var/stages/failed/stage-*.log"))
	must(t, err)
	if len(kept) != 1 || !strings.Contains(string(readFile(t, kept[0])), "seed 7") {
		t.Errorf("the kept logs are %v, want that of the failed run alone", kept)
	}
}
