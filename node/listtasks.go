package node

import (
	"cmp"
	"errors"
	"maps"
	"slices"
	"strconv"
	"time"

	"vigie/cluster/registry"
	"vigie/internal/texts"
	"vigie/node/account"
	"vigie/node/search"
	"vigie/node/upkeep"
	"vigie/watchlist"
	"vigie/watchlist/list/listfile"
)

// listEntryTasks counts the country's own entries that are drafts, due for review, about to end or unable to raise a lead, and its exports.
func (n *Node) listEntryTasks() (tasks []upkeep.Task, _ error) {
	if n.isEdgePost() {
		return nil, nil
	}
	// owner is nil for a count over all services.
	add := func(level upkeep.TaskLevel, code, page string, count int, owner *watchlist.Origin) {
		task := upkeep.NewTask(level, code, "", count).At("entries/" + page).For(account.EntriesRead)
		if task.Owner = owner; owner != nil {
			task.Subject = owner.Authority
		}
		if owner != nil && owner.Authority != n.Cluster.Origin().Authority {
			task.Detail = texts.Same(owner.Authority)
		}
		if count > 0 {
			tasks = append(tasks, task)
		}
	}
	d := n.Deadlines.Get()
	add(upkeep.Warning, "entries_ran_out", "due", d.RanOut, nil)
	add(upkeep.Notice, "entries_drafts", "drafts", d.Drafts, nil)
	add(upkeep.Notice, "entries_overdue", "due", d.Overdue, nil)
	add(upkeep.Notice, "entries_review", "due", d.ReviewsSoon, nil)
	add(upkeep.Notice, "entries_ending", "due", d.Soon, nil)

	census := n.AlertCounts.Latest()
	if d.At == 0 || census.At == 0 {
		tasks = append(tasks, upkeep.NewTask(upkeep.Notice, "entries_uncounted", "").For(account.EntriesWrite))
	}
	byOwner := sumOwnAlerts(census, n.Cluster.Origin().Country)
	byName := func(a, b watchlist.Origin) int { return cmp.Compare(a.Authority, b.Authority) }
	for _, owner := range slices.SortedFunc(maps.Keys(byOwner), byName) {
		add(upkeep.Notice, "entries_never", "indistinct", byOwner[owner].Never, &owner)
		add(upkeep.Notice, "entries_document", "indistinct", byOwner[owner].WithDocument, &owner)
		add(upkeep.Notice, "entries_displaced", "displaced", byOwner[owner].Displaced, &owner)
	}

	cases, err := registry.Cases.List(n.Registry)
	exports := slices.DeleteFunc(cases, func(c watchlist.Case) bool { return c.Export == nil || c.KeepUntil() <= n.nowMillis() })
	if len(exports) > 0 {
		tasks = append(tasks, upkeep.NewTask(upkeep.Notice, "exports", "", len(exports)).At("nodes").For(account.IncidentsRead))
	}
	return tasks, err
}

// listImportTasks has a task for each import that has left something to decide. A person may have named a list after somebody, so its
// name stands only in the detail.
func (n *Node) listImportTasks() (tasks []upkeep.Task, _ error) {
	sources, failed := registry.ListSources.List(n.Registry)
	for _, source := range sources {
		all, err := n.Imports.ListUnfinished(&source)
		failed = errors.Join(failed, err)
		for _, u := range all {
			subject, day := strconv.FormatInt(u.At, 10), time.UnixMilli(u.At).UTC().Format(time.DateOnly)
			task := upkeep.NewTask(upkeep.Warning, "import_unfinished", subject, day, u.CountGone(), u.CountRows())
			if task.Owner = &source.Owner; source.Name != listfile.ListOfIDs {
				task.Detail = texts.Same(source.Name)
			}
			tasks = append(tasks, task.At("imports").For(account.ImportsWrite))
		}
	}
	return tasks, failed
}

// sumOwnAlerts sums up, by service, the entries of this country that come from no public list.
func sumOwnAlerts(census search.AlertCensus, own watchlist.Country) map[watchlist.Origin]search.AlertTally {
	byOwner := map[watchlist.Origin]search.AlertTally{}
	for group, t := range census.Groups {
		if group.Owner.Country == own && !group.Public {
			sum := byOwner[group.Owner]
			sum.Never += t.Never
			sum.WithDocument += t.WithDocument
			sum.Displaced += t.Displaced
			byOwner[group.Owner] = sum
		}
	}
	return byOwner
}
