package matcher

import (
	"slices"

	"vigie/watchlist"
	"vigie/watchlist/docnum"
)

// Documents are numbered in series. Of 3 million passports 3000 may be listed: then one
// honest traveller in twenty has a number that is one character off a listed one. Where a
// check digit holds, no character was misread, and such a number is a neighbour's.

// holds reports whether the number of a document of the probe was read right: its check
// digit says so, or that of another document with this number.
func (q *query) holds(document int) bool {
	number := docnum.Read(q.probe.Documents[document].Number)
	return slices.ContainsFunc(q.probe.Checked, func(i int) bool {
		return i < len(q.probe.Documents) && docnum.Compare(docnum.Read(q.probe.Documents[i].Number), number) >= docnum.Padded
	})
}

// neighbour reports whether a document of an entry was found that is none of the traveller's,
// but for a clerk's error on the list.
func (q *query) neighbour(d watchlist.DocumentMatch, e *watchlist.Entry) bool {
	if d.Exact || d.Document >= len(e.Documents) || !q.holds(d.Query) {
		return false
	}
	listed, shown := docnum.Read(e.Documents[d.Document].Number), docnum.Read(q.probe.Documents[d.Query].Number)
	return docnum.Compare(listed, shown) < docnum.Confusable
}

// otherwise is what the lines of evidence on anything but documents come to, log10.
func otherwise(evidence []watchlist.Evidence) (llr float64) {
	for _, ev := range evidence {
		if ev.Kind != watchlist.EvidenceDocument {
			llr += ev.LLR
		}
	}
	return llr
}
