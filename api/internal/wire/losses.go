package wire

import (
	"vigie/api/client"
	"vigie/watchlist"
)

// LossOut converts a loss.
func LossOut(l watchlist.Loss) client.Loss {
	return client.Loss{Kind: string(l.Kind), Place: l.Place, Notice: AdviceOut(l.Describe())}
}

// DeskLossesOut returns the losses that somebody with a role must make up for.
func DeskLossesOut(losses []watchlist.Loss, role watchlist.Role) (out client.Losses) {
	for _, l := range losses {
		if l.ConcernsDesk() && role.SecondLine() {
			out = append(out, LossOut(l))
		}
	}
	return out
}
