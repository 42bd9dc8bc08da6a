package list

import (
	"cmp"
	"encoding/base64"
	"encoding/json"

	"vigie/api/internal/request"
	"vigie/watchlist"
)

// cursorLife is how long a cursor of the change feed is taken, in milliseconds. No record of a hit is deleted that soon.
const cursorLife = 30 * 24 * 3600 * 1000

// listState names the list at one moment.
type listState struct {
	Index uint64 `json:"i"`
	At    int64  `json:"t"`
	// LastWrite is the raft index of the last write of an entry, or 0. It differs in a cluster that has lost writes since.
	LastWrite uint64 `json:"w"`
}

// changeCursor is a reader's position in the change feed. The reader has all changes up to From, which is zero at the start. While
// it reads those up to To, in the order of ids, After is the last id that it has.
type changeCursor struct {
	Owner      string            `json:"o"`
	RestoredAt int64             `json:"r"`
	From       listState         `json:"f"`
	To         listState         `json:"u,omitzero"`
	After      watchlist.EntryID `json:"a,omitempty"`
	// Hit is the place of the last hit that the reader has, or nil at the start.
	Hit *watchlist.AdjudicationPlace `json:"h,omitempty"`
}

func (c *changeCursor) encode() string {
	b, _ := json.Marshal(c) // Numbers and strings always encode.
	return base64.RawURLEncoding.EncodeToString(b)
}

// parseChangeCursor reads the parameter since, and refuses a cursor after which something could be missed. now is the list's state.
func (h *Reader) parseChangeCursor(since string, owner watchlist.Origin, now listState) (c changeCursor, err error) {
	start := changeCursor{Owner: request.HashStrings([]string{string(owner.Country), watchlist.OfficeKey(owner.Authority)})}
	start.RestoredAt, err = h.Node.Partners.RestoredAt()
	if err != nil || since == "start" {
		return start, err
	}
	b, err := base64.RawURLEncoding.DecodeString(since)
	if err != nil || json.Unmarshal(b, &c) != nil || c.Owner != start.Owner {
		return c, request.FailDetail("cursor_invalid", "since: pass start, or unchanged the cursor that your service got last.")
	}
	seen := cmp.Or(c.To, c.From)
	lastWrite, err := h.Node.Registry.FindLastWrite(seen.Index)
	hasForked := lastWrite != seen.LastWrite && min(lastWrite, seen.LastWrite) > 0
	switch {
	case err != nil:
		return c, err
	case c.RestoredAt != start.RestoredAt || seen.Index > now.Index || hasForked:
		return c, request.FailDetail("cursor_expired", "The cluster was restored to an earlier state after this cursor. "+
			"Send your entries and endings again, and begin with since=start.")
	case now.At-seen.At > cursorLife:
		return c, request.FailDetail("cursor_expired", "The cursor is over 30 days old. Begin again with since=start.")
	}
	return c, nil
}
