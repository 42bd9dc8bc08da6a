package feedserve

import (
	"context"
	"errors"
	"fmt"
	"math"
	"net/http"
	"sync"
	"time"

	"vigie/cluster/registry"
	"vigie/watchlist"
	"vigie/watchlist/command"
)

const (
	// recordsPerPage is how many records one answer has, and recordsPerRead how many are read from the registry at once.
	recordsPerPage = 8
	recordsPerRead = 256
	// recordsWait is how long a node that lags waits for the index that a post asks for.
	recordsWait = 10 * time.Second
)

// RecordsMark tells an edge post how far its records at home have got: the epoch of its feed, and the raft index of their last
// change.
type RecordsMark struct {
	Epoch, Index uint64
	// Level is the home's feature level.
	Level uint16
}

// String returns the mark as it travels.
func (m RecordsMark) String() string {
	return fmt.Sprintf("%d.%d.%d", m.Epoch, m.Index, m.Level)
}

// ParseRecordsMark is the inverse of String. Any other text gives the zero value.
func ParseRecordsMark(text string) (m RecordsMark) {
	if _, err := fmt.Sscanf(text, "%d.%d.%d", &m.Epoch, &m.Index, &m.Level); err != nil {
		return RecordsMark{}
	}
	return m
}

// RecordsQuery asks for a post's records that have changed after a place. In another epoch than Epoch, all are sent.
type RecordsQuery struct {
	Epoch    uint64                      `cbor:"1,keyasint"`
	After    watchlist.AdjudicationPlace `cbor:"2,keyasint"`
	MinIndex uint64                      `cbor:"3,keyasint"`
	// WantsNames is always set, since a home of 1.5.0 sends no FullNames without it.
	WantsNames bool `cbor:"4,keyasint,omitempty"`
}

// RecordsPage answers a RecordsQuery. Next is the After of the next query, and More tells that it is due at once.
type RecordsPage struct {
	Epoch   uint64                      `cbor:"1,keyasint"`
	Next    watchlist.AdjudicationPlace `cbor:"2,keyasint"`
	More    bool                        `cbor:"3,keyasint,omitempty"`
	Records []watchlist.Adjudication    `cbor:"4,keyasint,omitempty"`
	// Logins names the home's accounts in those records.
	Logins map[string]string `cbor:"5,keyasint,omitempty"`
	// FullNames holds their full names, and "" for an account without one.
	FullNames map[string]string `cbor:"6,keyasint,omitempty"`
}

// recordsTail follows the changes of records, and remembers the last one of each edge post. The zero value is ready.
type recordsTail struct {
	mu    sync.Mutex
	after watchlist.AdjudicationPlace
	// start is the index at which the tail began. It stands for every earlier change.
	start uint64
	last  map[string]uint64
}

func (t *recordsTail) findLastChange(reg *registry.Store, post string) (uint64, error) {
	t.mu.Lock()
	defer t.mu.Unlock()
	if t.last == nil {
		t.start, _, _ = reg.Position()
		t.after, t.last = watchlist.AdjudicationPlace{Index: t.start, Place: math.MaxUint32}, map[string]uint64{}
	}
	err := scanRecords(reg, "", &t.after, func(a *watchlist.Adjudication) bool {
		of, _ := watchlist.SplitAccount(a.Encounter.By)
		t.last[of] = a.Index
		return true
	})
	return max(t.last[post], t.start), err
}

// scanRecords visits the records that changed after a place until visit returns false, and moves the place along. It visits those of
// one edge post, or all for "".
func scanRecords(reg *registry.Store, post string, after *watchlist.AdjudicationPlace, visit func(*watchlist.Adjudication) bool) error {
	for {
		records, err := reg.Adjudications(watchlist.AdjudicationQuery{
			From: *after, Desk: watchlist.Desk{EdgePost: post},
			Limit: recordsPerRead,
		})
		for i := range records {
			*after = watchlist.AdjudicationPlace{Index: records[i].Index, Place: records[i].Place}
			if !visit(&records[i]) {
				return nil
			}
		}
		if len(records) < recordsPerRead {
			return err
		}
	}
}

// markRecords returns the mark of an edge post's records.
func (s *Server) markRecords(post *watchlist.EdgePost, epoch uint64) string {
	level, errLevel := s.cfg.Registry.Level()
	index, errIndex := s.tail.findLastChange(s.cfg.Registry, post.Name)
	if err := errors.Join(errLevel, errIndex); err != nil {
		s.cfg.Logger.Warn("the records of edge posts can't be read", "error", err)
	}
	return RecordsMark{Epoch: epoch, Index: index, Level: level}.String()
}

// serveRecords sends an edge post the records of its own searches.
func (s *Server) serveRecords(w http.ResponseWriter, req *http.Request) {
	var q RecordsQuery
	g, ok := s.received(w, req, &q, true)
	if !ok || s.refuseUntilReturned(w, g) {
		return
	}
	ctx, cancel := context.WithTimeout(req.Context(), recordsWait)
	defer cancel()
	if s.cfg.Wait(ctx, q.MinIndex) != nil {
		s.refuse(w, g.to, errUnfinished)
		return
	}
	page, err := s.readRecords(g, q)
	var encoded []byte
	if err == nil {
		encoded, err = command.Marshal(page)
	}
	if err != nil {
		s.refuse(w, g.to, err)
		return
	}
	_, _ = w.Write(encoded) // A failed write means that the post has gone.
}

func (s *Server) readRecords(g guest, q RecordsQuery) (RecordsPage, error) {
	f, err := s.head(g.to)
	if err != nil {
		return RecordsPage{}, err
	}
	index, _, _ := s.cfg.Registry.Position()
	page := RecordsPage{Epoch: f.Epoch, Logins: map[string]string{}, FullNames: map[string]string{}}
	if q.Epoch == f.Epoch {
		page.Next = q.After
	}
	now, _ := s.Clock()
	err = scanRecords(s.cfg.Registry, g.post.Name, &page.Next, func(a *watchlist.Adjudication) bool {
		if now.UnixMilli() < a.ChangedAt+watchlist.WatchHit {
			page.Records = append(page.Records, *a)
			s.nameAccounts(&page, a)
		}
		page.More = len(page.Records) == recordsPerPage
		return !page.More
	})
	if !page.More && page.Next.Index <= index {
		page.Next = watchlist.AdjudicationPlace{Index: index, Place: math.MaxUint32}
	}
	return page, err
}

func (s *Server) nameAccounts(page *RecordsPage, a *watchlist.Adjudication) {
	add := func(account string) {
		if u, err := s.cfg.Registry.User(watchlist.UserID(account)); err == nil {
			page.Logins[account] = u.Login
			page.FullNames[account] = u.FullName
		}
	}
	for _, step := range a.Steps {
		add(step.By)
	}
	for _, f := range a.FollowUps {
		add(f.By)
	}
	for _, r := range a.Reviews {
		add(r.Measure.By)
		add(r.Reviewer.By)
	}
}
