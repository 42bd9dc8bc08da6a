package stop

import (
	"context"
	"errors"
	"maps"
	"time"

	"vigie/cluster/replica"
	"vigie/internal/wait"
	"vigie/watchlist"
	"vigie/watchlist/command"
)

const (
	// relayEvery is how often a node looks, in memory, for corrections to pass on. maxRelayPause bounds the pause after a failure.
	relayEvery    = 250 * time.Millisecond
	maxRelayPause = 2 * time.Minute
)

// correctionRelay brings the corrections that are made at home to the edge post that has the traveller. The member that holds one
// notes its time in the record. The post sees that in its copy and only then asks, so an idle post has no traffic for it.
type correctionRelay struct {
	*Referrals
	// unannounced holds the records whose file may have a correction that the record does not tell of.
	unannounced []watchlist.AdjudicationID
	// fetched holds, at a post, each record's CorrectedAt that was last dealt with.
	fetched map[watchlist.AdjudicationID]int64
	// hasInherited holds the records of the post's former machine that were dealt with.
	hasInherited map[watchlist.AdjudicationID]bool
}

func (s *Referrals) runCorrections(ctx context.Context) {
	r := &correctionRelay{Referrals: s, fetched: map[watchlist.AdjudicationID]int64{}, hasInherited: map[watchlist.AdjudicationID]bool{}}
	s.Pace.Repeat(ctx, relayEvery, maxRelayPause, func() error {
		pass := r.announceAll
		if s.IsEdgePost() {
			pass = r.fetchAll
		}
		return wait.Ignore(pass(ctx), watchlist.ErrNoLeader)
	}, func(err error) {
		s.Log.Warn("the correction of a traveller has not reached the edge post; it is tried again", "error", err)
	})
}

func (r *correctionRelay) announceAll(ctx context.Context) error {
	r.unannounced = append(r.unannounced, r.Store.takeCorrected()...)
	if len(r.unannounced) == 0 || !r.Stamp().Connected {
		return nil
	}
	due := r.unannounced
	r.unannounced = nil
	var errs []error
	for _, id := range due {
		if err := r.announce(ctx, id); err != nil && !errors.Is(err, watchlist.ErrNotFound) {
			r.unannounced = append(r.unannounced, id)
			errs = append(errs, err)
		}
	}
	return errors.Join(errs...)
}

func (r *correctionRelay) announce(ctx context.Context, id watchlist.AdjudicationID) error {
	record, err := r.Records.Adjudication(id)
	post, _ := watchlist.SplitAccount(record.Encounter.By)
	if err != nil || post == "" {
		return err
	}
	a, err := r.Store.get(id)
	at := findCorrectedAt(a)
	if err != nil || at <= record.CorrectedAt || r.Now().UnixMilli() >= at+watchlist.WatchHit {
		return err
	}
	if madeAt, _ := watchlist.SplitAccount(a.Correction.By); madeAt == post {
		return nil
	}
	_, err = r.Propose(ctx, command.New(replica.NodeActor, command.Recheck{Records: []watchlist.AdjudicationID{id}, CorrectedAt: at}))
	return err
}

func (r *correctionRelay) fetchAll(ctx context.Context) error {
	r.Store.takeCorrected() // A post's own corrections go home with their attachment.
	announced := r.Copies.ListCorrected()
	maps.DeleteFunc(r.fetched, func(id watchlist.AdjudicationID, at int64) bool { return announced[id] != at })
	errs := []error{r.fetchInherited(ctx)}
	for id, at := range announced {
		if r.fetched[id] == at {
			continue
		}
		if err := r.fetchCorrection(ctx, id); err != nil {
			errs = append(errs, err)
			continue
		}
		r.fetched[id] = at
	}
	return errors.Join(errs...)
}

func (r *correctionRelay) fetchCorrection(ctx context.Context, id watchlist.AdjudicationID) error {
	if !r.Stamp().Connected {
		return watchlist.ErrNoLeader
	}
	record, err := r.Records.Adjudication(id)
	if err != nil {
		return err
	}
	st, err := r.readStop(&record)
	if err != nil || st.isOverAtPost(r.Now().UnixMilli()) {
		return err
	}
	held, state, err := r.Attachment(ctx, &record)
	if err != nil || state == watchlist.AttachmentErased || findCorrectedAt(held) >= record.CorrectedAt {
		return err
	}
	answer, err := r.Home.AskCorrection(ctx, id)
	c := answer.Correction
	if err != nil || c == nil {
		return err
	}
	if err := r.Copies.NoteLogin(c.By, answer.Login); err != nil {
		return err
	}
	return r.Store.putFromHome(&watchlist.Attachment{Record: id, By: record.Encounter.By, At: r.Now().UnixMilli(), Correction: c})
}
