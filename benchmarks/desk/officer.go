package desk

import (
	"context"
	"fmt"
	"slices"

	"vigie/matcher/eval"
	"vigie/watchlist"
)

// desks is the number of searches in flight. An officer's answer is padded to a step of 25 ms,
// so one desk would leave the node idle.
const desks = 24

// manner is how a traveller deals with questions.
type manner int

const (
	// answering travellers answer each question once.
	answering manner = iota
	// unable travellers cannot answer any question.
	unable
	// evasive travellers give a non-answer, and cannot answer when the question comes again.
	evasive
	// protesting travellers state their parents and birthplace once their papers have referred them.
	protesting
)

// visit is one traveller's turn at a desk.
type visit struct {
	papers
	manner manner
	// ownFace is what the officer photographs when asked to.
	ownFace []float32
	// first is the answer to the papers, last that after every question was dealt with.
	first, last lead
}

func (v *visit) wasAsked() bool { return v.first.Outcome == watchlist.OutcomeNeedMore }

// answer adds to the probe the first thing that a lead asks for, or that the traveller cannot give it.
func (v *visit) answer(l lead) error {
	if len(l.AskFor) == 0 {
		return fmt.Errorf("the outcome is %s, and nothing is asked for", l.Outcome)
	}
	switch code := l.AskFor[0].Code; {
	case slices.Contains(v.cannotAnswer, code):
		return fmt.Errorf("the node asks again for %s, which the traveller cannot answer", code)
	case v.manner == unable:
		v.cannotAnswer = append(v.cannotAnswer, code)
	case code == watchlist.SettlePhotoOfTraveller && v.face == nil && v.ownFace != nil:
		v.face = v.ownFace
	case code == watchlist.SettleParentsOfTraveller && !v.tellsParents:
		v.tellsParents = true
	case code == watchlist.SettleBirthPlaceOfTraveller && !v.tellsPlace:
		v.tellsPlace = true
	case v.manner == evasive, code == watchlist.SettleParentsOfTraveller:
		// Parents' names that only repeat the entry's own words tell nothing, so an honest traveller may be asked again too.
		v.cannotAnswer = append(v.cannotAnswer, code)
	default:
		return fmt.Errorf("the node asks for %s, which it was given or has no use for", code)
	}
	return nil
}

// check plays the officer, who searches and answers until the node asks no more.
func (n *node) check(ctx context.Context, key string, v *visit) (err error) {
	if v.first, err = n.search(ctx, key, v.papers); err != nil {
		return err
	}
	v.last = v.first
	if v.manner == protesting {
		if !v.first.isReferral() {
			return nil
		}
		v.tellsParents, v.tellsPlace = true, true
		v.last, err = n.search(ctx, key, v.papers)
	}
	for err == nil && v.last.Outcome == watchlist.OutcomeNeedMore {
		if err := v.answer(v.last); err != nil {
			return err
		}
		v.last, err = n.search(ctx, key, v.papers)
	}
	return err
}

// checkAll plays the officers of several desks that share one key.
func (n *node) checkAll(ctx context.Context, key string, visits []*visit) error {
	return eval.RunQueue(desks, len(visits), func(i int) error { return n.check(ctx, key, visits[i]) })
}
