package upkeep

import (
	"vigie/internal/texts"
	"vigie/watchlist"
)

// describeReturned says what an edge post has returned, and what has become of it.
func describeReturned(x *watchlist.ReturnedDecision) watchlist.Advice {
	d := &x.Decision
	if d.Topic == watchlist.TopicClearance && d.At == 0 {
		return texts.Get("difference.unheld_clearance")
	}
	return texts.Join(describeDecision(d), texts.Find("difference_outcome", x.Outcome))
}

func describeDecision(d *watchlist.Decision) watchlist.Advice {
	switch {
	case d.Topic == watchlist.TopicPartner:
		return texts.Find("difference_partner", d.Kind)
	case d.Topic == watchlist.TopicEnding && d.End.Kind != "":
		return texts.Find("difference_end", d.End.Kind)
	case d.Revokes:
		return texts.Find("difference_revocation", d.Topic)
	}
	return texts.Find("difference_topic", d.Topic)
}
