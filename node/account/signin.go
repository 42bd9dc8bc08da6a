package account

import (
	"time"

	"vigie/watchlist"
)

// SignIn says how people sign in besides with a login and a password.
type SignIn struct {
	// Domain is the relying party's id of passkeys, "" for none: a host name that is that of every node, or a domain that holds them
	// all. Origins are the addresses of the pages at which they may be used.
	Domain  string
	Origins []string
	// Name is shown by authenticators beside the account.
	Name string
	// Provider is an identity provider, nil for none; ProviderName is what people call it. Trust is how long after the provider last
	// vouched for a person their passkeys still open the account, and the API keys that they made still work.
	Provider     *ProviderConfig
	ProviderName string
	Trust        time.Duration
	// Both lists the roles that need their password and a passkey, beside those that other members or the home name.
	Both []watchlist.Role
	// Offline is how old the list may be while it can be browsed at a machine that is cut off, and while other people than
	// officers and supervisors sign in at such a member. With 0, nobody signs in there.
	Offline time.Duration
	// Idle is how long a session that begins here may go unused; 0 for no limit.
	Idle time.Duration
}
