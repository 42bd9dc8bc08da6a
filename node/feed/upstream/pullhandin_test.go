package upstream_test

import (
	"log/slog"
	"slices"
	"testing"
	"time"

	"vigie/cluster/fsm"
	"vigie/cluster/member/pki"
	"vigie/cluster/registry"
	"vigie/internal/testkit"
	"vigie/node/feed/feedserve"
	"vigie/node/feed/upstream"
	"vigie/watchlist"
	"vigie/watchlist/command"
	"vigie/watchlist/feed"
	"vigie/watchlist/feed/feedtest"
	"vigie/watchlist/sharing"
)

// records is the whole state, as a backup has it.
func (l *lone) records() (out []registry.Record) {
	l.t.Helper()
	v, err := l.reg.View()
	must(l.t, err)
	defer v.Close()
	for r, err := range v.Records() {
		must(l.t, err)
		out = append(out, r)
	}
	return out
}

// restore puts an earlier state in place of the present one; anew as a restored backup does
// it, else as a disk that was copied back.
func (l *lone) restore(list []registry.Record, anew bool) {
	l.t.Helper()
	setup, err := registry.Cluster.Get(l.reg)
	must(l.t, err)
	l.restores++
	now := time.Now().Add(time.Duration(l.restores) * time.Hour).UnixMilli()
	l.mu.Lock()
	defer l.mu.Unlock()
	must(l.t, l.reg.Replace(func(add func(registry.Record) error) (registry.State, error) {
		st := registry.State{Index: l.index, Term: 1}
		for _, r := range list {
			if anew {
				var keep bool
				if r, keep, err = registry.Rebase(r, setup, now); err != nil || !keep {
					return st, err
				}
			}
			st.Hash.Add(r)
			st.Records++
			if r.Bucket == registry.BucketEntries {
				st.Entries++
			}
			if err := add(r); err != nil {
				return st, err
			}
		}
		return st, nil
	}))
	l.fsm.Close()
	l.fsm, err = fsm.New(l.reg, l.key, nil, slog.New(slog.DiscardHandler))
	must(l.t, err)
}

// loss is an origin that is about to lose the end of its log, and a partner.
type loss struct {
	mali, sen *lone
	now       int64
	backup    []registry.Record
}

func (x *loss) tick() {
	for x.mali.do(command.FeedTick{}).More {
	}
}

func (x *loss) put(n int, ifRevision uint64, change func(*watchlist.Entry)) {
	e := feedtest.Person("MLI", n)
	e.Issued, e.ReviewBy, e.ExpiresAt = x.now, x.now+1e9, x.now+1e10
	if change != nil {
		change(e)
	}
	x.mali.do(command.EntryPut{Op: command.OpReplace, Entry: *e, IfRevision: ifRevision})
}

// newLoss publishes 20 entries and a reported document, takes a backup, and then changes
// entry 1, withdraws entry 2, adds entry 30 and another document, and takes the first back.
// The partner has all that.
func newLoss(t *testing.T) *loss {
	t.Helper()
	x := &loss{mali: newCountry(t, "MLI"), sen: newLone(t), now: time.Now().UnixMilli()}
	_, addr := x.mali.serve()
	card := x.mali.border("MLI", addr)
	x.mali.add("MLI", x.sen.border("SEN"))
	x.mali.do(command.SharingPut{Policy: sharing.Policy{Grants: []sharing.Grant{{To: sharing.Recipient{Kind: sharing.Partner, Country: "SEN"}, Groups: feedtest.Shown, Reports: true}}}})
	report := func(n int, op command.Op, revision uint64) {
		r := feedtest.Stolen("MLI", n)
		r.KeepUntil, r.ReleasableTo, r.Withdrawn = x.now+1e10, []watchlist.Country{"SEN"}, op == command.OpWithdraw
		if r.Withdrawn {
			r.WithdrawnReason = "found"
		}
		x.mali.do(command.ReportPut{Items: []command.ReportItem{{Op: op, Report: *r, IfRevision: revision}}})
	}
	for n := range 20 {
		x.put(n, 0, nil)
	}
	report(1, command.OpCreate, 0)
	x.tick()
	x.sen.add("SEN", card)
	x.sen.pull()
	x.sen.until("20 entries", func(k registry.Received) bool { return k.Entries == 20 && k.Reports == 1 })
	x.backup = x.mali.records()
	x.put(1, 1, func(e *watchlist.Entry) { e.Names[0].Full, e.Facts = "Specimen Later", "later facts" })
	x.put(2, 1, func(e *watchlist.Entry) { e.Status, e.WithdrawnReason = watchlist.StatusWithdrawn, "found" })
	x.put(30, 0, nil)
	report(2, command.OpCreate, 0)
	x.sen.until("what came later", func(k registry.Received) bool {
		_, err := x.sen.reg.Entry(feedtest.Person("MLI", 30).ID)
		return err == nil && k.Entries == 20 && k.Reports == 2
	})
	report(1, command.OpWithdraw, 1)
	x.sen.until("the end", func(k registry.Received) bool { return k.Reports == 1 && k.Revoked == 0 })
	return x
}

// TestLostEndComesBack: a country that was restored from a backup has from its partner what
// it signed after that, and the partner goes on without losing anything.
func TestLostEndComesBack(t *testing.T) {
	testkit.MarkSize(t, testkit.Medium)
	t.Parallel() // it waits most of the time
	x := newLoss(t)
	x.mali.restore(x.backup, true)
	f := x.handedIn()
	if l := f.Lost; l.Back != 3 || l.Ended != 2 || l.Unclear+l.Newer != 0 || l.Size <= f.Fork.Size {
		t.Errorf("came back: %+v", l)
	}
	entry := func(l *lone, n int) *watchlist.Entry {
		t.Helper()
		e, err := l.reg.Entry(feedtest.Person("MLI", n).ID)
		must(t, err)
		return e
	}
	was := feedtest.Person("MLI", 1)
	if e := entry(x.mali, 1); e.Revision != 2 || e.Names[0].Full != "Specimen Later" || e.Facts != was.Facts || e.LegalBasis != was.LegalBasis || !slices.Equal(e.ReleasableTo, was.ReleasableTo) || e.Faces[0].Photo != was.Faces[0].Photo {
		t.Errorf("the change is not back over what was left: %+v", e)
	}
	if e := entry(x.mali, 2); e.Status != watchlist.StatusSuspended {
		t.Errorf("a withdrawn entry is %s", e.Status)
	}
	if e := entry(x.mali, 30); e.Status != watchlist.StatusActive || e.Revision != 1 || e.Facts != "" || len(e.Faces) != 1 || !slices.Contains(e.ReleasableTo, "SEN") {
		t.Errorf("the new entry is not back: %+v", e)
	}
	marks, err := registry.ReturnedItems.List(x.mali.reg)
	must(t, err)
	if len(marks) != 5 || marks[0].Groups != feedtest.Shown || marks[1].Groups != 0 || !slices.Equal(marks[0].From, []string{"SEN"}) {
		t.Errorf("noted: %+v", marks)
	}
	must(t, x.mali.reg.Verify(t.Context()))

	x.goOn(f, 20)
	if e := entry(x.sen, 1); e.Names[0].Full != "Specimen Later" {
		t.Errorf("the partner has %q", e.Names[0].Full)
	}

	// The same backup once more: it knows nothing of the epoch that the partner is in by now.
	x.put(31, 0, nil)
	x.sen.until("an entry of the new epoch", func(k registry.Received) bool { return k.Entries == 21 })
	x.mali.restore(x.backup, true)
	again := x.handedIn()
	if l := again.Lost; again.Epoch <= f.Epoch || l.Back != 4 || l.Ended != 2 || l.Unclear+l.Newer != 0 {
		t.Errorf("came back in epoch %d: %+v", again.Epoch, l)
	}
	if e := entry(x.mali, 31); e.Status != watchlist.StatusActive {
		t.Errorf("an entry of the first restored cluster: %+v", e)
	}
	x.goOn(again, 21)
}

// handedIn waits until the partner has handed in what it holds, and gives the feed.
func (x *loss) handedIn() (f registry.Feed) {
	t := x.mali.t
	t.Helper()
	for end := time.Now().Add(3 * time.Minute); f.Lost == nil || f.Lost.At == 0; time.Sleep(5 * time.Millisecond) {
		list, err := registry.Feeds.List(x.mali.reg)
		must(t, err)
		if f = list[0]; time.Now().After(end) {
			t.Fatalf("not asked within three minutes: %+v, quarantine %+v", f.Lost, x.sen.kept().Quarantine)
		}
	}
	return f
}

// goOn has the new epoch certified, and waits until the partner follows it with so many
// entries, of which it loses none on the way.
func (x *loss) goOn(f registry.Feed, entries uint64) {
	t := x.mali.t
	t.Helper()
	before := x.sen.kept()
	keeper := feedserve.Keeper{Registry: x.mali.reg, Propose: x.mali.Propose}
	must(t, keeper.Rekey(t.Context(), "node", f))
	x.tick()
	x.mali.certify("MLI", f.Epoch)
	x.sen.until("the new epoch", func(k registry.Received) bool {
		if _, err := x.sen.reg.Entry(feedtest.Person("MLI", 30).ID); err != nil {
			t.Fatal("the partner lost an entry on the way")
		}
		return k.VerifiedAt > before.VerifiedAt && k.Quarantine.Reason == "" && k.Entries == entries && k.Reports == 1
	})
}

// TestDecisionsAfterTheLossStand: an entry that somebody withdraws after the restore stays
// withdrawn, though the partner has a later revision of it.
func TestDecisionsAfterTheLossStand(t *testing.T) {
	testkit.MarkSize(t, testkit.Medium)
	x := newLoss(t)
	x.put(1, 2, func(e *watchlist.Entry) { e.Names[0].Full = "Specimen Latest" })
	x.sen.until("the third revision", func(registry.Received) bool {
		e, err := x.sen.reg.Entry(feedtest.Person("MLI", 1).ID)
		return err == nil && e.Revision == 3
	})
	x.mali.restore(x.backup, true)
	x.put(1, 1, func(e *watchlist.Entry) { e.Status, e.WithdrawnReason = watchlist.StatusWithdrawn, "somebody else" })
	for end := time.Now().Add(3 * time.Minute); ; time.Sleep(5 * time.Millisecond) {
		list, err := registry.Feeds.List(x.mali.reg)
		must(t, err)
		if l := list[0].Lost; l != nil && l.At > 0 {
			if l.Newer != 1 {
				t.Errorf("came back: %+v", l)
			}
			break
		}
		if time.Now().After(end) {
			t.Fatal("not asked within three minutes")
		}
	}
	if e, err := x.mali.reg.Entry(feedtest.Person("MLI", 1).ID); err != nil || e.Status != watchlist.StatusWithdrawn || e.Revision != 2 {
		t.Errorf("%+v %v", e, err)
	}
}

// TestEmptiedListIsHandedIn: a partner whose whole list was taken away after the backup says
// so, though that concerns more buckets than one part may have.
func TestEmptiedListIsHandedIn(t *testing.T) {
	testkit.MarkSize(t, testkit.Medium)
	t.Parallel() // it waits most of the time
	x := newLoss(t)
	const all = 1800 // in more than 1,024 buckets
	for n := 100; n < 80+all; n++ {
		x.put(n, 0, nil)
	}
	x.tick()
	x.sen.until("the whole list", func(k registry.Received) bool { return k.Entries == all })
	backup := x.mali.records()
	x.mali.do(command.SharingPut{IfVersion: 1})
	x.tick()
	x.sen.until("an empty list", func(k registry.Received) bool { return k.Live == 0 && k.VerifiedAt > 0 && k.Quarantine.Reason == "" })
	x.mali.restore(backup, true)
	for end := time.Now().Add(3 * time.Minute); ; time.Sleep(5 * time.Millisecond) {
		list, err := registry.Feeds.List(x.mali.reg)
		must(t, err)
		if l := list[0].Lost; l != nil && l.At > 0 {
			if l.Unclear < all {
				t.Errorf("taken away: %+v", l)
			}
			return
		}
		if time.Now().After(end) {
			t.Fatal("not asked within three minutes")
		}
	}
}

// TestRestoreWithoutEpoch: a disk that is copied back looks to a partner like a rollback, and
// its list stays.
func TestRestoreWithoutEpoch(t *testing.T) {
	testkit.MarkSize(t, testkit.Medium)
	x := newLoss(t)
	x.mali.restore(x.backup, false)
	for n := range 40 {
		x.put(100+n, 0, nil)
	}
	k := x.sen.until("a quarantine", func(k registry.Received) bool { return k.Quarantine.Reason != "" })
	if r := k.Quarantine.Reason; r != "inconsistent" || k.Entries != 20 || k.Reports != 1 {
		t.Errorf("%s, and %d entries", r, k.Entries)
	}
	if _, err := x.sen.reg.Entry(feedtest.Person("MLI", 30).ID); err != nil {
		t.Error(err)
	}
}

// TestPostGivesBack: an edge post has all of an entry, and gives its restored home all of it
// but the photo.
func TestPostGivesBack(t *testing.T) {
	testkit.MarkSize(t, testkit.Medium)
	t.Parallel() // it waits most of the time
	home, post := newLone(t), newLone(t)
	_, addr := home.serve()
	now := time.UnixMilli(max(home.now, time.Now().UnixMilli()))
	border, err := feedserve.NewEdgeBorder("SEN", now)
	must(t, err)
	inv, invited, err := feedserve.NewInvitation(watchlist.Origin{Country: "SEN", Authority: "DPAF"}, border, "kidira", []string{addr},
		pki.NewCode(), now)
	must(t, err)
	home.do(command.EdgePostPut{Post: invited, Border: &border})
	put := func(n int) {
		e := feedtest.Person("SEN", n)
		e.Issued, e.ReviewBy, e.ExpiresAt = now.UnixMilli(), now.UnixMilli()+1e9, now.UnixMilli()+1e10
		home.do(command.EntryPut{Op: command.OpReplace, Entry: *e})
	}
	put(1)
	h, err := upstream.Join(t.Context(), inv, upstream.PullOptions{})
	must(t, err)
	home.do(command.FeedBodies{Feed: h.Feed, Version: feed.BodiesV8, IsNew: true})
	for home.do(command.FeedTick{}).More {
	}
	post.do(command.HomePut{Home: h})
	post.pull()
	post.until("the list", func(k registry.Received) bool { return k.Entries == 1 && k.VerifiedAt > 0 })
	backup := home.records()
	put(2)
	post.until("a later entry", func(k registry.Received) bool { return k.Entries == 2 })
	home.restore(backup, true)
	var got *watchlist.Entry
	for end := time.Now().Add(3 * time.Minute); got == nil; time.Sleep(5 * time.Millisecond) {
		if got, _ = home.reg.Entry(feedtest.Person("SEN", 2).ID); time.Now().After(end) {
			t.Fatal("the entry does not come back within three minutes")
		}
	}
	was := feedtest.Person("SEN", 2)
	if got.Facts != was.Facts || got.CaseReference != was.CaseReference || got.Faces[0].Photo != "" || got.Names[0].Full != was.Names[0].Full {
		t.Errorf("%+v", got)
	}
	marks, err := registry.ReturnedItems.List(home.reg)
	must(t, err)
	if len(marks) != 1 || marks[0].Groups != sharing.All || marks[0].From[0] != "post/kidira" {
		t.Errorf("%+v", marks)
	}
}
