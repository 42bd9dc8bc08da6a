package dossier

import (
	"time"

	"vigie/node/audit"
	"vigie/watchlist"
)

// sighting says that one kind of read showed an account one entry or document. A queue names an entry once for each traveller, and
// nth tells these apart. Every read also has a sighting without an id, for the screen itself.
type sighting struct {
	node, account, post, operation, subject, id string
	query                                       watchlist.QueryID
	nth                                         int
}

func listSightings(l *line) []sighting {
	base := sighting{node: l.Node, account: l.Principal, post: l.Post, operation: l.Operation, subject: l.Subject, query: l.Query}
	out := []sighting{base}
	counts := map[string]int{}
	add := func(id string) {
		counts[id]++
		s := base
		s.id, s.nth = id, counts[id]
		out = append(out, s)
	}
	for _, id := range l.Entries {
		add(string(id))
	}
	for _, id := range l.Reports {
		add(string(id))
	}
	return out
}

// foldRefreshes counts each read that showed nothing new on the line of the read that it repeats. The lines are in order of time.
// Only what the node recorded decides, so a client cannot pass a look off as a refresh.
func foldRefreshes(lines []line) (out []line) {
	lastSeen := map[sighting]time.Time{}
	shownOn := map[sighting]int{}
	for _, l := range lines {
		if !audit.MayBeRefresh(&l.AuditEvent) {
			out = append(out, l)
			continue
		}
		sightings := listSightings(&l)
		isNew, repeated := false, shownOn[sightings[len(sightings)-1]]
		for _, s := range sightings {
			isNew = isNew || l.At.Sub(lastSeen[s]) > audit.RefreshWindow
			lastSeen[s] = l.At
		}
		if !isNew {
			out[repeated].Refreshes += 1 + l.Refreshes
			out[repeated].RefreshedAt = max(out[repeated].RefreshedAt, l.Time, l.RefreshedAt)
			continue
		}
		for _, s := range sightings {
			shownOn[s] = len(out)
		}
		out = append(out, l)
	}
	return out
}
