package upkeep

import (
	"context"
	"errors"
	"testing"

	"vigie/watchlist"
)

func TestErasureReportSettlesUnknownRemoval(t *testing.T) {
	unknown := watchlist.ErrOutcomeUnknown
	for name, c := range map[string]struct {
		removeErr, wantErr error
		report             watchlist.TravellerErasure
	}{
		"removed while away":    {report: watchlist.TravellersUnconfirmed},
		"no answer, erased":     {removeErr: unknown, report: watchlist.TravellersErased},
		"no answer, some kept":  {removeErr: unknown, report: watchlist.TravellersKept},
		"no answer, no report":  {removeErr: unknown, report: watchlist.TravellersUnconfirmed, wantErr: unknown},
		"refused by the leader": {removeErr: watchlist.ErrMemberAway, report: watchlist.TravellersErased, wantErr: watchlist.ErrMemberAway},
	} {
		got, err := confirmRemoval(t.Context(), c.removeErr, func(context.Context) watchlist.TravellerErasure { return c.report })
		if !errors.Is(err, c.wantErr) || err == nil && got != c.report {
			t.Errorf("%s: got %q, %v; want %q, %v", name, got, err, c.report, c.wantErr)
		}
	}
}
