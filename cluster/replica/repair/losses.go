package repair

import (
	"context"
	"fmt"
	"log/slog"
	"slices"
	"sync"
	"time"

	"vigie/internal/wait"
	"vigie/watchlist"
)

const (
	// showLossFor is how long a loss is shown, unless its incident is closed on this node's cluster before.
	showLossFor = 7 * 24 * time.Hour
	// lossStep is the id of a loss's step in the incident, from which the loss is read back after a restart.
	lossStep = "%s %d %d %q"
	// reviewLossesEvery is the pace at which incidents are tried, and looked at while a loss is shown.
	reviewLossesEvery = time.Second
)

// Losses turns what damage may have cost this node into incidents, which an edge post hands to its home. Set every exported field
// first; it is then safe for concurrent use.
type Losses struct {
	Log  *slog.Logger
	Self watchlist.NodeID
	Name string
	// Cases and OpenCase read and write the replicated cases.
	Cases    func() ([]watchlist.Case, error)
	OpenCase func(context.Context, watchlist.Case) error
	Now      func() time.Time

	mu sync.Mutex
	// pending have no incident yet. recorded have one, and shown are those of them that are still news.
	pending, recorded, shown []watchlist.Loss
}

func (s *Losses) nameWatch() string { return "damage:" + string(s.Self) }

// Report notes a loss, unless it is known. It never waits.
func (s *Losses) Report(l watchlist.Loss) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if hasLoss(s.pending, l) || hasLoss(s.recorded, l) {
		return
	}
	s.pending = append(s.pending, l)
	s.Log.Error("DATA ON THE DISK IS DAMAGED. "+l.Describe().English, "event", "data_lost", "kind", string(l.Kind), "place", l.Place)
}

func hasLoss(list []watchlist.Loss, l watchlist.Loss) bool {
	return slices.ContainsFunc(list, func(x watchlist.Loss) bool { return x.Kind == l.Kind && x.Place == l.Place })
}

// List returns the recent losses, the oldest first.
func (s *Losses) List() []watchlist.Loss {
	s.mu.Lock()
	defer s.mu.Unlock()
	return slices.Concat(s.shown, s.pending)
}

// isRecorded reports whether a loss has its incident.
func (s *Losses) isRecorded(l watchlist.Loss) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	return hasLoss(s.recorded, l)
}

// Load reads the losses that have an incident.
func (s *Losses) Load() error {
	cases, err := s.Cases()
	if err != nil {
		return err
	}
	var recorded, shown []watchlist.Loss
	for _, c := range slices.DeleteFunc(cases, func(c watchlist.Case) bool { return c.Watch != s.nameWatch() }) {
		for _, step := range c.Steps {
			var l watchlist.Loss
			if _, err := fmt.Sscanf(step.ID, lossStep, &l.Kind, &l.From, &l.Until, &l.Place); err != nil {
				continue // A person has written this step.
			}
			recorded = append(recorded, l)
			if c.ClosedAt == 0 && s.Now().Sub(time.UnixMilli(step.At)) < showLossFor {
				shown = append(shown, l)
			}
		}
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	s.recorded, s.shown = recorded, shown
	s.pending = slices.DeleteFunc(s.pending, func(l watchlist.Loss) bool { return hasLoss(recorded, l) })
	return nil
}

// Run opens the incidents until ctx ends.
func (s *Losses) Run(ctx context.Context) {
	for wait.Beat(ctx, reviewLossesEvery) {
		if err := s.review(ctx); err != nil {
			s.Log.Debug("a loss has no incident yet", "error", err)
		}
	}
}

func (s *Losses) review(ctx context.Context) error {
	losses := s.List()
	if len(losses) == 0 {
		return nil
	}
	for _, l := range slices.DeleteFunc(losses, s.isRecorded) {
		step := watchlist.CaseStep{
			ID: fmt.Sprintf(lossStep, l.Kind, l.From, l.Until, l.Place), Act: watchlist.CaseNote,
			Text: fmt.Sprintf("%s: %s Check the disk, and who could reach it.", l.Place, l.Describe().English),
		}
		err := s.OpenCase(ctx, watchlist.Case{
			Kind: watchlist.CaseIncident, Title: fmt.Sprintf("%.40s: data on the disk was damaged", s.Name), Watch: s.nameWatch(),
			KnownAt: s.Now().UnixMilli(), Steps: []watchlist.CaseStep{step},
		})
		if err != nil {
			return err
		}
	}
	return s.Load()
}
