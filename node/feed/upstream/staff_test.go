package upstream

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"vigie/watchlist"
	"vigie/watchlist/command"
)

func TestAnswerReopensOnlyWhomThePostReportedAsDisabled(t *testing.T) {
	reported := []watchlist.HeldAccount{{Account: watchlist.PostAccount{ID: "u0"}}, {Account: watchlist.PostAccount{ID: "u1", Disabled: true}}}
	for _, count := range []int{3, 1000} {
		answer := command.HomeStaff{Version: 7}
		for i := range count {
			answer.Staff = append(answer.Staff, watchlist.User{ID: watchlist.UserID(fmt.Sprint("u", i)), PasswordHash: strings.Repeat("x", 100)})
		}
		parts := splitAnswer(answer, reported)
		var joined command.HomeStaff
		for i, part := range parts {
			encoded, err := command.Marshal(part)
			isLast := i == len(parts)-1
			if err != nil || len(encoded) > maxBatchBytes || len(part.Staff) == 0 || isLast != (part.Version == 7) {
				t.Errorf("part %d has %d bytes, %d copies and version %d: %v", i, len(encoded), len(part.Staff), part.Version, err)
			}
			joined.Staff = append(joined.Staff, part.Staff...)
			joined.Reopened = append(joined.Reopened, part.Reopened...)
		}
		if !slices.Equal(joined.Staff, answer.Staff) || !slices.Equal(joined.Reopened, []watchlist.UserID{"u1"}) {
			t.Errorf("%d of %d copies are stored, and %v reopened", len(joined.Staff), count, joined.Reopened)
		}
	}
}
