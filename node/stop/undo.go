package stop

import (
	"slices"

	"vigie/watchlist"
)

// maxUndo is how many corrections can be undone one by one. Those before them go together.
const maxUndo = 5

// prepareCorrection completes a new correction of a record's traveller, and returns the files that take it. The caller has set
// ErrorsUntil to undo the last correction, SetsAside to set the officer's traveller aside, and Undo if this one may be undone.
func (l *location) prepareCorrection(record *watchlist.Adjudication, c *watchlist.Correction) []heldFile {
	target := l.chooseFile(record)
	if len(l.files) > 0 {
		last := slices.MaxFunc(l.files, compareCorrected)
		c.At = max(c.At, findCorrectedAt(last.Attachment)+1) // The later correction counts, whatever the nodes' clocks say.
		if c.ErrorsUntil != 0 {
			target = last
		}
	}
	corrected := location{files: slices.Clone(l.files)}
	corrected.files = slices.DeleteFunc(corrected.files, func(f heldFile) bool { return f.search != target.search || f.Correction == nil })
	var earlier watchlist.Correction
	if a := corrected.combine(record); a != nil {
		earlier = *a.Correction
	}
	if c.ErrorsUntil != 0 {
		undoCorrection(c, earlier)
		return append(corrected.files, target)
	}
	if c.SetsAside != "" {
		c.SetsAside = target.search
	}
	if c.Undo != nil {
		noteUndo(c, earlier)
	}
	return []heldFile{target}
}

func noteUndo(c *watchlist.Correction, earlier watchlist.Correction) {
	undo := watchlist.CorrectionUndo{At: c.At, Data: earlier.Traveller, SetsAside: earlier.SetsAside}
	undo.Data.Photos = nil
	undo.Added = watchlist.Map(c.Traveller.Photos, func(p watchlist.TravellerPhoto) watchlist.PhotoSource { return p.Source })
	c.Undo = append(slices.Clip(earlier.Undo), undo)
	c.Undo = c.Undo[max(len(c.Undo)-maxUndo, 0):]
}

// undoCorrection makes c what the corrections said before the last one. A photo that the last one has replaced is lost.
func undoCorrection(c *watchlist.Correction, last watchlist.Correction) {
	c.ErrorsUntil, c.Undo = c.At, nil
	if len(last.Undo) == 0 {
		return
	}
	undo := last.Undo[len(last.Undo)-1]
	c.Traveller, c.SetsAside, c.Undo = undo.Data, undo.SetsAside, last.Undo[:len(last.Undo)-1]
	for _, p := range last.Traveller.Photos {
		if !slices.Contains(undo.Added, p.Source) {
			c.Traveller.Photos = append(c.Traveller.Photos, p)
		}
	}
}
