package takenoff

import (
	"slices"

	"vigie/watchlist"
)

// documentList stands for all registers of documents among the lists.
const documentList = "documents"

// DigestFound returns the digests of a report that a person has withdrawn, and else nil. sent are the versions that registers have sent,
// the oldest first: a register may go on naming the document by a number that a person has corrected.
func DigestFound(key []byte, r *watchlist.ReportedDocument, sent []watchlist.SentVersion) []uint64 {
	last := watchlist.Last(sent)
	if !r.Withdrawn || last.IsUndoneReport() {
		return nil
	}
	digests := []uint64{digestMark(key, r.Origin, documentList, r.IdentifyDocument())}
	if last.Report != nil && last.Report.IdentifyDocument() != r.IdentifyDocument() {
		digests = append(digests, digestMark(key, r.Origin, documentList, markMistyped(last.Report)))
	}
	slices.Sort(digests)
	return digests
}

// markMistyped adds the reference, because the mistyped number may be that of another document, which may be stolen too one day.
func markMistyped(r *watchlist.ReportedDocument) string {
	return r.IdentifyDocument() + "\n" + r.Reference
}

// FindDocument returns the erased report of a document that was found, or "".
func (x *Index) FindDocument(r *watchlist.ReportedDocument) watchlist.ReportID {
	for _, mark := range []string{r.IdentifyDocument(), markMistyped(r)} {
		if id := x.entries[digestMark(x.key, x.owner, documentList, mark)]; id != "" {
			return watchlist.ReportID(id)
		}
	}
	return ""
}
