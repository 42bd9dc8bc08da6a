package audit

import (
	"errors"
	"fmt"
	"io/fs"
	"net/url"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"vigie/internal/hint"
	"vigie/node/audit"
)

// verifyCopies verifies a node's copies of other machines' logs. It fails for damage on this disk, and returns the gaps that the
// copies have on record. dataDir is "" if one log alone is verified.
func verifyCopies(dataDir string, key audit.Opener) (gaps []string, failed error) {
	if dataDir == "" {
		return nil, nil
	}
	root := filepath.Join(dataDir, "audit-copies")
	folders, err := os.ReadDir(root)
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return nil, err
	}
	for _, folder := range folders {
		if !folder.IsDir() || strings.HasPrefix(folder.Name(), ".") {
			continue
		}
		name, _ := url.QueryUnescape(folder.Name())
		_, err := audit.Verify(filepath.Join(root, folder.Name()), key)
		damage := audit.ListDamage(err)
		isHere := func(place *audit.CorruptError) bool { return place.Gap == nil || !place.Gap.IsRecorded }
		if isUnread := err != nil && len(damage) == 0; isUnread || slices.ContainsFunc(damage, isHere) {
			failed = errors.Join(failed, fmt.Errorf("this node's own log is sound, but not its copy %s: %w", name, err))
			continue
		}
		for _, place := range damage {
			gaps = append(gaps, fmt.Sprintf("in the copy %s, %s", name, place.Reason))
		}
	}
	if failed != nil {
		return nil, hint.Wrap(failed, "Keep the folder as it is. The running node mends it from another copy, if there is one.")
	}
	return gaps, nil
}
