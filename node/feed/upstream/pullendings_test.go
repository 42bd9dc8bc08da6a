package upstream_test

import (
	"bytes"
	"context"
	"fmt"
	"log/slog"
	"testing"
	"time"

	"vigie/cluster/registry"
	"vigie/node/feed/feedserve"
	"vigie/node/feed/upstream"
	"vigie/watchlist"
	"vigie/watchlist/command"
	"vigie/watchlist/feed"
	"vigie/watchlist/feed/feedtest"
)

// checked is a receiver that is checked after every command.
type checked struct {
	*lone
	check func()
}

func (c checked) Propose(ctx context.Context, env command.Envelope) (command.Result, error) {
	defer c.check()
	return c.lone.Propose(ctx, env)
}

func personID(n int) watchlist.EntryID { return feedtest.Person("MLI", n).ID }

func (x *loss) holdsCopy(n int) bool {
	_, err := x.sen.reg.Entry(personID(n))
	return err == nil
}

func (x *loss) edit(n int, op command.Op, change func(*watchlist.Entry)) {
	e, err := x.mali.reg.Entry(personID(n))
	must(x.mali.t, err)
	change(e)
	x.mali.do(command.EntryPut{Op: op, Entry: *e, IfRevision: e.Revision})
}

func (x *loss) withdrawAs(n int, kind watchlist.EndKind) {
	x.edit(n, command.OpWithdraw, func(e *watchlist.Entry) {
		e.Status, e.WithdrawnReason, e.End.Kind = watchlist.StatusWithdrawn, "a secret reason", kind
	})
}

func (x *loss) checkEnd(n int, want watchlist.AlertEnd) {
	x.sen.t.Helper()
	if got, err := x.sen.reg.AlertEnd(personID(n)); err != nil || got != want {
		x.sen.t.Errorf("entry %d ended as %+v (%v), want %+v", n, got, err, want)
	}
}

// pad adds leaves to the feed. Over 256 put what follows into another frame, and over 512 make the receiver fetch buckets.
func (x *loss) pad(leaves int) {
	for range leaves {
		x.edit(0, command.OpPatch, func(e *watchlist.Entry) { e.Contact = fmt.Sprint(e.Revision) })
	}
}

// catchUp brings Senegal up to date, and calls check after each of its commands.
func (x *loss) catchUp(byCourier bool, check func()) {
	t, sen := x.sen.t, checked{x.sen, check}
	readRatchet := func() feed.Ratchet {
		r, _ := feed.DecodeRatchet(x.sen.kept().Ratchet) // It is zero before the first part.
		return r
	}
	if byCourier {
		var file bytes.Buffer
		_, err := feedserve.Export(x.mali.reg, "SEN", readRatchet().Size, 0, &file)
		must(t, err)
		must(t, upstream.Import(t.Context(), sen, "MLI", "u1", file.Bytes()))
		return
	}
	ctx, cancel := context.WithCancel(t.Context())
	done := make(chan struct{})
	go func() {
		defer close(done)
		options := upstream.PullOptions{Logger: slog.New(slog.DiscardHandler), Actor: "system", Pause: 10 * time.Millisecond}
		upstream.New(sen, options).Run(ctx, func() bool { return true })
	}()
	x.sen.until("the list", func(registry.Received) bool {
		r := readRatchet()
		return r.Size == x.feed().Size && !r.Unsynced
	})
	cancel()
	<-done
}

// pairForEndings gives Senegal ten entries of Mali.
func pairForEndings(t *testing.T) *loss {
	x := pairWithDetails(t, feedtest.Shown)
	for n := 2; n < 10; n++ {
		x.put(n, 0, func(e *watchlist.Entry) { e.Sex, e.Faces, e.CaseReference = "", nil, "PV 2" })
	}
	x.tick()
	x.catchUp(true, func() {})
	return x
}

// TestEndingsCross: on every way, a copy goes together with its kind, and a duplicate stays until the merged entry is there.
func TestEndingsCross(t *testing.T) {
	t.Parallel()
	for name, way := range map[string]struct {
		padding   int
		byCourier bool
	}{"one frame": {}, "frames": {padding: 260}, "buckets": {padding: 520}, "courier": {260, true}} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			x := pairForEndings(t)
			want := map[int]watchlist.AlertEnd{1: {Kind: "executed", Arrest: "unclear"}, 2: {Kind: "lifted"}, 3: {Kind: "mistaken"}, 4: {}}
			for n, end := range want {
				x.withdrawAs(n, end.Kind)
			}
			x.mali.do(command.Erase{Entries: []watchlist.EntryID{personID(3)}, Reason: "listed by mistake"})
			merge := x.mali.do(command.EntryMerge{Duplicate: personID(5), Into: personID(6), Reason: "the same person"})
			want[5] = watchlist.AlertEnd{Kind: "merged", Into: personID(6)}
			x.pad(way.padding)
			x.edit(6, command.OpPatch, func(e *watchlist.Entry) { e.Contact = "changed after the merge" })
			x.catchUp(way.byCourier, func() {
				for n, end := range want {
					if !x.holdsCopy(n) {
						x.checkEnd(n, end)
					}
				}
				x.checkFindable(5, merge)
			})
			for n := range want {
				if x.holdsCopy(n) {
					t.Errorf("entry %d is still here", n)
				}
			}
			if k := x.sen.kept(); k.Entries != 5 || k.Revoked != 0 || len(k.Duplicates) != 0 {
				t.Errorf("%d entries, %d revoked, duplicates %v", k.Entries, k.Revoked, k.Duplicates)
			}
			must(t, x.sen.reg.Verify(t.Context()))
		})
	}
}

func (x *loss) checkFindable(duplicate int, merge command.Result) {
	if e, err := x.sen.reg.Entry(merge.Entry); !x.holdsCopy(duplicate) && (err != nil || e.Revision < merge.Revision) {
		x.sen.t.Error("the duplicate has gone before the merged entry came")
	}
}

// TestEndingsThatChange: a later kind crosses, unless the entry is no longer shared or never came. A merged entry that is withheld
// is not named.
func TestEndingsThatChange(t *testing.T) {
	t.Parallel()
	x := pairForEndings(t)
	x.edit(1, command.OpPatch, func(e *watchlist.Entry) { e.Status = watchlist.StatusSuspended })
	x.edit(2, command.OpPatch, func(e *watchlist.Entry) { e.ReleasableTo = nil })
	x.edit(4, command.OpPatch, func(e *watchlist.Entry) { e.Caveats = []string{"unknown to the policy"} })
	x.catchUp(false, func() {})
	x.checkEnd(1, watchlist.AlertEnd{})
	x.put(20, 0, nil)
	for _, n := range []int{1, 2, 20} {
		x.withdrawAs(n, watchlist.EndLifted)
	}
	x.mali.do(command.EntryMerge{Duplicate: personID(3), Into: personID(4), Reason: "the same person"})
	x.catchUp(false, func() {})
	for n, want := range map[int]watchlist.AlertEnd{1: {Kind: "lifted"}, 2: {}, 3: {Kind: "merged"}, 20: {}} {
		x.checkEnd(n, want)
	}
}

// TestEndingsAfterALoss: a lost withdrawal comes back as a suspension without a kind, and the partner keeps the kind that it knew.
func TestEndingsAfterALoss(t *testing.T) {
	t.Parallel()
	x := pairForEndings(t)
	x.withdrawAs(1, watchlist.EndLifted)
	x.backup = x.mali.records()
	x.withdrawAs(2, watchlist.EndExecuted)
	x.catchUp(false, func() {})
	x.mali.restore(x.backup, true)
	x.sen.pull()
	x.handedIn()
	for n, want := range map[int]string{1: "withdrawn lifted", 2: "suspended "} {
		e, err := x.mali.reg.Entry(personID(n))
		must(t, err)
		if got := fmt.Sprint(e.Status, " ", e.End.Kind); got != want {
			t.Errorf("entry %d is %q, want %q", n, got, want)
		}
	}
	x.checkEnd(2, watchlist.AlertEnd{Kind: watchlist.EndExecuted, Arrest: "unclear"})
}

func TestAnUndoneWithdrawalReachesThePartner(t *testing.T) {
	t.Parallel()
	x := pairForEndings(t)
	e, err := x.mali.reg.Entry(personID(2))
	must(t, err)
	e.Status, e.WithdrawnReason, e.End.Kind = watchlist.StatusWithdrawn, "gone", watchlist.EndLifted
	x.mali.do(command.EntryBatch{Batch: "b", Items: []command.EntryPut{{Op: command.OpWithdraw, Entry: *e, IfRevision: e.Revision}}})
	x.tick()
	x.catchUp(false, func() {})
	wasGone := !x.holdsCopy(2)
	x.mali.do(command.BatchUndo{Batch: "b", Reason: "the file was cut"})
	x.tick()
	x.catchUp(false, func() {})
	if !wasGone || !x.holdsCopy(2) {
		t.Errorf("gone %v, back %v", wasGone, x.holdsCopy(2))
	}
	x.checkEnd(2, watchlist.AlertEnd{})
}
