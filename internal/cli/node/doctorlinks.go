package node

import (
	"context"
	"net"
	"time"

	"vigie/api/client"
	"vigie/cluster"
	"vigie/internal/cli"
	"vigie/internal/config"
)

// checkLinks measures the round trip to the other voters, as the time that a TCP
// connection takes to open, and says which link profile fits the longest.
func (d *doctor) checkLinks(ctx context.Context, profile, self string, members []client.Member) {
	worst, name := time.Duration(0), ""
	for _, m := range members {
		if m.ClusterAddr == self || m.Role != "voter" {
			continue
		}
		if rtt, ok := roundTrip(ctx, m.ClusterAddr); ok && rtt >= worst {
			worst, name = rtt, m.Name
		}
	}
	if name == "" {
		return // alone, or nobody answers, which is told elsewhere
	}
	shown := worst.Round(10 * time.Microsecond)
	switch fits := cluster.ProfileFor(worst); {
	case string(fits) == profile:
		d.ok("links", "round trips of up to %s to the voters (%s) fit link.profile %s", shown, name, profile)
	case cluster.Profile(profile).Quicker(fits):
		d.warn("links", "set link.profile to "+string(fits)+" on all voters, or make the far node a nonvoter", "a round trip to %s takes %s: too long for link.profile %s, leaders will change for no reason", name, shown, profile)
	default:
		d.warn("links", "set link.profile to "+string(fits)+" on all voters, if the links are always as good as now", "round trips take %s at most: with link.profile %s a lost leader is replaced later than need be", shown, profile)
	}
}

// roundTrip is the least of three connections' times.
func roundTrip(ctx context.Context, addr string) (least time.Duration, ok bool) {
	for range 3 {
		begin := time.Now()
		conn, err := (&net.Dialer{Timeout: 3 * time.Second}).DialContext(ctx, "tcp", addr)
		if err != nil {
			return 0, false
		}
		took := time.Since(begin)
		conn.Close()
		if !ok || took < least {
			least, ok = took, true
		}
	}
	return least, ok
}

// checkRetention holds the time after which this node erases what has ended against another
// one's.
func (d *doctor) checkRetention(ctx context.Context, conf *config.Config, m *client.Member) {
	link, err := d.env.ResolveLink()
	if err != nil || conf.Path() == "" {
		return // told elsewhere
	}
	link.Server = "https://" + m.ApiAddr
	c, err := cli.NewClient(link, 5*time.Second, 0)
	if err != nil {
		return
	}
	st, err := cli.Answer[client.ClusterStatus](c.GetCluster(ctx))
	if err != nil || st.Settings.AuditS == 0 {
		return // it is starting, or of a release that does not tell
	}
	if own, its := conf.Retention.Ended.Std(), time.Duration(st.Settings.EndedS)*time.Second; own != its {
		d.fail("retention", "write the same retention into all nodes' configurations, and restart them: the one that leads erases on all, for good",
			"retention.ended is %s here and %s on %s (0s: for ever)", own, its, m.Name)
	}
}
