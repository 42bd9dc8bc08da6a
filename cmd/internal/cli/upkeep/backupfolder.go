package upkeep

import (
	"errors"
	"fmt"
	"io/fs"
	"net/url"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"vigie/internal/durable"
)

// backupTimeLayout ends the name of a backup in a folder. Such names sort by time.
const backupTimeLayout = "20060102T150405Z.vigie"

// backupFolder is a folder in which a node's backups are named by their time. Other files may lie there too.
type backupFolder struct {
	dir, node string
	now       time.Time
}

func (f backupFolder) prefix() string { return url.PathEscape(f.node) + "-" }

func (f backupFolder) nameFile(now time.Time) string {
	return filepath.Join(f.dir, f.prefix()+now.UTC().Format(backupTimeLayout))
}

// clockSlack is how far the trusted time may lag behind a backup's name. That time stands still while a node is off, and a power
// cut loses what was not noted.
const clockSlack = 24 * time.Hour

type backupFile struct {
	path      string
	taken     time.Time
	isPartial bool
}

// list returns the node's backups, the newest first.
func (f backupFolder) list() (backups []backupFile, _ error) {
	files, err := os.ReadDir(f.dir)
	for _, file := range slices.Backward(files) {
		rest, isOwn := strings.CutPrefix(file.Name(), f.prefix())
		rest, isPartial := strings.CutSuffix(rest, partialSuffix)
		if taken, err := time.Parse(backupTimeLayout, rest); isOwn && err == nil {
			backups = append(backups, backupFile{filepath.Join(f.dir, file.Name()), taken, isPartial})
		}
	}
	return backups, err
}

// nameNext returns a name that sorts after the backups before it, except those that a wrong clock dated far ahead.
func (f backupFolder) nameNext() string {
	backups, _ := f.list() // Writing the backup will tell what is wrong with the folder.
	for _, b := range backups {
		if next := b.taken.Add(time.Second); next.After(f.now) && b.taken.Sub(f.now) < clockSlack {
			return f.nameFile(next)
		}
	}
	return f.nameFile(f.now)
}

// deleteOld keeps the backup just made, if any, and the newest keep others. It also deletes what runs that were killed more than a day
// ago have left.
func (f backupFolder) deleteOld(keep int, made string) (deleted []string, err error) {
	backups, err := f.list()
	if err != nil {
		return nil, fmt.Errorf("list the backups: %w", err)
	}
	// Backups that are dated far ahead may be of any age. The last of them may be the newest, and the others give way to all the rest.
	if ahead := slices.IndexFunc(backups, func(b backupFile) bool { return b.taken.Sub(f.now) < clockSlack }); ahead > 1 {
		backups = slices.Concat(backups[:1], backups[ahead:], backups[1:ahead])
	}
	isSpared, err := findLastCopies(backups, made)
	if err != nil {
		return nil, err
	}
	for _, b := range backups {
		if b.path == made || b.isPartial && f.now.Sub(b.taken).Abs() < 24*time.Hour {
			continue
		}
		if !b.isPartial && keep > 0 {
			keep--
			continue
		}
		if isSpared[b.path] {
			continue
		}
		if err := os.Remove(b.path); err != nil {
			return deleted, fmt.Errorf("delete a backup: %w", err)
		}
		_ = os.Remove(b.path + gapsSuffix) // Most backups have none.
		deleted = append(deleted, b.path)
	}
	return deleted, nil
}

// gapsSuffix ends the name of the note beside a backup that lacks evidence. The node cannot read the backup itself.
const gapsSuffix = ".missing"

func writeGaps(backup string, gaps []string) error {
	if len(gaps) == 0 {
		return nil
	}
	return durable.WriteFile(backup+gapsSuffix, []byte(strings.Join(gaps, "\n")+"\n"), 0o600)
}

// findLastCopies returns, for each gap of the backup just made or else of the newest, the newest backup without that gap.
func findLastCopies(backups []backupFile, newest string) (map[string]bool, error) {
	backups = slices.DeleteFunc(slices.Clone(backups), func(b backupFile) bool { return b.isPartial })
	gaps := map[string][]string{}
	for _, b := range backups {
		note, err := os.ReadFile(b.path + gapsSuffix)
		if err != nil && !errors.Is(err, fs.ErrNotExist) {
			return nil, fmt.Errorf("read what a backup lacks: %w", err)
		}
		gaps[b.path] = slices.Collect(strings.Lines(string(note)))
		if newest == "" {
			newest = b.path
		}
	}
	isLast := map[string]bool{}
	for _, gap := range gaps[newest] {
		if at := slices.IndexFunc(backups, func(b backupFile) bool { return !slices.Contains(gaps[b.path], gap) }); at >= 0 {
			isLast[backups[at].path] = true
		}
	}
	return isLast, nil
}
