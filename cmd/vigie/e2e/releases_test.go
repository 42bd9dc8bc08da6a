//go:build e2e

package e2e

import (
	"path/filepath"
	"testing"

	"vigie/cluster/clustertest"
)

// Each folder in testdata/releases holds what one release offered and stored. Its files never change.
// The keys in data.tar.gz belong to a throwaway cluster of specimens and protect nothing.
const releasesDir = repoRoot + "/cmd/vigie/e2e/testdata/releases"

func forEachRelease(t *testing.T, test func(t *testing.T, dir string)) {
	dirs, err := filepath.Glob(releasesDir + "/*")
	if err != nil || len(dirs) == 0 {
		t.Fatalf("no release in %s: %v", releasesDir, err)
	}
	for _, dir := range dirs {
		t.Run(filepath.Base(dir), func(t *testing.T) { test(t, dir) })
	}
}

func startSurfaceNode(t *testing.T) *clustertest.Cluster {
	models, _ := needFaces(t) // without the face engine, its metrics are missing
	set := map[string]string{"listen.partners": "127.0.0.1:0"}
	return startNodes(t, clustertest.Options{Nodes: 1, Faces: true, ModelsDir: models, Set: set})
}

// TestReleasedSurface: every command, flag, route, field, configuration key and metric of a release is still there.
func TestReleasedSurface(t *testing.T) {
	t.Parallel()
	now := readSurface(t, startSurfaceNode(t))
	forEachRelease(t, func(t *testing.T, dir string) {
		for _, line := range now.findBreaks(parseSurface(string(readFile(t, filepath.Join(dir, "surface.txt"))))) {
			t.Error(line)
		}
	})
}
