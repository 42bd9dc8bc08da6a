package fsm

import (
	"slices"

	"vigie/cluster/registry"
	"vigie/watchlist"
	"vigie/watchlist/command"
)

// webhookPut has a receiver told of what changes from here on, or changes one, which goes
// on where it was.
func (s *step) webhookPut(w watchlist.Webhook) (command.Result, error) {
	if admin, err := s.administrator(); err != nil || !admin {
		return command.Result{Code: command.PeopleOnly}, err
	}
	all, err := registry.Webhooks.List(s.tx)
	if err != nil {
		return command.Result{}, err
	}
	w.By, w.At, w.Index, w.Place, w.TakenAt, w.Fault = s.env.Actor, s.now, s.index, 0, 0, ""
	w.FormerSecrets, w.SetAside, w.GivenUp = nil, nil, 0
	found := false
	for _, old := range all {
		if old.Name == w.Name {
			w.Index, w.Place, w.TakenAt, found = old.Index, old.Place, old.TakenAt, true
			w.FormerSecrets, w.SetAside, w.GivenUp = s.retireSecret(&old), old.SetAside, old.GivenUp
		}
	}
	switch {
	case w.Name == "" || len(w.Secret) != watchlist.WebhookSecretSize || len(w.URL) > watchlist.MaxWebhookURL || len(w.Certificates) > watchlist.MaxCertificates:
		return invalid("/url", "malformed", "a receiver has a name, an address and a secret")
	case !found && len(all) >= watchlist.MaxWebhooks:
		return invalid("/name", "too_many", "at most 8 receivers")
	}
	return command.Result{Code: command.OK}, registry.Webhooks.Put(s.tx, w)
}

// retireSecret returns the secrets that go on signing when a webhook gets a new one.
func (s *step) retireSecret(old *watchlist.Webhook) []watchlist.WebhookSecret {
	if s.reader < command.WebhooksLevel {
		return nil
	}
	retired := watchlist.WebhookSecret{Secret: old.Secret, Until: s.now + watchlist.SecretOverlap}
	former := append(s.dropEndedSecrets(old.FormerSecrets), retired)
	return former[max(0, len(former)-watchlist.MaxFormerSecrets):]
}

func (s *step) dropEndedSecrets(list []watchlist.WebhookSecret) []watchlist.WebhookSecret {
	return slices.DeleteFunc(list, func(x watchlist.WebhookSecret) bool { return x.Until <= s.now })
}

// webhookClear gives up the messages that were set aside for a receiver.
func (s *step) webhookClear(name string) (command.Result, error) {
	if admin, err := s.administrator(); err != nil || !admin {
		return command.Result{Code: command.PeopleOnly}, err
	}
	w, err := registry.Webhooks.Get(s.tx, name)
	if err != nil {
		return refuseMissing(err)
	}
	w.SetAside, w.GivenUp = nil, 0
	return command.Result{Code: command.OK}, registry.Webhooks.Put(s.tx, w)
}

// updateSetAside applies a report to a webhook's list of refused messages. A message that the webhook's position has
// passed was reported before, and may have been cleared since.
func updateSetAside(w *watchlist.Webhook, x *command.WebhookRefusals) {
	for _, m := range x.SetAside {
		if m.Index > w.Index || m.Index == w.Index && m.Place > w.Place {
			w.SetAside = append(w.SetAside, m)
		}
	}
	w.SetAside = slices.DeleteFunc(w.SetAside, func(m watchlist.WebhookMessage) bool { return slices.Contains(x.Settled, m) })
	over := max(0, len(w.SetAside)-watchlist.MaxSetAside)
	w.SetAside, w.GivenUp = w.SetAside[over:], w.GivenUp+over
}

// webhookDrop has a receiver told no more.
func (s *step) webhookDrop(name string) (command.Result, error) {
	if admin, err := s.administrator(); err != nil || !admin {
		return command.Result{Code: command.PeopleOnly}, err
	}
	if _, err := registry.Webhooks.Get(s.tx, name); err != nil {
		return refuseMissing(err)
	}
	return command.Result{Code: command.OK}, registry.Webhooks.Drop(s.tx, name)
}

// webhooksTaken notes how far receivers have been told. A node that led before may say less
// than was noted since: that changes nothing.
func (s *step) webhooksTaken(list []command.WebhookTaken) (command.Result, error) {
	for _, x := range list {
		w, found, err := optional(registry.Webhooks.Get(s.tx, x.Name))
		if err != nil {
			return command.Result{}, err
		}
		if !found || x.Index < w.Index || x.Index == w.Index && x.Place < w.Place {
			continue
		}
		if x.Refusals != nil {
			updateSetAside(&w, x.Refusals)
		}
		w.FormerSecrets = s.dropEndedSecrets(w.FormerSecrets)
		w.Index, w.Place, w.TakenAt, w.Fault = x.Index, x.Place, s.now, x.Fault
		if err := registry.Webhooks.Put(s.tx, w); err != nil {
			return command.Result{}, err
		}
	}
	return command.Result{Code: command.OK}, nil
}
