package lifecycle

import (
	"slices"

	"vigie/watchlist"
)

// One person's word does not undo another's. An officer who denies a confirmation leaves the case with the second line. The second
// line frees the traveller at once, and another person reviews that afterwards.

// hasOthersConfirmation reports whether somebody else than an account has given one of the steps as a valid confirmation.
func hasOthersConfirmation(steps []watchlist.VerdictStep, account string) bool {
	return slices.ContainsFunc(steps, func(v watchlist.VerdictStep) bool {
		return v.Verdict == watchlist.VerdictConfirmed && !v.Late && !v.Void && !watchlist.SameAccount(v.By, account)
	})
}

// isDissent reports whether a verdict is an officer's dismissal against another person's confirmation.
func isDissent(a *watchlist.Adjudication, v watchlist.VerdictStep) bool {
	isOfficersDismissal := IsNoHit(v.Verdict) && !v.Role.SecondLine()
	return a.Reversible && a.DecidedAt == 0 && isOfficersDismissal && hasOthersConfirmation(a.Confirmations(), v.By)
}

// listDissenters returns the accounts whose dissent stands. It ends when its author or the second line confirms afterwards.
func listDissenters(a *watchlist.Adjudication) (accounts []string) {
	hasEndedUndecided := a.Ended != "" && isUndecided(a)
	if !a.Awaits && !hasEndedUndecided {
		return nil
	}
	for _, v := range a.Steps[a.Round:] {
		if v.Dissents && !v.Void {
			accounts = append(accounts, v.By)
		} else if v.Verdict == watchlist.VerdictConfirmed {
			accounts = slices.DeleteFunc(accounts, func(by string) bool { return v.Role.SecondLine() || by == v.By })
		}
	}
	return accounts
}

// hasDissent reports whether a dissent stands. The record's confirmations then count on no further lead.
func hasDissent(a *watchlist.Adjudication) bool { return len(listDissenters(a)) > 0 }

// weighDissent keeps an officer's verdict from deciding a record on which people disagree.
func weighDissent(a *watchlist.Adjudication, v *watchlist.VerdictStep) {
	v.Dissents = isDissent(a, *v)
	if !a.Reversible || v.Role.SecondLine() {
		return
	}
	meetsDissent := slices.ContainsFunc(listDissenters(a), func(by string) bool { return by != v.By })
	isDisputed := a.Disputes > 0 && a.DecidedAt == 0
	if v.Dissents || (meetsDissent && v.Verdict == watchlist.VerdictConfirmed) || (isDisputed && IsNoHit(v.Verdict)) {
		v.Late = true
	}
}

// upholdsConfirmation reports whether somebody of the second line repeats his confirmation after a dissent. It still counts once.
func upholdsConfirmation(a *watchlist.Adjudication, v watchlist.VerdictStep) bool {
	hasConfirmed := slices.ContainsFunc(a.Confirmations(), func(x watchlist.VerdictStep) bool { return watchlist.SameAccount(x.By, v.By) })
	return v.Verdict == watchlist.VerdictConfirmed && v.Role.SecondLine() && hasConfirmed && a.Awaits && hasDissent(a)
}

// shareDissent notes a dissent on the first lead, or the answer to one, on the other open leads on the same person.
func (s Stop) shareDissent(v watchlist.VerdictStep, now int64) {
	for _, to := range s {
		if s[0].speaksFor(to) && ((v.Dissents && isDissent(to.Record, v)) || upholdsConfirmation(to.Record, v)) {
			to.takeShared(v, s[0], now)
		}
	}
}

// noteOverruling asks for a review if a record's last verdict has dismissed it against another person's confirmation.
func noteOverruling(a *watchlist.Adjudication, alert Alert) {
	v := a.Steps[len(a.Steps)-1]
	hasDismissed := IsNoHit(v.Verdict) && !v.Late && v.GivenOn == ""
	if !a.Reversible || !hasDismissed || alert.Ended != "" {
		return
	}
	// Confirmations still speak against somebody who has voided them himself, by correcting the traveller.
	steps := slices.Clone(a.Steps)
	if slices.ContainsFunc(steps, func(x watchlist.VerdictStep) bool { return x.Corrected && x.By == v.By }) {
		for i := range steps {
			steps[i].Void = false
		}
	}
	if hasOthersConfirmation(steps, v.By) {
		a.OverruledBy = v.By
	}
}

// awaitsAgreement reports whether the second line has still to review a dismissal.
func awaitsAgreement(a *watchlist.Adjudication) bool {
	return isDismissed(a) && (a.DismissedAlone() || a.OverruledBy != "")
}

// takeAgreement adds the verdict by which the second line agrees with a dismissal.
func takeAgreement(a *watchlist.Adjudication, v watchlist.VerdictStep) watchlist.VerdictRefusal {
	if a.OverruledBy != "" && watchlist.SameAccount(a.OverruledBy, v.By) {
		return watchlist.VerdictSamePerson
	}
	a.Steps = append(a.Steps, v)
	if !v.Late {
		a.OverruledBy = ""
	}
	return ""
}

// overrulesConfirmation reports whether a measure frees somebody whom another person has confirmed on an arrest warrant in force.
func overrulesConfirmation(a *watchlist.Adjudication, f watchlist.FollowUp) bool {
	isRelease := f.Measure == watchlist.MeasureReleased && !f.Escaped
	isWanted := a.Ended == "" && findAction(a) == watchlist.ActionArrest && IsAtPost(a)
	return a.Reversible && isRelease && isWanted && hasOthersConfirmation(a.Confirmations(), f.By)
}
