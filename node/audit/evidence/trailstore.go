package evidence

import (
	"cmp"
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"log/slog"
	"net/url"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"
	"sync"

	"vigie/internal/durable"
	"vigie/node/audit"
	"vigie/watchlist"
	"vigie/watchlist/feed"
)

const (
	// BackupFolder holds the copies in a backup, inside the folder of the audit log.
	BackupFolder = "copies"
	// DamagedPrefix marks the folder of a copy that did not open, and scratchPrefix one that is being made or deleted.
	DamagedPrefix = ".damaged-"
	scratchPrefix = ".scratch-"
	advancePrefix = "advance-"
	idSeparator   = "~"
)

// TrailCopy is one unbroken chain of a machine's events. A machine has several only after a restore, an incident or an advance.
type TrailCopy struct {
	*audit.Copy
	// Source is a member's id or an edge post's feed. Branch is made from the hash of the copy's first event.
	Source watchlist.NodeID
	Branch string
	// began is the time of the oldest event when the copy was opened.
	began int64
}

// ID names the copy on all nodes.
func (c *TrailCopy) ID() watchlist.NodeID { return c.Source + idSeparator + watchlist.NodeID(c.Branch) }

// IsCopyID reports whether an id is that of a copy, and not of a node.
func IsCopyID(id watchlist.NodeID) bool { return strings.Contains(string(id), idSeparator) }

// Post returns the name of the edge post whose events these are, or "".
func (c *TrailCopy) Post() string { return feed.ID(c.Source).Post() }

// IsAdvance reports whether the copy only repeats events of hits that were sent ahead.
func (c *TrailCopy) IsAdvance() bool { return strings.HasPrefix(c.Branch, advancePrefix) }

// BeginsWithRestore reports whether the log was begun by restoring a backup.
func (c *TrailCopy) BeginsWithRestore() bool {
	events, err := c.Read(1, 1)
	return err == nil && len(events) == 1 && isRestore(&events[0])
}

func isRestore(e *watchlist.AuditEvent) bool { return e.Seq == 1 && e.Operation == "restoreBackup" }

func (c *TrailCopy) nameFolder() string { return url.QueryEscape(string(c.ID())) }

// TrailStore holds a node's copies, each in a folder. Set the exported fields first; it is then safe for concurrent use.
type TrailStore struct {
	Dir string
	Key audit.Sealer
	Log *slog.Logger
	// ReportLoss is told of damage to any log on this node.
	ReportLoss func(watchlist.Loss)

	loading sync.Once
	// unread is why a copy is neither open nor set aside.
	unread error
	mu     sync.Mutex
	copies []*TrailCopy
}

// ListFolders returns the names of the copies' folders in dir.
func ListFolders(dir string) (names []string, _ error) {
	files, err := os.ReadDir(dir)
	if errors.Is(err, os.ErrNotExist) {
		return nil, nil
	}
	for _, f := range files {
		if f.IsDir() && !strings.HasPrefix(f.Name(), ".") {
			names = append(names, f.Name())
		}
	}
	return names, err
}

func (s *TrailStore) makeOptions(c *TrailCopy) audit.Options {
	return audit.Options{Sealer: s.Key, Node: c.Source, Logger: s.Log, PassesDamage: true}
}

// load opens the copies. One of which nothing can be read is set aside, so that the other machines send it again.
func (s *TrailStore) load() {
	scratch, _ := filepath.Glob(filepath.Join(s.Dir, scratchPrefix+"*"))
	for _, dir := range scratch {
		_ = os.RemoveAll(dir) // The next start tries again.
	}
	names, err := ListFolders(s.Dir)
	s.unread = err
	for _, name := range names {
		id, _ := url.QueryUnescape(name)
		source, branch, _ := strings.Cut(id, idSeparator)
		c, dir := &TrailCopy{Source: watchlist.NodeID(source), Branch: branch}, filepath.Join(s.Dir, name)
		if c.Copy, err = audit.OpenCopy(dir, s.makeOptions(c)); err == nil {
			c.began = c.ReadTime(0)
			s.insert(c)
			continue
		}
		s.Log.Error("a copy of an audit log does not open; 'vigie fsck' tells more", "event", "audit_unread", "log", id, "error", err)
		if errors.As(err, new(*audit.CorruptError)) {
			aside := DamagedPrefix + name + "-" + rand.Text() // The same copy may have been damaged before.
			err = os.Rename(dir, filepath.Join(s.Dir, aside))
			s.ReportLoss(watchlist.Loss{Kind: watchlist.LostAuditCopy, Place: fmt.Sprintf("%.150s", aside)})
		}
		s.unread = errors.Join(s.unread, err)
	}
}

func (s *TrailStore) insert(c *TrailCopy) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.copies = append(s.copies, c)
	slices.SortStableFunc(s.copies, func(a, b *TrailCopy) int {
		return cmp.Or(cmp.Compare(a.Source, b.Source), cmp.Compare(a.began, b.began))
	})
}

// List returns the copies by source, each source's from the oldest to the newest. The first call opens them.
func (s *TrailStore) List() []*TrailCopy {
	s.loading.Do(s.load)
	s.mu.Lock()
	defer s.mu.Unlock()
	return slices.Clone(s.copies)
}

func (s *TrailStore) listOf(source watchlist.NodeID, isAdvance bool) []*TrailCopy {
	return slices.DeleteFunc(s.List(), func(c *TrailCopy) bool { return c.Source != source || c.IsAdvance() != isAdvance })
}

// create makes the folder of a copy that begins with an event.
func (s *TrailStore) create(c *TrailCopy, first *watchlist.AuditEvent) (err error) {
	dir, scratch := filepath.Join(s.Dir, c.nameFolder()), filepath.Join(s.Dir, scratchPrefix+c.nameFolder())
	defer os.RemoveAll(scratch)
	if err := audit.CreateCopy(scratch, s.makeOptions(c), first.Seq, first.Prev); err != nil {
		return err
	}
	if err := errors.Join(os.Rename(scratch, dir), durable.SyncDir(s.Dir), durable.SyncDir(filepath.Dir(s.Dir))); err != nil {
		return err
	}
	if c.Copy, err = audit.OpenCopy(dir, s.makeOptions(c)); err != nil {
		return err
	}
	c.began = first.Time
	s.insert(c)
	return nil
}

func (s *TrailStore) remove(c *TrailCopy) error {
	s.mu.Lock()
	s.copies = slices.DeleteFunc(s.copies, func(other *TrailCopy) bool { return other == c })
	s.mu.Unlock()
	return c.Remove(filepath.Join(s.Dir, scratchPrefix+c.nameFolder()))
}

// Expire deletes the events from before a time; see audit.Copy.Expire.
func (s *TrailStore) Expire(before, now int64) (failed error) {
	for _, c := range s.List() {
		first := c.First()
		failed = errors.Join(failed, c.Expire(before, now))
		if c.First() > first {
			s.Log.Info("old events of a copied audit log were dropped", "event", "audit_dropped", "log", string(c.ID()), "to", c.First()-1)
		}
	}
	return errors.Join(failed, s.expireDamaged(before))
}

// expireDamaged deletes the copies that were set aside, if they were last written before a time. Their events can't be read.
func (s *TrailStore) expireDamaged(before int64) error {
	isRecent := func(file os.DirEntry) bool {
		info, err := file.Info()
		return err != nil || info.ModTime().UnixMilli() >= before
	}
	dirs, failed := filepath.Glob(filepath.Join(s.Dir, DamagedPrefix+"*"))
	for _, dir := range dirs {
		files, err := os.ReadDir(dir)
		if err == nil && !slices.ContainsFunc(files, isRecent) {
			err = os.RemoveAll(dir)
		}
		failed = errors.Join(failed, err)
	}
	return failed
}

// Reseal seals anew what current does not accept.
func (s *TrailStore) Reseal(ctx context.Context, current func(sealed []byte) bool) error {
	for _, c := range s.List() {
		if err := c.Reseal(ctx, current); err != nil {
			return fmt.Errorf("seal the audit copy %s anew: %w", c.nameFolder(), err)
		}
	}
	return s.unread
}

// Snapshot lists the copies' files under their names in a backup, as audit.Log.Snapshot does. release is needed after an error too.
func (s *TrailStore) Snapshot() (files []audit.File, release func(), _ error) {
	var releases []func()
	release = func() {
		for _, f := range releases {
			f()
		}
	}
	for _, c := range s.List() {
		more, releaseCopy, err := c.Snapshot()
		if err != nil {
			return nil, release, err
		}
		releases = append(releases, releaseCopy)
		files = appendForBackup(files, c.nameFolder(), more)
	}
	return files, release, nil
}

// ListFiles is Snapshot for the folder of a stopped node.
func ListFiles(dir string) (files []audit.File, _ error) {
	names, err := ListFolders(dir)
	for _, name := range names {
		more, err := audit.ListFiles(filepath.Join(dir, name))
		if err != nil {
			return nil, err
		}
		files = appendForBackup(files, name, more)
	}
	return files, err
}

func appendForBackup(files []audit.File, folder string, more []audit.File) []audit.File {
	for _, f := range more {
		files = append(files, audit.File{Name: path.Join(BackupFolder, folder, f.Name), Read: f.Read})
	}
	return files
}

// Close closes the copies.
func (s *TrailStore) Close() (failed error) {
	s.loading.Do(func() {})
	for _, c := range s.List() {
		failed = errors.Join(failed, c.Close())
	}
	return failed
}
