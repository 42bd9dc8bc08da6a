package upkeep

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"strconv"
	"strings"
	"time"

	"vigie/api/client"
	"vigie/api/gen"
	"vigie/api/internal/request"
	"vigie/api/internal/wire"
	"vigie/cluster/registry"
	"vigie/node/account"
	"vigie/node/feed/region"
	"vigie/watchlist"
	"vigie/watchlist/command"
)

// stepsTimeout is how long the answer to a report waits for the cluster's own steps. The caller may be unable to ask again, because
// those steps can end the caller's own credential.
const stepsTimeout = 15 * time.Second

// ReportTheft reports a machine as stolen, and returns how far the follow-up is.
func (h *Handler) ReportTheft(ctx context.Context, req gen.ReportTheftRequestObject) (gen.ReportTheftResponseObject, error) {
	if err := h.CatchUp(ctx); err != nil {
		return nil, err
	}
	report, err := h.findMachine(req.Body.Machine, req.Body.Removed)
	if err != nil {
		return nil, err
	}
	c := request.CallOf(ctx)
	if c.Event.Subject = report.Machine; !req.Body.Since.IsZero() {
		report.Since, c.Event.Changes = req.Body.Since.UnixMilli(), []string{"from=" + req.Body.Since.UTC().Format(time.RFC3339)}
	}
	if posts := req.Body.Posts; posts != nil && len(*posts) > 0 {
		if err := h.checkPosts(*posts); err != nil {
			return nil, err
		}
		report.Posts = posts
	}
	result, err := h.Propose(ctx, request.Idempotency{}, report)
	if err != nil || c.IsPreview {
		return gen.ReportTheft200JSONResponse{}, err
	}
	incident, err := h.awaitSteps(ctx, result)
	if err != nil {
		return nil, err
	}
	out, err := h.describeTheft(incident)
	if err != nil {
		return nil, err
	}
	out.Changes, err = h.listChanges(incident)
	return gen.ReportTheft200JSONResponse(out), err
}

// listChanges returns the changes that the thief may have made, with logins in place of the ids of accounts.
func (h *Handler) listChanges(incident *watchlist.Case) ([]client.TheftChange, error) {
	changes, errChanges := h.Node.Thefts.ListChanges(incident)
	users, errUsers := h.Node.Accounts.Users()
	logins := map[string]string{}
	for _, u := range users {
		logins[string(u.ID)] = u.Login
	}
	return watchlist.Map(changes, func(c watchlist.RecordChange) client.TheftChange {
		return client.TheftChange{Record: c.Record, Op: c.Op, By: cmp.Or(logins[c.By], c.By), At: wire.TimeAt(c.At)}
	}), errors.Join(errChanges, errUsers)
}

// checkPosts refuses a post that has never had a key, because a mistyped name would revoke nothing.
func (h *Handler) checkPosts(posts []string) error {
	keys, err := registry.APIKeys.List(h.Node.Accounts)
	if err != nil {
		return err
	}
	known := watchlist.AddOffices(nil, wire.Map(keys, func(k watchlist.APIKey) string { return k.Post })...)
	for i, post := range posts {
		if !watchlist.HasOffice(known, post) {
			return request.FailField("invalid", "/posts/"+strconv.Itoa(i), "unknown_value",
				"no API key has this post, so nothing was done; leave it out, or name one of: "+cmp.Or(strings.Join(known, ", "), "none"))
		}
	}
	return nil
}

// awaitSteps returns a report's incident once the cluster's steps are done, or as it is after stepsTimeout.
func (h *Handler) awaitSteps(ctx context.Context, result command.Result) (incident *watchlist.Case, _ error) {
	ctx, cancel := context.WithTimeout(ctx, stepsTimeout)
	defer cancel()
	for index := result.Index; h.Node.Consensus.WaitIndex(ctx, index) == nil && ctx.Err() == nil; {
		index = h.Node.Consensus.Stamp().AppliedIndex + 1
		cases, err := h.Node.Thefts.ListThefts()
		if err != nil {
			return nil, err
		}
		if at := slices.IndexFunc(cases, func(c watchlist.Case) bool { return c.ID == result.Case }); at >= 0 {
			if incident = &cases[at]; len(incident.Theft.Done) >= len(incident.Theft.Steps()) {
				break
			}
		}
	}
	if incident == nil {
		return nil, watchlist.ErrOutcomeUnknown
	}
	return incident, nil
}

// findMachine returns the report about the one machine that a name means. A replacement often takes the stolen machine's name, and
// must not be taken for it.
func (h *Handler) findMachine(name string, isRemoved bool) (command.TheftReport, error) {
	cases, errCases := h.Node.Thefts.ListThefts()
	posts, errPosts := h.Node.Posts.EdgePosts()
	if err := errors.Join(errCases, errPosts); err != nil {
		return command.TheftReport{}, err
	}
	var found []command.TheftReport
	for _, c := range cases {
		if t := c.Theft; t.Done[watchlist.TheftFinished] == 0 && slices.Contains([]string{t.Machine, string(t.Node), string(c.ID)}, name) {
			found = append(found, command.TheftReport{Machine: t.Machine, Node: t.Node, IsPost: t.IsPost})
		}
	}
	status := h.Node.Cluster.Status()
	for _, m := range status.Members {
		node := command.TheftReport{Machine: m.Name, Node: m.ID}
		if (m.Name == name || string(m.ID) == name) && !isRemoved && !slices.Contains(found, node) {
			found = append(found, node)
		}
	}
	// Former posts of a name come before the one that has it now.
	posts = slices.DeleteFunc(posts, func(p region.EdgePostStatus) bool { return p.Name != name })
	if n := len(posts); n > 0 && !posts[n-1].Stolen && (!isRemoved || posts[n-1].RemovedAt > 0) {
		found = append(found, command.TheftReport{Machine: name, IsPost: true})
	}
	refuse := func(code, detail string) (command.TheftReport, error) {
		return command.TheftReport{}, request.FailField("invalid", "/machine", code, detail)
	}
	switch {
	case len(found) == 0 && isRemoved:
		return command.TheftReport{Machine: name}, nil
	case len(found) == 0:
		return refuse("not_found", "no node or edge post has this name; for a node that is no member any more, say that it is removed")
	case len(found) > 1:
		return refuse("ambiguous", "several machines have or had this name: give the id of the node, or of the earlier report's incident; "+
			"if a post's new machine is stolen too, remove the post, close that incident and report again")
	case found[0].Node == status.ID:
		return refuse("not_allowed", "this is the node that you are asking: ask another one")
	}
	return found[0], nil
}

// listOpenThefts returns, for an administrator, the thefts that still have tasks.
func (h *Handler) listOpenThefts(c *request.Call) (open []client.Theft, _ error) {
	if !account.Allowed(c.Caller.Principal, account.ClusterManage) {
		return nil, nil
	}
	cases, err := h.Node.Thefts.ListThefts()
	for _, incident := range cases {
		if incident.Theft.Done[watchlist.TheftFinished] > 0 {
			continue
		}
		out, err := h.describeTheft(&incident)
		if err != nil {
			return nil, err
		} else if len(out.Tasks) > 0 {
			open = append(open, out)
		}
	}
	return open, err
}

func (h *Handler) describeTheft(c *watchlist.Case) (client.Theft, error) {
	t := c.Theft
	tasks, errTasks := h.Node.Thefts.ListTasks(c)
	users, errUsers := h.Node.Accounts.Users()
	out := client.Theft{
		Incident: string(c.ID), Machine: t.Machine, Since: wire.OptionalTime(t.Since), RevokedKeys: wire.CastAll[string](t.Keys),
		Posts: t.Posts, Done: []string{},
		Tasks: wire.Map(tasks, func(task watchlist.Task) client.TheftTask { return client.TheftTask(task) }),
	}
	for _, step := range t.Steps() {
		if t.Done[step] > 0 {
			out.Done = append(out.Done, string(step))
		}
	}
	for _, u := range users {
		if slices.Contains(t.Accounts, u.ID) {
			out.DisabledAccounts = append(out.DisabledAccounts, u.Login)
		}
	}
	return out, errors.Join(errTasks, errUsers)
}
