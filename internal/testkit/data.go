package testkit

import (
	"cmp"
	"os"
	"path/filepath"
)

// FindData returns a path below the folder that VIGIE_TESTDATA names, by default ../shared/data. A relative folder starts at the
// repository's root, as it does for make.
func FindData(below ...string) string {
	dir := cmp.Or(os.Getenv("VIGIE_TESTDATA"), "../shared/data")
	if !filepath.IsAbs(dir) {
		dir = filepath.Join(findRoot(), dir)
	}
	return filepath.Join(dir, filepath.Join(below...))
}

// findRoot returns the nearest folder with a go.mod, from the working folder upwards.
func findRoot() string {
	dir, _ := os.Getwd() // Without a working folder no data are found, and the test says so.
	for dir != filepath.Dir(dir) {
		if _, err := os.Stat(filepath.Join(dir, "go.mod")); err == nil {
			break
		}
		dir = filepath.Dir(dir)
	}
	return dir
}
