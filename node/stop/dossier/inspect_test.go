package dossier

import (
	"archive/zip"
	"bytes"
	"testing"
)

// TestInspectKeepsToItsLimits: a file is turned away by its size, packed or as it states it, before anything is unpacked.
func TestInspectKeepsToItsLimits(t *testing.T) {
	stateSizes := func(first, second uint64) []byte {
		var archive bytes.Buffer
		w := zip.NewWriter(&archive)
		for name, size := range map[string]uint64{signatureFile: first, caseFile: second} {
			if _, err := w.CreateRaw(&zip.FileHeader{Name: name, UncompressedSize64: size}); err != nil {
				t.Fatal(err)
			}
		}
		if err := w.Close(); err != nil {
			t.Fatal(err)
		}
		return archive.Bytes()
	}
	for name, c := range map[string]struct {
		file []byte
		want Finding
	}{
		"at the limit":             {make([]byte, maxInspected), OtherKind},
		"past the limit":           {make([]byte, maxInspected+1), TooLarge},
		"unpacked, at the limit":   {stateSizes(maxInspectedUnpacked-1, 1), Changed},
		"unpacked, past the limit": {stateSizes(maxInspectedUnpacked, 1), TooLarge},
	} {
		if got, v := Inspect(c.file); got != c.want || v != nil {
			t.Errorf("%s: %s, want %s", name, got, c.want)
		}
	}
}
