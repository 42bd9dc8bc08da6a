package offline

import (
	"context"
	"errors"
	"maps"
	"slices"
	"time"

	"vigie/cluster"
	"vigie/cluster/clock"
	"vigie/cluster/registry"
	"vigie/cluster/replica"
	"vigie/cluster/store/datadir"
	"vigie/watchlist"
)

// ClockPlan is what ResetClock does or did.
type ClockPlan struct {
	// From is the cluster's time, and To is the machine's.
	From time.Time `json:"from"`
	To   time.Time `json:"to"`
	// Leapt is false if the cluster's time is not ahead. Only this node's own notes of the time are then set back.
	Leapt bool `json:"leapt"`
	// Records holds the ids of the records that the leap has affected.
	Records map[registry.LeapEffect][]string `json:"records,omitempty"`
	// Members names the other nodes, Posts the edge posts, and Partners the countries that get a feed.
	Members  []string `json:"members,omitempty"`
	Posts    []string `json:"posts,omitempty"`
	Partners []string `json:"partners,omitempty"`
	IsPost   bool     `json:"is_post"`
}

// planClockReset returns what setting the cluster's time back to now would do, as the node self sees it.
func planClockReset(reg *registry.Store, self watchlist.NodeID, now time.Time) (*ClockPlan, error) {
	last, clockErr := reg.Clock()
	members, membersErr := reg.Members()
	feeds, feedsErr := registry.Feeds.List(reg)
	err := errors.Join(clockErr, membersErr, feedsErr)
	if err != nil {
		return nil, err
	}
	_, homeErr := registry.Home.Get(reg)
	p := &ClockPlan{From: time.UnixMilli(last).UTC(), To: now.UTC(), IsPost: homeErr == nil}
	for _, m := range members {
		if m.ID != self {
			p.Members = append(p.Members, m.Name)
		}
	}
	for _, f := range feeds {
		switch {
		case f.Ended:
		case f.ID.Post() != "":
			p.Posts = append(p.Posts, f.ID.Post())
		default:
			p.Partners = append(p.Partners, string(f.Country))
		}
	}
	if p.Leapt = clock.Contradicts(now.UnixMilli(), last); p.Leapt {
		p.Records, err = reg.ListLeapEffects(now.UnixMilli())
	}
	return p, err
}

// readClockPlan makes the plan from the registry of a stopped node, and writes nothing.
func readClockPlan(dir datadir.Layout, id *datadir.Identity, now time.Time) (*ClockPlan, error) {
	reg, err := registry.OpenReadOnly(dir.Registry(), id.NodeKey)
	if err != nil {
		return nil, err
	}
	plan, err := planClockReset(reg, id.Node, now)
	return plan, errors.Join(err, reg.Close())
}

// changesPerEvent keeps an audit event far below the log's limit.
const changesPerEvent = 1000

// audit writes the plan into the audit log of a stopped node. step is "begun" or "done".
func (p *ClockPlan) audit(
	ctx context.Context, dir datadir.Layout, cfg *cluster.Config, id *datadir.Identity, reason, step string,
) (err error) {
	log, err := openAudit(dir, cfg, id)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, log.Close()) }()
	log.TrustClock()
	changes := []string{"from=" + p.From.Format(time.RFC3339), "to=" + p.To.Format(time.RFC3339)}
	for _, effect := range slices.Sorted(maps.Keys(p.Records)) {
		for _, record := range p.Records[effect] {
			changes = append(changes, string(effect)+"="+record)
		}
	}
	for part := range slices.Chunk(changes, changesPerEvent) {
		_, err := log.Append(ctx, watchlist.AuditEvent{
			Kind: watchlist.AuditCluster, Operation: "resetClock", Principal: replica.NodeActor, Outcome: "ok", Reason: reason,
			Subject: string(id.Node), Changes: append([]string{"step=" + step}, part...),
		})
		if err != nil {
			return err
		}
	}
	return nil
}
