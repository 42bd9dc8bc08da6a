package lifecycle

import (
	"cmp"
	"slices"

	"vigie/internal/texts"
	"vigie/watchlist"
	"vigie/watchlist/frozen"
)

// Two travellers cannot both be the listed person. Nobody knows which of them is the innocent one, so each is told of the other, and
// neither is freed by that. These rules hold from feature level 14 on.

// maxOthersHeld is how many other travellers a record names. It is part of the replicated behaviour.
const maxOthersHeld = 3

// FindHold returns the hold of a record. ok is false unless its traveller is confirmed, and held for an arrest or in custody.
func FindHold(a *watchlist.Adjudication) (hold watchlist.Hold, ok bool) {
	hold = watchlist.Hold{
		Person: FindPersonOf(a), Record: a.ID, Entry: a.EntryID(), Post: a.Encounter.Post, Ticket: a.Ticket(), Since: a.ReferredAt(),
		Face: FindResults(a)[0], HandedOverAt: FindHandoverTime(a),
	}
	isKept := allowsArrest(a) && IsHeld(a) && findGround(a) != Ended
	isPrisoner := isInCustody(a) && !IsInCare(a)
	return hold, a.FollowsCase && a.Status == watchlist.VerdictConfirmed && !a.Document && (isKept || isPrisoner)
}

// FindReportedHold is FindHold for a partner's report on an alert.
func FindReportedHold(r *watchlist.HitReport, alert Alert) (hold watchlist.Hold, ok bool) {
	hold = watchlist.Hold{
		Person: alert.FindPerson(), Record: r.ID, Entry: alert.ID, Post: r.Post, Ticket: r.Stop.Ticket, Since: cmp.Or(r.Stop.Since, r.At),
		Face: r.Stop.Results[0], HandedOverAt: FindReportedHandoverTime(r),
	}
	isByTwo := findConfirmedAction(r, alert).NeedsTwo()
	isPrisoner := r.Measure == watchlist.MeasureArrested || (r.Measure == watchlist.MeasureHandedOver && isByTwo)
	hold.IsDormant = (!isPrisoner && FindReportedAction(r, alert) != watchlist.ActionArrest) || FindReportedFreedom(r).At != 0
	return hold, r.Verdict == watchlist.VerdictConfirmed && !r.Stop.OnDocument && (isPrisoner || (isByTwo && r.Measure == ""))
}

// FindPersonOf returns the id that the warrants of a record's listed person share, by the record alone.
func FindPersonOf(a *watchlist.Adjudication) watchlist.EntryID {
	if a.Compared != nil {
		return a.Compared.PersonID()
	}
	return a.EntryID()
}

// FindPerson returns the id that the warrants of an alert's person share.
func (alert *Alert) FindPerson() watchlist.EntryID {
	if alert.Entry != nil {
		return alert.Entry.PersonID()
	}
	return cmp.Or(alert.End.Person, alert.ID)
}

// ReadHolds adds the holds on the listed person of a record to its alert.
func (alert *Alert) ReadHolds(a *watchlist.Adjudication, read func(person watchlist.EntryID) ([]watchlist.Hold, error)) (err error) {
	if !a.Document {
		alert.Holds, err = read(alert.findPersonFor(a))
	}
	return err
}

// findPersonFor is FindPerson, except that a record's extract stands for an entry that is gone.
func (alert *Alert) findPersonFor(a *watchlist.Adjudication) watchlist.EntryID {
	if alert.Entry == nil && alert.End.Person == "" {
		return FindPersonOf(a)
	}
	return alert.FindPerson()
}

// ListOthersHeld returns one hold of each other stop whose traveller may be held while that of own is, the earliest first.
func ListOthersHeld(own watchlist.Hold, holds []watchlist.Hold) (others []watchlist.Hold) {
	for _, h := range holds {
		isOther := !h.IsDormant && !own.IsDormant && !h.IsSameStop(own)
		if isOther && h.IsConcurrent(own) && !slices.ContainsFunc(others, h.IsSameStop) {
			others = append(others, h.WithHandoverOf(holds))
		}
	}
	slices.SortFunc(others, func(a, b watchlist.Hold) int {
		return cmp.Or(cmp.Compare(a.Since, b.Since), cmp.Compare(a.Ticket, b.Ticket))
	})
	return others
}

// noteOthersHeld tells each record of a held traveller who else is held as its person. A record whose traveller is no longer held
// keeps what it knew, for the court.
func (s Stop) noteOthersHeld() {
	for _, l := range s {
		a := l.Record
		own, isHeld := FindHold(a)
		if IsFreed(a) { // Whoever was stopped after his handover was not held beside him.
			a.OthersHeld = slices.DeleteFunc(slices.Clone(a.OthersHeld), func(h watchlist.Hold) bool { return !h.Overlaps(own) })
		}
		if !isHeld || l.Alert.Unknown {
			continue
		}
		isOfStop := func(h watchlist.Hold) bool { return s.find(h.Record) != nil }
		others := ListOthersHeld(own, slices.DeleteFunc(slices.Clone(l.Alert.Holds), isOfStop))
		if abroad := s.findHeldAbroad(own.Person); abroad.Since != 0 {
			others = append(others, abroad)
		}
		if CountMeetings(a) > 0 { // The post's word holds here before it has reached whoever keeps the earlier hold.
			others = slices.DeleteFunc(others, func(h watchlist.Hold) bool { return h.Precedes(own) && (a.Local.Unsent || h.Record == "") })
		}
		a.OthersHeld = others[:min(len(others), maxOthersHeld)]
	}
}

// findHeldAbroad returns the hold of which any record on a person was told. The owner answers only the records that were reported.
func (s Stop) findHeldAbroad(person watchlist.EntryID) (abroad watchlist.Hold) {
	for _, l := range s {
		if a := l.Record; FindPersonOf(a) == person && a.HeldAbroadSince > abroad.Since {
			abroad = watchlist.Hold{Person: person, Since: a.HeldAbroadSince, HandedOverAt: a.HandedOverAbroadAt}
		}
	}
	return abroad
}

// IsHeldTwice reports whether a record's traveller and another are known to have been held as its person at once, and neither to be free.
func IsHeldTwice(a *watchlist.Adjudication) bool {
	own, _ := FindHold(a)
	return MayBeHeldTwice(a) && slices.ContainsFunc(a.OthersHeld, own.Overlaps)
}

// MayBeHeldTwice is IsHeldTwice, except that one of the two may have been handed over before the other was stopped.
func MayBeHeldTwice(a *watchlist.Adjudication) bool {
	if len(a.OthersHeld) == 0 {
		return false
	}
	_, isHeld := FindHold(a)
	return isHeld && findGround(a) != Ended
}

// mustTellOfOther reports whether the authority has taken the person over before anybody here knew of the other traveller.
func mustTellOfOther(a *watchlist.Adjudication) bool {
	return MayBeHeldTwice(a) && isHandedOver(a) && len(a.OthersHeld) > watchlist.Last(a.FollowUps).OthersHeld
}

// DescribeOthersHeld says what is known of each other stop as the record's person, which may speak for this traveller.
func DescribeOthersHeld(a *watchlist.Adjudication) (lines []watchlist.Advice) {
	own, _ := FindHold(a)
	for _, h := range a.OthersHeld {
		place, since := describePlace(h), FormatMoment(h.Since)
		line := texts.Get("stop.was_held_too", place, since)
		switch {
		case h.Precedes(own):
			line = texts.Get("stop.handed_over_before", place, FormatMoment(h.HandedOverAt))
		case own.Precedes(h):
			line = texts.Get("stop.stopped_since", place, since)
		case IsHeldTwice(a) && h.HandedOverAt == 0:
			line = texts.Get("stop.is_held_too", place, since)
		}
		lines = append(lines, texts.Join(line, describeOtherFace(h.Face)))
	}
	return lines
}

func describePlace(h watchlist.Hold) watchlist.Advice {
	if h.Record == "" {
		return texts.Get("stop.held_abroad")
	}
	place := frozen.TrimSpace(h.Post + " " + string(h.Record.Origin()))
	if h.Ticket != "" {
		place = "№ " + h.Ticket + " (" + place + ")"
	}
	return texts.Same(place)
}

func describeOtherFace(result watchlist.ComparisonResult) (line watchlist.Advice) {
	switch result {
	case watchlist.ResultSame:
		return texts.Get("stop.other_face_same")
	case watchlist.ResultDifferent:
		return texts.Get("stop.other_face_differs")
	}
	return line
}
