package list

import (
	"vigie/api/gen"
	"vigie/internal/lifecycle"
	"vigie/watchlist"
)

// stoppedEntries returns the entries on which somebody waits, is held or was handed over.
type stoppedEntries func() (map[watchlist.EntryID]bool, error)

// warn warns if a change takes back part of such a person's identity. before is nil for a new entry.
func (find stoppedEntries) warn(e, before *watchlist.Entry) []gen.Warning {
	if before == nil || !lifecycle.Corrects(e, before) {
		return nil
	}
	detail := "somebody waits, is held or was handed over under the former identity: call the post, which must compare again or tell " +
		"the authority ('vigie entry stops')"
	stopped, err := find()
	if err != nil {
		detail = "the identity changes, and the node could not tell whether somebody is held under the former one: ask the posts"
	} else if !stopped[e.ID] {
		return nil
	}
	return []gen.Warning{{Pointer: "/", Code: "person_stopped", Detail: detail}}
}
