package account

import (
	"context"
	"errors"
	"slices"
	"strconv"
	"time"

	"vigie/api/client"
	"vigie/api/gen"
	"vigie/api/internal/request"
	"vigie/api/internal/wire"
	"vigie/node/account"
	"vigie/watchlist"
	"vigie/watchlist/command"
	"vigie/watchlist/sheet"
)

// One request changes at most so many accounts, and starts no change after so long, because a lost answer loses its passwords.
const (
	maxStaffChanges = 25
	maxStaffTime    = 5 * time.Second
)

// ImportStaff plans the changes that a staff sheet asks for, or makes the next of them.
func (h *Handler) ImportStaff(ctx context.Context, req gen.ImportStaffRequestObject) (gen.ImportStaffResponseObject, error) {
	in := req.Body
	if in.DryRun {
		request.CallOf(ctx).Event.Changes = []string{"dry_run"}
	}
	var read *account.StaffSheet
	err := h.Scheduler.Run(ctx, request.LongJobs, func() (err error) {
		read, err = account.ReadStaffSheet(ctx, in.File, in.Sheet)
		if errors.As(err, new(sheet.TooLargeError)) {
			return request.FailField("list_too_large", "/file", "too_long", err.Error())
		} else if err != nil && !errors.Is(err, context.Canceled) {
			return request.FailField("list_unreadable", "/file", "file_unreadable", err.Error())
		}
		return err
	})
	if err != nil {
		return nil, err
	}
	importer := staffImporter{h}
	cluster, err := importer.readStaff(ctx, in.NewPosts)
	if err != nil {
		return nil, err
	}
	plan := read.Plan(cluster)
	out := client.StaffImport{
		Changes: []client.StaffChange{}, Problems: []client.StaffProblem{}, Unchanged: plan.Unchanged, Remaining: len(plan.Changes),
		UnreadColumns: read.Unread, UnknownPosts: plan.UnknownPosts, WithoutAccount: plan.WithoutAccount, NotGivenBack: plan.NotGivenBack,
	}
	if len(read.Choices) > 1 {
		out.Sheets = read.Choices
	}
	switch {
	case len(read.Problems) > 0:
		out.Problems = wire.Map(read.Problems, func(p account.StaffProblem) client.StaffProblem {
			return client.StaffProblem{Line: p.Line, Column: p.Column, Code: p.Code, Detail: p.Detail}
		})
	case in.DryRun:
		out.Changes = append(out.Changes, wire.Map(plan.Changes, staffChangeOut)...)
	default:
		err = importer.writeStaff(ctx, plan.Changes, &out)
	}
	return gen.ImportStaff200JSONResponse(out), err
}

// staffImporter reads and writes the accounts of a staff sheet.
type staffImporter struct{ *Handler }

// readStaff returns the accounts, posts and services as the leader has them.
func (h staffImporter) readStaff(ctx context.Context, newPosts []string) (c account.StaffCluster, err error) {
	if err := h.CatchUp(ctx); err != nil {
		return c, err
	}
	users, errUsers := h.Node.Accounts.Users()
	known, errOffices := h.Offices.Read()
	edges, errEdges := h.Offices.Node.Posts.EdgePosts()
	if err := errors.Join(errUsers, errOffices, errEdges); err != nil {
		return c, err
	}
	c = account.StaffCluster{
		Users: users, Posts: known.Posts, Services: known.Services, Caller: watchlist.UserID(request.CallOf(ctx).Caller.ID),
	}
	for _, u := range users {
		if u.Disabled { // The sheet itself may just have disabled the last account of a post or service.
			c.Posts, c.Services = watchlist.AddOffices(c.Posts, u.Post), watchlist.AddOffices(c.Services, u.Authority)
		}
	}
	for _, edge := range edges {
		if edge.RemovedAt == 0 {
			c.EdgePosts = append(c.EdgePosts, edge.Name)
		}
	}
	for _, text := range newPosts {
		post, err := account.ParsePost(text)
		if err != nil {
			return c, request.FailField("invalid_request", "/new_posts", "malformed", err.Error())
		}
		c.Posts = append(c.Posts, post)
	}
	return c, nil
}

// writeStaff makes the first changes. Once one is made it returns no error, which would lose the passwords: the next request meets it.
func (h staffImporter) writeStaff(ctx context.Context, changes []account.StaffChange, out *client.StaffImport) error {
	began := time.Now()
	for i, change := range changes[:min(len(changes), maxStaffChanges)] {
		password, err := h.writeStaffChange(ctx, &change)
		if request.HasCode(err, "outcome_unknown") {
			const detail = "the cluster did not confirm this row: import the sheet again, and renew this password if " +
				"it does not come out then"
			out.Problems = append(out.Problems, client.StaffProblem{Line: change.Line, Code: "unconfirmed", Detail: detail})
			h.auditStaffChange(ctx, &change, "outcome_unknown")
			break
		} else if err != nil && i == 0 {
			return err
		} else if err != nil {
			break
		}
		done := staffChangeOut(change)
		done.OneTimePassword = password
		out.Changes = append(out.Changes, done)
		out.Remaining--
		if !h.auditStaffChange(ctx, &change, "ok") || time.Since(began) > maxStaffTime || ctx.Err() != nil {
			break
		}
	}
	return nil
}

// writeStaffChange writes one account, and returns its new password, if any. The cluster refuses it if the account changed meanwhile.
func (h staffImporter) writeStaffChange(ctx context.Context, change *account.StaffChange) (password string, err error) {
	u, isNew := &change.After, change.Before.ID == ""
	if isNew {
		u.ID, u.CreatedAt = watchlist.UserID(h.NewID()), h.Now().UnixMilli()
	}
	if change.NeedsPassword {
		if password, u.PasswordHash, err = account.DrawHashedPassword(); err != nil {
			return "", err
		}
		u.MustChange = true
	}
	_, err = h.Propose(ctx, request.Idempotency{}, command.UserPut{User: *u, Create: isNew})
	return password, err
}

// auditStaffChange gives a change an audit event of its own. If that fails it returns false, and the request's event takes its place.
func (h staffImporter) auditStaffChange(ctx context.Context, change *account.StaffChange, outcome string) bool {
	c, u := request.CallOf(ctx), &change.After
	event := c.Event
	event.Subject = string(u.ID)
	event.Changes = []string{"role=" + string(u.Role), "disabled=" + strconv.FormatBool(u.Disabled)}
	if u.Post != change.Before.Post {
		event.Changes = append(event.Changes, "post")
	}
	if u.Authority != change.Before.Authority {
		event.Changes = append(event.Changes, "authority="+u.Authority)
	}
	if slices.Contains(change.Actions, "set_name") {
		event.Changes = append(event.Changes, "full_name")
	}
	if change.NeedsPassword {
		event.Changes = append(event.Changes, "password")
	}
	if h.Audit.Record(ctx, &request.Call{Caller: c.Caller, Operation: c.Operation, Event: event}, outcome) != nil {
		c.Event = event
		return false
	}
	return true
}

func staffChangeOut(c account.StaffChange) client.StaffChange {
	return client.StaffChange{
		Line: c.Line, Login: c.After.Login, FullName: c.After.FullName, Actions: c.Actions, NewPassword: c.NeedsPassword,
		Role: client.Role(c.After.Role), Post: c.After.Post, Authority: c.After.Authority,
		FormerRole: client.Role(c.Before.Role), FormerPost: c.Before.Post,
	}
}
