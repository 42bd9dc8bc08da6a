package cluster

import (
	"strings"
	"testing"
	"time"

	"vigie/watchlist"
)

// TestQuorumAdvice: what is said of voters that are silent, for a moment (m) or for
// days (d), among some that answer (a), and nonvoters (n) that don't matter.
func TestQuorumAdvice(t *testing.T) {
	for who, want := range map[string]struct {
		spare, dead int
		words       string
	}{
		"a": {0, 0, ""}, "aaa": {1, 0, ""}, "aaan": {1, 0, ""}, "aaaa": {1, 0, ""}, "aaaaa": {2, 0, ""},
		"aam":   {0, 0, "when one more voter fails, writes stop"},
		"aad":   {0, 1, "join another voter"}, // removing it alone would help nothing
		"aaam":  {0, 0, "when one more"},
		"aaaam": {1, 0, "1 more may fail"},
		"aaadd": {0, 2, "'vigie cluster remove' makes the others count alone"},
		"amm":   {-1, 0, "vigie recover"},
		"addnn": {-1, 2, "writes need 2 of the 3 voters"},
	} {
		var list []MemberStatus
		for i, c := range who {
			m := MemberStatus{Member: watchlist.Member{ID: watchlist.NodeID(who[:i+1]), Name: "post"}, Voting: c != 'n', Reachable: c == 'a'}
			if c == 'd' {
				m.SeenMillis = (48 * time.Hour).Milliseconds()
			}
			list = append(list, m)
		}
		q := quorumOf(list, time.Hour)
		if q.Spare() != want.spare || len(q.Dead) != want.dead || !strings.Contains(q.Advice, want.words) || (want.words == "") != (q.Advice == "") {
			t.Errorf("%s: %+v", who, q)
		}
	}
	never := []MemberStatus{{Voting: true, Reachable: true}, {Voting: true, SeenMillis: -1}}
	if q := quorumOf(never, time.Hour); len(q.Dead) > 0 {
		t.Errorf("a node that runs for an hour calls another dead: %+v", q)
	}
	if q := quorumOf(never, 25*time.Hour); len(q.Dead) != 1 {
		t.Errorf("%+v", q)
	}
}
