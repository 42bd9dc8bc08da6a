//go:build e2e

package e2e

import (
	"os"
	"path/filepath"
	"testing"

	"vigie/cluster/clustertest"
)

// The commits of the releases 0.1.0, 1.1.0, 1.4.0 and 1.5.0.
const (
	firstRelease   = "0060e6d0"
	fourthRelease  = "cf1cf5e1"
	seventhRelease = "2c46894a"
	eighthRelease  = "53fa95c2"
)

// findRelease returns a release's program in the folder that VIGIE_RELEASES names, and skips the test without that variable.
func findRelease(t *testing.T, commit string) string {
	t.Helper()
	dir := os.Getenv("VIGIE_RELEASES")
	if dir == "" {
		loudSkip(t, "needs a released program: make test-long runs it")
	}
	return filepath.Join(dir, "vigie-"+commit)
}

// findLastRelease returns the last release without its face engine, which CI has too.
func findLastRelease(t *testing.T) string {
	t.Helper()
	binary := os.Getenv("VIGIE_MIXED_RELEASE")
	if binary == "" {
		loudSkip(t, "needs the last release: make test-e2e SIZE=medium runs it")
	}
	return binary
}

// findSeventhRelease is findLastRelease for the last release that is too old to work beside this tree.
func findSeventhRelease(t *testing.T) string {
	t.Helper()
	return filepath.Join(filepath.Dir(findLastRelease(t)), "nodlib-"+seventhRelease)
}

// startRelease starts nodes of a release, which stop with the test.
func startRelease(t *testing.T, commit string, opt clustertest.Options) *clustertest.Cluster {
	t.Helper()
	opt.Binary, opt.Dir = findRelease(t, commit), t.TempDir()
	c, err := clustertest.Start(t.Context(), opt)
	must(t, err)
	t.Cleanup(func() { must(t, c.Close()) })
	return c
}

// startLastRelease starts nodes of the last release, with its face engine.
func startLastRelease(t *testing.T, opt clustertest.Options) *clustertest.Cluster {
	t.Helper()
	return startRelease(t, eighthRelease, opt)
}

// startReleased starts nodes of the first release.
func startReleased(t *testing.T, opt clustertest.Options) *clustertest.Cluster {
	t.Helper()
	return startRelease(t, firstRelease, opt)
}
