package watchlist

// ReadsQueue reports whether an operation of the API, as AuditEvent.Operation names it, reads the
// second line's queue: the records of candidates, their attachments, or partners' reports on them.
func ReadsQueue(operation string) bool {
	switch operation {
	case "listAdjudications", "followAdjudications", "getAdjudication", "getAttachment", "listHitReports", "getHandover",
		"listStops", "listClearances", "getCase":
		return true
	}
	return false
}
