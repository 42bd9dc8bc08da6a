package dossier

import (
	"slices"

	"vigie/watchlist"
	"vigie/watchlist/stop/lifecycle"
)

// State returns the codes of the words that say where the alert and its comparison stand.
func (w Warrant) State() []string {
	alert, identity := "in_force", "unconfirmed"
	if w.Record.Local.IsBlockLifted {
		alert = "was_blocked"
	} else if w.Record.Block != "" {
		alert = "blocked"
	} else if w.Record.Ended != "" {
		alert = "ended_" + string(w.Record.EndKind)
	}
	if w.Record.Status == watchlist.VerdictConfirmed {
		identity = "confirmed"
	}
	return []string{alert, identity}
}

// IsMistaken reports whether the owner has said that the entry was a mistake.
func (w Warrant) IsMistaken() bool { return w.Record.EndKind == watchlist.EndMistaken }

// listLaterChanges returns the codes of the sentences that say what has changed since an arrest or a handover.
func listLaterChanges(a *watchlist.Adjudication) (codes []string) {
	if !a.HadCustody() {
		return nil
	}
	switch {
	case a.Status == watchlist.VerdictNotSamePerson:
		codes = append(codes, "later_ruled_out")
	case a.Status != watchlist.VerdictConfirmed:
		codes = append(codes, "later_unconfirmed")
	}
	if a.NoticeAt != 0 {
		codes = append(codes, "later_corrected")
	}
	if a.HasEscaped() {
		codes = append(codes, "later_escaped")
	} else if isReleased(a) {
		codes = append(codes, "later_released")
	}
	return codes
}

func isReleased(a *watchlist.Adjudication) bool {
	return lifecycle.FindMeasure(a) == watchlist.MeasureReleased
}

// digestAtHandover returns the digest that the record had at its first handover, or "" if no verdict has followed one.
func digestAtHandover(a *watchlist.Adjudication) (string, error) {
	handover, ok := lifecycle.FindHandover(a)
	later := slices.IndexFunc(a.Steps, func(s watchlist.VerdictStep) bool { return s.At > handover.At && !s.Late })
	if !ok || later < 0 {
		return "", nil
	}
	then := *a
	then.Steps = a.Steps[:later]
	return digestRecord(&then)
}
