package fsm

import (
	"errors"
	"slices"

	"vigie/cluster/registry"
	"vigie/watchlist"
)

func readOutline(v *registry.View) (registry.Outline, error) {
	var o registry.Outline
	policies, errPolicies := registry.SharingDecisions.List(v)
	o.Policy = watchlist.Last(policies).Policy
	rules, errRules := registry.RuleChanges.List(v)
	o.Rules = watchlist.RulesInForce(rules)
	webhooks, errWebhooks := registry.Webhooks.List(v)
	o.SetAside = watchlist.Sum(webhooks, func(w watchlist.Webhook) int { return len(w.SetAside) })
	keys, errKeys := registry.APIKeys.List(v)
	o.APIKeys = slices.DeleteFunc(keys, func(k watchlist.APIKey) bool { return k.Revoked })
	err := errors.Join(errPolicies, errRules, errWebhooks, errKeys, addPartners(&o, v), addMachines(&o, v), addKeys(&o, v))
	return o, err
}

func addPartners(o *registry.Outline, v *registry.View) error {
	partners, errPartners := registry.Partners.List(v)
	for _, p := range partners {
		o.Partners = append(o.Partners, p.Card.Country)
	}
	feeds, errFeeds := registry.Feeds.List(v)
	for _, f := range feeds {
		if f.Ended || f.ID.Post() != "" {
			continue
		}
		o.Recipients = append(o.Recipients, f.Country)
		if f.IsHeldBack() {
			o.HeldBack = append(o.HeldBack, f.Country)
		}
	}
	return errors.Join(errPartners, errFeeds)
}

// addMachines leaves out a member that is reported stolen, since the leader is about to remove it.
func addMachines(o *registry.Outline, v *registry.View) error {
	members, errMembers := registry.Members.List(v)
	cases, errCases := registry.Cases.List(v)
	for _, m := range members {
		isStolen := slices.ContainsFunc(cases, func(c watchlist.Case) bool { return c.Theft != nil && c.Theft.Node == m.ID })
		if !isStolen {
			o.Machines = append(o.Machines, registry.OutlineMachine{Node: m.ID})
		}
	}
	posts, errPosts := v.EdgePosts()
	for _, p := range posts {
		switch {
		case p.RemovedAt != 0:
		case p.JoinedAt == 0:
			o.Invitations = append(o.Invitations, p)
		default:
			o.Machines = append(o.Machines, registry.OutlineMachine{Post: p.Name})
		}
	}
	return errors.Join(errMembers, errCases, errPosts)
}

func addKeys(o *registry.Outline, v *registry.View) error {
	for _, border := range []registry.Single[watchlist.Border]{registry.Border, registry.EdgeBorder} {
		b, err := border.Get(v)
		if err != nil && !errors.Is(err, watchlist.ErrNotFound) {
			return err
		}
		o.Epoch = max(o.Epoch, b.Epoch)
		o.Certificates += string(b.TLSCert)
		if b.Next != nil {
			o.Certificates += string(b.Next.TLSCert)
		}
	}
	return nil
}
