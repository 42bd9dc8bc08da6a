package matcher

import "vigie/watchlist"

// nearestEntries is what the search for a probe's neighbours found in one gallery. It nearly always holds the candidates too,
// which saves a second scan of the gallery.
type nearestEntries struct {
	// matches are the best entries that reach minScore, best first, whatever the quality of their references.
	matches  []watchlist.FaceMatch
	minScore float64
	more     bool
}

// answerQuery returns what the gallery would answer to fq, for the same probe, index and filter. ok is false if the
// entries do not settle that, or if n is nil.
func (n *nearestEntries) answerQuery(fq watchlist.FaceQuery) (matches []watchlist.FaceMatch, more, ok bool) {
	if n == nil || fq.MinScore < n.minScore || fq.MinScore <= -1 {
		return nil, false, false
	}
	for i, m := range n.matches {
		switch {
		case m.Score < fq.MinScore:
			return n.matches[:i], false, true
		case !fq.Meets(m.Score, m.LowQuality):
			// The entry may have a good photo that scores less and still meets its own threshold.
			return nil, false, false
		case i == fq.K:
			return n.matches[:i], true, true
		}
	}
	return n.matches, false, !n.more
}
