package incident

import (
	"cmp"
	"slices"
	"sync"

	"vigie/cluster/registry"
	"vigie/watchlist"
	"vigie/watchlist/command"
)

// erasuresPerPage is how many erasures are read at once.
const erasuresPerPage = 1000

// theftWindow is the time in which a thief could write, in Unix milliseconds.
type theftWindow struct{ from, to int64 }

func (w theftWindow) contains(at int64) bool { return w.from <= at && at <= w.to }

// findWindow returns the time from a node's theft until the thief's last credential was ended.
func (r *TheftResponder) findWindow(t *watchlist.Theft) (theftWindow, error) {
	w := theftWindow{from: t.Since, to: t.Done[watchlist.TheftCredentials]}
	users, err := r.Node.Registry().Users()
	for _, u := range users {
		if slices.Contains(t.Accounts, u.ID) {
			w.to = max(w.to, u.DisabledAt)
		}
	}
	return w, err
}

// changeCache remembers the changes in each theft's window, which lies in the past. Finding them reads the whole list.
type changeCache struct {
	mu     sync.Mutex
	byCase map[watchlist.CaseID]foundChanges
}

type foundChanges struct {
	window  theftWindow
	changes []watchlist.RecordChange
}

// ListChanges returns what anybody changed in the list while the thief of a node could, the oldest first. The stolen node's audit log
// is gone, so nothing tells through which node a change came. The caller must not change the result.
func (r *TheftResponder) ListChanges(c *watchlist.Case) ([]watchlist.RecordChange, error) {
	w, err := r.findWindow(c.Theft)
	if err != nil || w.from == 0 || w.to == 0 {
		return nil, err
	}
	cache := &r.changes
	cache.mu.Lock()
	defer cache.mu.Unlock()
	if found := cache.byCase[c.ID]; found.window == w {
		return found.changes, nil
	}
	changes, err := findChanges(r.Node.Registry(), w)
	if err != nil {
		return nil, err
	}
	if cache.byCase == nil {
		cache.byCase = map[watchlist.CaseID]foundChanges{}
	}
	cache.byCase[c.ID] = foundChanges{w, changes}
	return changes, nil
}

func findChanges(reg *registry.Store, w theftWindow) (all []watchlist.RecordChange, _ error) {
	finders := []func(*registry.Store, theftWindow) ([]watchlist.RecordChange, error){findEntryChanges, findReportChanges, findErasures}
	for _, find := range finders {
		changes, err := find(reg, w)
		if err != nil {
			return nil, err
		}
		all = append(all, changes...)
	}
	slices.SortStableFunc(all, func(a, b watchlist.RecordChange) int { return cmp.Compare(a.At, b.At) })
	return all, nil
}

func findEntryChanges(reg *registry.Store, w theftWindow) (out []watchlist.RecordChange, _ error) {
	var touched []watchlist.EntryID
	for e, err := range reg.EachOutline() {
		if err != nil {
			return nil, err
		}
		if e.UpdatedAt >= w.from {
			touched = append(touched, e.ID)
		}
	}
	for _, id := range touched {
		history, err := reg.EntryChanges(id) // A partner's entry has none.
		if err != nil {
			return nil, err
		}
		for _, c := range history {
			if w.contains(c.At) {
				out = append(out, watchlist.RecordChange{Record: string(id), Op: c.Op, By: c.By, At: c.At})
			}
		}
	}
	return out, nil
}

// findReportChanges goes by the first and the last change of each reported document, since no others are kept.
func findReportChanges(reg *registry.Store, w theftWindow) (out []watchlist.RecordChange, _ error) {
	setup, err := registry.Cluster.Get(reg)
	if err != nil {
		return nil, err
	}
	for d, err := range reg.EachReport() {
		if err != nil {
			return nil, err
		}
		if d.ID.Origin() != setup.Origin.Country {
			continue
		}
		if w.contains(d.CreatedAt) {
			out = append(out, watchlist.RecordChange{Record: string(d.ID), Op: string(command.OpCreate), At: d.CreatedAt})
		}
		op := command.OpReplace
		if d.Withdrawn {
			op = command.OpWithdraw
		}
		if d.Revision > 1 && w.contains(d.UpdatedAt) {
			out = append(out, watchlist.RecordChange{Record: string(d.ID), Op: string(op), At: d.UpdatedAt})
		}
	}
	return out, nil
}

func findErasures(reg *registry.Store, w theftWindow) (out []watchlist.RecordChange, _ error) {
	for after := ""; ; {
		page, next, err := reg.Erasures(after, erasuresPerPage)
		for _, e := range page {
			if w.contains(e.At) {
				out = append(out, watchlist.RecordChange{Record: e.Record, Op: "erase", By: e.By, At: e.At})
			}
		}
		if err != nil || next == "" {
			return out, err
		}
		after = next
	}
}

// addChangeTasks names the records that left the list apart from the others, because nobody is stopped for them any more.
func (r *TheftResponder) addChangeTasks(tasks *taskList, c *watchlist.Case) error {
	changes, err := r.ListChanges(c)
	var withdrawn, changed []string
	for _, change := range changes {
		if change.Op == string(command.OpWithdraw) || change.Op == "erase" {
			withdrawn = append(withdrawn, change.Record)
		} else {
			changed = append(changed, change.Record)
		}
	}
	slices.Sort(withdrawn)
	slices.Sort(changed)
	tasks.add("withdrawn", slices.Compact(withdrawn)...)
	tasks.add("changed", slices.Compact(changed)...)
	return err
}
