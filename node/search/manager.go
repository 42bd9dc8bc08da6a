package search

import (
	"context"
	"errors"
	"fmt"
	"iter"
	"log/slog"
	"path/filepath"
	"sync"
	"sync/atomic"

	"vigie/cluster/registry"
	"vigie/cluster/store/blob"
	"vigie/index/face"
	"vigie/index/face/file"
	"vigie/internal/wait"
	"vigie/matcher"
	"vigie/models"
	"vigie/watchlist"
)

// Files stores calibration files by their hash.
type Files interface {
	// Local reads from this node's disk only. Get also asks the other nodes.
	Local(id watchlist.BlobID) ([]byte, error)
	Get(ctx context.Context, id watchlist.BlobID) ([]byte, error)
	// Accept keeps a file on this node.
	Accept(id watchlist.BlobID, plain []byte) error
}

// Matcher answers probes and replays. Each space has one, a Manager follows the space in force, and the API wraps that to refuse searches.
type Matcher interface {
	Match(ctx context.Context, p watchlist.Probe) (*watchlist.Lead, error)
	Replay(ctx context.Context, q watchlist.ReplayQuery) (*watchlist.Replay, error)
	Impact(ctx context.Context, q watchlist.ImpactQuery) (*watchlist.Impact, error)
	ToAdd(e *watchlist.Entry) []watchlist.Settle
	ForecastAlerts() func(e *watchlist.Entry) watchlist.AlertForecast
	ForecastAlertsUnder(change func(*matcher.Config)) func(*watchlist.Entry) watchlist.AlertForecast
}

// Registry is the list that a new space is built from.
type Registry interface {
	View() (*registry.View, error)
}

// Options configures a Manager. All fields are required unless they say otherwise.
type Options struct {
	// Shipped is the calibration file of this release.
	Shipped []byte
	// Earlier is the file that earlier releases shipped in its place, or nil. See Manager.defaultCalibration.
	Earlier []byte
	// Model names the kind of templates that this node's engine makes. Only a calibration for that model can be used.
	Model string
	// Gallery tunes every gallery.
	Gallery face.Options
	// Dir is the folder of the gallery's files and Key seals them. With a nil Key no files are kept.
	Dir string
	Key file.Sealer
	// NoArchive removes the files of a replaced space instead of keeping them for replays.
	NoArchive bool
	Logger    *slog.Logger
}

// Manager is a node's face index for one encoder, across changes of calibration. Only the state machine's goroutine
// may call Decided, Recall, CatchUp, Apply and Rebuild. All other methods are safe for concurrent use.
type Manager struct {
	opt        Options
	shipped    *models.Calibration
	earlier    *models.Calibration
	files      Files
	reg        Registry
	newMatcher func(*models.Calibration, *face.Gallery) (Matcher, error)
	stamped    func() uint64

	cur atomic.Pointer[space] // cur is the current space, or nil before the first decision.
	// history holds the decisions for this manager's model, and all holds the decisions for every model.
	history, all atomic.Pointer[[]watchlist.CalibrationDecision]

	// registry holds the id of the registry file, or nil until Recall is called.
	registry atomic.Pointer[string]
	// retiring holds the last replaced space until it is archived. since is the raft index of this process's last swap.
	retiring atomic.Pointer[retiring]
	since    atomic.Uint64

	// writer is held while the state machine changes the current space, and while a build begins and ends.
	writer sync.Mutex
	epoch  int    // epoch counts how often the whole list was replaced.
	queue  *queue // queue is nil unless a space is being built.

	archives archiveDir
	progress progress

	wakeup chan struct{}
	cancel context.CancelFunc
	work   sync.WaitGroup
}

// NewManager returns a manager for the shipped calibration. New fails if that calibration is not for the engine's model.
func NewManager(o Options) (*Manager, error) {
	shipped, err := parseCalibration(o.Shipped)
	switch {
	case err != nil:
		return nil, fmt.Errorf("the built-in calibration: %w", err)
	case shipped.Model() != o.Model:
		return nil, fmt.Errorf("the built-in calibration is for %q, the engine makes %q", shipped.Model(), o.Model)
	}
	m := &Manager{opt: o, shipped: shipped, wakeup: make(chan struct{}, 1)}
	if o.Earlier != nil {
		m.earlier, err = parseCalibration(o.Earlier)
		if err != nil {
			return nil, fmt.Errorf("the earlier built-in calibration: %w", err)
		}
	}
	m.archives.dir, m.archives.token = o.Dir, make(chan struct{}, 1)
	m.history.Store(&[]watchlist.CalibrationDecision{})
	m.all.Store(&[]watchlist.CalibrationDecision{})
	return m, nil
}

// SetFiles sets the store of calibration files; call it before the state machine starts. SetFiles adds the shipped
// calibration to the store, where other releases can find it.
func (m *Manager) SetFiles(f Files) {
	m.files = f
	if err := f.Accept(blob.Name(m.opt.Shipped), m.opt.Shipped); err != nil {
		m.opt.Logger.Error("the shipped calibration can't be kept; other nodes may lack it", "calibration", m.shipped.Version(), "error", err)
	}
}

// start begins to follow the cluster's decisions. newMatcher builds the matcher of each space, and stamped returns the
// raft index that a list stamp would have now. Match fails before Start.
func (m *Manager) start(reg Registry, stamped func() uint64, newMatcher func(*models.Calibration, *face.Gallery) (Matcher, error)) error {
	m.reg, m.stamped, m.newMatcher = reg, stamped, newMatcher
	sp := m.cur.Load()
	if sp == nil {
		return errors.New("spaces: the state machine has not started")
	}
	match, err := newMatcher(sp.calib, sp.gallery)
	if err != nil {
		return err
	}
	sp.match.Store(&match)
	ctx, cancel := context.WithCancel(context.Background())
	m.cancel = cancel
	m.work.Go(func() { m.followDecisions(ctx) })
	return nil
}

// Close cancels a running change, which begins again at the next start, and closes the current space.
func (m *Manager) Close() error {
	if m.cancel != nil {
		m.cancel()
	}
	m.work.Wait()
	if sp := m.cur.Load(); sp != nil {
		return sp.close()
	}
	return nil
}

// Match answers a probe in the current space. That space keeps following the list until the search ends, even if it is
// replaced meanwhile: a search takes its list stamp late, and must have seen all that the stamp covers.
func (m *Manager) Match(ctx context.Context, p watchlist.Probe) (*watchlist.Lead, error) {
	sp, match, err := m.acquire()
	if err != nil {
		return nil, err
	}
	defer sp.refs.release()
	return match.Match(ctx, p)
}

// Impact estimates an entry's impact in the current space.
func (m *Manager) Impact(ctx context.Context, q watchlist.ImpactQuery) (*watchlist.Impact, error) {
	sp, match, err := m.acquire()
	if err != nil {
		return nil, err
	}
	defer sp.refs.release()
	return match.Impact(ctx, q)
}

// ToAdd names what would make an indistinct entry alert. It returns nil for any other entry, and before Start.
func (m *Manager) ToAdd(e *watchlist.Entry) []watchlist.Settle {
	sp, match, err := m.acquire()
	if err != nil {
		return nil
	}
	defer sp.refs.release()
	return match.ToAdd(e)
}

// ForecastAlerts returns a function for one goroutine that says when an entry alerts, on the list as it is at the function's first
// call. The function pins the space during each call, and begins anew in a space that has replaced it. Before Start it returns the
// zero value.
func (m *Manager) ForecastAlerts() func(e *watchlist.Entry) watchlist.AlertForecast {
	return m.followSpace(Matcher.ForecastAlerts)
}

type forecastFunc = func(*watchlist.Entry) watchlist.AlertForecast

// ForecastAlertsUnder is ForecastAlerts as if other search rules or rates were in force.
func (m *Manager) ForecastAlertsUnder(change func(*matcher.Config)) func(*watchlist.Entry) watchlist.AlertForecast {
	return m.followSpace(func(match Matcher) forecastFunc { return match.ForecastAlertsUnder(change) })
}

// followSpace returns a forecast that is begun anew whenever the gallery is replaced.
func (m *Manager) followSpace(begin func(Matcher) forecastFunc) forecastFunc {
	var used *space
	var forecast func(*watchlist.Entry) watchlist.AlertForecast
	return func(e *watchlist.Entry) watchlist.AlertForecast {
		sp, match, err := m.acquire()
		if err != nil {
			return watchlist.AlertForecast{}
		}
		defer sp.refs.release()
		if sp != used {
			used, forecast = sp, begin(match)
		}
		return forecast(e)
	}
}

// held is a calibration with its gallery, pinned for one search.
type held struct {
	Calibration *models.Calibration
	Gallery     *face.Gallery
	// Since is the raft index from which this process has searched the gallery.
	Since uint64
	// Release must be called once, when the search has ended.
	Release func()
}

// hold pins the current calibration and gallery for a search by another manager's matcher. The gallery keeps following
// the list until it is released.
func (m *Manager) hold() (held, error) {
	sp, _, err := m.acquire()
	if err != nil {
		return held{}, err
	}
	return held{sp.calib, sp.gallery, sp.since, sp.refs.release}, nil
}

// acquire pins the current space for a search. The caller must release the space's refs afterwards.
func (m *Manager) acquire() (*space, Matcher, error) {
	for {
		sp := m.cur.Load()
		if sp == nil || sp.match.Load() == nil {
			return nil, nil, errors.New("spaces: not started")
		}
		if sp.refs.acquire() {
			return sp, *sp.match.Load(), nil
		}
	}
}

// Decided implements fsm.Calibrated. The first call chooses the initial space; later calls wake followDecisions.
func (m *Manager) Decided(history []watchlist.CalibrationDecision) {
	m.writer.Lock()
	defer m.writer.Unlock()
	own := watchlist.DecisionsFor(history, m.opt.Model)
	m.all.Store(&history)
	m.history.Store(&own)
	if m.cur.Load() == nil {
		m.cur.Store(m.chooseInitial(own))
	}
	wait.Wake(m.wakeup)
}

// Recall implements fsm.Keeper.
func (m *Manager) Recall(id string) {
	m.writer.Lock()
	defer m.writer.Unlock()
	m.registry.Store(&id)
	m.cur.Load().recall(id)
}

// CatchUp implements fsm.Keeper.
func (m *Manager) CatchUp(changes []watchlist.Change, index uint64) error {
	m.writer.Lock()
	defer m.writer.Unlock()
	m.epoch++ // CatchUp is called only at the start, when nothing is being built.
	m.drainRetiring()
	return m.cur.Load().catchUp(changes, index)
}

// Apply implements fsm.Index.
func (m *Manager) Apply(changes []watchlist.Change, index uint64) error {
	m.writer.Lock()
	defer m.writer.Unlock()
	if err := m.cur.Load().apply(changes, index); err != nil {
		return err
	}
	if l := m.retiring.Load(); l != nil && l.fed {
		if err := l.space.apply(changes, index); err != nil {
			return err
		}
	}
	if m.queue != nil {
		m.queue.add(changes, index)
	}
	if m.archives.overdue(index) {
		wait.Wake(m.wakeup)
	}
	return nil
}

// drainRetiring waits for the searches in a replaced space, which must not see the list that comes next. The caller
// holds writer.
func (m *Manager) drainRetiring() {
	if l := m.retiring.Load(); l != nil && l.fed {
		<-l.idle
		l.fed = false
	}
}

// Rebuild implements fsm.Index. A running build of another space restarts.
func (m *Manager) Rebuild(entries iter.Seq2[*watchlist.Entry, error], index uint64) error {
	m.writer.Lock()
	defer m.writer.Unlock()
	m.epoch++
	m.drainRetiring()
	return m.cur.Load().rebuild(entries, index)
}

// Applied implements fsm.Index.
func (m *Manager) Applied() uint64 {
	if sp := m.cur.Load(); sp != nil {
		return sp.gallery.Applied()
	}
	return 0
}

// Stats returns the current gallery's statistics, or zeros before the first decision. The counters restart with each
// space.
func (m *Manager) Stats() face.Stats {
	if sp := m.cur.Load(); sp != nil {
		return sp.gallery.Stats()
	}
	return face.Stats{}
}

// KeptStats returns the statistics of the current gallery's files. ok is false if the gallery keeps no files.
func (m *Manager) KeptStats() (st face.KeptStats, ok bool) {
	if sp := m.cur.Load(); sp != nil && sp.keeper != nil {
		return sp.keeper.KeptStats(), true
	}
	return st, false
}

// outliers returns the positions of those faces of an entry that resemble none of its other faces.
func (m *Manager) outliers(faces []watchlist.Face) []int {
	if sp := m.cur.Load(); sp != nil {
		return sp.gallery.Apart(faces)
	}
	return nil
}

// Model names the kind of templates that the manager compares.
func (m *Manager) Model() string { return m.opt.Model }

// folder returns the folder of a version's gallery files.
func (m *Manager) folder(version string) string { return filepath.Join(m.opt.Dir, version) }
