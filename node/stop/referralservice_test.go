package stop

import (
	"bytes"
	"errors"
	"fmt"
	"log/slog"
	"os"
	"path/filepath"
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"github.com/google/go-cmp/cmp"

	"vigie/cluster/store/seal"
	"vigie/internal/testkit"
	"vigie/watchlist"
	"vigie/watchlist/stop/lifecycle"
)

const (
	hour       = int64(3600 * 1000)
	searchedAt = 1_800_000_000_000
	entryID    = watchlist.EntryID("SEN-0192f0c1-3333-7abc-8def-0123456789ab")
	recordID   = watchlist.AdjudicationID("SEN-0192f0c1-6666-8abc-8def-0123456789ab")
)

// post is a node's service with a registry and a clock that a test sets.
type post struct {
	*Referrals
	t   *testing.T
	dir string
	key *seal.Key

	now       int64
	records   []*watchlist.Adjudication // the last change first
	erased    bool
	connected bool
}

func newPost(t *testing.T) *post {
	t.Helper()
	key, err := seal.NewKey()
	must(t, err)
	p := &post{t: t, dir: filepath.Join(t.TempDir(), "referrals"), key: key, now: searchedAt, connected: true}
	p.Referrals = &Referrals{
		Log:         slog.New(slog.DiscardHandler),
		Registry:    p,
		Records:     p,
		IsLoaded:    func() bool { return true },
		Copies:      &RecordCopies{},
		Others:      func() []watchlist.Member { return nil },
		Provisional: func() []watchlist.ProvisionalEntry { return nil },
		IsEdgePost:  func() bool { return p.Home != nil },
		Stamp:       func() watchlist.ListStamp { return watchlist.ListStamp{Connected: p.connected} },
		LastChange:  func(watchlist.Desk) uint64 { return 0 },
		Now:         func() time.Time { return time.UnixMilli(p.now) },
	}
	p.restart()
	return p
}

var must = testkit.Must

func (p *post) restart() {
	var err error
	p.Store, err = OpenStore(p.dir, p.key)
	must(p.t, err)
}

func (p *post) Alert(*watchlist.Adjudication, int64) (lifecycle.Alert, error) {
	return lifecycle.Alert{}, nil
}

func (p *post) Report(watchlist.ReportID) (*watchlist.ReportedDocument, error) {
	return nil, watchlist.ErrNotFound
}

func (p *post) Entry(watchlist.EntryID) (*watchlist.Entry, error) {
	if p.erased {
		return nil, watchlist.ErrNotFound
	}
	return &watchlist.Entry{}, nil
}

func (p *post) Adjudication(id watchlist.AdjudicationID) (watchlist.Adjudication, error) {
	if i := slices.IndexFunc(p.records, func(a *watchlist.Adjudication) bool { return a.ID == id }); i >= 0 {
		return *p.records[i], nil
	}
	return watchlist.Adjudication{}, watchlist.ErrNotFound
}

func (p *post) Adjudications(q watchlist.AdjudicationQuery) (out []watchlist.Adjudication, err error) {
	for _, a := range p.records {
		if q.Admits(a) {
			out = append(out, *a)
		}
	}
	return out, nil
}

// refer opens the record, as the officer's verdict does when it arrives.
func (p *post) refer() {
	p.records = []*watchlist.Adjudication{{
		ID: recordID, Encounter: watchlist.Encounter{Entry: entryID, By: "officer", At: searchedAt},
		Action: watchlist.ActionLocate, Status: watchlist.VerdictPossible, OpenedAt: p.now,
	}}
	p.decide(watchlist.VerdictPossible)
}

func (p *post) decide(v watchlist.Verdict) {
	if why := p.records[0].Take(watchlist.VerdictStep{Verdict: v, Role: watchlist.RoleSupervisor, At: p.now}, p.now); why != "" {
		p.t.Fatal(why)
	}
}

// passHours moves the clock, and lets the node look at its attachments before and after.
func (p *post) passHours(n int64) {
	must(p.t, p.sweep())
	p.now += n * hour
	must(p.t, p.sweep())
}

func (p *post) files() []string {
	files, err := filepath.Glob(filepath.Join(p.dir, "*"))
	must(p.t, err)
	return files
}

func sample() *watchlist.Attachment {
	return &watchlist.Attachment{Record: recordID, By: "officer", At: searchedAt, Traveller: watchlist.Traveller{
		Names: []string{"Plantedname"}, Photos: []watchlist.TravellerPhoto{{Image: []byte("\xff\xd8\xffPlantedphoto"), Source: "live"}},
	}}
}

// TestAttachmentLifetime: what ends an attachment, and what does not. Each history ends with a restart.
func TestAttachmentLifetime(t *testing.T) {
	const confirmed, possible, other = watchlist.VerdictConfirmed, watchlist.VerdictPossible, watchlist.VerdictNotSamePerson
	hit := func(p *post) { p.refer(); p.decide(confirmed); p.passHours(100) }
	for _, c := range []struct {
		name    string
		history func(*post)
		kept    bool
	}{
		{"undecided for 71 hours", func(p *post) { p.refer(); p.passHours(71) }, true},
		{"undecided for 72 hours", func(p *post) { p.refer(); p.passHours(72) }, false},
		{"another person", func(p *post) { p.refer(); p.decide(other) }, false},
		{"inconclusive", func(p *post) { p.refer(); p.decide(watchlist.VerdictInconclusive) }, false},
		{"ruled out and opened again unseen", func(p *post) { p.refer(); p.decide(other); p.decide(possible) }, false},
		{"entry erased", func(p *post) { p.refer(); p.erased = true }, false},
		{"cut off for 71 hours", func(p *post) { p.connected = false; p.passHours(71) }, true},
		{"cut off for 72 hours", func(p *post) { p.connected = false; p.passHours(72) }, false},
		{"cut off after the referral", func(p *post) { p.refer(); p.connected = false; p.passHours(72) }, false},
		{"a late record adds no time", func(p *post) { p.passHours(70); p.refer(); p.passHours(2) }, false},
		{"hit", hit, true},
		{"hit after five years", func(p *post) { hit(p); p.passHours(5 * 365 * 24) }, false},
		{"hit whose record is deleted", func(p *post) { hit(p); p.records = nil }, false},
		{"hit while the registry is rebuilt", func(p *post) { hit(p); p.records, p.connected = nil, false }, true},
		{"hit whose entry is erased", func(p *post) { hit(p); p.erased = true }, true},
		{"hit opened again", func(p *post) { hit(p); p.decide(possible); p.passHours(71) }, true},
		{"hit opened again for 72 hours", func(p *post) { hit(p); p.decide(possible); p.passHours(72) }, false},
		{"hit reversed", func(p *post) { hit(p); p.decide(possible); p.decide(other) }, false},
		{"damaged file", func(p *post) { must(p.t, os.WriteFile(p.files()[0], []byte("x"), 0o600)); p.passHours(72) }, false},
	} {
		t.Run(c.name, func(t *testing.T) {
			p := newPost(t)
			must(t, p.Attach(sample()))
			c.history(p)
			if len(p.records) > 0 { // No reader sees what the next sweep erases.
				if a, state, err := p.Attachment(t.Context(), p.records[0]); err != nil || (a != nil) != c.kept {
					t.Errorf("state %s, %v", state, err)
				}
			}
			p.restart()
			p.passHours(0)
			if got := p.files(); (len(got) > 0) != c.kept {
				t.Errorf("on disk: %v", got)
			}
		})
	}
}

// TestAttachmentOnDisk: the file is sealed, follows the node's key, and is overwritten when it is erased.
func TestAttachmentOnDisk(t *testing.T) {
	p := newPost(t)
	p.refer()
	must(t, p.Attach(sample()))
	second := sample()
	second.Traveller.Names = []string{"Somebody else"}
	must(t, p.Attach(second))

	renewed, err := p.key.Renewed()
	must(t, err)
	p.key.Become(renewed)
	must(t, p.Store.Reseal())
	p.key, err = renewed.Alone()
	must(t, err)
	must(t, os.WriteFile(filepath.Join(p.dir, ".half-written.17"), []byte("x"), 0o600))
	p.restart()
	got, _, err := p.Attachment(t.Context(), p.records[0])
	must(t, err)
	if diff := cmp.Diff(sample(), got); diff != "" || len(p.files()) != 1 {
		t.Fatalf("files %v\n%s", p.files(), diff)
	}

	blocks := filepath.Join(t.TempDir(), "same-blocks")
	must(t, os.Link(p.files()[0], blocks))
	if b, err := os.ReadFile(blocks); err != nil || bytes.Contains(b, []byte("Planted")) {
		t.Errorf("the file is not sealed: %v", err)
	}
	p.passHours(72)
	if b, err := os.ReadFile(blocks); err != nil || len(bytes.Trim(b, "\x00")) > 0 {
		t.Errorf("the file was not overwritten: %v", err)
	}
}

func TestAttachRefusals(t *testing.T) {
	for name, c := range map[string]struct {
		change func(*post, *watchlist.Attachment)
		want   error
	}{
		"decided":          {func(p *post, _ *watchlist.Attachment) { p.decide("inconclusive") }, watchlist.ErrReferralClosed},
		"another account":  {func(_ *post, a *watchlist.Attachment) { a.By = "kidira/officer" }, watchlist.ErrReferralClosed},
		"a path for an id": {func(_ *post, a *watchlist.Attachment) { a.Record = "../keys" }, watchlist.ErrNotFound},
		"an old hit": {
			func(p *post, _ *watchlist.Attachment) { p.decide(watchlist.VerdictConfirmed); p.passHours(72) }, watchlist.ErrReferralClosed,
		},
		"too many": {func(p *post, _ *watchlist.Attachment) {
			for i := range maxUndecided {
				p.Store.files[watchlist.AdjudicationID(fmt.Sprint(i))] = file{}
			}
		}, watchlist.ErrOverloaded},
	} {
		p, a := newPost(t), sample()
		p.refer()
		c.change(p, a)
		if err := p.Attach(a); !errors.Is(err, c.want) || len(p.files()) > 0 {
			t.Errorf("%s: %v, files %v", name, err, p.files())
		}
	}
	for pointer, traveller := range map[string]watchlist.Traveller{
		"/traveller":                {Birth: "1984"},
		"/traveller/photos/0/image": {Photos: []watchlist.TravellerPhoto{{Image: []byte("<svg onload=…>")}}},
	} {
		err := newPost(t).Attach(&watchlist.Attachment{Record: recordID, Traveller: traveller})
		if bad, _ := errors.AsType[watchlist.ValidationError](err); len(bad) != 1 || bad[0].Pointer != pointer {
			t.Errorf("%s: %v", pointer, err)
		}
	}
}

// TestReferralsHideDiscreetAlerts: discreet alerts on an officer's searches change neither the list, however many they
// are, nor when a waiting officer is answered.
func TestReferralsHideDiscreetAlerts(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		p := newPost(t)
		p.refer()
		q := watchlist.ReferralQuery{By: "officer", Within: time.Hour, Wait: 20 * time.Second}
		before, _, err := p.List(t.Context(), q)
		if err != nil || len(before) != 1 {
			t.Fatal(before, err)
		}
		q.Seen = watchlist.ReferralsVersion(before)
		own := p.records[0]
		for range watchlist.MaxReferrals {
			alert := &watchlist.Adjudication{Encounter: watchlist.Encounter{By: "officer", Discreet: true}}
			p.records = slices.Insert(p.records, 0, alert, &watchlist.Adjudication{Encounter: watchlist.Encounter{By: "colleague"}})
		}
		own.Place += 7 // An alert came before it in the same command.
		begin := time.Now()
		after, _, err := p.List(t.Context(), q)
		if diff := cmp.Diff(before, after); diff != "" || err != nil || time.Since(begin) != q.Wait {
			t.Errorf("answered after %v: %v\n%s", time.Since(begin), err, diff)
		}

		var looks uint64
		p.LastChange = func(watchlist.Desk) uint64 {
			if looks++; looks > 1 {
				own.Status = watchlist.VerdictNotSamePerson
			}
			return looks
		}
		begin = time.Now()
		if after, _, _ = p.List(t.Context(), q); after[0].Status != watchlist.VerdictNotSamePerson || time.Since(begin) > time.Second {
			t.Errorf("a decision is told after %v as %+v", time.Since(begin), after)
		}
	})
}
