package account

import (
	"cmp"
	"slices"
	"strings"

	"vigie/watchlist"
	"vigie/watchlist/cell"
)

// StaffCluster is what a sheet is compared with.
type StaffCluster struct {
	Users []watchlist.User
	// EdgePosts are the names of the edge posts, and Posts those of all posts.
	EdgePosts, Posts []string
	// Services begins with the one that runs the cluster.
	Services []string
	// Caller is who imports the sheet.
	Caller watchlist.UserID
}

// StaffChange is what happens to one account.
type StaffChange struct {
	Line int
	// Before is zero for a new account. After lacks a new account's id, and a new password.
	Before, After watchlist.User
	// Actions are words of the contract's StaffChange.
	Actions       []string
	NeedsPassword bool
}

// Plan is what a sheet would change. It holds only if the sheet has no problems.
type Plan struct {
	// Changes begins with the accounts to disable, which are the most urgent.
	Changes   []StaffChange
	Unchanged int
	// UnknownPosts are the names behind the problems unknown_post.
	UnknownPosts []string
	// WithoutAccount has the logins that the sheet disables and that no account has. They may be mistyped.
	WithoutAccount []string
	// NotGivenBack has the logins whose rows are left out, because they would give back access that was taken away.
	NotGivenBack []string
}

type planner struct {
	StaffCluster
	sheet   *StaffSheet
	plan    Plan
	digest  string
	byLogin map[string]watchlist.User
	// isTaken has the folded logins of all accounts, and isUnlisted the folded names of the enabled accounts without a row.
	isTaken, isUnlisted map[string]bool
}

// Plan compares the sheet with the accounts, and adds what it finds to the sheet's problems.
func (s *StaffSheet) Plan(c StaffCluster) Plan {
	p := planner{
		StaffCluster: c, sheet: s, digest: s.computeDigest(),
		byLogin: map[string]watchlist.User{}, isTaken: map[string]bool{}, isUnlisted: map[string]bool{},
	}
	rows := map[string]int{}
	for _, row := range s.people {
		rows[foldLogin(row.login)]++
	}
	for _, u := range c.Users {
		p.byLogin[u.Login] = u
		p.isTaken[foldLogin(u.Login)] = true
		if !u.Disabled && u.FullName != "" && rows[foldLogin(u.Login)] == 0 {
			p.isUnlisted[foldName(u.FullName)] = true
		}
	}
	for _, row := range s.people {
		if rows[foldLogin(row.login)] > 1 {
			s.reportCell(row.line, fieldLogin, "duplicate")
		} else {
			p.planRow(&row)
		}
	}
	slices.SortStableFunc(s.Problems, func(a, b StaffProblem) int { return a.Line - b.Line })
	slices.SortStableFunc(p.plan.Changes, func(a, b StaffChange) int { return a.rank() - b.rank() })
	return p.plan
}

func (c *StaffChange) rank() int {
	if c.After.Disabled {
		return 0
	}
	return 1
}

// foldLogin also drops leading zeros, which a spreadsheet takes from staff numbers.
func foldLogin(login string) string { return strings.TrimLeft(PlainLogin(login), "0") }

func foldName(name string) string {
	return strings.Join(slices.Sorted(slices.Values(cell.Words(name))), " ")
}

// isPartOf reports whether all words of a name are in another.
func isPartOf(name, other string) bool {
	words := cell.Words(other)
	return !slices.ContainsFunc(cell.Words(name), func(word string) bool { return !slices.Contains(words, word) })
}

func (p *planner) planRow(row *person) {
	old, exists := p.byLogin[row.login]
	switch {
	case !exists && p.isTaken[foldLogin(row.login)]:
		p.sheet.reportCell(row.line, fieldLogin, "look_alike")
	case !exists && row.isGone && p.isUnlisted[foldName(row.name)]:
		p.sheet.reportCell(row.line, fieldLogin, "no_account")
	case !isPartOf(row.name, old.FullName) && !isPartOf(old.FullName, row.name):
		p.sheet.reportCell(row.line, fieldName, "other_name")
	case row.isGone && !exists:
		p.plan.WithoutAccount = append(p.plan.WithoutAccount, row.login)
	case row.isGone:
		next := old
		next.Disabled = true
		p.addChange(StaffChange{Line: row.line, Before: old, After: next})
	case p.givesBack(row, &old):
		p.plan.NotGivenBack = append(p.plan.NotGivenBack, row.login)
	default:
		if row.renews && old.NeedsPassword() {
			old.RenewedBySheet = "" // A theft has ended the password that this sheet may have given.
		}
		p.addChange(StaffChange{Line: row.line, Before: old, After: p.applyRow(row, old)})
	}
}

// givesBack reports whether a row would enable an account, or return a role that it has lost. Nothing tells an old sheet from a new
// one, so only a change by hand does that.
func (p *planner) givesBack(row *person, u *watchlist.User) bool {
	role := cmp.Or(row.role, u.Role)
	returnsToHost := role == watchlist.RoleAdministrator && u.Authority != "" && watchlist.SameOffice(row.service, p.Services[0])
	regainsRole := u.HasLost(role) && (role != u.Role || returnsToHost)
	return (u.Disabled && row.isActive) || regainsRole
}

// applyRow returns an account as a row wants it.
func (p *planner) applyRow(row *person, u watchlist.User) watchlist.User {
	u.Login = row.login
	u.Role = cmp.Or(row.role, u.Role, watchlist.RoleOfficer)
	if !isPartOf(row.name, u.FullName) {
		u.FullName = row.name
	}
	if row.renews {
		u.RenewedBySheet = p.digest
	}
	isAnotherPost := !watchlist.SameOffice(row.post, u.Post) || u.Post == "" || p.areTwoEdgePosts(row.post, u.Post)
	if row.post != "" && isAnotherPost {
		u.Post = p.findPost(row)
	}
	if row.post != "" && watchlist.HasOffice(p.EdgePosts, u.Post) && u.CanBeStaff() && !u.Disabled && !u.IsStaffOf(u.Post) {
		u.Posting.Add(u.Post) // An account from before the upgrade goes to its post only when somebody says so.
	}
	if row.service != "" && !watchlist.SameOffice(row.service, cmp.Or(u.Authority, p.Services[0])) {
		switch u.Authority = findOffice(p.Services, row.service); u.Authority {
		case "":
			p.sheet.reportCell(row.line, fieldService, "unknown_service")
		case p.Services[0]:
			u.Authority = ""
		}
	}
	return u
}

func (p *planner) areTwoEdgePosts(a, b string) bool {
	return a != b && slices.Contains(p.EdgePosts, a) && slices.Contains(p.EdgePosts, b)
}

// findPost returns a row's post as the cluster spells it.
func (p *planner) findPost(row *person) string {
	post := cmp.Or(findOffice(p.EdgePosts, row.post), findOffice(p.Posts, row.post))
	if post == "" {
		p.sheet.reportCell(row.line, fieldPost, "unknown_post")
		if name, err := ParsePost(row.post); err == nil && len(p.plan.UnknownPosts) < maxNewPosts {
			p.plan.UnknownPosts = watchlist.AddOffices(p.plan.UnknownPosts, name)
		}
	}
	return post
}

// maxNewPosts bounds the unknown posts that are listed.
const maxNewPosts = 200

// findOffice returns the spelling of a name among the known ones, or "".
func findOffice(known []string, name string) string {
	if slices.Contains(known, name) {
		return name
	}
	return watchlist.FindOrZero(known, func(office string) bool { return watchlist.SameOffice(office, name) })
}

// addChange puts a change into the plan, unless it changes nothing or is not allowed.
func (p *planner) addChange(c StaffChange) {
	old, next := &c.Before, &c.After
	c.Actions = listActions(old, next)
	// A password that was chosen at an edge post holds only there.
	isMovedByRole := watchlist.HasOffice(p.EdgePosts, next.Post) && old.CanBeStaff() != next.CanBeStaff()
	changesMachine := old.Post != next.Post || isMovedByRole
	c.NeedsPassword = old.ID == "" || changesMachine || old.RenewedBySheet != next.RenewedBySheet
	changesAccess := c.NeedsPassword || old.Role != next.Role || old.Authority != next.Authority
	switch {
	case len(c.Actions) == 0:
		p.plan.Unchanged++
	case old.Posting.FromHome:
		p.sheet.report(c.Line, "", "from_home")
	case old.Disabled && next.Disabled:
		p.sheet.reportCell(c.Line, fieldStatus, "is_disabled")
	case old.Provider != "" && changesAccess:
		p.sheet.report(c.Line, "", "of_provider")
	case old.ID == p.Caller && (changesAccess || next.Disabled):
		p.sheet.report(c.Line, "", "self_change")
	case old.Administers() && !next.Administers():
		p.sheet.report(c.Line, "", "administrator")
	default:
		if c.NeedsPassword {
			next.Post = cmp.Or(findOffice(p.EdgePosts, next.Post), next.Post)
		}
		p.plan.Changes = append(p.plan.Changes, c)
	}
}

func listActions(old, next *watchlist.User) (actions []string) {
	if old.ID == "" {
		return []string{"create"}
	}
	add := func(action string, applies bool) {
		if applies {
			actions = append(actions, action)
		}
	}
	add("disable", next.Disabled && !old.Disabled)
	add("move", old.Post != next.Post || old.Posting != next.Posting)
	add("set_role", old.Role != next.Role)
	add("set_service", old.Authority != next.Authority)
	add("set_name", old.FullName != next.FullName)
	add("renew", old.RenewedBySheet != next.RenewedBySheet)
	return actions
}
