package preview

import (
	"cmp"
	"slices"

	"vigie/api/gen"
	"vigie/api/internal/access"
	"vigie/watchlist"
	"vigie/watchlist/sharing"
)

// The kinds of effect, as the contract explains them.
const (
	unlisted = "unlisted"
	unshared = "unshared"
	narrowed = "narrowed"
	silenced = "silenced"
	faceless = "faceless"
	erased   = "erased"

	machine     = "machine"
	reported    = "reported"
	discarded   = "discarded"
	invitations = "invitations"
	halted      = "halted"
	keys        = "keys"
)

type effect struct{ kind, recipient string }

// tally compares items before and after a change, and adds up the differences.
type tally struct {
	now           int64
	country       watchlist.Country
	recipients    []sharing.Recipient
	before, after *sharing.Policy

	counts map[effect]int
	// isGone holds the entries that leave a partner's list or, without a Partner, all lists.
	isGone map[access.StopPlace]bool
	// cutsOff, if set, tells which other stops are affected.
	cutsOff        func(access.StopPlace) bool
	isIrreversible bool
}

func newTally(now int64, country watchlist.Country, policy *sharing.Policy) *tally {
	return &tally{now: now, country: country, before: policy, after: policy, counts: map[effect]int{}, isGone: map[access.StopPlace]bool{}}
}

func (t *tally) count(kind string) { t.counts[effect{kind: kind}]++ }

// countFinal counts n things that nothing takes back.
func (t *tally) countFinal(kind string, partner watchlist.Country, n int) {
	if n > 0 {
		t.counts[effect{kind, string(partner)}] += n
		t.isIrreversible = true
	}
}

func (t *tally) countGone(kind string, id watchlist.EntryID, partner watchlist.Country) {
	t.counts[effect{kind, string(partner)}]++
	t.isGone[access.StopPlace{Entry: id, Partner: string(partner)}] = true
}

func (t *tally) affects(stop access.StopPlace) bool {
	isGone := t.isGone[access.StopPlace{Entry: stop.Entry}] || t.isGone[access.StopPlace{Entry: stop.Entry, Partner: stop.Partner}]
	return isGone || (t.cutsOff != nil && t.cutsOff(stop))
}

func (t *tally) isActive(e *watchlist.Entry) bool {
	return e != nil && e.EffectiveStatus(t.now) == watchlist.StatusActive
}

// isHeldBack reports whether new terms take a partner's items with an action out of use.
func (t *tally) isHeldBack(owner watchlist.Country, action watchlist.Action) bool {
	before, after := t.before.FindTerms(owner), t.after.FindTerms(owner)
	return after.Paused || (slices.Contains(after.AsksFirst, action) && !slices.Contains(before.AsksFirst, action))
}

// compareEntries counts what is lost of an entry. after is nil if the entry ends.
func (t *tally) compareEntries(before, after *watchlist.Entry) {
	switch {
	case !t.isActive(before):
	case !t.isActive(after), t.isHeldBack(before.Origin.Country, before.Action):
		t.countGone(unlisted, before.ID, "")
	default:
		for _, to := range t.recipients {
			t.compareViews(before.ID, to, sharing.Decide(t.before, to, before), sharing.Decide(t.after, to, after))
		}
	}
}

// compareReports is compareEntries for a reported document.
func (t *tally) compareReports(before, after *watchlist.ReportedDocument) {
	switch id := watchlist.EntryID(before.ID); {
	case before.Ended(t.now):
	case after == nil || after.Ended(t.now), t.isHeldBack(id.Origin(), watchlist.ActionSeizeDocument):
		t.countGone(unlisted, id, "")
	default:
		for _, to := range t.recipients {
			t.compareViews(id, to, sharing.DecideReport(t.before, to, before), sharing.DecideReport(t.after, to, after))
		}
	}
}

func (t *tally) compareViews(id watchlist.EntryID, to sharing.Recipient, before, after sharing.View) {
	switch {
	case before.Groups&^after.Groups == 0:
	case to.Kind == sharing.Partner && !after.Shared():
		t.countGone(unshared, id, to.Country)
	default: // Another service's officers still get the lead.
		t.counts[effect{narrowed, cmp.Or(to.Authority, string(to.Country))}]++
	}
}

func (t *tally) listEffects() (effects []gen.CostEffect) {
	for e, count := range t.counts {
		effects = append(effects, gen.CostEffect{Kind: e.kind, Recipient: e.recipient, Count: count})
	}
	slices.SortFunc(effects, func(a, b gen.CostEffect) int {
		return cmp.Or(cmp.Compare(a.Kind, b.Kind), cmp.Compare(a.Recipient, b.Recipient))
	})
	return effects
}
