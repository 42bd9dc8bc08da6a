package watchlist

import "vigie/internal/texts"

// NextStep says what to do about a candidate after a verdict that left its record with a
// status; awaits tells that another person must confirm, single that one was enough.
func NextStep(status Verdict, awaits, single bool) Advice {
	switch {
	case awaits:
		return texts.Get("verdict.awaits")
	case status == VerdictPossible:
		return texts.Get("verdict.possible")
	case status == VerdictConfirmed && single:
		return texts.Get("verdict.confirmed_single")
	case status == VerdictConfirmed:
		return texts.Get("verdict.confirmed")
	case status == VerdictNotSamePerson:
		return texts.Get("verdict.not_same_person")
	}
	return texts.Get("verdict.inconclusive")
}

// KeptAdvice is told to whoever gives a verdict at a post that keeps it: one that is cut off
// or, with home, an edge post, where none is decided. Whoever is not the listed person does
// not wait for it to arrive.
func KeptAdvice(given Verdict, home bool) Advice {
	kept := KeptNotice(home)
	tell := texts.Get("verdict.tell_second_line")
	if home {
		tell = texts.Get("verdict.tell_if_cut_off")
	}
	if given == VerdictNotSamePerson || given == VerdictInconclusive {
		return texts.Join(NextStep(given, false, false), kept)
	}
	return texts.Join(kept, tell)
}

// KeptNotice says that a verdict is kept at a post that is cut off or, with home, at an edge post.
func KeptNotice(home bool) Advice {
	if home {
		return texts.Get("verdict.kept_for_home")
	}
	return texts.Get("verdict.kept_cut_off")
}

// VerdictAdvice says what to do about a refused verdict; ok tells whether there is
// anything.
func VerdictAdvice(code string) (a Advice, ok bool) {
	a = texts.Find("verdict_refused", code)
	return a, !a.IsZero()
}
