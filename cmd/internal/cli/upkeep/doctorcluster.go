package upkeep

import (
	"cmp"
	"context"
	"net"
	"time"

	"vigie/api/client"
	"vigie/cluster"
	"vigie/cmd/internal/cli"
	"vigie/internal/hint"
	"vigie/node/config"
)

// checkCluster asks a node for the cluster's state, and connects to every member's addresses from this machine.
func (d *doctor) checkCluster(ctx context.Context, conf *config.Config) {
	c, err := d.env.Dial()
	if err != nil {
		d.warn("cluster", cmp.Or(hint.Of(err), "run 'vigie login'"), "not asked: %v", err)
		d.checkNotedTime(conf)
		return
	}
	st, err := cli.Answer[client.ClusterStatus](c.GetCluster(ctx))
	if link, _ := d.env.ResolveLink(); link.Key == "" && cli.ProblemCode(err) == "unauthenticated" {
		d.warn("cluster", "run 'vigie login'", "not asked: the node answers, but nobody is signed in")
		return
	}
	if err != nil {
		d.fail("cluster", cmp.Or(hint.Of(err), "is a node running? systemctl status vigie"), "%v", err)
		d.checkNotedTime(conf)
		return
	}
	if st.Leader == "" {
		d.fail("cluster", cmp.Or(st.Quorum.Advice, "start more nodes: a majority of the voters must run"), "%s sees no leader", st.Node.Name)
	} else {
		d.ok("cluster", "%d nodes, term %d, %s", len(st.Members), st.Term, cli.StampLine(st.Stamp))
	}
	if st.Divergence != "" {
		d.fail("divergence", "see the text; 'vigie fsck --explain' tells what fsck finds", "%s", st.Divergence)
	} else {
		d.ok("divergence", "the nodes' states agree, as far as is known")
	}
	if own := conf.Origin; conf.Path() != "" && (own.Country != st.Origin.Country || own.Authority != st.Origin.Authority) {
		d.warn("origin", "correct origin in "+conf.Path()+"; the node goes by the cluster's",
			"the configuration says %s, %q, but the cluster belongs to %s, %q",
			own.Country, own.Authority, st.Origin.Country, st.Origin.Authority)
	}
	for _, flag := range st.ServiceFlags {
		d.warn("services", "'vigie user edit LOGIN --service NAME', or 'vigie partner policy set'", "%s", flag.Advice.En)
	}
	for _, warning := range st.AccessWarnings {
		d.warn("access", "'vigie status' lists this until it is done", "%s", warning.En)
	}
	d.checkSettings(ctx, c, conf)
	d.checkVersions(ctx, c, st)
	d.checkRecovery(st)
	d.checkEdgePosts(st.EdgePosts)
	d.checkCalibration(ctx, c)
	d.checkCalendar(st)
	d.checkDisks(st)
	d.checkPartners(ctx, c)
	d.checkLinks(ctx, conf.Link.Profile, conf.Advertise.Cluster, st.Members)
	for _, m := range st.Members {
		for _, addr := range []string{m.ClusterAddr, m.ApiAddr} {
			conn, err := (&net.Dialer{Timeout: 3 * time.Second}).DialContext(ctx, "tcp", addr)
			if err != nil {
				d.fail("reach", "is the node running, and is the port open between the machines?", "%s at %s: %v", m.Name, addr, err)
				continue
			}
			conn.Close()
			d.ok("reach", "%s at %s", m.Name, addr)
		}
	}
}

// checkNotedTime compares the clock with the time noted in the data folder, for a node that can't be asked.
func (d *doctor) checkNotedTime(conf *config.Config) {
	if doubt := readClockDoubt(conf); !doubt.IsZero() {
		d.fail("clock", doubt.Remedy().English, "the clock of %s is in doubt. %s", conf.Node.Name, doubt.Notice().English)
	}
}

// checkCalendar reports the clocks in doubt, and the certificates and keys that end soon.
func (d *doctor) checkCalendar(st *client.ClusterStatus) {
	for _, m := range st.Members {
		if doubt := m.ClockDoubt; doubt != nil {
			d.fail("clock", doubt.Remedy.En, "the clock of %s is in doubt. %s", m.Name, doubt.Advice.En)
		}
	}
	if st.Clock != "" && st.Stamp.ClockDoubt == nil {
		d.warn("clock", "", "the clock of %s: %s", st.Node.Name, st.Clock)
	}
	d.checkServedCertificate(st.CertificateProblem)
	for _, e := range st.Expiries {
		if e.Ended && e.Kind != "api_key" { // A key may have been meant to end.
			d.fail("expiry", "", "%s", e.Advice.En)
		} else {
			d.warn("expiry", "", "%s", e.Advice.En)
		}
	}
}

// checkCalibration reports the nodes that don't use the calibration in force.
func (d *doctor) checkCalibration(ctx context.Context, c *client.Client) {
	cal, err := cli.Answer[client.Calibration](c.GetCalibration(ctx))
	switch {
	case err != nil:
		d.warn("calibration", "use an account that may read it", "not asked: %v", err)
		return
	case !cal.Recorded:
		d.ok("calibration", "%s, as this version ships it; no other has been adopted", cal.Used)
	case cal.State == "current":
		d.ok("calibration", "%s, in force since %s", cal.Used, decidedAt(cal.History, cal.Version))
	case cal.State == "changing":
		d.warn("calibration", "wait; 'vigie calibration show' tells how far it is",
			"the node still uses %s while it projects its gallery for %s", cal.Used, cal.Version)
	default:
		d.fail("calibration", "see the node's log; the file is on the nodes that were up when it was decided",
			"the node uses %s, in force is %s: %s", cal.Used, cal.Version, cal.State)
	}
	if s := cal.Second; s.Version != "" {
		switch {
		case !s.Recorded:
			d.ok("second", "calibration of both encoders %s, as built in or configured; no other has been adopted", s.Used)
		case s.State == "current":
			d.ok("second", "calibration of both encoders %s, in force since %s", s.Used, decidedAt(cal.History, s.Version))
		default:
			d.warn("second", "'vigie calibration show' and the node's log tell more",
				"the node compares scores of both encoders by %s, in force is %s: %s", s.Used, s.Version, s.State)
		}
	}
	for _, n := range cal.Nodes {
		if !n.Current && n.Calibration != "" && n.Calibration != cal.Used {
			d.warn("calibration", "'vigie calibration show' on that node tells why", "%s uses %s, in force is %s",
				n.Name, n.Calibration, cal.Version)
		}
	}
	if cal.Shipped != cal.Version && cal.Recorded {
		d.warn("calibration", "decide whether to adopt it: vigie calibration adopt --shipped --dry-run --reason …",
			"this version ships %s, in force is %s", cal.Shipped, cal.Version)
	}
}

// decidedAt returns when a version was put in force. history lists the newest decision first.
func decidedAt(history []client.CalibrationDecision, version string) string {
	for _, d := range history {
		if d.Version == version {
			return cli.FormatTime(d.At)
		}
	}
	return ""
}

// checkLinks measures the round trip to each other voter by opening TCP connections, and says which link profile fits
// the slowest.
func (d *doctor) checkLinks(ctx context.Context, profile, self string, members []client.Member) {
	worst, name := time.Duration(0), ""
	for _, m := range members {
		if m.ClusterAddr == self || m.Role != "voter" {
			continue
		}
		if rtt, ok := measureRoundTrip(ctx, m.ClusterAddr); ok && rtt >= worst {
			worst, name = rtt, m.Name
		}
	}
	if name == "" {
		return // There is no other voter, or none answers, which checkCluster reports.
	}
	shown := worst.Round(10 * time.Microsecond)
	switch fits := cluster.ProfileFor(worst); {
	case string(fits) == profile:
		d.ok("links", "round trips of up to %s to the voters (%s) fit link.profile %s", shown, name, profile)
	case cluster.Profile(profile).Quicker(fits):
		d.warn("links", "set link.profile to "+string(fits)+" on all voters, or make the far node a nonvoter",
			"a round trip to %s takes %s: too long for link.profile %s, leaders will change for no reason", name, shown, profile)
	default:
		d.warn("links", "set link.profile to "+string(fits)+" on all voters, if the links are always as good as now",
			"round trips take %s at most: with link.profile %s a lost leader is replaced later than need be", shown, profile)
	}
}

// measureRoundTrip returns the shortest time that three connections took to open.
func measureRoundTrip(ctx context.Context, addr string) (least time.Duration, ok bool) {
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

// diskAdvice says what to do about a disk in each state. It is only read.
var diskAdvice = map[client.DiskState]string{
	client.DiskStateSlow:    "find out what else uses the disk; an SD card that has become slow is to be replaced",
	client.DiskStateFull:    "make room: writes go on by themselves once there is some, no restart is needed",
	client.DiskStateFailing: "look at dmesg and replace the disk; the others hold the list too",
	client.DiskStateHung:    "look at dmesg and at the disk's cables or network; another node leads meanwhile",
	client.DiskStateCorrupt: "do what the node's log and 'vigie status' say",
}

// checkDisks reports the disk health of all nodes.
func (d *doctor) checkDisks(st *client.ClusterStatus) {
	own := st.Disk
	switch own.State {
	case "":
		d.warn("disks", "", "%s does not say how its disk does", st.Node.Name)
	case client.DiskStateHealthy:
		d.ok("disks", "%s: healthy, slowest sync %.1f ms", st.Node.Name, own.SyncMs)
	case client.DiskStateSlow:
		d.warn("disks", diskAdvice[own.State], "%s: %s: %s", st.Node.Name, own.State, own.Problem)
	default:
		d.fail("disks", diskAdvice[own.State], "%s: %s: %s", st.Node.Name, own.State, own.Problem)
	}
	for _, m := range st.Members {
		if m.Id != st.Node.Id && m.Disk != "" && m.Disk != client.DiskStateHealthy {
			d.warn("disks", diskAdvice[m.Disk], "%s: %s; 'vigie status --server' there tells more", m.Name, m.Disk)
		}
	}
}
