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
	switch {
	case s.Outcome == ObjectSeen:
		return texts.Find("object_seen", s.Object)
	case s.Outcome == Seen && s.Measure == watchlist.MeasureReleased:
		return texts.Get("outcome.seen_and_released")
	case s.Outcome == Released && s.Measure == "":
		return texts.Get("outcome.release_unrecorded")
	case s.Outcome == HandedOver && s.Recipient != "":
		return texts.Get("outcome.handed_over_to", s.Recipient)
	}
	return texts.Find("outcome", s.Outcome)
}

// Describe says what to do.
func (k TaskKind) Describe() watchlist.Advice { return texts.Find("owner_task", k) }
