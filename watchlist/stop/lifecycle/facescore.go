package lifecycle

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"vigie/watchlist"
)

const faceScorePrefix = "face_score:"

// NoteFaceScores adds the face scores of candidates to the audit event of their search. A court gets a hit's score from there, long
// after the search could be replayed.
func NoteFaceScores(e *watchlist.AuditEvent, candidates []watchlist.Candidate) {
	for i := range candidates {
		for _, line := range candidates[i].Evidence {
			if line.Kind == watchlist.EvidenceFace && line.Score != 0 {
				e.Changes = append(e.Changes, fmt.Sprintf("%s%s=%.4f", faceScorePrefix, candidates[i].Entry.ID, line.Score))
				break
			}
		}
	}
}

// IsFaceScore reports whether one of an event's changes was added by NoteFaceScores.
func IsFaceScore(change string) bool { return strings.HasPrefix(change, faceScorePrefix) }

// FindFaceScore returns the face score that a search has noted for an entry, or 0.
func FindFaceScore(e *watchlist.AuditEvent, entry watchlist.EntryID) float64 {
	for _, change := range e.Changes {
		if text, ok := strings.CutPrefix(change, faceScorePrefix+string(entry)+"="); ok {
			score, _ := strconv.ParseFloat(text, 64) // A malformed score counts as none.
			return score
		}
	}
	return 0
}

// TrimFaceScores removes the scores of the entries that an excerpt of an event no longer names. They could reveal a discreet check.
func TrimFaceScores(e *watchlist.AuditEvent) {
	e.Changes = slices.DeleteFunc(e.Changes, func(change string) bool {
		id, _, _ := strings.Cut(strings.TrimPrefix(change, faceScorePrefix), "=")
		isWithheld := slices.ContainsFunc(e.Findings, func(f watchlist.Finding) bool { return string(f.Encounter.Entry) == id })
		return IsFaceScore(change) && !isWithheld && !slices.Contains(e.Entries, watchlist.EntryID(id))
	})
}
