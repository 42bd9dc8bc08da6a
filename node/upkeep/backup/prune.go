package backup

import (
	"context"
	"fmt"
	"slices"
	"time"

	"vigie/watchlist"
)

// deleteOld deletes the whole backups for which isOld holds, and what runs that were killed more than a day ago have left. files
// begins with the newest backup. For each thing that this one lacks, the last backup that has it stays.
func deleteOld(ctx context.Context, s store, files []File, now time.Time, isOld func(File) bool) (deleted []string, _ error) {
	isSpared, err := findLastCopies(ctx, s, listWhole(files))
	if err != nil {
		return nil, err
	}
	for _, f := range files {
		isLeftOver := f.isPartial && now.Sub(f.Taken).Abs() >= day
		isDue := !f.isPartial && isOld(f) && !isSpared[f.Name]
		if !isLeftOver && !isDue {
			continue
		}
		if err := s.remove(ctx, f.Name); err != nil {
			return deleted, fmt.Errorf("delete an old backup: %w", err)
		}
		if f.HasGaps {
			_ = s.remove(ctx, f.Name+gapsSuffix) // A note without its backup is ignored.
		}
		deleted = append(deleted, f.Name)
	}
	return deleted, nil
}

func listWhole(files []File) []File {
	return slices.DeleteFunc(slices.Clone(files), func(f File) bool { return f.isPartial })
}

// findLastCopies returns, for each gap of the first backup, the next one without that gap.
func findLastCopies(ctx context.Context, s store, files []File) (map[string]bool, error) {
	isLast := map[string]bool{}
	var unfilled []string
	for i, f := range files {
		gaps, err := readGaps(ctx, s, f)
		if err != nil {
			return nil, err
		}
		if i == 0 {
			unfilled = gaps
			continue
		}
		before := len(unfilled)
		unfilled = slices.DeleteFunc(unfilled, func(gap string) bool { return !slices.Contains(gaps, gap) })
		isLast[f.Name] = len(unfilled) < before
	}
	return isLast, nil
}

// expiry decides by their age which of the cluster's own backups go.
type expiry struct {
	now time.Time
	// keep is how long the data of a moment may stay in backups. times are those of the cluster's recent backups, in Unix milliseconds.
	keep  time.Duration
	times []int64
	// last names the cluster's last backup. isLastSafe reports that it lacks nothing, and that it is known to lie somewhere.
	last       File
	isLastSafe bool
}

// findHorizon returns the time of the oldest backup that stays, or the zero time if all do.
//
// A backup goes by the age of the one that followed it. With one a day, none gets older than keep. After a pause or a leap of the clock,
// the last backup from before stays for as long as any other, in case the pause had a cause that the new backups share.
func (e expiry) findHorizon(files []File) (horizon time.Time) {
	// The hour allows for backups that begin later on one day than on another.
	limit := e.now.Add(day + time.Hour - e.keep)
	times := watchlist.Map(files, func(f File) time.Time { return f.Taken })
	times = append(times, watchlist.Map(e.times, time.UnixMilli)...)
	for _, at := range times {
		if at.After(horizon) && !at.After(limit) {
			horizon = at
		}
	}
	return horizon
}

// prune deletes the expired backups of a store. The store's newest stays, unless a newer one is safe elsewhere.
func (e expiry) prune(ctx context.Context, s store, prefixes []string) error {
	files, err := listFiles(ctx, s, prefixes...)
	if err != nil {
		return err
	}
	// Backups that are dated far ahead count as the oldest, and go once a later one is here.
	slices.SortStableFunc(files, func(a, b File) int { return compareNewestFirst(e.redate(a), e.redate(b)) })
	whole := listWhole(files)
	horizon := e.findHorizon(whole)
	holdsLast := slices.ContainsFunc(whole, func(f File) bool { return f.Name == e.last.Name })
	_, err = deleteOld(ctx, s, files, e.now, func(f File) bool {
		isReplaced := e.isLastSafe && e.last.Taken.After(f.Taken)
		switch {
		case f.Name == e.last.Name, f.Name == whole[0].Name && !isReplaced:
			return false
		case f.isAhead(e.now):
			return holdsLast && !e.last.isAhead(e.now)
		}
		return f.Taken.Before(horizon)
	})
	return err
}

func (e expiry) redate(f File) File {
	if f.isAhead(e.now) {
		f.Taken = time.Time{}
	}
	return f
}

// Folder is a folder in which 'vigie backup --dir' names a node's backups by their time. Other files may lie there too.
type Folder struct {
	Dir, Node string
	Now       time.Time
}

// NameNext returns the name of a new backup.
func (f Folder) NameNext(ctx context.Context) string {
	files, _ := listFiles(ctx, folderStore(f.Dir), namePrefix(f.Node)) // Writing the backup will tell what is wrong with the folder.
	return nameNext(files, namePrefix(f.Node), f.Now).Name
}

// NoteGaps notes beside a backup what it lacks, so that DeleteOld spares an older one.
func (f Folder) NoteGaps(ctx context.Context, name string, gaps []string) error {
	return writeGaps(ctx, folderStore(f.Dir), name, gaps)
}

// DeleteOld keeps the backup just made, if one is named, and the newest others up to keep in all. It returns the deleted paths.
func (f Folder) DeleteOld(ctx context.Context, keep int, made string) ([]string, error) {
	s := folderStore(f.Dir)
	files, err := listFiles(ctx, s, namePrefix(f.Node))
	if err != nil {
		return nil, err
	}
	// Of the backups that are dated far ahead, the last may be the newest. The others give way to all the rest.
	if ahead := slices.IndexFunc(files, func(b File) bool { return !b.isAhead(f.Now) }); ahead > 1 {
		files = slices.Concat(files[:1], files[ahead:], files[1:ahead])
	}
	if at := slices.IndexFunc(files, func(b File) bool { return b.Name == made }); at > 0 {
		files = slices.Concat(files[at:at+1], files[:at], files[at+1:])
	}
	whole := listWhole(files)
	deleted, err := deleteOld(ctx, s, files, f.Now, func(b File) bool { return slices.Index(whole, b) >= keep })
	for i, name := range deleted {
		deleted[i] = s.join(name)
	}
	return deleted, err
}
