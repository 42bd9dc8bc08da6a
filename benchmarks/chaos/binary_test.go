package chaos

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
)

// provideBinary returns the program that VIGIE_BINARY names. Without that variable it builds one in dir, which has no face engine.
func provideBinary(dir string) (string, error) {
	if binary := os.Getenv("VIGIE_BINARY"); binary != "" {
		return binary, nil
	}
	binary := filepath.Join(dir, "vigie")
	cmd := exec.Command("go", "build", "-tags", "nodlib", "-o", binary, "vigie/cmd/vigie")
	cmd.Env = append(os.Environ(), "CGO_ENABLED=0")
	if out, err := cmd.CombinedOutput(); err != nil {
		return "", fmt.Errorf("go build: %w\n%s", err, out)
	}
	return binary, nil
}
