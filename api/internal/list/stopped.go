package list

import (
	"vigie/api/client"
	"vigie/watchlist"
	"vigie/watchlist/stop/lifecycle"
)

// stoppedEntries reports whether somebody waits, is held or was handed over on an entry.
type stoppedEntries func(watchlist.EntryID) (bool, error)

// warn warns if a change takes back part of such a person's identity. before is nil for a new entry.
func (find stoppedEntries) warn(e, before *watchlist.Entry) []client.Warning {
	if before == nil || !lifecycle.Corrects(e, before) {
		return nil
	}
	detail := "somebody waits, is held or was handed over under the former identity: call the post, which must compare again or tell " +
		"the authority ('vigie entry stops')"
	isStopped, err := find(e.ID)
	if err != nil {
		detail = "the identity changes, and the node could not tell whether somebody is held under the former one: ask the posts"
	} else if !isStopped {
		return nil
	}
	return []client.Warning{{Pointer: "/", Code: "person_stopped", Detail: detail}}
}
