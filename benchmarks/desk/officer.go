package desk

import (
	"context"
	"fmt"

	"vigie/benchmarks/internal/harness"
	"vigie/watchlist"
)

// desks is the number of searches in flight. An officer's answer is padded to a step of 25 ms,
// so one desk would leave the node idle.
const desks = 24

// visit is one traveller's turn at a desk.
type visit struct {
	papers
	// ownFace is what the officer photographs when asked to.
	ownFace []float32
	// first is the answer to the papers, last that after every question was answered.
	first, last lead
}

func (v *visit) wasAsked() bool { return v.first.Outcome == "need_more" }

// answer adds to the probe the first thing that a lead asks for.
func (v *visit) answer(l lead) error {
	if len(l.AskFor) == 0 {
		return fmt.Errorf("the outcome is %s, and nothing is asked for", l.Outcome)
	}
	switch code := l.AskFor[0].Code; {
	case code == watchlist.SettlePhotoOfTraveller && v.face == nil:
		v.face = v.ownFace
	case code == watchlist.SettleParentsOfTraveller && !v.tellsParents:
		v.tellsParents = true
	case code == watchlist.SettleBirthPlaceOfTraveller && !v.tellsPlace:
		v.tellsPlace = true
	default:
		return fmt.Errorf("the node asks for %s, which it was given", code)
	}
	return nil
}

// checkAll plays the officers of several desks that share one key. Each searches and answers until the node asks no more.
func (n *node) checkAll(ctx context.Context, key string, visits []*visit) error {
	return harness.RunQueue(desks, len(visits), func(i int) (err error) {
		v := visits[i]
		v.first, err = n.search(ctx, key, v.papers)
		for v.last = v.first; err == nil && v.last.Outcome == "need_more"; {
			if err = v.answer(v.last); err == nil {
				v.last, err = n.search(ctx, key, v.papers)
			}
		}
		return err
	})
}
