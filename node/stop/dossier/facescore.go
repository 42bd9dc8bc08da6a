package dossier

import (
	"slices"

	"vigie/watchlist/stop/lifecycle"
)

// FaceScore returns the score that the search gave the hit's face, or 0 if it noted none.
func (v hitView) FaceScore() float64 {
	return lifecycle.FindFaceScore(&v.Search.AuditEvent, v.Record.Encounter.Entry)
}

// Details returns the changes of a line's event without the face scores, which mean nothing apart from their threshold.
func (l line) Details() []string {
	return slices.DeleteFunc(slices.Clone(l.Changes), lifecycle.IsFaceScore)
}
