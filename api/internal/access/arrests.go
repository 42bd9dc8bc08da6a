package access

import (
	"cmp"
	"slices"

	"vigie/api/gen"
	"vigie/api/internal/wire"
	"vigie/internal/lifecycle"
	"vigie/watchlist"
)

// markArrests adds the last arrest of each candidate's person. A failure here must not cost the officer the lead.
func (fl *Filter) markArrests(candidates []gen.Candidate) {
	if fl.Notes == nil {
		return
	}
	for i := range candidates {
		arrests, err := fl.Notes.Arrests(watchlist.EntryID(candidates[i].EntryId))
		if err != nil {
			fl.Logger.Warn("earlier arrests could not be read for a lead", "error", err)
		}
		if len(arrests) == 0 {
			continue
		}
		last := slices.MaxFunc(arrests, func(a, b watchlist.Arrest) int { return cmp.Compare(a.At, b.At) })
		candidates[i].Arrest = gen.Arrest{
			At: wire.TimeAt(last.At), Country: string(last.Record.Origin()), Post: last.Post,
			Notice: wire.AdviceOut(lifecycle.AdviseOnArrest(last, candidates[i].Status == gen.EntryStatusActive)),
		}
	}
}
