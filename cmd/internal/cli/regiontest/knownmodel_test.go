package regiontest

import (
	"math/rand/v2"
	"slices"
)

// This file is the model of the stories about what Vigie can know. Its rule: no view states more than the events that its machine has,
// and what has arrived of a stop is on every view of it. It imports nothing of the product.

// The two desks. The first is the edge post, whose link can be cut and whose machine can be stolen.
const (
	edgeDesk = iota
	otherDesk
)

var deskNames = []string{"post", "other desk"}

// knownStop holds the recorded events of one stop. Times count the steps of the story, and 0 is never.
type knownStop struct {
	desk, listing           int
	confirmations           int
	measure                 string
	stoppedAt, handedOverAt int
	// saysFreeAgain tells that its post has taken the traveller for the man of the earlier handovers.
	saysFreeAgain, isFreedByOwner bool
	// hasLeaver tells that the supervisor who may be dismissed has confirmed, and isLeaverLate that he was dismissed by then.
	hasLeaver, isLeaverLate bool
	isSeenByCustoms         bool
}

// knownEvents is what has happened in a story. Whether the authority has let the man go is no part of it, since no machine knows.
type knownEvents struct {
	// stops is what was recorded anywhere, and arrived what the homes have of it.
	stops, arrived []knownStop
	// listing counts how often the man was listed again.
	listing, now, cutAt                     int
	isCut, wasCut, isDismissed, isPostAware bool
	hasCustoms, isStolen                    bool
	// isOtherDeskAbroad tells that it belongs to another country than the post.
	isOtherDeskAbroad bool
}

func (s knownStop) isAtPost() bool { return s.measure == "" || s.measure == "arrested" }

func (s knownStop) isHit() bool { return s.confirmations == 2 }

// precedes reports whether the traveller was handed over before another was stopped on the same listing.
func (s knownStop) precedes(other knownStop) bool {
	return s.listing == other.listing && s.measure == "handed_over" && s.handedOverAt < other.stoppedAt
}

// isFreed reports whether anybody has said that a man who was handed over is free.
func isFreed(s knownStop, stops []knownStop) bool {
	return s.isFreedByOwner || slices.ContainsFunc(stops, func(later knownStop) bool { return later.saysFreeAgain && s.precedes(later) })
}

// listOthers returns the other stops of a listing whose travellers are confirmed, and not known to be free. It is empty for such a one.
func listOthers(s knownStop, stops []knownStop) []knownStop {
	mayBeKept := func(x knownStop) bool { return x.isHit() && x.measure != "released" && !isFreed(x, stops) }
	return slices.DeleteFunc(slices.Clone(stops), func(x knownStop) bool {
		return x.stoppedAt == s.stoppedAt || x.listing != s.listing || !mayBeKept(x) || !mayBeKept(s)
	})
}

// isHeldTwice reports whether two travellers are known to have been held as the man at the same time.
func isHeldTwice(s knownStop, stops []knownStop) bool {
	return slices.ContainsFunc(listOthers(s, stops), func(x knownStop) bool { return !x.precedes(s) && !s.precedes(x) })
}

// followsHandover reports whether nobody has said if the man of an earlier handover is free.
func followsHandover(s knownStop, stops []knownStop) bool {
	return slices.ContainsFunc(listOthers(s, stops), func(x knownStop) bool { return x.precedes(s) })
}

func findKnownOutcome(s knownStop, stops []knownStop) string {
	switch {
	case s.measure == "handed_over" && isFreed(s, stops):
		return "freed"
	case s.measure == "released" && !s.isHit():
		return "not_identified"
	case !s.isAtPost():
		return s.measure
	case s.isHit():
		return "held"
	}
	return "waiting"
}

// findLatest returns the last stop at a desk, or nil.
func (w *knownEvents) findLatest(desk int) *knownStop {
	for i, s := range slices.Backward(w.stops) {
		if s.desk == desk {
			return &w.stops[i]
		}
	}
	return nil
}

// knownKind is a kind of step. apply changes the events, or reports false if the step makes no sense now.
type knownKind struct {
	name   string
	weight int
	apply  func(w *knownEvents, desk int) bool
	play   func(p *knownPlayer, desk int)
}

type knownStep struct {
	kind *knownKind
	desk int
}

func (s knownStep) String() string { return s.kind.name + " at the " + deskNames[s.desk] }

func (w *knownEvents) takeStep(s knownStep) bool {
	next := *w
	next.stops, next.now = slices.Clone(w.stops), w.now+1
	if (w.isStolen && s.desk == edgeDesk) || !s.kind.apply(&next, s.desk) {
		return false
	}
	next.isPostAware = next.isPostAware || (next.isDismissed && !next.isCut)
	next.arrived = slices.Clone(next.stops)
	if next.isCut {
		isAtEdge := func(x knownStop) bool { return x.desk == edgeDesk }
		before := slices.DeleteFunc(slices.Clone(w.arrived), func(x knownStop) bool { return !isAtEdge(x) })
		next.arrived = append(slices.DeleteFunc(next.arrived, isAtEdge), before...)
	}
	*w = next
	return true
}

// onLatest makes a step of a change to the last stop at a desk, which must be of the present listing.
func onLatest(change func(w *knownEvents, s *knownStop) bool) func(*knownEvents, int) bool {
	return func(w *knownEvents, desk int) bool {
		s := w.findLatest(desk)
		return s != nil && s.listing == w.listing && change(w, s)
	}
}

func stopSomebody(w *knownEvents, desk int) bool {
	if s := w.findLatest(desk); len(w.stops) == 3 || (s != nil && s.isAtPost()) {
		return false
	}
	w.stops = append(w.stops, knownStop{desk: desk, listing: w.listing, stoppedAt: w.now})
	return true
}

// addConfirmation gives one confirmation. At the post the first is the leaver's, for as long as he can sign in there.
func addConfirmation(w *knownEvents, s *knownStop) bool {
	if s.measure != "" || s.isHit() || s.isLeaverLate {
		return false
	}
	if s.confirmations++; s.confirmations == 1 && s.desk == edgeDesk && !w.isPostAware {
		s.hasLeaver, s.isLeaverLate = true, w.isDismissed
	}
	return true
}

func (s *knownStop) takeMeasure(isAllowed bool, measure string) bool {
	if isAllowed {
		s.measure = measure
	}
	return isAllowed
}

func listAgain(w *knownEvents, _ int) bool {
	if w.isCut || w.isStolen || w.listing > 0 || len(w.stops) == 0 || slices.ContainsFunc(w.stops, knownStop.isAtPost) {
		return false
	}
	w.listing++
	return true
}

// setOnce sets a flag that is not set yet, if that is allowed.
func setOnce(flag *bool, isAllowed bool) bool {
	isNew := isAllowed && !*flag
	*flag = *flag || isNew
	return isNew
}

var knownKinds = []knownKind{
	{"stop somebody", 12, stopSomebody, (*knownPlayer).stopSomebody},
	{"confirm", 40, onLatest(addConfirmation), (*knownPlayer).addConfirmation},
	{"arrest", 30, onLatest(func(_ *knownEvents, s *knownStop) bool {
		return s.takeMeasure(s.isHit() && s.measure == "", "arrested")
	}), (*knownPlayer).takeMeasure},
	{"hand over", 30, onLatest(func(w *knownEvents, s *knownStop) bool {
		s.handedOverAt = w.now
		return s.takeMeasure(s.measure == "arrested", "handed_over")
	}), (*knownPlayer).takeMeasure},
	{"release", 2, onLatest(func(_ *knownEvents, s *knownStop) bool {
		return s.takeMeasure(s.isAtPost(), "released")
	}), (*knownPlayer).takeMeasure},
	{"hear of bail", 3, onLatest(func(w *knownEvents, s *knownStop) bool {
		return setOnce(&s.isFreedByOwner, s.measure == "handed_over" && !w.isCut && !isFreed(*s, w.stops))
	}), (*knownPlayer).sayFreed},
	{"meet him again", 12, onLatest(func(w *knownEvents, s *knownStop) bool {
		return setOnce(&s.saysFreeAgain, s.isAtPost() && !w.isCut && followsHandover(*s, w.stops))
	}), (*knownPlayer).sayFreeAgain},
	{"acquit and list again", 4, listAgain, (*knownPlayer).acquitAndList},
	{"list again and acquit", 4, listAgain, (*knownPlayer).listAndAcquit},
	{"lift and relist", 4, listAgain, (*knownPlayer).liftAndListAgain},
	{"list for customs", 6, func(w *knownEvents, _ int) bool {
		return setOnce(&w.hasCustoms, len(w.stops) == 0 && !w.isCut)
	}, (*knownPlayer).listForCustoms},
	{"confirm for customs", 8, onLatest(func(w *knownEvents, s *knownStop) bool {
		isInCountry := s.desk == edgeDesk || !w.isOtherDeskAbroad
		return setOnce(&s.isSeenByCustoms, w.hasCustoms && isInCountry && s.isHit() && !w.isCut)
	}), (*knownPlayer).confirmForCustoms},
	{"switch the link", 3, func(w *knownEvents, desk int) bool {
		if desk != edgeDesk || (w.wasCut && !w.isCut) {
			return false
		}
		w.isCut, w.wasCut, w.cutAt = !w.isCut, true, w.now
		return true
	}, (*knownPlayer).switchPostLink},
	{"dismiss", 4, func(w *knownEvents, desk int) bool {
		return setOnce(&w.isDismissed, desk == edgeDesk && w.findLatest(desk) != nil)
	}, (*knownPlayer).dismissLeaver},
	{"steal", 1, func(w *knownEvents, desk int) bool {
		return setOnce(&w.isStolen, desk == edgeDesk && !w.isCut && w.findLatest(desk) != nil)
	}, (*knownPlayer).stealPost},
}

func findKnownKind(name string) *knownKind {
	return &knownKinds[slices.IndexFunc(knownKinds, func(k knownKind) bool { return k.name == name })]
}

const knownStoryLength = 15

// drawKnownStory returns steps that make sense, and then mends the link.
func drawKnownStory(random *rand.Rand, w knownEvents) (story []knownStep) {
	var lots []*knownKind
	for i := range knownKinds {
		lots = append(lots, slices.Repeat([]*knownKind{&knownKinds[i]}, knownKinds[i].weight)...)
	}
	for tries := 0; tries < 40*knownStoryLength && len(story) < knownStoryLength; tries++ {
		if next := (knownStep{lots[random.IntN(len(lots))], random.IntN(2)}); w.takeStep(next) {
			story = append(story, next)
		}
	}
	if w.isCut {
		story = append(story, knownStep{findKnownKind("switch the link"), edgeDesk})
	}
	return story
}
