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
