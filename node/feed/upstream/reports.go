package upstream

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	"vigie/cluster/registry"
	"vigie/node/feed/feedserve"
	"vigie/watchlist"
)

// reportState is what a report depends on: this post's raft index, and the epoch at home, which rises when the home is restored.
type reportState struct{ index, epoch uint64 }

// checkReportDue returns the present state, and whether it differs from last while the home is there to take a report.
func (s *Service) checkReportDue(h *watchlist.Home, last reportState) (reportState, bool) {
	index, _, _ := s.Cluster.Registry().Position()
	now := reportState{index, s.puller.RecordsMark().Epoch} // The epoch is 0 until the home has answered.
	return now, now != last && now.epoch > 0 && !h.Removed && s.puller.Linked()
}

// accountReporter tells the home of this post's accounts whenever they change.
type accountReporter struct {
	s    *Service
	last reportState
	sent []watchlist.PostAccount
}

func (r *accountReporter) report(ctx context.Context, h *watchlist.Home) error {
	now, isDue := r.s.checkReportDue(h, r.last)
	if !isDue {
		return nil
	}
	users, err := r.s.Cluster.Registry().Users()
	if err != nil {
		return err
	}
	keys, err := registry.APIKeys.List(r.s.Cluster.Registry())
	if err != nil {
		return err
	}
	accounts := listAccounts(users, keys, r.s.Now().UnixMilli())
	if now.epoch != r.last.epoch || !slices.Equal(accounts, r.sent) {
		if err := r.s.puller.ReportAccounts(ctx, h, accounts); err != nil {
			return err
		}
	}
	r.last, r.sent = now, accounts
	return nil
}

// listAccounts returns as many local accounts and keys as a report holds. Closed ones are left out first, and the second line's last.
func listAccounts(users []watchlist.User, keys []watchlist.APIKey, now int64) (accounts []watchlist.PostAccount) {
	add := func(a watchlist.PostAccount) {
		if len(a.Validate()) > 0 {
			a.Login = a.ID // An odd label must not hide the key, or make the home refuse the whole report.
		}
		accounts = append(accounts, a)
	}
	for _, u := range users {
		if u.Posting.FromHome {
			continue
		}
		add(watchlist.PostAccount{
			ID: string(u.ID), Login: u.Login, Role: u.Role, Closed: u.Disabled, Service: u.Authority, FullName: u.FullName,
		})
	}
	for _, k := range keys {
		if k.FromHome {
			continue
		}
		hasExpired := k.ExpiresAt > 0 && k.ExpiresAt <= now
		add(watchlist.PostAccount{
			ID: string(k.ID), Login: k.Label, Role: k.Role, Key: true, Closed: k.Revoked || hasExpired, Service: k.Authority,
		})
	}
	rank := func(a watchlist.PostAccount) int {
		switch {
		case a.Closed:
			return 2
		case a.Role.SecondLine():
			return 0
		}
		return 1
	}
	slices.SortStableFunc(accounts, func(a, b watchlist.PostAccount) int { return cmp.Compare(rank(a), rank(b)) })
	return accounts[:min(countFitting(accounts), watchlist.MaxPostAccounts)]
}

// incidentReporter hands this post's incidents to the home. After a start it sends all again, and the home counts each once.
type incidentReporter struct {
	s    *Service
	last reportState
	// sentIn holds the epoch in which the home took an incident.
	sentIn map[string]uint64
}

func (r *incidentReporter) report(ctx context.Context, h *watchlist.Home) error {
	now, isDue := r.s.checkReportDue(h, r.last)
	if !isDue {
		return nil
	}
	cases, err := registry.Cases.List(r.s.Cluster.Registry())
	if err != nil {
		return err
	}
	if r.sentIn == nil {
		r.sentIn = map[string]uint64{}
	}
	oldest := r.s.Now().UnixMilli() - watchlist.KeepIncident // The home may have deleted older ones.
	unsent := slices.DeleteFunc(listIncidents(cases), func(in feedserve.Incident) bool {
		return r.sentIn[in.ID] == now.epoch || in.At < oldest
	})
	for len(unsent) > 0 {
		batch := unsent[:countFitting(unsent)]
		if err := r.s.puller.ReportIncidents(ctx, h, batch); err != nil {
			return err
		}
		for _, in := range batch {
			r.sentIn[in.ID] = now.epoch
		}
		unsent = unsent[len(batch):]
	}
	r.last = now
	return nil
}

// listIncidents returns the opening of each incident, and what the node has noticed of it since. Closing an incident at the post does
// not keep it from the home.
func listIncidents(cases []watchlist.Case) (incidents []feedserve.Incident) {
	for _, c := range cases {
		if c.Kind != watchlist.CaseIncident {
			continue
		}
		if c.Watch == "" {
			in := feedserve.Incident{
				ID: fmt.Sprintf("%s/%d", c.ID, c.KnownAt), Watch: "reported:" + string(c.ID), Title: c.Title, Text: c.Title, At: c.KnownAt,
			}
			if len(c.Steps) > 0 {
				in.Text = c.Steps[0].Text
			}
			incidents = append(incidents, in)
			continue
		}
		for _, step := range c.Steps {
			if step.By == c.Steps[0].By {
				incidents = append(incidents, feedserve.Incident{ID: step.ID, Watch: c.Watch, Title: c.Title, Text: step.Text, At: step.At})
			}
		}
	}
	return incidents
}
