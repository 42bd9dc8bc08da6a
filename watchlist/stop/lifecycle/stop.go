package lifecycle

import (
	"cmp"
	"errors"
	"slices"

	"vigie/internal/texts"
	"vigie/watchlist"
)

// Lead is one record of a stop, with its alert as it is now.
type Lead struct {
	Record *watchlist.Adjudication
	Alert  Alert
	// asRead is the record before any change.
	asRead watchlist.Adjudication
}

// IsNews reports whether a post must hear of what has become of the record since it was read.
func (l *Lead) IsNews() bool { return Summarise(l.Record) != Summarise(&l.asRead) }

// HasChanged reports whether the record must be stored.
func (l *Lead) HasChanged() bool {
	a, old := l.Record, &l.asRead
	return l.IsNews() || a.Compared != old.Compared || a.Stop != old.Stop || a.OtherLead != old.OtherLead ||
		a.ComparedDocument != old.ComparedDocument || a.Reversible != old.Reversible || a.Gap != old.Gap ||
		a.FollowsCase != old.FollowsCase || !slices.Equal(a.OthersHeld, old.OthersHeld) || !slices.Equal(a.Marks, old.Marks) ||
		a.EndUnclear != old.EndUnclear || a.NoticeAt != old.NoticeAt || a.VoidedAt != old.VoidedAt || !slices.Equal(a.Siblings, old.Siblings)
}

// Stop is one traveller at one post, with all the leads against him. The first lead is the one from which the stop was read, and takes
// its verdicts and measures. No method writes to memory that a shallow copy of a record shares.
type Stop []*Lead

// Source reads records and their alerts.
type Source struct {
	// Record returns watchlist.ErrNotFound for an unknown id.
	Record func(watchlist.AdjudicationID) (watchlist.Adjudication, error)
	Alert  func(a *watchlist.Adjudication, now int64) (Alert, error)
}

// ReadStop returns the stop of a record, whose first lead points to a. With sameAs it also has the stops of those records.
func ReadStop(a *watchlist.Adjudication, from Source, now int64, sameAs ...watchlist.AdjudicationID) (Stop, error) {
	alert, err := from.Alert(a, now)
	resumeDoubt(a, alert)
	stop := Stop{{Record: a, Alert: alert, asRead: *a}}
	if err != nil || IsDiscreet(a) {
		return stop, err
	}
	for pending := slices.Concat(a.Siblings, sameAs); len(pending) > 0; pending = pending[1:] {
		if pending[0] == "" || stop.find(pending[0]) != nil {
			continue
		}
		other, err := from.Record(pending[0])
		if errors.Is(err, watchlist.ErrNotFound) {
			continue
		}
		if err != nil {
			return stop, err
		}
		if IsDiscreet(&other) || !AreAtOnePost(&a.Encounter, &other.Encounter) {
			continue
		}
		alert, err := from.Alert(&other, now)
		if err != nil {
			return stop, err
		}
		resumeDoubt(&other, alert)
		stop = append(stop, &Lead{Record: &other, Alert: alert, asRead: other})
		pending = append(pending, other.Siblings...)
	}
	return stop, nil
}

// IsDiscreet reports whether a record was opened for a discreet check, and is still about one. Such a record is no part of any stop.
func IsDiscreet(a *watchlist.Adjudication) bool {
	return a.Action == watchlist.ActionDiscreetCheck && findAction(a) == a.Action && a.Stop.ID == ""
}

// AreAtOnePost reports whether two searches were made at one post. An edge post is one crossing, whatever its accounts call it.
func AreAtOnePost(a, b *watchlist.Encounter) bool {
	edgePost, _ := watchlist.SplitAccount(a.By)
	otherEdgePost, _ := watchlist.SplitAccount(b.By)
	if edgePost != "" || otherEdgePost != "" {
		return edgePost == otherEdgePost
	}
	if a.Post == "" || b.Post == "" {
		return a.Node == b.Node || a.Post == b.Post
	}
	return watchlist.SameOffice(a.Post, b.Post)
}

func (s Stop) find(id watchlist.AdjudicationID) *Lead {
	return watchlist.FindOrZero(s, func(l *Lead) bool { return l.Record.ID == id })
}

// Has reports whether any record of the stop passes a test.
func (s Stop) Has(test func(*watchlist.Adjudication) bool) bool {
	return slices.ContainsFunc(s, func(l *Lead) bool { return test(l.Record) })
}

// SortByAge returns the leads in an order that does not depend on the record from which the stop was read, the first search first.
func (s Stop) SortByAge() Stop {
	if len(s) == 1 {
		return s
	}
	return slices.SortedFunc(slices.Values(s), func(a, b *Lead) int {
		return cmp.Or(cmp.Compare(a.Record.Encounter.At, b.Record.Encounter.At), cmp.Compare(a.Record.ID, b.Record.ID))
	})
}

// Unite gives all records the facts of one stop, and each other as siblings. Some of them may be new, from another stop of the
// traveller, or from before feature level 11. Call it only if the cluster that stores them has reached that level.
func (s Stop) Unite() {
	if IsDiscreet(s[0].Record) {
		return
	}
	sorted := s.SortByAge()
	measure := s.findMeasure()
	var id watchlist.QueryID
	for _, l := range sorted {
		id = cmp.Or(id, l.Record.Stop.ID) // A ticket that was given out stays.
	}
	for _, l := range s {
		l.Record.Stop.ID, l.Record.Stop.Measure = cmp.Or(id, sorted[0].Record.Encounter.Query), measure
	}
	s.LinkSiblings()
	s.shareFreedom()
	s.shareMarks()
}

// MakeReversible puts all records under the rules of feature level 13. Call it only if the cluster that stores them has reached it.
func (s Stop) MakeReversible() {
	for _, l := range s {
		l.Record.Reversible = true
	}
}

// FollowCase puts all records under the rules of feature level 14. Call it only if the cluster that stores them has reached it.
func (s Stop) FollowCase() {
	for _, l := range s {
		l.Record.FollowsCase = true
	}
}

// UseCurrentRules puts the stop under all the rules of this release. Only the replay of an old log takes them one by one.
func (s Stop) UseCurrentRules() {
	s.Unite()
	s.MakeReversible()
	s.FollowCase()
}

// LinkSiblings names the other records of the stop in each.
func (s Stop) LinkSiblings() {
	sorted := s.SortByAge()
	for _, l := range s {
		a := l.Record
		a.Siblings = nil
		for _, other := range sorted {
			if other != l {
				a.Siblings = append(a.Siblings, other.Record.ID)
			}
		}
	}
}

// findMeasure says where the traveller is. Where the records differ, he is not taken for gone while one of them keeps him.
func (s Stop) findMeasure() watchlist.Measure {
	for _, m := range []watchlist.Measure{
		watchlist.MeasureHandedOver, watchlist.MeasureArrested, watchlist.MeasureRefused, watchlist.MeasureReleased,
	} {
		isStated := s.Has(func(a *watchlist.Adjudication) bool { return FindMeasure(a) == m })
		if isStated && (IsCustody(m) || !s.Has(KeepsTraveller)) {
			return m
		}
	}
	return ""
}

// Refresh brings the records up to date with their alerts and with each other.
func (s Stop) Refresh(now int64) {
	s.shareFreedom()
	for _, l := range s {
		refresh(l.Record, l.Alert, now)
	}
	if len(s) > 1 && s[0].Record.Stop.ID != "" && !isGone(s[0].Record) && s.isRecent(now) {
		sorted := s.SortByAge()
		sorted.referSkipped(now)
		sorted.voidShared(now)
		sorted.shareConfirmations(now)
	}
	s.noteOthersHeld()
	isKept := s.Has(KeepsTraveller)
	needsSearch := s.Has(IsHeld) && s.isRecent(now)
	for _, l := range s {
		a := l.Record
		a.OtherLead = s.Has(func(other *watchlist.Adjudication) bool { return other != a && KeepsTraveller(other) })
		if a.Stop.ID == "" {
			continue
		}
		a.Stop.OtherArrest = s.Has(func(other *watchlist.Adjudication) bool { return other != a && keepsForArrest(other) })
		a.Local.HasNewLead = s.Has(isNewLead)
		a.Stop.Searched = !isKept && (a.Stop.Searched || !needsSearch)
	}
}

// isRecent reports whether the post still hears of changes to the stop.
func (s Stop) isRecent(now int64) bool {
	return s.Has(func(a *watchlist.Adjudication) bool { return now < max(a.OpenedAt, a.ChangedAt)+watchlist.WatchHit })
}

// IsAtPost reports whether the traveller waits or is held at the post, or is to be released there.
func (s Stop) IsAtPost(now int64) bool {
	return s.Has(func(a *watchlist.Adjudication) bool { return IsPresent(a, now) })
}

// IsPresent reports whether a record keeps its traveller at the post, or orders his release there.
func IsPresent(a *watchlist.Adjudication, now int64) bool {
	awaitsRelease := StateOf(a) == Ended && !isHandedOver(a) && !IsDiscreet(a)
	return IsWatched(a, now) && (IsAtPost(a) || awaitsRelease)
}

// urgency lists the orders, with the one that goes first for a traveller at the end.
var urgency = []Order{
	OrderNone, OrderOtherLead, OrderRelease, OrderCallOwner, OrderDecide, OrderCompareAgain, OrderConfirm, OrderCheckValidity,
	OrderHandOver, OrderAct,
}

// ChooseOrder returns the one order for a traveller, and the record that gives it. leads are those of his refreshed stop that a reader
// may see, and instruct says what that reader is told of each. Leads that the reader may not see still count through the others.
func ChooseOrder(leads Stop, instruct func(*Lead) Instruction) (from *Lead, order Instruction) {
	var highest []int
	for _, l := range leads.SortByAge() {
		next := instruct(l)
		place := slices.Index(urgency, next.Order)
		if l.Alert.Unknown { // A provisional entry of another node may have ended there, so an entry of the list goes first.
			place = min(place, slices.Index(urgency, OrderCallOwner))
		}
		if isNewLead(l.Record) { // He is arrested already, so the comparison comes next.
			place = len(urgency)
		}
		if next.Order == OrderCallOwner && MayBeHeldTwice(l.Record) { // No other lead's order must hide that an innocent may be held.
			place = len(urgency) + 1
		}
		rank := []int{rankGround(l.Record, next.State), place, len(l.Record.FollowUps), rankEvidence(l)}
		if slices.Compare(rank, highest) > 0 {
			from, order, highest = l, next, rank
		}
	}
	if a := from.Record; a.OtherLead && !KeepsTraveller(a) && !isHandedOver(a) {
		order.Order, order.Action = OrderOtherLead, ""
		order.Title, order.Advice = texts.Find("order", OrderOtherLead), texts.Get("stop.other_lead")
	}
	return from, order
}

// rankGround is the higher, the more a record has to say about the traveller's freedom.
func rankGround(a *watchlist.Adjudication, state State) int {
	switch {
	case state == Unreferred:
		return 0
	case state == Ended:
		return 3
	case keepsForArrest(a):
		return 5
	case KeepsTraveller(a), state == Hit && callsBack(a):
		return 4
	case state == Dismissed:
		return 1
	}
	return 2
}

// rankEvidence prefers a lead with a face to compare, unless it is weak, and then the stronger one. The face goes first because
// another face weakens the very lead that shows it.
func rankEvidence(l *Lead) int {
	bands := []watchlist.Band{watchlist.BandWeak, watchlist.BandPossible, watchlist.BandStrong}
	rank := slices.Index(bands, l.Record.Encounter.Band)
	if e := cmp.Or(l.Alert.Entry, l.Record.Compared); e != nil && len(e.Faces) > 0 && rank > 0 {
		rank += len(bands)
	}
	return rank
}
