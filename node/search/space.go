package search

import (
	"bytes"
	"cmp"
	"fmt"
	"iter"
	"os"
	"path/filepath"
	"slices"
	"sync"
	"sync/atomic"

	"vigie/index/face"
	"vigie/index/face/file"
	"vigie/models"
	"vigie/watchlist"
)

// space is one calibration with its gallery, the gallery's files, and the matcher that searches the gallery.
type space struct {
	calib   *models.Calibration
	gallery *face.Gallery
	keeper  *face.Keeper // keeper is nil if no files are kept.
	match   atomic.Pointer[Matcher]
	refs    refCount
	// since is the raft index at which this space replaced another, or 0 for the first space. It is set before the space
	// is published.
	since uint64
}

// newSpace returns an empty space that keeps its files in folder.
func (m *Manager) newSpace(c *models.Calibration, folder string) *space {
	sp := &space{calib: c, gallery: face.New(c, m.opt.Gallery)}
	if m.opt.Key != nil {
		sp.keeper = face.Keep(sp.gallery, file.NewDir(folder, m.opt.Key), face.KeepOptions{Calibration: c.Version(), Logger: m.opt.Logger})
	}
	return sp
}

func (sp *space) recall(registry string) {
	if sp.keeper != nil {
		sp.keeper.Recall(registry)
	}
}

func (sp *space) catchUp(changes []watchlist.Change, index uint64) error {
	if sp.keeper != nil {
		return sp.keeper.CatchUp(changes, index)
	}
	return sp.gallery.Apply(changes, index)
}

func (sp *space) apply(changes []watchlist.Change, index uint64) error {
	if sp.keeper != nil {
		return sp.keeper.Apply(changes, index)
	}
	return sp.gallery.Apply(changes, index)
}

func (sp *space) rebuild(entries iter.Seq2[*watchlist.Entry, error], index uint64) error {
	if sp.keeper != nil {
		return sp.keeper.Rebuild(entries, index)
	}
	return sp.gallery.Rebuild(entries, index)
}

func (sp *space) close() error {
	if sp.keeper != nil {
		return sp.keeper.Close()
	}
	return sp.gallery.Close()
}

// chooseInitial picks the space to start with. It prefers the newest usable calibration whose gallery files are on
// disk, so that the node answers at once and switches in the background. Otherwise it takes the newest usable
// calibration.
func (m *Manager) chooseInitial(history []watchlist.CalibrationDecision) *space {
	var first, kept *models.Calibration
	for _, c := range m.listUsable(history) {
		first = cmp.Or(first, c)
		if kept == nil && m.hasFiles(c.Version()) {
			kept = c
		}
	}
	c := cmp.Or(kept, first)
	if m.opt.Key != nil {
		if err := os.MkdirAll(m.opt.Dir, 0o700); err != nil {
			m.opt.Logger.Error("the folder of the gallery's files can't be made", "error", err)
		}
		m.removeUnused(c.Version(), m.targetOf(history).version)
	}
	m.opt.Logger.Info("faces are compared by this calibration", "calibration", c.Version(), "in_force", m.targetOf(history).version,
		"shipped", m.shipped.Version())
	return m.newSpace(c, m.folder(c.Version()))
}

// listUsable returns the calibrations that this node could start with: the decided ones, newest first, then the
// default.
func (m *Manager) listUsable(history []watchlist.CalibrationDecision) []*models.Calibration {
	var out []*models.Calibration
	seen := map[string]bool{}
	for _, d := range slices.Backward(history) {
		if seen[d.Version] {
			continue
		}
		seen[d.Version] = true
		c, err := m.loadLocal(d)
		if err != nil {
			m.opt.Logger.Warn("a calibration of the history can't be used at the start", "calibration", d.Version, "reason", err)
			continue
		}
		out = append(out, c)
	}
	if c := m.defaultCalibration(); !seen[c.Version()] {
		out = append(out, c)
	}
	return out
}

// loadLocal loads the calibration of a decision from this disk.
func (m *Manager) loadLocal(d watchlist.CalibrationDecision) (*models.Calibration, error) {
	if c := m.findBuiltIn(d.Version); c != nil {
		return c, nil
	}
	if m.files == nil {
		return nil, watchlist.ErrNotFound
	}
	b, err := m.files.Local(d.File)
	if err != nil {
		return nil, err
	}
	return m.parseChecked(b, d.Version)
}

// parseChecked parses a calibration file and checks that it has the decided version and fits the engine's templates.
func (m *Manager) parseChecked(b []byte, version string) (*models.Calibration, error) {
	c, err := parseCalibration(b)
	switch {
	case err != nil:
		return nil, err
	case c.Version() != version:
		return nil, fmt.Errorf("the file holds another version than %s: %w", version, errUnusable)
	case c.Model() != m.opt.Model:
		return nil, fmt.Errorf("calibration %s is for another model than this node's engine: %w", version, errOtherModel)
	}
	return c, nil
}

func parseCalibration(b []byte) (*models.Calibration, error) {
	c, err := models.LoadCalibration(bytes.NewReader(b))
	if err != nil {
		return nil, fmt.Errorf("%w: %w", errUnusable, err)
	}
	return c, nil
}

// hasFiles reports whether the gallery of a version has a manifest on disk.
func (m *Manager) hasFiles(version string) bool {
	_, err := os.Stat(filepath.Join(m.folder(version), "manifest"))
	return m.opt.Key != nil && err == nil
}

// removeUnused removes everything from the gallery folder but the archives and the versions in keep: abandoned
// calibrations, and the files that earlier releases wrote directly into the folder.
func (m *Manager) removeUnused(keep ...string) {
	list, err := os.ReadDir(m.opt.Dir)
	if err != nil {
		m.opt.Logger.Error("the folder of the gallery's files can't be read", "error", err)
		return
	}
	for _, e := range list {
		if _, isPast := parseArchive(e.Name()); isPast || slices.Contains(keep, e.Name()) {
			continue
		}
		if err := os.RemoveAll(filepath.Join(m.opt.Dir, e.Name())); err != nil {
			m.opt.Logger.Error("old gallery files can't be removed", "error", err)
		}
	}
}

// refCount counts the running searches in a space. It is safe for concurrent use.
type refCount struct {
	mu   sync.Mutex
	n    int
	idle chan struct{} // idle is set by close, and closed when the last search has ended.
}

// acquire counts one more search, and reports false if the space is closed to new searches.
func (u *refCount) acquire() bool {
	u.mu.Lock()
	defer u.mu.Unlock()
	if u.idle != nil {
		return false
	}
	u.n++
	return true
}

func (u *refCount) release() {
	u.mu.Lock()
	defer u.mu.Unlock()
	if u.n--; u.n == 0 && u.idle != nil {
		close(u.idle)
	}
}

// close admits no more searches, and returns a channel that is closed when the last search has ended. Call close at
// most once.
func (u *refCount) close() <-chan struct{} {
	u.mu.Lock()
	defer u.mu.Unlock()
	u.idle = make(chan struct{})
	if u.n == 0 {
		close(u.idle)
	}
	return u.idle
}
