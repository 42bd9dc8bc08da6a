package node

import (
	"fmt"
	"net/url"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"
)

// backupTimeLayout ends the name of a backup in a folder. Such names sort by time.
const backupTimeLayout = "20060102T150405Z.vigie"

// backupFolder is a folder in which a node's backups are named by their time. Other files may lie there too.
type backupFolder struct{ dir, node string }

func (f backupFolder) prefix() string { return url.PathEscape(f.node) + "-" }

func (f backupFolder) nameFile(now time.Time) string {
	return filepath.Join(f.dir, f.prefix()+now.UTC().Format(backupTimeLayout))
}

// deleteOld keeps the backup just made and the newest others, keep in all. It also deletes what runs that were killed
// more than a day ago have left.
func (f backupFolder) deleteOld(keep int, made string) (deleted []string, err error) {
	files, err := os.ReadDir(f.dir)
	if err != nil {
		return nil, fmt.Errorf("list the backups: %w", err)
	}
	for _, file := range slices.Backward(files) {
		rest, own := strings.CutPrefix(file.Name(), f.prefix())
		rest, partial := strings.CutSuffix(rest, partialSuffix)
		taken, err := time.Parse(backupTimeLayout, rest)
		path := filepath.Join(f.dir, file.Name())
		if !own || err != nil || path == made || partial && time.Since(taken) < 24*time.Hour {
			continue
		}
		if !partial && keep > 1 {
			keep--
			continue
		}
		if err := os.Remove(path); err != nil {
			return deleted, fmt.Errorf("delete a backup: %w", err)
		}
		deleted = append(deleted, path)
	}
	return deleted, nil
}
