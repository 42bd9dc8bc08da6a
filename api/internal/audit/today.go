package audit

import (
	"cmp"
	"context"
	"maps"
	"math"
	"slices"
	"time"

	"vigie/api/client"
	"vigie/api/gen"
	"vigie/api/internal/access"
	"vigie/api/internal/request"
	"vigie/api/internal/wire"
	"vigie/node/account"
	"vigie/node/feed/region"
	"vigie/node/upkeep"
	"vigie/watchlist"
	"vigie/watchlist/stop/lifecycle"
)

const dayHours = 24

// GetToday counts searches, leads, referrals and hits by post and hour, in the running hour and the 23 before it.
func (h *Handler) GetToday(ctx context.Context, _ gen.GetTodayRequestObject) (gen.GetTodayResponseObject, error) {
	now, status, home := h.Now().UTC(), h.Node.Cluster.Status(), h.Node.Cluster.Replica.FSM.Home()
	day := &dayCounts{since: now.Truncate(time.Hour).Add(-(dayHours - 1) * time.Hour), posts: map[string]*postCounts{}, names: postNames{}}
	out := client.Today{Since: day.since, CountedAt: now, Posts: []client.PostActivity{}}
	members := status.MapNames()
	var err error
	if out.Missing, err = h.addSearches(ctx, day, members); err != nil {
		return nil, err
	}
	stamp := h.Node.Consensus.Stamp()
	request.CallOf(ctx).SetStamp(stamp)
	if home != nil {
		out.Missing = append(out.Missing, client.MissingActivity{Name: home.Post, Reason: "kept_at_home", Verdicts: true})
	} else if !stamp.Connected {
		out.Missing = append(out.Missing, client.MissingActivity{Name: status.Name, Reason: "cut_off", Verdicts: true})
	}
	// An officer of any post can use any member, so what a member lacks may be missing from every post.
	everywhere := slices.Clone(out.Missing)
	posts, err := h.Node.Posts.Survey()
	if err != nil {
		return nil, err
	}
	edges := listEdgeGaps(posts, day)
	for _, edge := range edges {
		post := day.ensurePost(edge.Name)
		post.missing = append(post.missing, edge)
	}
	v := h.Access.VisibilityOf(request.CallOf(ctx))
	if err := h.addVerdicts(v, day, members, edges); err != nil {
		return nil, err
	}
	out.Missing = append(out.Missing, edges...)
	out.Specimens = day.specimens
	out.All = day.all.convert("", out.Missing)
	for _, name := range slices.Sorted(maps.Keys(day.posts)) {
		out.Posts = append(out.Posts, day.posts[name].convert(name, everywhere))
	}
	if account.Allowed(request.CallOf(ctx).Caller.Principal, account.ClusterManage) {
		out.EdgePosts = access.PostSummaryOut(posts)
		if out.PartnerTasks, err = h.PartnerTasks(); err != nil {
			return nil, err
		}
	}
	if out.Overdue, err = h.listOverdue(func(a *watchlist.Adjudication) bool { return h.Access.HidesRecord(v, a) }); err != nil {
		return nil, err
	}
	if c := request.CallOf(ctx); account.Allowed(c.Caller.Principal, account.EntriesWrite) && home == nil {
		if out.PostsToCall, err = access.ListToCall(h.Node.Posts, posts, ""); err != nil {
			return nil, err
		}
		out.Tasks, err = h.Tasks(c)
	}
	return gen.GetToday200JSONResponse(out), err
}

// addSearches adds the members' searches to day, and returns the nodes whose searches are missing.
func (h *Handler) addSearches(ctx context.Context, day *dayCounts, members map[watchlist.NodeID]string) ([]client.MissingActivity, error) {
	nodes, err := h.Node.Evidence.CountActivity(ctx, day.since.UnixMilli())
	missing := []client.MissingActivity{}
	for _, n := range nodes {
		for _, c := range n.Hours {
			day.addCounts(c.Post, c.Hour, activity{searches: c.Searches, leads: c.Leads})
		}
		if n.Missing == "" {
			day.counted = append(day.counted, string(n.Node))
		} else if n.Missing != "edge_post" {
			missing = append(missing, client.MissingActivity{
				Name: cmp.Or(members[n.Node], string(n.Node)), Reason: client.MissingActivityReason(n.Missing),
				Searches: true, Verdicts: n.Missing == "unreachable", // A node that is cut off holds its verdicts back.
			})
		}
	}
	return missing, err
}

// listEdgeGaps names the edge posts. One whose audit log lags lacks searches, and a silent one may hold verdicts back too.
func listEdgeGaps(posts []region.EdgePostStatus, day *dayCounts) (gaps []client.MissingActivity) {
	for _, p := range posts {
		wasGone := p.RemovedAt > 0 && p.RemovedAt < day.since.UnixMilli()
		if p.JoinedAt == 0 || wasGone {
			continue
		}
		gap := client.MissingActivity{
			Name: p.Name, Reason: "edge_post", Searches: !slices.Contains(day.counted, p.Feed),
			Verdicts: p.Unheard || p.Asked.IsZero(), HeardAt: p.Asked.UTC(),
		}
		if p.RemovedAt > 0 {
			gap.Reason = "removed"
		}
		gaps = append(gaps, gap)
	}
	return gaps
}

// addVerdicts adds referrals and hits to the hour of their search. It reads only the records that changed within the day.
func (h *Handler) addVerdicts(
	v access.Visibility, day *dayCounts, members map[watchlist.NodeID]string, edges []client.MissingActivity,
) error {
	// One read, because a record that changes between two pages would be missed.
	records, err := h.Node.Registry.Adjudications(watchlist.AdjudicationQuery{
		From: watchlist.AdjudicationPlace{Index: math.MaxUint64}, Newest: true, ChangedSince: day.since.UnixMilli(), Limit: math.MaxInt32,
	})
	travellers := stopTallies{}
	for i := range records {
		if a := &records[i]; !h.Access.HidesRecord(v, a) {
			travellers.add(a)
		}
	}
	for _, t := range travellers {
		if t.Specimens > 0 {
			day.specimens++
			continue
		}
		counts := activity{hits: t.Confirmed}
		if t.isReferred {
			counts.referrals = 1
		}
		post := day.addCounts(t.Post, t.at, counts)
		if _, isMember := members[t.node]; post != nil && post.missing == nil && !isMember {
			post.missing = edges // The officers of an edge post may work under another post's name.
		}
	}
	return err
}

// listOverdue returns the tickets of the travellers who are at a post for longer than the country's limit.
func (h *Handler) listOverdue(isHidden func(*watchlist.Adjudication) bool) (tickets []string, _ error) {
	limits, now := h.Records.ReadLimits(), h.Now().UnixMilli()
	if limits == (watchlist.CustodyLimits{}) {
		return nil, nil
	}
	records, err := h.Node.Records.Adjudications(watchlist.AdjudicationQuery{
		From: watchlist.AdjudicationPlace{Index: math.MaxUint64}, Newest: true, ChangedSince: now - watchlist.WatchHit, Limit: math.MaxInt32,
		Unfinished: true,
	})
	for i := range records {
		if a := &records[i]; lifecycle.IsOverdue(a, limits, now) && !isHidden(a) && !slices.Contains(tickets, a.Ticket()) {
			tickets = append(tickets, a.Ticket())
		}
	}
	return tickets, err
}

// ListOverdueTasks returns, for the alarm, a task for each traveller who is at a post for longer than the country's limit.
func (h *Handler) ListOverdueTasks() ([]upkeep.Task, error) {
	tickets, err := h.listOverdue(func(*watchlist.Adjudication) bool { return false })
	return wire.Map(tickets, func(ticket string) upkeep.Task { return upkeep.NewTask(upkeep.Danger, "overdue", ticket, ticket) }), err
}

// isReferral reports whether the account that searched passed the candidate on, rather than dismissing or skipping it.
func isReferral(a *watchlist.Adjudication) bool {
	return slices.ContainsFunc(a.Steps, func(s watchlist.VerdictStep) bool {
		return s.By == a.Encounter.By && (s.Verdict == watchlist.VerdictPossible || s.Verdict == watchlist.VerdictConfirmed)
	})
}

type activity struct{ searches, leads, referrals, hits uint64 }

func (a *activity) add(b activity) {
	*a = activity{a.searches + b.searches, a.leads + b.leads, a.referrals + b.referrals, a.hits + b.hits}
}

// postCounts holds one post's day, and the edge posts that may know more of it.
type postCounts struct {
	hours   [dayHours]activity
	missing []client.MissingActivity
}

// dayCounts holds the day of each post and of all posts together.
type dayCounts struct {
	since time.Time
	posts map[string]*postCounts
	names postNames
	all   postCounts
	// counted lists the members, and the feeds of the edge posts, whose searches are all in.
	counted []string
	// specimens counts the records of exercises.
	specimens int
}

func (d *dayCounts) ensurePost(name string) *postCounts {
	name = d.names.unifySpelling(name)
	return watchlist.GetOrMake(d.posts, name, func() *postCounts { return &postCounts{} })
}

// addCounts adds what happened at a time in Unix milliseconds. It returns the post, or nil if the time is outside the day.
func (d *dayCounts) addCounts(name string, at int64, counts activity) *postCounts {
	after := time.UnixMilli(at).Sub(d.since)
	if after < 0 || after >= dayHours*time.Hour {
		return nil
	}
	post := d.ensurePost(name)
	post.hours[after/time.Hour].add(counts)
	d.all.hours[after/time.Hour].add(counts)
	return post
}

// convert returns the post's figures, given what else is missing.
func (p *postCounts) convert(name string, missing []client.MissingActivity) client.PostActivity {
	out := client.PostActivity{Post: name, SearchesComplete: true, VerdictsComplete: true}
	for _, m := range slices.Concat(missing, p.missing) {
		out.SearchesComplete, out.VerdictsComplete = out.SearchesComplete && !m.Searches, out.VerdictsComplete && !m.Verdicts
	}
	figures := func(a activity) client.ActivityCounts {
		return client.ActivityCounts{
			Searches: omitUnknown(a.searches, out.SearchesComplete), Leads: omitUnknown(a.leads, out.SearchesComplete),
			Referrals: omitUnknown(a.referrals, out.VerdictsComplete), Hits: omitUnknown(a.hits, out.VerdictsComplete),
		}
	}
	var total activity
	for _, hour := range p.hours {
		total.add(hour)
		out.Hours = append(out.Hours, figures(hour))
	}
	out.Total = figures(total)
	return out
}

// omitUnknown returns nil for an incomplete count of 0, which says nothing.
func omitUnknown(n uint64, complete bool) *int64 {
	if n == 0 && !complete {
		return nil
	}
	return new(int64(n))
}
