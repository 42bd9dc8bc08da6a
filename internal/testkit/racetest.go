package testkit

import (
	"runtime/debug"
	"slices"
	"testing"
)

// SkipInShortRace skips a test under -race with -short. It is for tests that compute much on one goroutine, which the
// detector slows tenfold to no purpose. They still run with -short alone, and with -race alone.
func SkipInShortRace(t *testing.T) {
	t.Helper()
	build, ok := debug.ReadBuildInfo()
	if ok && testing.Short() && slices.Contains(build.Settings, debug.BuildSetting{Key: "-race", Value: "true"}) {
		t.Skip("too slow under the race detector for -short")
	}
}
