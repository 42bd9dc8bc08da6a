package search

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"log/slog"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"sync/atomic"

	"vigie/internal/lazyregexp"
	"vigie/internal/wrap"
	"vigie/models"
	"vigie/watchlist"
)

// maxArchives is the most archives that a node keeps.
const maxArchives = 4

// archiveRE matches the name of an archive's folder: the last raft index that the space served, and its version.
var archiveRE = lazyregexp.New(`^past-([0-9]{1,20})-([a-z0-9][a-z0-9-]{0,63})$`)

// archive names the files of a replaced space, which served up to the raft index until.
type archive struct {
	until   uint64
	version string
}

func parseArchive(name string) (archive, bool) {
	m := archiveRE.FindStringSubmatch(name)
	if m == nil {
		return archive{}, false
	}
	until, err := strconv.ParseUint(m[1], 10, 64)
	return archive{until, m[2]}, err == nil
}

// retiring is a space that has been replaced and is not archived yet.
type retiring struct {
	space *space
	// idle is closed when the last search in the space has ended. Until then the space gets every change, and fed is true.
	// Manager.writer guards fed.
	idle <-chan struct{}
	fed  bool
}

// archiveDir is the folder that holds the archives.
type archiveDir struct {
	dir string
	// token is held while an archive is loaded or removed, because a loaded archive takes as much memory as the list.
	token chan struct{}
	// due is the raft index after which the oldest archive must be removed, or 0.
	due atomic.Uint64
}

func (p *archiveDir) folder(x archive) string {
	return filepath.Join(p.dir, fmt.Sprintf("past-%d-%s", x.until, x.version))
}

// list returns the archives, the oldest first.
func (p *archiveDir) list() []archive {
	names, err := os.ReadDir(p.dir)
	if err != nil {
		return nil
	}
	var out []archive
	for _, n := range names {
		if x, ok := parseArchive(n.Name()); ok {
			out = append(out, x)
		}
	}
	slices.SortFunc(out, func(a, b archive) int { return cmp.Compare(a.until, b.until) })
	return out
}

// remove deletes an archive, once no replay has one loaded.
func (p *archiveDir) remove(x archive) error {
	p.token <- struct{}{}
	defer func() { <-p.token }()
	return wrap.Error(os.RemoveAll(p.folder(x)), "remove a past gallery")
}

// prune removes the archives that no replay can reach any more, and the oldest ones beyond maxArchives.
func (p *archiveDir) prune(applied, history uint64, log *slog.Logger) {
	list, due := p.list(), uint64(0)
	for i, x := range list {
		if len(list)-i <= maxArchives && (history == 0 || x.until+history >= applied) {
			if due == 0 && history > 0 {
				due = x.until + history
			}
			continue
		}
		if err := p.remove(x); err != nil {
			log.Error("a past gallery can't be removed", "error", err)
		}
	}
	p.due.Store(due)
}

// overdue reports, once, that the list has reached the index at which an archive must be removed.
func (p *archiveDir) overdue(index uint64) bool {
	due := p.due.Load()
	return due > 0 && index > due && p.due.CompareAndSwap(due, 0)
}

// Replay searches an earlier list in the space that served then: the space of the requested calibration, or else the
// space that this node used at that index. Replay fails with a *watchlist.CalibrationError if the node no longer holds
// that space.
func (m *Manager) Replay(ctx context.Context, q watchlist.ReplayQuery) (*watchlist.Replay, error) {
	sp, match, err := m.acquire()
	if err != nil {
		return nil, err
	}
	defer sp.refs.release()
	wanted := func(x archive) bool {
		return x.until >= q.AsOf && (q.Calibration == "" || q.Calibration == x.version)
	}
	last := m.retiring.Load() // Load this first: a space that is no longer retiring is in the list below.
	for _, x := range m.archives.list() {
		if wanted(x) {
			return m.replayArchived(ctx, q, x)
		}
	}
	if last != nil && wanted(archive{last.space.gallery.Applied(), last.space.calib.Version()}) {
		return (*last.space.match.Load()).Replay(ctx, q)
	}
	used, want := sp.calib.Version(), q.Calibration
	lost := false
	if want == "" {
		want = used
		// No archive covers that index, so the history says which calibration was in force.
		want = cmp.Or(watchlist.CalibrationAsOf(*m.history.Load(), q.AsOf), want)
		lost = q.AsOf <= m.since.Load() && m.since.Load() > 0
	}
	if want != used || lost {
		return nil, &watchlist.CalibrationError{Version: want, Known: m.isKnown(want)}
	}
	return match.Replay(ctx, q)
}

// isKnown reports whether a version is the shipped one or occurs in the history.
func (m *Manager) isKnown(version string) bool {
	return version == m.shipped.Version() ||
		slices.ContainsFunc(*m.history.Load(), func(d watchlist.CalibrationDecision) bool { return d.Version == version })
}

// replayArchived loads an archive for one replay and releases it afterwards.
func (m *Manager) replayArchived(ctx context.Context, q watchlist.ReplayQuery, x archive) (*watchlist.Replay, error) {
	select {
	case m.archives.token <- struct{}{}:
		defer func() { <-m.archives.token }()
	case <-ctx.Done():
		return nil, fmt.Errorf("replay: wait for a past gallery: %w", ctx.Err())
	}
	gone := &watchlist.CalibrationError{Version: x.version, Known: true}
	c, err := m.loadArchivedCalibration(ctx, x.version)
	if err != nil {
		m.opt.Logger.Error("the calibration of a past gallery can't be read", "calibration", x.version, "error", err)
		return nil, gone
	}
	id := m.registry.Load()
	if id == nil {
		return nil, gone
	}
	sp := m.newSpace(c, m.archives.folder(x))
	sp.recall(*id)
	defer func() { _ = sp.close() }() // The space was only read.
	if sp.gallery.Applied() == 0 {
		return nil, gone // The files are damaged or belong to another registry; the log says which.
	}
	// The files show every change up to x.until, even if their own index is lower.
	if sp.gallery.Applied() < x.until {
		if err := sp.gallery.Apply(nil, x.until); err != nil {
			return nil, err
		}
	}
	match, err := m.newMatcher(c, sp.gallery)
	if err != nil {
		return nil, err
	}
	return match.Replay(ctx, q)
}

// loadArchivedCalibration loads a calibration of the history.
func (m *Manager) loadArchivedCalibration(ctx context.Context, version string) (*models.Calibration, error) {
	if c := m.findBuiltIn(version); c != nil {
		return c, nil
	}
	for _, d := range *m.history.Load() {
		if d.Version == version {
			b, err := m.files.Get(ctx, d.File)
			if err != nil {
				return nil, err
			}
			return m.parseChecked(b, version)
		}
	}
	return nil, errors.New("it is not in the history")
}

// Forget drops the faces that were gone by a raft index from memory and from the files, and removes the archives that
// ended before that index. Earlier searches can no longer be replayed.
func (m *Manager) Forget(ctx context.Context, index uint64) error {
	var errs []error
	if cur := m.cur.Load(); cur != nil {
		if cur.keeper != nil {
			errs = append(errs, cur.keeper.Forget(ctx, index))
		} else {
			errs = append(errs, cur.gallery.Forget(ctx, index))
		}
	}
	for _, x := range m.archives.list() {
		if x.until < index {
			errs = append(errs, m.archives.remove(x))
		}
	}
	return errors.Join(errs...)
}

// Renew rewrites the current gallery's files under the current key and removes all archives. Searches under earlier
// calibrations can no longer be replayed.
func (m *Manager) Renew(ctx context.Context) error {
	var errs []error
	if cur := m.cur.Load(); cur != nil && cur.keeper != nil {
		errs = append(errs, cur.keeper.Renew(ctx))
	}
	for _, x := range m.archives.list() {
		errs = append(errs, m.archives.remove(x))
	}
	return errors.Join(errs...)
}
