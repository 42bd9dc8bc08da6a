package fsm_test

import (
	"crypto/sha256"
	"fmt"
	"math/rand/v2"
	"testing"

	"vigie/watchlist"
	"vigie/watchlist/command"
)

// recordWriter adds verdicts, measures, endings and merges to a journal. It applies them as it goes, so that most fit the state.
type recordWriter struct {
	one
	t     *testing.T
	r     *rand.Rand
	level uint16
	// trail digests every result and every state on the way, since a later change can hide an earlier difference.
	trail [sha256.Size]byte
	taken map[command.Kind]int
}

func pick[T any](r *rand.Rand, from ...T) T { return from[r.IntN(len(from))] }

// writeRecords adds the lives of pairs of alerts, each with two searches, and returns a digest of all that they led to.
func writeRecords(t *testing.T, j *journal, n *node, level uint16) string {
	w := recordWriter{one: one{node: n, journal: j}, t: t, r: rand.New(rand.NewPCG(3, 3)), level: level, taken: map[command.Kind]int{}}
	n.apply(j.logs...)
	for _, id := range []string{"o1", "s1", "s2"} {
		u := user(id, id)
		u.Role = findTestRole(id)
		w.send("admin", command.UserPut{User: u, Create: true})
	}
	for first := 100; first < 180; first += 2 {
		for _, put := range []command.EntryPut{create(first), create(first + 1)} {
			put.Entry.Faces = nil
			put.Entry.ExpiresAt = w.now + pick[int64](w.r, 15, 1000, 1000, 1000)
			w.send("admin", put)
		}
		for step := range 24 {
			w.writeStep(first, step)
		}
	}
	lacksMerges := level >= command.LifecycleLevel && w.taken[command.KindOf(command.EntryMerge{})] < 3
	if lacksMerges || w.taken[command.KindOf(command.FollowUpAdd{})] < 20 || w.taken[command.KindOf(command.Adjudicate{})] < 200 {
		t.Errorf("the log is too tame: %v", w.taken)
	}
	return fmt.Sprintf("%x", w.trail)
}

func findTestRole(account string) watchlist.Role {
	if account == "o1" {
		return watchlist.RoleOfficer
	}
	return watchlist.RoleSupervisor
}

func (w *recordWriter) send(actor string, body command.Body) {
	result := w.node.apply(w.addAs(actor, "", nil, body))[0]
	if result.Code == command.OK {
		w.taken[command.KindOf(body)]++
	}
	w.trail = sha256.Sum256(fmt.Append(w.trail[:], result.Code, result.Status, w.fsm.StateHash()))
}

func (w *recordWriter) writeStep(first, step int) {
	n := first + pick(w.r, 0, 0, 1)
	e, err := w.reg.Entry(entryID(n))
	must(w.t, err)
	by := pick(w.r, "o1", "s1", "s2")
	f := seen(n, by, watchlist.VerdictConfirmed)
	f.Step.ID = fmt.Sprint("step", step)
	f.Encounter.Query = watchlist.QueryID(fmt.Sprint(first, pick(w.r, "a", "a", "a", "b")))
	f.Encounter.Revision = pick(w.r, 1, e.Revision, e.Revision)
	record := watchlist.NewAdjudicationID(e.Origin.Country, f.Encounter.Query, e.ID)
	measure := pick(w.r, watchlist.MeasureArrested, watchlist.MeasureHandedOver, watchlist.MeasureReleased)
	hasLifecycle := w.level >= command.LifecycleLevel
	switch choice := w.r.IntN(20); {
	case step < 4 || choice < 3:
		w.send(by, command.Adjudicate{Findings: []watchlist.Finding{f}})
	case choice < 6:
		f.Step.Verdict = pick(w.r, watchlist.VerdictPossible, watchlist.VerdictNotSamePerson, watchlist.VerdictInconclusive)
		w.send(by, command.Adjudicate{Findings: []watchlist.Finding{f}})
	case choice < 10:
		add := command.FollowUpAdd{Adjudication: record, Measure: measure, OwnerAgreed: hasLifecycle && choice == 9}
		if a, err := w.reg.Adjudication(record); err == nil && w.level >= command.CustodyLevel {
			add.Measure, add.Details = drawDetails(w.r, &a, measure)
		}
		w.send("s1", add)
	case choice < 13:
		w.writeKept(f, measure)
	case choice < 16:
		w.writeChange(e)
	case choice == 16 && hasLifecycle:
		w.send("admin", command.EntryMerge{Duplicate: e.ID, Into: entryID(n ^ 1), Reason: "listed twice"})
	default:
		w.send("node", command.Recheck{Records: []watchlist.AdjudicationID{record}})
	}
}

func (w *recordWriter) writeKept(f watchlist.Finding, measure watchlist.Measure) {
	f.Step.Kept, f.Step.At, f.Step.Role = true, w.now-int64(w.r.IntN(5)), findTestRole(f.Step.By)
	f.Step.Verdict = pick(w.r, watchlist.VerdictConfirmed, watchlist.VerdictNotSamePerson)
	if w.level >= command.LifecycleLevel {
		f.Basis = &watchlist.Basis{InForce: true, Action: watchlist.ActionArrest, Decided: w.r.IntN(2) == 0}
		if w.r.IntN(3) == 0 {
			f.Measure = &watchlist.FollowUp{ID: f.Step.ID, Measure: measure, By: "s1", At: f.Step.At}
			f.Step = nil
		}
	}
	w.send("n1", command.Adjudicate{Node: "n1", Findings: []watchlist.Finding{f}})
}

func (w *recordWriter) writeChange(e *watchlist.Entry) {
	e = e.Clone()
	switch w.r.IntN(5) {
	case 0:
		e.Names[0].Full = fmt.Sprint("Name ", e.Revision)
	case 1:
		e.Action = pick(w.r, watchlist.ActionLocate, watchlist.ActionArrest)
	case 2:
		e.Status = pick(w.r, watchlist.StatusSuspended, watchlist.StatusActive)
	default:
		e.Status, e.WithdrawnReason = watchlist.StatusWithdrawn, "ended"
		if w.level >= command.LifecycleLevel {
			e.End.Kind = pick(w.r, "", watchlist.EndExecuted, watchlist.EndExecuted, watchlist.EndLifted, watchlist.EndMistaken)
		}
	}
	w.send("admin", command.EntryPut{Op: command.OpReplace, Entry: *e, IfRevision: e.Revision})
}

// drawDetails returns a measure with details, or the plain one.
func drawDetails(r *rand.Rand, a *watchlist.Adjudication, plain watchlist.Measure) (watchlist.Measure, watchlist.MeasureDetails) {
	switch choice := r.IntN(10); {
	case choice == 0:
		return watchlist.MeasureReleased, watchlist.MeasureDetails{Escaped: true}
	case choice == 1:
		return watchlist.MeasureHandedOver, watchlist.MeasureDetails{Recipient: pick(r, "hospital", "court")}
	case choice == 2:
		return plain, watchlist.MeasureDetails{OrderedBy: "the centre"}
	case choice < 6 && len(a.FollowUps) > 0:
		f := pick(r, a.FollowUps...)
		return f.Measure, watchlist.MeasureDetails{Review: watchlist.MeasureReview{ID: f.ID, At: f.At, Error: pick(r, "", "a slip")}}
	}
	return plain, watchlist.MeasureDetails{}
}
