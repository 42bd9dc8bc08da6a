package account

import (
	"vigie/node/account"
	"vigie/node/config"
)

// ways are the ways of signing in beside the password, under some settings. One that is not set up is nil.
type ways struct {
	settings *config.Settings
	passkeys *account.Passkeys
	provider *account.Provider
}

// readWays returns the ways under the settings in force.
func (h *Handler) readWays() *ways {
	now := &ways{settings: h.Node.Settings()}
	if last := h.ways.Load(); last != nil && last.settings == now.settings {
		return last
	}
	in, tickets := &now.settings.SignIn, account.NewTickets(h.Node.DeriveReceiptKeys)
	if in.Provider.Issuer != "" {
		now.provider = account.NewProvider(in.Provider, tickets, h.Now)
	}
	if in.HasPasskeys() {
		var err error
		if now.passkeys, err = account.NewPasskeys(in.Domain, "Vigie", in.Origins, tickets, h.Now); err != nil {
			h.Logger.Error("this node takes no passkeys", "error", err)
		}
	}
	h.ways.Store(now)
	return now
}
