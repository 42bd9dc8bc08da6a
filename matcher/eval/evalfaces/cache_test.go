package evalfaces

import (
	"bytes"
	"errors"
	"os"
	"path/filepath"
	"slices"
	"testing"

	"github.com/fxamacker/cbor/v2"
)

// TestCacheOpensOnlyWithItsPhotos adds a record to the bare file of an earlier release.
func TestCacheOpensOnlyWithItsPhotos(t *testing.T) {
	check := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	file := filepath.Join(t.TempDir(), "cache", cacheFile)
	old := record{Model: "m", Digest: [32]byte{1, 2, 3}, Probe: []float32{0.123, 0.456}}
	fresh := record{Digest: [32]byte{4, 5, 6}, Probe: []float32{0.321, 0.654}}
	bare, err := cbor.Marshal(old)
	check(errors.Join(err, os.Mkdir(filepath.Dir(file), 0o700), os.WriteFile(file, bare, 0o600)))
	c, err := OpenCache(filepath.Dir(file), "m")
	check(err)
	check(errors.Join(c.put(fresh), c.Close(true)))

	content, err := os.ReadFile(file)
	check(err)
	c, err = OpenCache(filepath.Dir(file), "m")
	check(err)
	defer c.Close(false)
	for _, r := range []record{old, fresh} {
		template, err := cbor.Marshal(r.Probe)
		check(err)
		if bytes.Contains(content, template) || bytes.Contains(content, r.Digest[:]) {
			t.Errorf("the file shows the template %v, or its key", r.Probe)
		}
		if got, ok := c.get(r.Digest); !ok || !slices.Equal(got.Probe, r.Probe) {
			t.Errorf("the template %v comes back as %v", r.Probe, got.Probe)
		}
	}
}
