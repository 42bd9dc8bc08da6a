package stop

import (
	"cmp"
	"context"
	"errors"
	"maps"
	"slices"

	"vigie/cluster/registry"
	"vigie/node/feed/feedserve"
	"vigie/watchlist"
	"vigie/watchlist/command"
)

const (
	// maxPartBytes is how much goes into one part of a return, so that the part fits a command.
	maxPartBytes = 40 << 10
	// maxDigests is how many clearances the last part can name.
	maxDigests = 10_000
)

// ReturnFirst returns the copies before the post gets a restored home's list, which may have a partner's entry again that was refused.
// The list matters more, so after a failure the follower tries again by itself.
func (f *Follower) ReturnFirst(ctx context.Context) {
	if !f.Copies.AreServed() {
		return
	}
	f.fetching.Lock()
	defer f.fetching.Unlock()
	if err := f.returnCopies(ctx); err != nil && ctx.Err() == nil {
		f.Log.Warn("this post's copies have not reached its restored home; it is tried again", "error", err)
	}
}

// returnCopies gives a home that has gone back in time this post's copies of its records and of the journal. The caller holds fetching.
func (f *Follower) returnCopies(ctx context.Context) error {
	notes, err := f.Registry.PostNotes()
	if err != nil {
		return err
	}
	var parts partList
	for _, stop := range groupByStop(f.Copies.snapshot().Records) {
		for i := range stop {
			useHomeAccounts(&stop[i], f.Home().Post, f.Stamp().Node)
		}
		part := parts.makeRoom(stop)
		part.Records = append(part.Records, stop...)
	}
	decisions, digests := listDecisions(notes)
	for _, d := range decisions {
		part := parts.makeRoom(d)
		part.Decisions = append(part.Decisions, d)
	}
	last := command.PostReturn{IsLast: true}
	if len(digests) <= maxDigests {
		last.Clearances = &digests
	}
	for _, part := range append(parts.parts, last) {
		err := f.Return(ctx, part)
		if errors.Is(err, feedserve.ErrRefused) && !part.IsLast {
			// The home then lacks these copies, and has their travellers compared again. This post's later findings must still reach it.
			f.Log.Error("the restored home has refused a part of this post's copies",
				"event", "return_refused", "records", len(part.Records))
		} else if err != nil {
			return err
		}
	}
	f.Log.Info("the home has gone back in time, and has this post's copies again", "event", "copies_returned")
	return nil
}

// partList fills the parts of a return.
type partList struct {
	parts []command.PostReturn
	size  int
}

// makeRoom returns the part into which an item goes.
func (l *partList) makeRoom(item any) *command.PostReturn {
	encoded, _ := command.Marshal(item) // An item that does not encode fails when it is sent.
	if len(l.parts) == 0 || l.size+len(encoded) > maxPartBytes {
		l.parts, l.size = append(l.parts, command.PostReturn{}), 0
	}
	l.size += len(encoded)
	return &l.parts[len(l.parts)-1]
}

// groupByStop returns copies of the records, by stop.
func groupByStop(records []watchlist.Adjudication) (stops [][]watchlist.Adjudication) {
	places := map[watchlist.QueryID]int{}
	for _, a := range records {
		if _, ok := places[a.StopID()]; !ok {
			places[a.StopID()] = len(stops)
			stops = append(stops, nil)
		}
		at := places[a.StopID()]
		stops[at] = append(stops[at], a)
	}
	return stops
}

// listDecisions returns the journal's decisions with the clearances that they gave, and the digests of all clearances. A clearance
// from before the journal began comes without its author.
func listDecisions(notes *registry.PostNotes) (list []watchlist.ReturnedDecision, digests []uint32) {
	byKey := map[string]watchlist.ReturnedDecision{}
	all := slices.Concat(notes.Groups[:]...)
	for _, n := range all {
		if n.Decision != nil && (n.Decision.Topic != watchlist.TopicClearance || n.Decision.Revokes) {
			byKey[n.Decision.Key()] = watchlist.ReturnedDecision{Decision: *n.Decision}
		}
	}
	authors := map[string]string{}
	for _, n := range all {
		if n.Decision != nil {
			authors[n.Decision.Key()] = n.Decision.By
		}
	}
	digests = []uint32{}
	for _, n := range all {
		c := cmp.Or(n.Clearance, n.Unconfirmed)
		if c == nil {
			continue
		}
		d := watchlist.Decision{Topic: watchlist.TopicClearance, Subject: string(c.Adjudication), Entry: c.Entry, At: c.At}
		if revoked := byKey[d.Key()]; revoked.Decision.At < c.At {
			d.By = authors[d.Key()]
			byKey[d.Key()] = watchlist.ReturnedDecision{Decision: d, Clearance: c}
			digests = append(digests, command.DigestClearance(c))
		}
	}
	return slices.Collect(maps.Values(byKey)), digests
}

// useHomeAccounts undoes useLocalAccounts. Whatever went through the outbox of this post's present or former machine is its own.
func useHomeAccounts(a *watchlist.Adjudication, post string, self watchlist.NodeID) {
	lengthen := func(account *string, wasKept bool, keptOn watchlist.NodeID) {
		isOwn := wasKept && slices.Contains([]watchlist.NodeID{"", self, a.Encounter.Node}, keptOn)
		if of, _ := watchlist.SplitAccount(*account); isOwn && of == "" {
			*account = post + "/" + *account
		}
	}
	lengthenMeasure := func(m *watchlist.FollowUp) { lengthen(&m.By, m.ID != "", m.Sequence.Node) }
	a.Steps, a.FollowUps, a.Reviews = slices.Clone(a.Steps), slices.Clone(a.FollowUps), slices.Clone(a.Reviews)
	lengthen(&a.Encounter.By, true, "")
	overruler := a.OverruledBy
	for i := range a.Steps {
		v := &a.Steps[i]
		isOverruler := v.By == overruler
		lengthen(&v.By, v.Kept && v.By != "node", v.Sequence.Node)
		if isOverruler {
			a.OverruledBy = v.By
		}
	}
	for i := range a.FollowUps {
		lengthenMeasure(&a.FollowUps[i])
	}
	for i := range a.Reviews {
		lengthenMeasure(&a.Reviews[i].Measure)
		lengthenMeasure(&a.Reviews[i].Reviewer)
	}
}
