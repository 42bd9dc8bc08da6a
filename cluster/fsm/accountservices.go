package fsm

import (
	"cmp"
	"fmt"

	"vigie/cluster/registry"
	"vigie/watchlist"
	"vigie/watchlist/command"
	"vigie/watchlist/sharing"
)

// serviceOf gives the service of the country that an account works for. known is false for
// a node, or an operator at its console: these speak for the cluster as a whole.
func (s *step) serviceOf(actor string) (sender, error) {
	by, ok := s.senders.known[actor]
	if !ok || s.senders.asOf != s.tx.Accounts() {
		var err error
		if by, err = s.readSender(actor); err != nil {
			return sender{}, err
		}
		s.senders.keep(actor, by, s.tx.Accounts())
	}
	by.service = cmp.Or(by.service, s.setup.origin.Authority)
	return by, nil
}

// findSearchingService returns the service of an account of this cluster or of an edge post, or "" if that is not known. An edge
// post's account without a service is such a case, because an older post reports none.
func (s *step) findSearchingService(account string) (string, error) {
	if name, id := watchlist.SplitAccount(account); name != "" {
		post, _, err := optional(s.tx.EdgePost(name))
		return watchlist.FindPostAccount(post.Accounts, id).Service, err
	}
	by, err := s.serviceOf(account)
	if err != nil || !by.known {
		return "", err
	}
	return by.service, nil
}

// sender is whom a command is from.
type sender struct {
	// service is that of an account, known false for who has none.
	service string
	known   bool
}

// senders are the accounts that the commands of a transaction came from: most come from a
// few. They hold until the transaction changes any account.
type senders struct {
	known map[string]sender
	asOf  int // registry.Tx.Accounts when they were read
}

func (l *senders) keep(actor string, by sender, asOf int) {
	if l.known == nil || l.asOf != asOf {
		l.known, l.asOf = map[string]sender{}, asOf
	}
	l.known[actor] = by
}

// readSender reads the record of an account; its service is "" where that is the one that
// runs the cluster.
func (s *step) readSender(actor string) (sender, error) {
	u, err := registry.Users.Get(s.tx, watchlist.UserID(actor))
	if known, err := exists(err); known || err != nil {
		return sender{u.Authority, known}, err
	}
	k, known, err := optional(registry.APIKeys.Get(s.tx, watchlist.KeyID(actor)))
	return sender{k.Authority, known}, err
}

// from gives whom the command is from.
func (s *step) from() (sender, error) { return s.serviceOf(s.env.Actor) }

// foreign reports whether a record of this country belongs to another service than the one
// that the sender of the command works for: each writes its own.
func (s *step) foreign(o watchlist.Origin) (bool, error) {
	if s.reader < command.ServicesLevel || o.Country != s.setup.origin.Country {
		return false, nil // copies of partners' records have a rule of their own
	}
	by, err := s.from()
	return by.known && !s.sameOwner(watchlist.Origin{Country: o.Country, Authority: by.service}, o), err
}

// sameOwner reports whether two origins are one service. Before feature level 10 they must be written alike.
func (s *step) sameOwner(a, b watchlist.Origin) bool {
	return a == b || (s.hasLifecycle() && s.inForce().SameOwner(a, b, s.setup.origin.Authority))
}

// guest reports whether the sender works for another service than the one that runs the
// cluster and erases what has ended, whosever it was.
func (s *step) guest() (bool, error) {
	by, err := s.from()
	return by.known && by.service != s.setup.origin.Authority, err
}

// foreignBatch reports whether an import was begun by another service.
func (s *step) foreignBatch(b watchlist.Batch) (bool, error) {
	if s.reader < command.ServicesLevel || b.Actor == s.env.Actor {
		return false, nil
	}
	by, err := s.serviceOf(b.Actor)
	if err != nil || !by.known {
		return false, err
	}
	return s.foreign(watchlist.Origin{Country: s.setup.origin.Country, Authority: by.service})
}

// Between gives the rules that stand between the services of this country, nil for none; on
// an edge post they are its home's. It reads memory and is safe for concurrent use; the
// caller changes nothing in it.
func (f *FSM) Between() *sharing.Policy { return f.between.Load() }

// readBetween keeps these rules at hand: every answer goes by them.
func (f *FSM) readBetween() error {
	var now *sharing.Policy
	if h := f.Home(); h != nil && len(h.Between) > 0 {
		p, err := sharing.Decode(h.Between)
		if err != nil {
			return fmt.Errorf("rules between services: %w", err)
		}
		now = p
	} else if h == nil && f.partners.policy != nil {
		now = f.partners.policy.Between()
	}
	f.between.Store(now)
	return nil
}
