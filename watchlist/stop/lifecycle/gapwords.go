package lifecycle

import (
	"time"

	"vigie/internal/texts"
	"vigie/watchlist"
)

// DescribeGap says what a record's history may lack. It is zero for a record without a gap.
func DescribeGap(g watchlist.HistoryGap) watchlist.Advice {
	if g.Until == 0 {
		return watchlist.Advice{}
	}
	gap := texts.Get("gap.gap", FormatMoment(g.From), FormatMoment(g.Until))
	switch {
	case g.State == watchlist.GapReturned:
		return texts.Join(gap, texts.Get("gap.returned", g.Post))
	case g.Post != "":
		return texts.Join(gap, texts.Get("gap.vouched", g.Post))
	}
	return gap
}

// describeGapAtDesk is DescribeGap for whoever has the traveller. An edge post does not doubt its own word.
func describeGapAtDesk(a *watchlist.Adjudication) watchlist.Advice {
	g := a.Gap
	if g.State == watchlist.GapReturned && a.Local.IsCopy {
		g.State = watchlist.GapConfirmed
	}
	if g.Post != "" && g.State != watchlist.GapDecided && IsAtPost(a) {
		return texts.Join(DescribeGap(g), texts.Get("gap.ask_centre"))
	}
	return DescribeGap(g)
}

// AdviseOnRestore tells the reader of a lead or a record that the list has gone back to its state at a time.
func AdviseOnRestore(from int64) watchlist.Advice {
	return texts.Get("gap.restored", FormatMoment(from))
}

// AdviseOnReturned tells that reader that an unconfirmed edge post knows of a later decision against the alert.
func AdviseOnReturned(post string, at int64) watchlist.Advice {
	return texts.Get("gap.returned_end", post, FormatMoment(at))
}

// NoteRestore adds such an advice to an instruction that may lead to a measure.
func (next *Instruction) NoteRestore(advice watchlist.Advice) { next.askToConfirm(advice) }

// FormatMoment writes a time with its zone, for words that are the same on every screen and paper.
func FormatMoment(at int64) string { return time.UnixMilli(at).UTC().Format("02/01/2006 15:04 UTC") }
