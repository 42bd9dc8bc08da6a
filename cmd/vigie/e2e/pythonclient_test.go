//go:build e2e

package e2e

import (
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"vigie/cluster/clustertest"
	"vigie/internal/testkit"
)

// TestE2EPythonClient generates a client from the contract that a node serves, as an integrator would, and works with it.
// It installs the generator from PyPI.
func TestE2EPythonClient(t *testing.T) {
	testkit.MarkSize(t, testkit.Large)
	t.Parallel()
	models, faces := needFaces(t)
	if exec.CommandContext(t.Context(), "python3", "-c", "import ensurepip").Run() != nil {
		loudSkip(t, "python3 with venv is missing")
	}
	c := startNodes(t, clustertest.Options{Nodes: 1, Faces: true, ModelsDir: models})
	dir := t.TempDir()
	run := func(program string, args ...string) string {
		t.Helper()
		cmd := exec.CommandContext(t.Context(), program, args...)
		cmd.Env = append(cmd.Environ(), "PYTHONPATH="+dir, "VIGIE_KEY="+c.Admin.Key)
		out, err := cmd.CombinedOutput()
		if err != nil {
			t.Fatalf("%s %v: %v\n%s", program, args, err, out)
		}
		return string(out)
	}
	python := filepath.Join(dir, "venv", "bin", "python")
	run("python3", "-m", "venv", filepath.Join(dir, "venv"))
	run(python, "-m", "pip", "install", "--quiet", "openapi-python-client==0.29.1")

	contract := writeFile(t, filepath.Join(dir, "openapi.json"), call(t, c, 0, "GET", "/openapi.json", nil).body)
	out := run(python, "-m", "openapi_python_client", "generate", "--meta", "none", "--path", contract,
		"--output-path", filepath.Join(dir, "vigie_client"))
	if strings.Contains(out, "WARNING parsing") {
		t.Errorf("the generator left something out:\n%s", out)
	}
	run(python, "testdata/python_client.py", c.URL(0), c.Admin.CAFile, filepath.Join(faces, "profile-picture-1.jpg"))
}
