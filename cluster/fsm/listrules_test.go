package fsm_test

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	"vigie/watchlist"
	"vigie/watchlist/command"

	"github.com/google/go-cmp/cmp"
	"github.com/hashicorp/raft"
)

const assessed = "still runs boats from Joal, seen by two witnesses in May"

// change is the next version of the first entry, after f.
func change(revision uint64, f func(*watchlist.Entry)) command.EntryPut {
	p := create(1)
	p.Op, p.IfRevision = command.OpPatch, revision
	f(&p.Entry)
	return p
}

// TestL14Extension: an entry is kept longer only on an individual assessment, which stays
// with it, and which nobody can write into the record of earlier ones.
func TestL14Extension(t *testing.T) {
	o := newOne(t)
	o.want(command.OK, create(1))
	first := create(1).Entry
	longer := func(e *watchlist.Entry) { e.ExpiresAt = first.ExpiresAt + 5000 }
	// A log from before the rules is applied as it was then.
	o.want(command.OK, change(1, longer))
	o.want(command.OK, change(2, func(*watchlist.Entry) {})) // shorter again
	o.want(command.OK, command.LevelPut{Version: command.RulesLevel})

	for name, text := range map[string]string{"none": "", "blank": strings.Repeat(" ", 30), "no words": "needed", "too long": strings.Repeat("x", watchlist.MaxAssessment+1)} {
		p := change(3, longer)
		p.Assessment = text
		if r := o.want(command.Invalid, p); r.Fields[0].Pointer != "/extension_assessment" {
			t.Errorf("%s: %+v", name, r.Fields)
		}
	}
	p := change(3, func(e *watchlist.Entry) {
		longer(e)
		e.Extensions = []watchlist.Extension{{By: "somebody else"}}
	})
	p.Assessment = assessed
	o.want(command.OK, p)
	// Neither an earlier end nor a withdrawal needs one, and neither forgets any.
	o.want(command.OK, change(4, func(e *watchlist.Entry) { e.ExpiresAt-- }))
	p = change(5, func(e *watchlist.Entry) { e.ExpiresAt--; e.ReviewBy++ })
	p.Assessment = assessed + "!"
	o.want(command.OK, p)
	e, err := o.reg.Entry(entryID(1))
	must(t, err)
	if x := e.Extensions; len(x) != 2 || x[0].Assessment != assessed || x[0].By != "admin" || x[0].ExpiresAt != first.ExpiresAt || x[0].At != o.now-3 ||
		x[1].ReviewBy != first.ReviewBy || x[1].ExpiresAt != first.ExpiresAt-1 {
		t.Errorf("%+v", x)
	}
	for n := uint64(6); n < 6+watchlist.MaxExtensions-2; n++ {
		p.IfRevision = n
		p.Entry.ReviewBy++
		o.want(command.OK, p)
	}
	p.IfRevision += 1
	p.Entry.ReviewBy++
	if r := o.want(command.Invalid, p); r.Fields[0].Code != "too_many" {
		t.Errorf("%+v", r.Fields)
	}
}

// TestL27SamePerson: two entries of one owner don't have one document, however they reach
// the log, unless somebody says why they are two people.
func TestL27SamePerson(t *testing.T) {
	o := newOne(t)
	with := func(n int, number string) command.EntryPut {
		p := create(n)
		p.Entry.Documents = []watchlist.Document{{Type: "passport", Number: number, Issuer: "SEN"}}
		return p
	}
	o.want(command.OK, with(1, "A0123456"))
	o.want(command.OK, with(2, "A0123456")) // from before the rule
	o.want(command.OK, command.LevelPut{Version: command.RulesLevel})
	o.want(command.OK, with(3, "B7654321"))

	r := o.want(command.Duplicate, with(4, "b 765-4321"))
	if r.Fields[0].Pointer != "/documents/0/number" || !strings.Contains(r.Fields[0].Detail, string(entryID(3))) || strings.Contains(r.Fields[0].Detail, "765") {
		t.Errorf("%+v", r.Fields)
	}
	// Imports, within one command and one transaction too.
	r = o.want(command.OK, command.EntryBatch{Batch: "b", Items: []command.EntryPut{with(5, "B7654321"), with(6, "C7654321"), with(7, "C7654321")}})
	if r.Items[0].Code != command.Duplicate || r.Items[1].Code != command.OK || r.Items[2].Code != command.Duplicate {
		t.Errorf("%+v", r.Items)
	}
	both := o.apply(o.add(with(8, "D7654321")), o.add(with(9, "D7654321")))
	if both[0].Code != command.OK || both[1].Code != command.Duplicate {
		t.Errorf("%+v", both)
	}
	// What identifies nobody, or is another country's, is no duplicate.
	o.want(command.OK, with(10, "00000"))
	o.want(command.OK, with(11, "00000"))
	other := with(12, "B7654321")
	other.Entry.Documents[0].Issuer = "MLI"
	o.want(command.OK, other)
	police := with(13, "B7654321")
	police.Entry.Origin.Authority = "another authority of the country"
	o.want(command.OK, police)
	// Two people, says somebody: either entry can be changed from then on.
	two := with(4, "B7654321")
	two.Entry.Distinct = []watchlist.Distinction{{Entry: entryID(3), Reason: "brothers, the passport is lent"}}
	o.want(command.OK, two)
	again := with(3, "B7654321")
	again.Op, again.IfRevision, again.Entry.Facts = command.OpPatch, 1, "more is known"
	o.want(command.OK, again)
	// What was there twice can be changed, and withdrawn; then the number is free.
	old := with(2, "A0123456")
	old.Op, old.IfRevision, old.Entry.Facts = command.OpPatch, 1, "more is known"
	o.want(command.OK, old)
	for n, revision := range map[int]uint64{1: 1, 2: 2} {
		gone := with(n, "A0123456")
		gone.Op, gone.IfRevision, gone.Entry.Status, gone.Entry.WithdrawnReason = command.OpWithdraw, revision, watchlist.StatusWithdrawn, "lifted"
		o.want(command.OK, gone)
	}
	o.want(command.OK, with(14, "A0123456"))

	// The rule is the same after a start, and after a snapshot.
	o.fsm.Close()
	must(t, o.reg.Close())
	o.open()
	o.want(command.Duplicate, with(15, "A0123456"))
	o.want(command.Duplicate, with(15, "D7654321"))
}

// TestL27UndoneImport: taking an import back puts nobody on the list twice; a log from before
// that rule is applied as it was.
func TestL27UndoneImport(t *testing.T) {
	for reader, want := range map[uint16]command.Code{command.RulesLevel: command.OK, command.UndoLevel: command.Duplicate} {
		o := newOne(t)
		o.want(command.OK, command.LevelPut{Version: reader})
		with := func(n int, number string, revision uint64) command.EntryPut {
			p := create(n)
			p.Entry.Documents = []watchlist.Document{{Type: "passport", Number: number, Issuer: "SEN"}}
			p.Op, p.IfRevision = command.OpReplace, revision
			return p
		}
		o.want(command.OK, with(1, "A1234567", 0))
		o.want(command.OK, with(2, "E1234567", 0))
		o.want(command.OK, command.EntryBatch{Batch: "b", Items: []command.EntryPut{with(1, "B1234567", 1), with(2, "F1234567", 1)}})
		o.want(command.OK, with(3, "A1234567", 0)) // the person anew
		r := o.want(command.OK, command.BatchUndo{Batch: "b", Reason: "wrong file"})
		if len(r.Items) != 2 || r.Items[0].Code != want || r.Items[1].Code != command.OK {
			t.Errorf("reader %d: %+v", reader, r.Items)
		}
		e, err := o.reg.Entry(entryID(1))
		if err != nil || (e.Documents[0].Number == "B1234567") != (want == command.Duplicate) {
			t.Errorf("reader %d: %+v %v", reader, e.Documents, err)
		}
	}
}

// TestRulesAgree: who is refused does not depend on how a node cuts the log into
// transactions, nor on when it started.
func TestRulesAgree(t *testing.T) {
	key := newKey(t)
	j, r := newJournal(t, key), rand.New(rand.NewPCG(7, 27))
	logs := []*raft.Log{j.add(setupBody()), j.add(command.LevelPut{Version: command.RulesLevel})}
	revisions := map[int]uint64{}
	for range 400 {
		n := r.IntN(40)
		p := create(n)
		p.Entry.Documents = []watchlist.Document{{Type: "passport", Number: fmt.Sprintf("R%06d", 314*r.IntN(30)), Issuer: "SEN"}}
		if revisions[n] > 0 { // some are refused, and their revision is then another
			p.Op, p.IfRevision = command.OpReplace, revisions[n]-uint64(r.IntN(2))
		}
		revisions[n]++
		logs = append(logs, j.add(p))
	}
	one, many := newNode(t, t.TempDir(), key), newNode(t, t.TempDir(), key)
	defer func() { one.close(); many.close() }()
	var got, want []command.Result
	for _, l := range logs {
		want = append(want, one.apply(l)...)
	}
	for rest := logs; len(rest) > 0; {
		n := min(len(rest), 1+r.IntN(50))
		got = append(got, many.apply(rest[:n]...)...)
		if rest = rest[n:]; r.IntN(4) == 0 {
			many.close()
			many.open()
		}
	}
	refused := 0
	for i := range want {
		if want[i].Code == command.Duplicate {
			refused++
		}
		if d := cmp.Diff(want[i], got[i]); d != "" {
			t.Fatalf("command %d: %s", i, d)
		}
	}
	_, _, a := one.reg.Position()
	if _, _, b := many.reg.Position(); a != b || refused < 20 {
		t.Errorf("states %.12s and %.12s, %d refused", a, b, refused)
	}
}
