package upstream

import (
	"context"
	"errors"
	"slices"
	mutex "sync" // A type of this package is called sync.
	"time"

	"vigie/watchlist"
	"vigie/watchlist/feed"
)

// Reach says how far a request to a partner got. A greater value is further.
type Reach int

// The outcomes of Probe.
const (
	// Unreachable means that no address answers.
	Unreachable Reach = iota
	// WrongKey means that what answers does not hold the key on the partner's card.
	WrongKey
	// NotPaired means that the partner does not know this country's key.
	NotPaired
	// NotCertified means that the partner has no certificate for its present epoch and time.
	NotCertified
	// Reached means that the partner answers this country.
	Reached
	// RetiredKey means that the partner knows the key shown to it as one that this country has replaced.
	RetiredKey
)

// Probe asks all of a partner's addresses for its certificate, until ctx ends, and returns the best outcome. It stores
// nothing and verifies no signature: the result is advice for people.
func Probe(ctx context.Context, card watchlist.PartnerCard, own watchlist.Border, now time.Time) (Reach, error) {
	key, err := parseKey(own)
	if err != nil {
		return Unreachable, err
	}
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	outcomes := make([]Reach, len(card.Addresses))
	var probes mutex.WaitGroup
	for i := range outcomes {
		probes.Go(func() {
			c := pinned(card, key, "", &PullOptions{Idle: defaultIdle})
			defer c.close()
			c.at = i
			if outcomes[i] = c.probe(ctx, now); outcomes[i] == Unreachable {
				outcomes[i] = c.probe(ctx, now) // A reset of the connection may have hidden the partner's refusal.
			}
			if outcomes[i] > WrongKey {
				cancel() // The partner's other nodes would say the same.
			}
		})
	}
	probes.Wait()
	return slices.Max(append(outcomes, Unreachable)), nil
}

// probe asks the client's present address.
func (c *client) probe(ctx context.Context, now time.Time) Reach {
	a, err := c.get(ctx, "certificate", 0, maxSmall)
	_, refused := errors.AsType[*statusError](err)
	switch {
	case errors.Is(err, errWrongKey):
		return WrongKey
	case errors.Is(err, errStranger):
		return NotPaired
	case saidWord(err, "not_certified"):
		return NotCertified
	case saidWord(err, "retired_key"):
		return RetiredKey
	case refused:
		return Reached
	case err != nil:
		return Unreachable
	}
	if cert, err := feed.ParseRequest(a.body); err != nil || len(cert.Covering(a.epoch, a.size, now.UnixMilli())) == 0 {
		return NotCertified
	}
	return Reached
}
