package backup

import (
	"context"
	"fmt"
	"net/url"
	"slices"
	"strings"
	"time"
)

const (
	// timeLayout ends the name of a backup. What stands before it is the name's prefix.
	timeLayout = "20060102T150405Z.vigie"
	// partialSuffix marks a backup that is not whole, or not verified yet.
	partialSuffix = ".partial"
	// gapsSuffix ends the name of the note beside a backup that lacks something. No node can read the backup itself.
	gapsSuffix = ".missing"
	// clockSlack is how far the trusted time may lag behind a backup's name. That time stands still while a node is off, and a power
	// cut loses what was not noted.
	clockSlack = 24 * time.Hour
)

// File is a backup whose name tells its time.
type File struct {
	Name  string
	Bytes int64
	Taken time.Time
	// HasGaps reports that a note beside the backup says what it lacks.
	HasGaps   bool
	isPartial bool
}

// Prefix returns the part of the name that says which node or cluster made the backup.
func (f File) Prefix() string {
	name := strings.TrimSuffix(f.Name, partialSuffix)
	return name[:len(name)-len(timeLayout)]
}

// isAhead reports whether a wrong clock has dated the backup. It may then be of any age.
func (f File) isAhead(now time.Time) bool { return f.Taken.Sub(now) >= clockSlack }

// namePrefix returns the prefix of the backups that 'vigie backup --dir' makes of a node.
func namePrefix(node string) string { return url.PathEscape(node) + "-" }

// listFiles returns the backups in a store, the newest first. With prefixes, it returns only those that have one of them.
func listFiles(ctx context.Context, s store, prefixes ...string) (files []File, _ error) {
	sizes, err := s.list(ctx)
	if err != nil {
		return nil, fmt.Errorf("list the backups: %w", err)
	}
	for name, size := range sizes {
		whole, isPartial := strings.CutSuffix(name, partialSuffix)
		taken, err := time.Parse(timeLayout, whole[max(0, len(whole)-len(timeLayout)):])
		_, hasGaps := sizes[name+gapsSuffix]
		f := File{Name: name, Bytes: size, Taken: taken, HasGaps: hasGaps, isPartial: isPartial}
		if err == nil && !strings.Contains(name, "/") && (prefixes == nil || slices.Contains(prefixes, f.Prefix())) {
			files = append(files, f)
		}
	}
	slices.SortFunc(files, compareNewestFirst)
	return files, nil
}

func compareNewestFirst(a, b File) int {
	if a.Taken.Equal(b.Taken) {
		return strings.Compare(a.Name, b.Name)
	}
	return b.Taken.Compare(a.Taken)
}

// nameNext returns a backup that sorts after the files, except those that are dated far ahead.
func nameNext(files []File, prefix string, now time.Time) File {
	taken := now.UTC().Truncate(time.Second)
	for _, f := range files {
		if !f.Taken.Before(taken) && !f.isAhead(now) {
			taken = f.Taken.Add(time.Second)
		}
	}
	return File{Name: prefix + taken.Format(timeLayout), Taken: taken}
}

// writeGaps notes beside a backup what it lacks.
func writeGaps(ctx context.Context, s store, name string, gaps []string) error {
	if len(gaps) == 0 {
		return nil
	}
	note := strings.Join(gaps, "\n") + "\n"
	return s.put(ctx, name+gapsSuffix, strings.NewReader(note), int64(len(note)))
}

func readGaps(ctx context.Context, s store, f File) ([]string, error) {
	if !f.HasGaps {
		return nil, nil
	}
	var note strings.Builder
	if err := s.get(ctx, f.Name+gapsSuffix, &note); err != nil {
		return nil, fmt.Errorf("read what a backup lacks: %w", err)
	}
	return strings.Split(strings.TrimSuffix(note.String(), "\n"), "\n"), nil
}
