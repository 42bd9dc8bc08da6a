package api

import (
	"crypto/sha256"
	"encoding/hex"
	"slices"

	"vigie/api/gen"
	"vigie/watchlist"
)

// This file has the rules for importing a line of an export while its entry is still on the list.

// refuseStaleLine refuses a line that would undo what was changed after the export.
func refuseStaleLine(line *gen.ImportLine, old *watchlist.Entry) error {
	if old == nil || line.Revision == 0 || uint64(line.Revision) == old.Revision {
		return nil
	}
	return failField("revision_conflict", "/revision", "changed_since_export",
		"the entry was changed after this export: export it again, and correct that file")
}

// hasSamePhotos reports whether a line brings exactly the photos that its entry has. Enrolling them again would only
// compress them a second time.
func hasSamePhotos(line *gen.ImportLine, old *watchlist.Entry) bool {
	stored := slices.DeleteFunc(slices.Clone(old.Faces), func(f watchlist.Face) bool { return f.Photo == "" })
	return slices.EqualFunc(stored, line.Entry.Faces, func(f watchlist.Face, in gen.FaceInput) bool {
		sum := sha256.Sum256(in.Photo.Image)
		return string(f.Photo) == hex.EncodeToString(sum[:])
	})
}
