package stop

import (
	"vigie/api/internal/request"
	"vigie/watchlist"
)

// refuseSecondAccount keeps somebody who has both a local account and one from the home at an edge post from confirming with each.
func (h *Handler) refuseSecondAccount(c *request.Call, a *watchlist.Adjudication, verdict watchlist.Verdict) error {
	if verdict != watchlist.VerdictConfirmed || a.DecidedAt != 0 {
		return nil
	}
	for _, step := range a.Confirmations() {
		first, err := h.Node.Accounts.User(watchlist.UserID(step.By))
		if err == nil && first.Login == c.Caller.Name && step.By != c.Caller.ID {
			return request.FailWithAdvice("same_person")
		}
	}
	return nil
}
