package search

import (
	"context"
	"iter"
	"log/slog"
	"maps"
	"slices"
	"sync"
	"time"

	"vigie/internal/wait"
	"vigie/watchlist"
	"vigie/watchlist/command"
)

const (
	// poll is how often an idle worker looks for work.
	poll = 2 * time.Second
	// retryMissing is how often photos that no node had are asked for again.
	retryMissing = 15 * time.Minute
	// reachPatience is how long the leader may take to confirm that this node is up to date.
	reachPatience = 5 * time.Second
)

// ReencodeList is the part of the registry that a Worker reads.
type ReencodeList interface {
	Entry(id watchlist.EntryID) (*watchlist.Entry, error)
	Outlines(after watchlist.EntryID, limit int) ([]*watchlist.Entry, watchlist.EntryID, error)
	Position() (index, term uint64, stateHash string)
	ChangedSince(index uint64) (changes iter.Seq2[watchlist.Change, error], known bool)
	Level() (uint16, error)
	FaceSearch() (watchlist.FaceSearch, error)
}

// ReencodeCluster is the part of the node that a Worker writes through.
type ReencodeCluster interface {
	Linearizable(ctx context.Context) error
	WaitIndex(ctx context.Context, index uint64) error
	Propose(ctx context.Context, env command.Envelope) (command.Result, error)
}

// ReencodeConfig connects a Worker. Only OnRequest and Rates may be zero.
type ReencodeConfig struct {
	List     ReencodeList
	Cluster  ReencodeCluster
	Audit    func(ctx context.Context, event watchlist.AuditEvent) (uint64, error)
	Examiner *Examiner
	// Country owns the entries that are re-encoded.
	Country watchlist.Country
	Now     func() time.Time
	Log     *slog.Logger
	// OnRequest keeps the worker from starting by itself.
	OnRequest bool
	// Rates has the worker add unified quality scores, and leave the templates alone.
	Rates bool
}

// request is an administrator's wish to try everything again, and to replace the values of other second encoders too.
type request struct {
	// written holds the faces that were re-encoded for it. None is written twice, so the request ends even if a node with
	// another encoder was asked as well.
	written map[faceKey]bool
}

// Reencoder re-encodes the stored photos that lack the values of this node's second encoder. By itself it only adds to
// templates of the first encoder alone, so nodes with different encoders never undo each other's work.
type Reencoder struct {
	ReencodeConfig

	// problems and request belong to Run. request is nil unless one is being served.
	problems map[faceKey]watchlist.PhotoProblem
	request  *request

	mu     sync.Mutex // guards the fields below
	status watchlist.Reencoding
	asked  bool // asked is set until Run has seen a new request.
}

// NewReencoder returns a Worker that does nothing until Run is called.
func NewReencoder(c ReencodeConfig) *Reencoder {
	return &Reencoder{
		ReencodeConfig: c, problems: map[faceKey]watchlist.PhotoProblem{}, status: watchlist.Reencoding{State: watchlist.ReencodingWorking},
	}
}

// Status returns the progress from memory. It is safe for concurrent use. A nil Reencoder has none.
func (w *Reencoder) Status() watchlist.Reencoding {
	if w == nil {
		return watchlist.Reencoding{}
	}
	w.mu.Lock()
	defer w.mu.Unlock()
	status := w.status
	if w.asked {
		status.State = watchlist.ReencodingWorking
	}
	return status
}

// Request makes the worker try the photos with problems again and replace the values of other second encoders, once.
// A restart forgets it. It is safe for concurrent use.
func (w *Reencoder) Request() {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.asked = true
}

// Run works until ctx ends.
func (w *Reencoder) Run(ctx context.Context) {
	var last *survey
	for retried := time.Now(); ctx.Err() == nil; {
		if w.takeRequest() {
			last = nil
		}
		if time.Since(retried) > retryMissing && slices.Contains(slices.Collect(maps.Values(w.problems)), watchlist.PhotoMissing) {
			maps.DeleteFunc(w.problems, func(_ faceKey, p watchlist.PhotoProblem) bool { return p == watchlist.PhotoMissing })
			last, retried = nil, time.Now()
		}
		var err error
		if last, err = w.advance(ctx, last); err != nil && ctx.Err() == nil {
			w.Log.Warn("stored photos can't be re-encoded at present; it is tried again", "error", err)
			w.publish(watchlist.ReencodingBlocked, w.Status())
			_ = wait.Sleep(ctx, 15*poll)
		}
	}
}

// advance surveys the list if last is nil or outdated, and then works or waits for a while. It returns the survey if
// that still holds.
func (w *Reencoder) advance(ctx context.Context, last *survey) (_ *survey, err error) {
	if last == nil || w.isOutdated(last) {
		if last, err = w.surveyList(ctx); err != nil {
			return nil, err
		}
	}
	if len(last.pending) == 0 {
		w.request = nil
	}
	state := w.decideState(ctx, last)
	w.publish(state, last.counts)
	if state == watchlist.ReencodingWorking {
		return nil, w.work(ctx, last)
	}
	wait.Beat(ctx, poll)
	return last, nil
}

// takeRequest begins to serve a new request, and reports whether there was one.
func (w *Reencoder) takeRequest() bool {
	w.mu.Lock()
	defer w.mu.Unlock()
	if !w.asked {
		return false
	}
	w.asked, w.status.State, w.request = false, watchlist.ReencodingWorking, &request{written: map[faceKey]bool{}}
	clear(w.problems)
	return true
}

// decideState says whether there is work that can be written now. No photo is encoded in vain on a node that is cut off.
func (w *Reencoder) decideState(ctx context.Context, s *survey) watchlist.ReencodingState {
	switch {
	case len(s.pending) == 0:
		return watchlist.ReencodingDone
	case w.OnRequest && w.request == nil:
		return watchlist.ReencodingOnRequest
	}
	ctx, cancel := context.WithTimeout(ctx, reachPatience)
	defer cancel()
	if w.Cluster.Linearizable(ctx) != nil {
		return watchlist.ReencodingBlocked
	}
	if reader, err := w.List.Level(); err != nil || reader < command.OldestLevel {
		return watchlist.ReencodingUpgrading
	}
	if search, err := w.List.FaceSearch(); err == nil && search.Off {
		return watchlist.ReencodingSwitchedOff
	}
	return watchlist.ReencodingWorking
}

// publish makes a state and counts the status, and logs when the work has come to an end.
func (w *Reencoder) publish(state watchlist.ReencodingState, counts watchlist.Reencoding) {
	w.mu.Lock()
	defer w.mu.Unlock()
	if state == watchlist.ReencodingDone && w.status.Pending > 0 {
		w.Log.Info("the stored photos are re-encoded", "event", "reencoded",
			"ratings", w.Rates, "done", counts.Done, "missing", counts.Missing, "failed", counts.Failed)
	}
	counts.State = state
	w.status = counts
}
