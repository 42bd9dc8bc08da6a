package access

import (
	"testing"

	"vigie/node/feed/region"
	"vigie/watchlist"
)

func TestTheStaffOfARemovedPostNeedPasswords(t *testing.T) {
	u := watchlist.User{ID: "u1", Role: watchlist.RoleOfficer, Post: "kidira"}
	u.Posting = watchlist.Posting{ChosenHash: "chosen", ChosenAt: "kidira"}
	u.Posting.Add(u.Post)
	known := Known{edges: []region.EdgePostStatus{{EdgePost: watchlist.EdgePost{Name: "kidira", AccountsHeard: 1}}}}
	if got := known.WarnOfPosts(&u); len(got) > 0 {
		t.Errorf("while the post works: %+v", got)
	}
	known.edges = nil
	if got := known.WarnOfPosts(&u); len(got) != 1 || got[0].Code != "needs_password" {
		t.Errorf("after its removal: %+v", got)
	}
}
