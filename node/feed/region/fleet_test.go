package region

import (
	"iter"
	"slices"
	"strings"
	"testing"
	"time"

	"vigie/cluster/registry"
	"vigie/cluster/store/disk"
	"vigie/watchlist"
	"vigie/watchlist/feed"
)

var testNow = time.Date(2027, 1, 5, 12, 0, 0, 0, time.UTC)

func minutesAgo(n time.Duration) int64 { return testNow.Add(-n * time.Minute).UnixMilli() }

type post = EdgePostStatus

var testHome = standard{
	twoFactors: []watchlist.Role{watchlist.RoleSupervisor},
	state: watchlist.PostState{
		Model: "dlib", SecondModel: "both", Calibration: "c1", Disk: disk.Healthy.String(), DiskFreePercent: 50,
		Setup: watchlist.PostSetup{Reported: true, Detector: "yunet", SecondCalibration: "c2", HasPasskeys: true},
	},
}

func makeHealthyPost() post {
	return post{EdgePost: watchlist.EdgePost{
		Name: "kidira", JoinedAt: minutesAgo(1000), Accounts: []watchlist.PostAccount{{Role: watchlist.RoleSupervisor, Decides: true}},
		Contact: watchlist.PostContact{
			At: minutesAgo(2), CurrentAt: minutesAgo(2), StateMark: 1, State: testHome.state,
		},
	}}
}

func describeJudgement(p post) string {
	words := []string{string(p.Health)}
	for _, problem := range p.Problems {
		words = append(words, problem.Code)
	}
	return strings.Join(words, " ")
}

func TestProblemsAndTheirOrder(t *testing.T) {
	var posts []post
	for i, tc := range []struct {
		want   string
		change func(*post)
	}{
		{"trouble lacks_withdrawal silent", func(p *post) { p.Contact.At, p.LacksSince = minutesAgo(6), minutesAgo(0) }},
		{"trouble lacks_withdrawal", func(p *post) { p.LacksSince = minutesAgo(6) }},
		{"trouble lacks_withdrawal older_version", func(p *post) { p.Outdated, p.LacksSince = true, minutesAgo(0) }},
		{"trouble older_version", func(p *post) { p.Outdated, p.Contact.CurrentAt = true, minutesAgo(60) }},
		{"trouble silent", func(p *post) { p.Contact.At, p.Contact.CurrentAt = minutesAgo(60), minutesAgo(60) }},
		{"trouble silent", func(p *post) { p.Contact.At = minutesAgo(-60) }},
		{"trouble silent", func(p *post) {
			p.Contact.BrokenAt, p.LacksSince = testNow.Add(-6*time.Second).UnixMilli(), minutesAgo(0)
		}},
		{"trouble silent not_reported", func(p *post) { p.Contact = watchlist.PostContact{} }},
		{"trouble address", func(p *post) { p.Contact.State.Setup.LacksAddress = true }},
		{"trouble quarantine", func(p *post) { p.InQuarantine = true }},
		{"trouble list_old", func(p *post) { p.Contact.CurrentAt = minutesAgo(16) }},
		{"trouble disk", func(p *post) { p.Contact.State.DiskFreePercent = 9 }},
		{"trouble disk", func(p *post) { p.Contact.State.Disk = "slow" }},
		{"trouble clock", func(p *post) { p.Contact.ClockAhead = -301 }},
		{"trouble nobody_decides", func(p *post) { p.Accounts[0].Disabled = true }},
		{"trouble nobody_decides", func(p *post) { p.Accounts[0].Key = true }},
		{"trouble nobody_decides", func(p *post) { p.Accounts[0].Left = true }},
		{"trouble nobody_decides", func(p *post) { p.AccountsHeard, p.Accounts[0].ChangedAt, p.Accounts[0].GrantedAt = 1, 2, 2 }},
		{"trouble nobody_decides", func(p *post) { p.Accounts[0].Role, p.Contact.State.Setup.HasPasskeys = watchlist.RoleOfficer, false }},
		{"trouble unsent", func(p *post) { p.Contact.UnsentSince = minutesAgo(16) }},
		{"trouble provisional", func(p *post) { p.Contact.State.Provisional = 1 }},
		{"trouble models", func(p *post) { p.Contact.State.ModelsBehind = true }},
		{"trouble models", func(p *post) { p.Contact.State.SecondModel = "" }},
		{"trouble models", func(p *post) { p.Contact.State.Calibration = "c0" }},
		{"trouble models", func(p *post) { p.Contact.State.Setup.SecondCalibration = "c0" }},
		{"trouble models", func(p *post) { p.Contact.State.Setup.Detector = "hog" }},
		{"trouble one_factor", func(p *post) { p.Contact.State.Setup.HasPasskeys = false }},
		{"trouble invitation_ended", func(p *post) { p.JoinedAt, p.EndsAt = 0, minutesAgo(1) }},
		{"unknown not_reported", func(p *post) { p.Contact.StateMark, p.Contact.State = 0, watchlist.PostState{} }},
		{"ok", func(p *post) { p.LacksSince, p.Contact.UnsentSince = minutesAgo(1), minutesAgo(1) }},
		{"", func(p *post) { p.RemovedAt, p.Contact.At = minutesAgo(60), minutesAgo(60) }},
	} {
		p := makeHealthyPost()
		tc.change(&p)
		judgePost(&p, testHome, testNow)
		if got := describeJudgement(p); got != tc.want {
			t.Errorf("case %d is %q, want %q", i, got, tc.want)
		}
		posts = append(posts, p)
	}
	if !slices.IsSortedFunc(posts, compareUrgency) || compareUrgency(posts[0], posts[3]) >= 0 {
		t.Error("the cases above are not ordered by urgency")
	}
}

type leaves []feed.Leaf

func (l leaves) FeedRecord(_ *registry.Feed, record string) (uint64, bool, error) {
	at := slices.IndexFunc(l, func(leaf feed.Leaf) bool { return leaf.Record == record })
	return uint64(at), at >= 0, nil
}

func (l leaves) FeedLeaf(_ *registry.Feed, seq uint64) (feed.Kept, error) {
	return feed.Kept{Leaf: &l[seq]}, nil
}

func (l leaves) FeedLeaves(f *registry.Feed, from uint64) iter.Seq2[feed.Kept, error] {
	return func(yield func(feed.Kept, error) bool) {
		for seq := from; seq < uint64(len(l)); seq++ {
			if !yield(l.FeedLeaf(f, seq)) {
				return
			}
		}
	}
}

func TestAPostLacksTheWithdrawalsThatItHasNotConfirmed(t *testing.T) {
	log := leaves{
		{Type: feed.Put}, {Type: feed.Tombstone, Record: "first", Time: 10}, {Type: feed.Tombstone, Time: 20}, {Type: feed.Put},
	}
	f := &registry.Feed{Epoch: 3, Size: 4, Fork: &feed.Fork{Epoch: 2, Size: 2}}
	var scanner withdrawalScanner
	for _, tc := range []struct {
		epoch, held    uint64
		ofAny, ofFirst int64
	}{{3, 0, 10, 10}, {3, 1, 10, 10}, {3, 2, 20, 0}, {3, 3, 0, 0}, {3, 1, 10, 10}, {2, 9, 20, 0}, {1, 9, 10, 10}} {
		contact := watchlist.PostContact{Epoch: tc.epoch, Size: 9, Held: tc.held}
		ofAny, _ := scanner.findFirst(log, f, countConfirmed(f, contact))
		ofFirst, _ := findWithdrawalOf("first", log, f, countConfirmed(f, contact))
		if ofAny != tc.ofAny || ofFirst != tc.ofFirst {
			t.Errorf("%+v: got %d and %d", tc, ofAny, ofFirst)
		}
	}
}

func TestPostHoldsOnlyWhatItHasConfirmed(t *testing.T) {
	log := leaves{{Type: feed.Put, Record: "old"}, {Type: feed.Tombstone, Record: "gone"}, {Type: feed.Put, Record: "new"}}
	for record, want := range map[string]string{"old": "holds", "new": "may_hold", "gone": "not_shown", "never": "not_shown"} {
		if got, err := findHolding(record, log, &registry.Feed{}, 2); got != want || err != nil {
			t.Errorf("%s: got %q, %v", record, got, err)
		}
	}
}
