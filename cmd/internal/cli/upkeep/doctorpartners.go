package upkeep

import (
	"context"

	"vigie/api/client"
	"vigie/cmd/internal/cli"
)

// checkPartners says of each partner country why nothing flows, if that is so.
func (d *doctor) checkPartners(ctx context.Context, c *client.Client) {
	params := &client.ListPartnersParams{Consistency: client.ListPartnersParamsConsistencyLocal}
	list, err := cli.Answer[client.PartnerPage](c.ListPartners(ctx, params))
	if err != nil {
		d.warn("partners", "use an administrator's account", "not asked: %v", err)
		return
	}
	for _, p := range list.Items {
		for _, o := range p.Obstacles {
			d.warn("partners", o.Remedy, "%s: %s", cli.Direction(p.Country, o), o.Detail)
		}
		if len(p.Obstacles) == 0 {
			d.ok("partners", "%s may see %d items; %d of its items are here",
				p.Country, p.Sending.Records, p.Receiving.Entries+p.Receiving.Reports)
		}
	}
}

// checkRecovery repeats what a loss has left to do, and names the posts that refuse the list.
func (d *doctor) checkRecovery(st *client.ClusterStatus) {
	if h := st.Home; h.Unconfirmed && !h.Removed {
		d.warn("recovery", "at home: 'vigie cluster confirm --post "+h.Post+" --reason TEXT'", "this post gets no new entries")
	}
	for _, task := range st.RecoveryTasks {
		d.warn("recovery", "'vigie status' lists this until it is done", "%s", task.Detail)
	}
}

// checkEdgePosts names the problems of the posts that are in trouble.
func (d *doctor) checkEdgePosts(posts client.PostSummary) {
	for _, p := range posts.Troubled {
		if p.Problems == nil {
			continue
		}
		for _, problem := range *p.Problems {
			d.warn("edge posts", problem.Remedy, "%s Phone: %s", problem.Detail, cli.Dash(p.Phone))
		}
	}
	if posts.Unknown > 0 {
		d.warn("edge posts", "see 'vigie cluster post list'", "%d of %d have not reported their state", posts.Unknown, posts.Total)
	}
	if healthy := posts.Total - posts.Unknown - len(posts.Troubled); healthy > 0 {
		d.ok("edge posts", "%d of %d are linked and report no problem", healthy, posts.Total)
	}
}
