package fsm_test

import (
	"errors"
	"testing"

	"vigie/cluster/registry"
	"vigie/watchlist"
	"vigie/watchlist/command"
	"vigie/watchlist/feed"
	"vigie/watchlist/feed/feedtest"
)

// TestReceivedAside: a partner's word on documents that we or others have issued, on a
// town's worth of them, and records that break the rules make no copy, take the one
// before away, and hold up nothing in the same frame.
func TestReceivedAside(t *testing.T) {
	p := newPartnered(t)
	a, b := feedtest.Person("MLI", 1), feedtest.Person("MLI", 2)
	p.mali.Put(a, feedtest.Shown)
	p.mali.Put(b, feedtest.Shown)
	p.want(command.OK, p.parts(p.news()...))

	ours, long, sound := feedtest.Stolen("MLI", 1), feedtest.Stolen("MLI", 2), feedtest.Stolen("MLI", 3)
	ours.Issuer, long.NumberTo, sound.NumberTo = "SEN", "B0500000", "B0009999"
	p.mali.Report(ours)
	p.mali.Report(long)
	p.mali.Report(sound)
	a.Revision, a.Category = 2, "tourist"
	p.mali.Put(a, feedtest.Shown)
	p.mali.Withdraw(feed.KindEntry, string(b.ID), 2)
	p.mali.Now += 1000
	p.want(command.OK, p.parts(p.news()...))

	if _, err := p.reg.Entry(b.ID); !errors.Is(err, watchlist.ErrNotFound) {
		t.Error("a withdrawal waits for another record")
	}
	for _, r := range []*watchlist.ReportedDocument{ours, long} {
		if _, err := p.reg.Report(r.ID); !errors.Is(err, watchlist.ErrNotFound) {
			t.Errorf("a document of %s up to %s is reported here: %v", r.Issuer, r.NumberTo, err)
		}
	}
	if _, err := p.reg.Entry(a.ID); !errors.Is(err, watchlist.ErrNotFound) || len(p.index.revisions) != 0 {
		t.Error("an entry is found as its owner no longer has it")
	}
	k, _ := p.kept()
	if k.Live != 4 || k.Aside != 3 || k.Reports != 1 || k.Entries != 0 || k.VerifiedAt != p.mali.Now || k.AsideLast.Detail != string(a.ID) || k.AsideLast.Reason != "invalid_record" {
		t.Errorf("kept: %+v", k)
	}

	a.Revision, a.Category = 3, watchlist.CategorySmuggler
	p.mali.Put(a, feedtest.Shown)
	p.mali.Withdraw(feed.KindReport, string(ours.ID), 2)
	p.mali.Withdraw(feed.KindReport, string(long.ID), 2)
	p.want(command.OK, p.parts(p.news()...))
	if k, _ := p.kept(); k.Aside != 0 || k.Entries != 1 {
		t.Errorf("kept after all was mended: %+v", k)
	}
}

// TestCertifiedKeyStays: however many online keys are drawn before the offline ones sign,
// the one that signs for this country now is kept.
func TestCertifiedKeyStays(t *testing.T) {
	o := newOne(t)
	o.want(command.OK, border(t))
	o.want(command.OK, certify(t, 1, "SEN/country/1"))
	_, certified := noteKey(t, "SEN/feed/1")
	for _, name := range []string{"2", "3", "4", "5", "6", "7"} {
		secret, public := noteKey(t, "SEN/feed/"+name)
		o.want(command.OK, command.BorderPut{Border: watchlist.Border{Name: "DPAF", Signers: []watchlist.FeedSigner{{Verifier: public, Secret: secret}}}})
	}
	b, err := registry.Border.Get(o.reg)
	if err != nil || len(b.Signers) != 5 || b.Signers[0].Verifier != certified {
		t.Errorf("%d keys, the first is %s: %v", len(b.Signers), b.Signers[0].Verifier, err)
	}
}
