package account

import (
	"vigie/api/client"
	"vigie/api/internal/wire"
	"vigie/internal/texts"
	"vigie/node/account"
	"vigie/watchlist"
)

// ListAccessWarnings tells an administrator where the second factor is not set up, and of keys that have outlived their makers.
func (h *Handler) ListAccessWarnings(reader watchlist.Principal) (warnings []client.Advice, err error) {
	if !account.Allowed(reader, account.AccountsManage) {
		return nil, nil
	}
	warn := func(text texts.Text) { warnings = append(warnings, wire.AdviceOut(text)) }
	ofMembers, ofHome, err := h.Node.Accounts.ListTwoFactorRoles()
	if err != nil {
		return nil, err
	}
	passkeys := h.readWays().passkeys
	switch {
	case passkeys == nil && len(ofMembers) > 0:
		warn(texts.Get("access.node_lacks_passkeys", ofMembers))
	case passkeys == nil && len(ofHome) > 0:
		warn(texts.Get("access.post_lacks_passkeys", ofHome))
	}
	makers, err := h.Node.Sessions.ReadKeyMakers()
	if err != nil {
		return nil, err
	}
	if count := makers.CountWorrying(); count > 0 {
		warn(texts.Get("access.keys_lack_makers", count))
	}
	return warnings, nil
}
