package upkeep

import (
	"context"
	"slices"

	"golang.org/x/mod/semver"

	"vigie/api/client"
	"vigie/cmd/internal/cli"
	"vigie/watchlist/command"
	"vigie/watchlist/feed"
)

// oldestVersion is the oldest release that works beside this one. Built without a number, it calls itself oldestCommit.
const (
	oldestVersion = "v1.5"
	oldestCommit  = "53fa95c2"
)

// checkVersions names the members, home, posts and partners that are too old for this program. It judges by itself, so that it can ask
// a node that is not upgraded yet. What an upgraded node names is left to the other checks.
func (d *doctor) checkVersions(ctx context.Context, c *client.Client, st *client.ClusterStatus) {
	const check, ask = "versions", "ask it to upgrade first: nodes of this version send it nothing"
	for _, m := range st.Members {
		if st.Reader < int(command.OldestLevel) && m.Reader < int(command.OldestLevel) {
			d.warn(check, "upgrade all members together: upgraded nodes take no writes until the last one is",
				"the member %s is not known to run 1.5.0 or later", m.Name)
		}
	}
	if st.Home.Outdated {
		d.fail(check, "upgrade all nodes of the home", "the home runs a version older than 1.5.0, so the list here no longer moves")
	}
	if posts, err := cli.Answer[client.EdgePostList](c.ListEdgePosts(ctx, &client.ListEdgePostsParams{Consistency: "local"})); err == nil {
		for _, p := range slices.DeleteFunc(posts.Items, isPostSettled) {
			d.warn(check, "upgrade it with the home: a home of this version sends it nothing, and its work waits there",
				"the post %s is not known to run 1.5.0 or later (%s)", p.Name, cli.Dash(p.Report.Release))
		}
	} else {
		d.warn(check, "use an administrator's account", "the posts were not asked for: %v", err)
	}
	partners, err := cli.Answer[client.PartnerPage](c.ListPartners(ctx, &client.ListPartnersParams{Consistency: "local"}))
	if err != nil {
		return // checkPartners reports this.
	}
	for _, p := range partners.Items {
		isNamed := slices.ContainsFunc(p.Obstacles, func(o client.PartnerObstacle) bool { return o.Code == "older_version" })
		if !isNamed && p.Sending.BodyVersion < int(feed.BodiesV8) {
			d.warn(check, ask, "the partner %s is not known to run 1.5.0 or later", p.Country)
		}
	}
}

// isPostSettled reports whether a post is new enough, out of service, or named by its home already.
func isPostSettled(p client.EdgePost) bool {
	release := p.Report.Release
	isNew := release == oldestCommit || semver.Compare(semver.MajorMinor(release), oldestVersion) >= 0
	isNamed := p.Problems != nil && slices.ContainsFunc(*p.Problems, func(x client.PostProblem) bool { return x.Code == "older_version" })
	return isNew || isNamed || p.State != "joined"
}
