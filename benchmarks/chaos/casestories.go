package chaos

import (
	"context"

	"vigie/api/client"
)

var stories = []struct {
	name string
	play func(context.Context, *trial)
}{
	{"ruled_out", playRuledOut},
	{"lifted", playLifted},
	{"released", playReleased},
	{"two_travellers", playTwoTravellers},
	{"two_warrants", playTwoWarrants},
	{"two_desks_agree", playTwoDesksAgree},
	{"two_desks_differ", playTwoDesksDiffer},
	{"disabled_here", func(ctx context.Context, t *trial) { playDisabled(ctx, t, t.here) }},
	{"disabled_across", func(ctx context.Context, t *trial) { playDisabled(ctx, t, t.across) }},
}

// arrest takes a traveller from the search to his arrest. The second confirmation is given at secondLine.
func (t *trial) arrest(ctx context.Context, p *person, secondLine *desk) *stop {
	return t.arrestReferred(ctx, t.refer(ctx, t.here, t.here.officer, p), secondLine)
}

func (t *trial) arrestReferred(ctx context.Context, s *stop, secondLine *desk) *stop {
	t.giveVerdict(ctx, s, t.here.officer, client.VerdictConfirmed)
	t.decide(ctx, secondLine, s, client.VerdictConfirmed)
	t.obey(ctx, s, client.OrderAct, client.MeasureArrested)
	s.expect(client.OrderAct)
	return s
}

// playRuledOut has the second line find that the traveller is another person.
func playRuledOut(ctx context.Context, t *trial) {
	s := t.refer(ctx, t.here, t.here.officer, t.listPerson(ctx, 1))
	t.decide(ctx, t.here, s, client.VerdictNotSamePerson)
	s.expect(client.OrderNone)
}

// playLifted lifts a prisoner's alert, whether or not the cluster has heard of him yet.
func playLifted(ctx context.Context, t *trial) {
	p := t.listPerson(ctx, 1)
	s := t.arrest(ctx, p, t.here)
	t.endAlert(ctx, p, client.EndKindLifted)
	s.expect(client.OrderRelease)
}

// playReleased releases the prisoner of a mistaken alert.
func playReleased(ctx context.Context, t *trial) {
	p := t.listPerson(ctx, 1)
	s := t.arrest(ctx, p, t.here)
	t.endAlert(ctx, p, client.EndKindMistaken)
	t.obey(ctx, s, client.OrderRelease, client.MeasureReleased)
	s.expect(client.OrderNone)
}

// playTwoTravellers closes an alert for one traveller's arrest, while another waits on the same entry on the other side.
func playTwoTravellers(ctx context.Context, t *trial) {
	p := t.listPerson(ctx, 1)
	waiting := t.refer(ctx, t.across, t.across.officer, p)
	prisoner := t.arrest(ctx, p, t.here)
	t.awaitAtCentre(ctx, prisoner)
	t.endAlert(ctx, p, client.EndKindExecuted)
	prisoner.expect(client.OrderHandOver)
	waiting.expect(client.OrderCallOwner)
}

// playTwoWarrants lifts the warrant on which a man was confirmed and arrested. His other warrant keeps him.
func playTwoWarrants(ctx context.Context, t *trial) {
	p := t.listPerson(ctx, 2)
	s := t.arrest(ctx, p, t.here)
	t.endAlert(ctx, p, client.EndKindLifted)
	s.expect(client.OrderAct)
}

// playTwoDesksAgree makes a hit of confirmations that are given at two machines.
func playTwoDesksAgree(ctx context.Context, t *trial) {
	t.arrest(ctx, t.listPerson(ctx, 1), t.centre)
}

// playTwoDesksDiffer has the centre rule a traveller out just after his hit. The centre is refused if it has heard of the hit.
func playTwoDesksDiffer(ctx context.Context, t *trial) {
	s := t.refer(ctx, t.here, t.here.officer, t.listPerson(ctx, 1))
	t.giveVerdict(ctx, s, t.here.officer, client.VerdictConfirmed)
	t.awaitAtCentre(ctx, s)
	t.awaitOrder(ctx, t.here, s, client.OrderConfirm)
	t.decide(ctx, t.here, s, client.VerdictConfirmed)
	switch isTaken, isInDoubt := t.tryToDecide(ctx, t.centre, s, client.VerdictNotSamePerson); {
	case isTaken:
		s.expect(client.OrderCompareAgain)
	case isInDoubt:
		s.expect(client.OrderCompareAgain, client.OrderAct)
	default:
		s.expect(client.OrderAct)
	}
}

// playDisabled disables an officer whose traveller still waits. The officer belongs to the post, so every machine has his account.
func playDisabled(ctx context.Context, t *trial, by *desk) {
	p := t.listPerson(ctx, 1)
	officer := t.hire(ctx, "officer", PostName)
	t.awaitAtPost(ctx, officer)
	s := t.refer(ctx, t.here, officer.token, p)
	t.disable(ctx, by, officer)
	s.expect(client.OrderDecide)
}
