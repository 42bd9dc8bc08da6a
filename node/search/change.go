package search

import (
	"context"
	"errors"
	"fmt"
	"iter"
	"os"
	"time"

	"vigie/internal/wait"
	"vigie/models"
	"vigie/watchlist"
)

var (
	// errUnusable means that the file is no calibration, or not the version that was decided.
	errUnusable = errors.New("the file is not usable")
	// errOtherModel means that the engine makes templates of another model.
	errOtherModel = errors.New("another model")
	// errOvertaken means that the list was replaced, or changed too much, while a space was being built.
	errOvertaken = errors.New("overtaken by changes of the list")
)

const (
	// minRetry and maxRetry bound the pause before a failed change is tried again.
	minRetry = time.Second
	maxRetry = 30 * time.Second
	// maxQueued is how many changed entries may wait for a space that is being built. With more, the build restarts.
	maxQueued = 100_000
	// saveTimeout bounds the last write of a space's files.
	saveTimeout = 2 * time.Minute
)

// target is the calibration that this node should compare with.
type target struct {
	version string
	file    watchlist.BlobID // file is "" if nobody has decided.
}

// targetOf returns the calibration of the last decision, or the default if there is no decision.
func (m *Manager) targetOf(history []watchlist.CalibrationDecision) target {
	if n := len(history); n > 0 {
		return target{history[n-1].Version, history[n-1].File}
	}
	return target{version: m.defaultCalibration().Version()}
}

// defaultCalibration returns what is in force without a decision: the file of the release that made the cluster. A new
// cluster records a decision for dlib alone, and an upgrade must not change the second encoder's calibration either.
func (m *Manager) defaultCalibration() *models.Calibration {
	all := *m.all.Load()
	if m.earlier != nil && len(all) > 0 && all[0].Version == models.EarlierVersion {
		return m.earlier
	}
	return m.shipped
}

// findBuiltIn returns the calibration of a version if the program carries it, or nil.
func (m *Manager) findBuiltIn(version string) *models.Calibration {
	known := []*models.Calibration{m.shipped, m.earlier}
	return watchlist.FindOrZero(known, func(c *models.Calibration) bool { return c != nil && c.Version() == version })
}

// followDecisions switches to the calibration in force whenever that changes, and retries after a failure.
func (m *Manager) followDecisions(ctx context.Context) {
	pauses := wait.Doubling(minRetry, maxRetry)
	retry := time.NewTimer(minRetry)
	defer retry.Stop()
	for {
		select {
		case <-ctx.Done():
			return
		case <-m.wakeup:
			pauses.Reset()
		case <-retry.C:
		}
		m.archives.prune(m.Applied(), m.opt.Gallery.History, m.opt.Logger)
		to := m.targetOf(*m.history.Load())
		if m.cur.Load().calib.Version() == to.version {
			m.progress.set(Current)
			continue
		}
		err := m.switchTo(ctx, to)
		switch {
		case err == nil:
			wait.Wake(m.wakeup) // Another decision may have arrived meanwhile.
		case ctx.Err() != nil:
			return
		default:
			if m.progress.failed(err) {
				m.opt.Logger.Error("this node still compares faces by an earlier calibration than the one in force",
					"used", m.cur.Load().calib.Version(), "in_force", to.version, "reason", err)
			}
			retry.Reset(pauses.NextBackOff())
		}
	}
}

// switchTo builds the space of a calibration and swaps it for the current space.
func (m *Manager) switchTo(ctx context.Context, to target) error {
	m.progress.begin(int64(m.Stats().Templates))
	c, err := m.fetchCalibration(ctx, to)
	if err != nil {
		return err
	}
	m.progress.set(Changing) // The file may have been missing before.
	begin := time.Now()
	m.opt.Logger.Info("the gallery is projected into another space", "from", m.cur.Load().calib.Version(), "to", to.version)
	next := m.newSpace(c, m.folder(to.version))
	match, err := m.newMatcher(c, next.gallery)
	if err != nil {
		return errors.Join(err, next.close())
	}
	next.match.Store(&match)
	old, at, err := m.build(ctx, next)
	if err != nil {
		return errors.Join(err, next.close())
	}
	m.progress.changed()
	m.opt.Logger.Info("faces are compared by another calibration now", "from", old.calib.Version(), "to", to.version,
		"index", at, "templates", next.gallery.Size(), "took", time.Since(begin).Round(time.Millisecond).String())
	m.retire(ctx)
	return nil
}

// fetchCalibration gets a calibration file from this disk or from any other node.
func (m *Manager) fetchCalibration(ctx context.Context, to target) (*models.Calibration, error) {
	if c := m.findBuiltIn(to.version); c != nil {
		return c, nil
	}
	b, err := m.files.Get(ctx, to.file)
	if err != nil {
		return nil, fmt.Errorf("%w: %w", errNoFile, err)
	}
	return m.parseChecked(b, to.version)
}

// build fills next with the list while the current space keeps serving, and swaps the two once both hold the same
// state. It returns the replaced space and the raft index of the swap.
func (m *Manager) build(ctx context.Context, next *space) (old *space, at uint64, err error) {
	m.writer.Lock()
	id := m.registry.Load() // Load the id before the view, so that files never carry a later registry's id.
	v, err := m.reg.View()
	if err != nil {
		m.writer.Unlock()
		return nil, 0, fmt.Errorf("read the list: %w", err)
	}
	epoch, index := m.epoch, v.State().Index
	m.queue = &queue{after: index}
	m.writer.Unlock()

	if id != nil {
		next.recall(*id)
	}
	err = errors.Join(next.rebuild(m.countProgress(ctx, v.Each()), index), v.Close())
	// The new gallery knows no state before index, so no stamp may still name such a state.
	err = errors.Join(err, m.awaitStamped(ctx, index))
	for err == nil {
		var batch []change
		m.writer.Lock()
		switch batch = m.queue.take(); {
		case m.epoch != epoch || m.queue.overflowed:
			err = errOvertaken
		case len(batch) == 0:
			old = m.cur.Load()
			if at = old.gallery.Applied(); at > next.gallery.Applied() {
				err = next.apply(nil, at)
			}
			if err == nil {
				next.since = at
				m.since.Store(at)
				m.cur.Store(next)
				m.retiring.Store(&retiring{space: old, idle: old.refs.close(), fed: true})
				m.queue = nil
				m.writer.Unlock()
				return old, at, nil
			}
		}
		m.writer.Unlock()
		for _, c := range batch {
			if err == nil {
				err = next.apply(c.changes, c.index)
			}
		}
		err = errors.Join(err, ctx.Err())
	}
	m.writer.Lock()
	m.queue = nil
	m.writer.Unlock()
	return nil, 0, err
}

// awaitStamped waits until the node's list stamp has reached index. The registry can briefly be ahead of the stamp.
func (m *Manager) awaitStamped(ctx context.Context, index uint64) error {
	tick := time.NewTicker(time.Millisecond)
	defer tick.Stop()
	for m.stamped() < index {
		if !wait.Until(ctx, tick.C) {
			return ctx.Err()
		}
	}
	return nil
}

// countProgress passes entries through and counts their faces as progress. The sequence stops when ctx ends.
func (m *Manager) countProgress(ctx context.Context, entries iter.Seq2[*watchlist.Entry, error]) iter.Seq2[*watchlist.Entry, error] {
	return func(yield func(*watchlist.Entry, error) bool) {
		for e, err := range entries {
			if err == nil {
				err = ctx.Err()
			}
			if err == nil && e.Status == watchlist.StatusActive {
				m.progress.done.Add(int64(len(e.Faces)))
			}
			if !yield(e, err) || err != nil {
				return
			}
		}
	}
}

// retire waits for the searches in the replaced space, saves its last state and archives its files under the last
// index that it served. Files that can't be saved are removed, and replays of their searches are then refused.
func (m *Manager) retire(ctx context.Context) {
	defer m.retiring.Store(nil)
	l := m.retiring.Load()
	old := l.space
	select {
	case <-l.idle:
	case <-ctx.Done(): // The API has already ended its searches.
	}
	m.writer.Lock()
	l.fed = false
	until := old.gallery.Applied()
	m.writer.Unlock()
	var err error
	if old.keeper != nil && !m.opt.NoArchive {
		saving, cancel := context.WithTimeout(ctx, saveTimeout)
		err = old.keeper.Save(saving)
		cancel()
	}
	if err := old.close(); err != nil { // close tries once more to save, for a few seconds.
		m.opt.Logger.Error("close the replaced gallery", "error", err)
	}
	if old.keeper == nil {
		return
	}
	from, saved := m.folder(old.calib.Version()), old.keeper.KeptStats().Applied
	if m.opt.NoArchive {
		if err := os.RemoveAll(from); err != nil {
			m.opt.Logger.Error("the replaced gallery's files can't be removed", "error", err)
		}
		return
	}
	if saved == old.gallery.Applied() || err == nil && saved > 0 {
		if err = os.Rename(from, m.archives.folder(archive{until: until, version: old.calib.Version()})); err == nil {
			return
		}
	}
	m.opt.Logger.Error("the replaced gallery can't be kept; its searches can't be replayed on this node",
		"calibration", old.calib.Version(), "error", err)
	if err := os.RemoveAll(from); err != nil {
		m.opt.Logger.Error("old gallery files can't be removed", "error", err)
	}
}

// change records one call of Apply.
type change struct {
	changes []watchlist.Change
	index   uint64
}

// queue holds the changes after an index for a space that is being built.
type queue struct {
	after      uint64
	list       []change
	n          int
	overflowed bool
}

func (q *queue) add(changes []watchlist.Change, index uint64) {
	if len(changes) == 0 || index <= q.after || q.overflowed {
		return
	}
	if q.n += len(changes); q.n > maxQueued {
		q.list, q.overflowed = nil, true
		return
	}
	q.list = append(q.list, change{changes, index})
}

func (q *queue) take() []change {
	list := q.list
	q.list, q.n = nil, 0
	return list
}
