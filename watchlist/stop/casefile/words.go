package casefile

import (
	"vigie/internal/texts"
	"vigie/watchlist"
)

// Describe says in a few words what has become of the traveller.
func (s *Stop) Describe() watchlist.Advice {
	if words := texts.Find("document_outcome", s.Outcome); !words.IsZero() && s.IsOnDocument {
		return words
	}
	return texts.Find("outcome", s.Outcome)
}

// Describe says what to do.
func (k TaskKind) Describe() watchlist.Advice { return texts.Find("owner_task", k) }
