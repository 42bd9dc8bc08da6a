package lifecycle

import (
	"vigie/internal/texts"
	"vigie/watchlist"
)

// A partner asks, and this country decides: whether it acts on an alert, and what becomes of a prisoner.

// IsForeign reports whether a record is on a partner's alert.
func IsForeign(a *watchlist.Adjudication) bool {
	return a.ID != "" && a.EntryID() != "" && a.EntryID().Origin() != a.ID.Origin()
}

// noteBlock notes why this country does not act on an alert, and drops the owner's number. An edge post goes by its home's record.
func noteBlock(a *watchlist.Adjudication, alert Alert) {
	if !a.Reversible || a.Local.IsCopy {
		return
	}
	if a.Block != "" && a.Block != alert.End.Block {
		a.EndKind = "" // A refusal that was lifted meanwhile must release nobody.
	}
	a.Block = alert.End.Block
	if a.Block != "" && a.Compared != nil && a.Compared.Contact != "" {
		a.Compared = new(*a.Compared)
		a.Compared.Contact = ""
	}
}

// NoteLiftedBlock tells the reader's copy of a closed record that this country acts on its alert again. findDate returns since when,
// or 0. The stored record keeps what was true while its traveller was here.
func NoteLiftedBlock(a *watchlist.Adjudication, alert Alert, findDate func(watchlist.EntryID) int64) {
	// An edge post sees only that the entry is back on its list.
	isLifted := alert.Entry != nil || alert.Report != nil || (!a.Local.IsCopy && !alert.Unknown && alert.End.Block == "")
	if a.Block != "" && isLifted && !KeepsTraveller(a) {
		a.Local.IsBlockLifted, a.Local.BlockLiftedAt = true, findDate(a.EntryID())
	}
}

// DescribeLiftedBlock says when a record's alert had no effect in this country, and that it has one again.
func DescribeLiftedBlock(a *watchlist.Adjudication) watchlist.Advice {
	then := texts.Get("stop.was_blocked", FormatMoment(a.EndedAt))
	if a.Local.BlockLiftedAt == 0 {
		return texts.Join(then, texts.Get("stop.lifted_since"))
	}
	return texts.Join(then, texts.Get("stop.lifted_on", FormatMoment(a.Local.BlockLiftedAt)))
}

// IsOverdue reports whether a record has kept its traveller at the post for longer than the country's limit, counted from the referral.
func IsOverdue(a *watchlist.Adjudication, limits watchlist.CustodyLimits, now int64) bool {
	minutes := limits.WaitMinutes
	if IsHeld(a) {
		minutes = limits.HoldMinutes
	}
	return minutes > 0 && IsAtPost(a) && now >= a.ReferredAt()+int64(minutes)*60_000
}
