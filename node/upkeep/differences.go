package upkeep

import (
	"cmp"
	"errors"
	"math"
	"slices"

	"vigie/cluster/registry"
	"vigie/internal/texts"
	"vigie/watchlist"
	"vigie/watchlist/feed"
	"vigie/watchlist/stop/lifecycle"
)

// rank orders the differences by what a delay costs. The ranks before rankToSettle are urgent.
type rank int

const (
	rankHeld rank = iota
	rankWaiting
	// rankAlert is a decision that takes an alert or a clearance out of force, and does not count yet.
	rankAlert
	rankAccess
	rankToSettle
	rankClearance
	rankSettled
)

type ranked struct {
	Difference
	rank rank
}

// The topic and the state that watchlist has no constant for.
const (
	topicStop        = "stop"
	stateUnconfirmed = "unconfirmed"
)

// Review is the state of the work after the last restore.
type Review struct {
	// Differences has the most urgent first. Those that are settled stay in it until the restore and all posts are confirmed.
	Differences []Difference
	// IsOpen tells that the restore or an edge post is still to be confirmed.
	IsOpen bool
	// AgreedClearances counts the unconfirmed clearances that no post disputes.
	AgreedClearances int
	// OwingPosts have not returned their copies.
	OwingPosts []string
}

// reviewer gathers a Review.
type reviewer struct {
	Review
	view       *registry.View
	now        int64
	restoredAt int64
	found      []ranked
}

// ReadReview returns the review at a time. It is zero for a cluster that was never restored.
func ReadReview(v *registry.View, now int64) (Review, error) {
	restoration, err := registry.LastRestoration.Get(v)
	if err != nil || restoration.At == 0 {
		return Review{}, err
	}
	feeds, err := registry.Feeds.List(v)
	if err != nil {
		return Review{}, err
	}
	feeds = slices.DeleteFunc(feeds, func(f registry.Feed) bool { return f.Ended || f.ID.Post() == "" })
	r := &reviewer{view: v, now: now, restoredAt: restoration.At}
	r.IsOpen = !restoration.Confirmed
	for _, f := range feeds {
		r.IsOpen = r.IsOpen || f.UnconfirmedAt != 0
		if f.OwesSince != 0 {
			r.OwingPosts = append(r.OwingPosts, f.ID.Post())
		}
	}
	if err := errors.Join(r.addStops(), r.addDecisions(), r.addClearances()); err != nil {
		return Review{}, err
	}
	slices.SortStableFunc(r.found, func(a, b ranked) int { return cmp.Or(cmp.Compare(a.rank, b.rank), cmp.Compare(a.At, b.At)) })
	for _, d := range r.found {
		d.IsUrgent = d.rank < rankToSettle
		r.Differences = append(r.Differences, d.Difference)
	}
	return r.Review, nil
}

func (r *reviewer) add(d Difference, urgency rank) {
	if urgency != rankSettled || r.IsOpen {
		r.found = append(r.found, ranked{d, urgency})
	}
}

// addStops looks at the travellers who are still there, and at the records that a post may have changed since the restore.
func (r *reviewer) addStops() error {
	if !r.IsOpen && r.restoredAt+watchlist.WatchHit < r.now {
		return nil
	}
	all := watchlist.AdjudicationQuery{From: watchlist.AdjudicationPlace{Index: math.MaxUint64}, Newest: true, Limit: math.MaxInt32}
	unfinished, changed := all, all
	unfinished.Unfinished, changed.ChangedSince = true, r.restoredAt
	queries := []watchlist.AdjudicationQuery{unfinished}
	if r.IsOpen {
		queries = append(queries, changed)
	}
	seen := map[watchlist.AdjudicationID]bool{}
	for _, q := range queries {
		records, err := r.view.Adjudications(q)
		if err != nil {
			return err
		}
		for _, a := range records {
			if a.Gap.Until != 0 && !seen[a.ID] {
				seen[a.ID] = true
				r.addStop(&a)
			}
		}
	}
	return nil
}

func (r *reviewer) addStop(a *watchlist.Adjudication) {
	d := Difference{Topic: topicStop, Entry: a.EntryID(), Record: a.ID, Post: cmp.Or(a.Gap.Post, a.Encounter.Post)}
	var last watchlist.Advice
	last, d.By, d.At = describeLastStep(a)
	isPresent := lifecycle.IsAtPost(a) && lifecycle.IsWatched(a, r.now)
	isFromLostTime := d.At > a.Gap.From && d.At < a.Gap.Until
	urgency := rankWaiting
	if a.HadCustody() {
		urgency = rankHeld
	}
	switch {
	case a.Gap.State == watchlist.GapUnconfirmed && isPresent:
		d.State, d.Text = stateUnconfirmed, texts.Join(last, texts.Get("difference.compare_again"))
	case a.Gap.Post != "" && a.ConflictAt >= r.restoredAt && isPresent:
		d.State, d.Text = string(watchlist.ReturnLeft), texts.Join(last, texts.Get("difference.conflict"))
	case lifecycle.RestsOnPost(a) && isFromLostTime:
		d.State, d.Text = string(watchlist.ReturnWaits), texts.Join(last, texts.Find("difference_outcome", watchlist.ReturnWaits))
	case a.Gap.State == watchlist.GapConfirmed && isFromLostTime:
		d.State, d.Text = string(watchlist.ReturnApplied), texts.Join(last, texts.Find("difference_outcome", watchlist.ReturnApplied))
		urgency = rankSettled
	default:
		return
	}
	r.add(d, urgency)
}

// describeLastStep says what was last decided on a record, by whom and when.
func describeLastStep(a *watchlist.Adjudication) (what watchlist.Advice, by string, at int64) {
	what, by, at = texts.Find("difference_verdict", watchlist.VerdictPossible), a.Encounter.By, a.Encounter.At
	if n := len(a.Steps); n > 0 {
		v := a.Steps[n-1]
		what, by, at = texts.Find("difference_verdict", v.Verdict), v.By, v.At
	}
	if n := len(a.FollowUps); n > 0 && a.FollowUps[n-1].At >= at {
		m := a.FollowUps[n-1]
		what, by, at = texts.Find("difference_measure", m.Measure), m.By, m.At
		if a.HasEscaped() {
			what = texts.Get("difference.escape")
		}
	}
	return what, by, at
}

// addDecisions adds each returned decision once, however many posts have returned it.
func (r *reviewer) addDecisions() error {
	all, err := registry.ReturnedDecisions.List(r.view)
	if err != nil {
		return err
	}
	// One post's word may be in force while another still waits, so the settled ones come first.
	slices.SortStableFunc(all, func(a, b watchlist.ReturnedDecision) int { return cmp.Compare(rankDecision(&b), rankDecision(&a)) })
	seen := map[watchlist.Decision]bool{}
	for _, x := range all {
		d := x.Decision
		isMoot, err := r.isMoot(&x)
		if err != nil {
			return err
		}
		if seen[d] || isMoot {
			continue
		}
		seen[d] = true
		out := Difference{Topic: string(d.Topic), State: string(x.Outcome), Entry: d.Entry, By: d.By, At: d.At}
		out.Post, out.Text = feed.ID(x.Feed).Post(), describeReturned(&x)
		if d.Entry == "" {
			out.Account = d.Subject
		}
		if d.Topic == watchlist.TopicClearance {
			out.Record = watchlist.AdjudicationID(d.Subject)
		}
		r.add(out, rankDecision(&x))
	}
	return nil
}

// isMoot reports whether a person has settled a decision that was left to him.
func (r *reviewer) isMoot(x *watchlist.ReturnedDecision) (bool, error) {
	d := &x.Decision
	if x.Outcome != watchlist.ReturnLeft {
		return false, nil
	}
	if d.Topic == watchlist.TopicClearance && d.Revokes {
		c, err := registry.Clearances.Get(r.view, registry.StopKey(d.Entry, watchlist.AdjudicationID(d.Subject)))
		if errors.Is(err, watchlist.ErrNotFound) {
			return true, nil
		}
		return c.At > r.restoredAt, err
	}
	later, err := registry.Journal.GetOrZero(r.view, d.Key())
	return later.At > r.restoredAt, err
}

func rankDecision(x *watchlist.ReturnedDecision) rank {
	d := &x.Decision
	switch {
	case x.Outcome == watchlist.ReturnApplied, x.Outcome == watchlist.ReturnOvertaken:
		return rankSettled
	case endsAlert(d), d.Topic == watchlist.TopicClearance && d.Revokes:
		return rankAlert
	case d.Revokes:
		return rankAccess
	}
	return rankToSettle
}

// addClearances adds the unconfirmed clearances that no post disputes. addDecisions has the others.
func (r *reviewer) addClearances() error {
	clearances, err := registry.Clearances.List(r.view)
	if err != nil {
		return err
	}
	for _, c := range clearances {
		if !c.Unconfirmed || c.Until <= r.now {
			continue
		}
		isDisputed, err := r.view.IsClearanceDisputed(&c)
		if err != nil {
			return err
		}
		if isDisputed {
			continue
		}
		r.AgreedClearances++
		d := Difference{Topic: string(watchlist.TopicClearance), State: stateUnconfirmed, Entry: c.Entry, Record: c.Adjudication}
		d.By, d.At, d.Text = c.By, c.At, texts.Get("difference.unconfirmed_clearance")
		r.add(d, rankClearance)
	}
	return nil
}

// Difference is as in the contract. It concerns an Entry, or else an Account, which may be an API key.
type Difference struct {
	Topic, State string
	IsUrgent     bool
	Entry        watchlist.EntryID
	Account      string
	Record       watchlist.AdjudicationID
	Post, By     string
	At           int64
	Text         watchlist.Advice
}
