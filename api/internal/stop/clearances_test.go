package stop

import (
	"context"
	"fmt"
	"testing"

	"vigie/api/client"
	"vigie/api/internal/request"
	"vigie/watchlist"
)

type entryCounter map[watchlist.EntryID]int

func (c entryCounter) Append(_ context.Context, e watchlist.AuditEvent) (uint64, error) {
	if len(e.Entries) > request.MaxAudited {
		return 0, watchlist.ErrTooLarge
	}
	for _, id := range e.Entries {
		c[id]++
	}
	return 1, nil
}

// TestLongListOfClearancesIsAudited checks that each entry is logged once, in events that the log takes.
func TestLongListOfClearancesIsAudited(t *testing.T) {
	const entries = 25_000
	items := make([]client.ListedClearance, entries+100)
	for i := range items {
		items[i].EntryId = fmt.Sprint("SEN-", i%entries)
	}
	logged, call := entryCounter{}, &request.Call{Event: watchlist.AuditEvent{Kind: watchlist.AuditRead}}
	h := &ClearanceLister{Audit: &request.Recorder{Env: &request.Env{}, Auditor: logged}}
	if err := h.auditClearances(request.WithCall(t.Context(), call), items); err != nil {
		t.Fatal(err)
	}
	if _, err := logged.Append(t.Context(), call.Event); err != nil || len(logged) != entries || logged["SEN-7"] != 1 {
		t.Errorf("%d entries are logged, one of them %d times: %v", len(logged), logged["SEN-7"], err)
	}
}
