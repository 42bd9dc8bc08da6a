package preview

import (
	"cmp"
	"slices"
	"time"

	"vigie/api/client"
	"vigie/api/internal/access"
	"vigie/cluster/registry"
	"vigie/watchlist"
)

// The kinds of effect, as the contract explains them.
const (
	unlisted    = "unlisted"
	listed      = "listed"
	otherAction = "other_action"
	corrected   = "corrected"
	unshared    = "unshared"
	narrowed    = "narrowed"
	silenced    = "silenced"
	alerting    = "alerting"
	faceless    = "faceless"
	erased      = "erased"

	uncleared   = "uncleared"
	reported    = "reported"
	noBureau    = "no_bureau"
	unasked     = "unasked"
	noPartner   = "no_partner"
	machine     = "machine"
	discarded   = "discarded"
	invitations = "invitations"
	halted      = "halted"
	keys        = "keys"
	program     = "program"
	lessSafe    = "less_safe"
	noPasskeys  = "no_passkeys"
	capped      = "capped"
)

type effect struct{ kind, recipient string }

// tally adds up the effects of a change, and notes on which stops they bear.
type tally struct {
	now int64
	// draftsUntil is when no more commands are applied to a draft, by the machine's own clock.
	draftsUntil time.Time

	counts         map[effect]int
	isIrreversible bool
	// items are those whose stops are affected, at one partner or, without a Partner, everywhere.
	items map[access.StopPlace]bool
	// partners and machines are those that are cut off, with all their stops.
	partners []watchlist.Country
	machines []registry.OutlineMachine
}

func newTally(now int64) *tally {
	return &tally{now: now, counts: map[effect]int{}, items: map[access.StopPlace]bool{}}
}

// count counts n things. recipient is a partner, a service, the label of an API key, a setting or "".
func (t *tally) count(kind, recipient string, n int) {
	if n > 0 {
		t.counts[effect{kind, recipient}] += n
	}
}

// countFinal counts n things that nothing takes back.
func (t *tally) countFinal(kind string, partner watchlist.Country, n int) {
	t.count(kind, string(partner), n)
	t.isIrreversible = t.isIrreversible || n > 0
}

// countItem counts an entry or a reported document on which orders may change.
func (t *tally) countItem(kind string, id watchlist.EntryID, partner watchlist.Country) {
	t.count(kind, string(partner), 1)
	t.items[access.StopPlace{Entry: id, Partner: string(partner)}] = true
}

func (t *tally) mayAffectStops() bool { return len(t.items)+len(t.partners)+len(t.machines) > 0 }

func (t *tally) affects(stop access.StopPlace) bool {
	isAtPartner := func(partner watchlist.Country) bool { return stop.Involves(string(partner)) }
	isAtMachine := func(m registry.OutlineMachine) bool {
		return (m.Post != "" && stop.EdgePost == m.Post) || (m.Node != "" && stop.Node == m.Node)
	}
	isOnItem := t.items[access.StopPlace{Entry: stop.Entry}] || t.items[access.StopPlace{Entry: stop.Entry, Partner: stop.Partner}]
	return isOnItem || slices.ContainsFunc(t.partners, isAtPartner) || slices.ContainsFunc(t.machines, isAtMachine)
}

func (t *tally) listEffects() (effects []client.CostEffect) {
	for e, count := range t.counts {
		effects = append(effects, client.CostEffect{Kind: e.kind, Recipient: e.recipient, Count: count})
	}
	slices.SortFunc(effects, func(a, b client.CostEffect) int {
		return cmp.Or(cmp.Compare(a.Kind, b.Kind), cmp.Compare(a.Recipient, b.Recipient))
	})
	return effects
}
