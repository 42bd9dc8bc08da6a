package access

import (
	"cmp"
	"slices"

	"vigie/api/client"
	"vigie/api/internal/wire"
	"vigie/watchlist"
	"vigie/watchlist/stop/lifecycle"
)

// markArrests adds the last arrest of each candidate's person. A failure here must not cost the officer the lead.
func (fl *Filter) markArrests(candidates []client.Candidate) {
	for i := range candidates {
		arrests, err := fl.listArrests(watchlist.EntryID(candidates[i].EntryId))
		if err != nil {
			fl.Logger.Warn("earlier arrests could not be read for a lead", "error", err)
		}
		if len(arrests) == 0 {
			continue
		}
		last := slices.MaxFunc(arrests, func(a, b watchlist.Arrest) int { return cmp.Compare(a.At, b.At) })
		candidates[i].Arrest = client.Arrest{
			At: wire.TimeAt(last.At), Country: string(last.Record.Origin()), Post: last.Post,
			Notice: wire.AdviceOut(lifecycle.AdviseOnArrest(last, candidates[i].Status == client.EntryStatusActive)),
		}
	}
}

// listArrests returns the arrests on an entry of which a reader is warned. A child who was given into care was not arrested.
func (fl *Filter) listArrests(entry watchlist.EntryID) ([]watchlist.Arrest, error) {
	arrests, err := fl.Node.Records.Arrests(entry)
	return slices.DeleteFunc(slices.Clone(arrests), func(x watchlist.Arrest) bool {
		e, err := fl.Node.Registry.Entry(entry)
		return err == nil && e.Minor(x.At) && e.Action != watchlist.ActionArrest
	}), err
}
