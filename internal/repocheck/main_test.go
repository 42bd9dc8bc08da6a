package repocheck

import (
	"os"
	"testing"
)

// TestMain runs the tests at the root of the repository, from which they name every file.
func TestMain(m *testing.M) {
	if err := os.Chdir("../.."); err != nil {
		panic(err)
	}
	m.Run()
}
