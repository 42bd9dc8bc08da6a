package search

import (
	"errors"
	"sync"
	"sync/atomic"

	"vigie/models"
	"vigie/watchlist"
)

// errNoFile means that none of the reachable nodes has the file.
var errNoFile = errors.New("no node that answers has the file")

// State says whether a node uses the calibration in force and, if not, why.
type State string

// In every state but Current the node serves with the earlier calibration. After a failure it tries again.
const (
	// Current means that the node compares by the calibration in force.
	Current State = "current"
	// Changing means that the node is building the gallery for the calibration in force.
	Changing State = "changing"
	// NoFile means that the node can't get the file, Unusable that it can't use the file, OtherModel that its engine makes
	// templates of another model, and Failed that the build failed.
	NoFile     State = "no_file"
	Unusable   State = "unusable_file"
	OtherModel State = "other_model"
	Failed     State = "failed"
)

// Status describes which calibration a node uses and how far a change has got.
type Status struct {
	State State
	// InForce is the decided version, or Shipped if there is no decision. Used is the version that the node compares with
	// now, and Shipped the version that came with this release.
	InForce, Used, Shipped string
	// Done of Total templates are projected, while State is Changing.
	Done, Total int64
	// Changes and Failures count since the start.
	Changes, Failures uint64
	// History holds the decisions for this manager's model, and All those for every model, oldest first.
	History, All []watchlist.CalibrationDecision
}

// progress records how the last change went.
type progress struct {
	done              atomic.Int64
	changes, failures atomic.Uint64

	mu     sync.Mutex // guards the fields below
	state  State
	logged State // logged is the failure that was logged last, or "" after a success.
	total  int64
}

func (r *progress) set(s State) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.state = s; s == Current {
		r.logged = ""
	}
}

func (r *progress) begin(total int64) {
	r.done.Store(0)
	r.mu.Lock()
	defer r.mu.Unlock()
	r.total = total
	if r.state == "" || r.state == Current {
		r.state = Changing
	}
}

func (r *progress) changed() {
	r.changes.Add(1)
	r.set(Current)
}

// failed records why a change failed, and reports whether that reason has not been logged yet.
func (r *progress) failed(err error) bool {
	r.failures.Add(1)
	state := Failed
	switch {
	case errors.Is(err, errOvertaken):
		state = Changing
	case errors.Is(err, errNoFile):
		state = NoFile
	case errors.Is(err, errUnusable):
		state = Unusable
	case errors.Is(err, errOtherModel):
		state = OtherModel
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	news := state != Changing && state != r.logged
	if r.state = state; news {
		r.logged = state
	}
	return news
}

// Status answers from memory and never blocks for long.
func (m *Manager) Status() Status {
	history := *m.history.Load()
	st := Status{
		State: Current, InForce: m.targetOf(history).version, Shipped: m.shipped.Version(),
		Changes: m.progress.changes.Load(), Failures: m.progress.failures.Load(), History: history, All: *m.all.Load(),
	}
	sp := m.cur.Load()
	if sp == nil {
		return st
	}
	if st.Used = sp.calib.Version(); st.Used == st.InForce {
		return st
	}
	m.progress.mu.Lock()
	defer m.progress.mu.Unlock()
	if st.State = m.progress.state; st.State == Current || st.State == "" {
		st.State = Changing // The change is about to begin.
	}
	st.Done, st.Total = m.progress.done.Load(), m.progress.total
	return st
}

// Used returns the version that the node compares with now, or "" before the first decision.
func (m *Manager) Used() string {
	if sp := m.cur.Load(); sp != nil {
		return sp.calib.Version()
	}
	return ""
}

// Calibration returns the calibration that the node compares with now.
func (m *Manager) Calibration() *models.Calibration {
	if sp := m.cur.Load(); sp != nil {
		return sp.calib
	}
	return m.shipped
}
