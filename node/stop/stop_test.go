package stop

import (
	"context"
	"testing"

	"vigie/watchlist"
	"vigie/watchlist/command"
)

const otherID = watchlist.AdjudicationID("SEN-0192f0c1-7777-8abc-8def-0123456789ab")

// referTwice opens two records of one stop, attaches the traveller to the first, and returns the second.
func (p *post) referTwice() *watchlist.Adjudication {
	p.refer()
	other := p.records[0]
	other.ID, other.Siblings = otherID, []watchlist.AdjudicationID{recordID}
	p.refer()
	p.records[0].Siblings = []watchlist.AdjudicationID{otherID}
	p.records = append(p.records, other)
	for _, a := range p.records {
		a.ChangedAt = p.now
	}
	must(p.t, p.Attach(sample()))
	return other
}

// readName returns the name that a record shows of its traveller, or "".
func (p *post) readName(record *watchlist.Adjudication) string {
	a, _, err := p.Attachment(p.t.Context(), record)
	must(p.t, err)
	if a == nil {
		return ""
	}
	return a.Current().Names[0]
}

func (p *post) correct(record *watchlist.Adjudication, by, name string) {
	must(p.t, p.Correct(p.t.Context(), record, watchlist.Correction{By: by, At: p.now, Traveller: watchlist.Traveller{Names: []string{name}}}))
}

// TestStopKeepsAttachment: the record for which the attachment was sent is ruled out, and the other one decides what stays.
func TestStopKeepsAttachment(t *testing.T) {
	type record = watchlist.Adjudication
	arrestWrongMan := func(_ *post, a *record) {
		a.Stop.ID, a.Status = "q", watchlist.VerdictNotSamePerson
		a.Steps = append(a.Steps, watchlist.VerdictStep{Verdict: a.Status})
		a.Stop.Measure = watchlist.MeasureArrested
		a.FollowUps = []watchlist.FollowUp{{Measure: watchlist.MeasureArrested}}
	}
	for name, c := range map[string]struct {
		change func(*post, *record)
		kept   bool
	}{
		"waits":              {func(p *post, _ *record) { p.passHours(71) }, true},
		"waits too long":     {func(p *post, _ *record) { p.passHours(72) }, false},
		"ruled out too":      {func(_ *post, a *record) { a.Status = watchlist.VerdictInconclusive }, false},
		"skipped":            {func(_ *post, a *record) { a.Steps = nil }, false},
		"withheld":           {func(_ *post, a *record) { a.Encounter.Discreet = true }, false},
		"referred minor":     {func(_ *post, a *record) { a.Encounter.Discreet, a.Stop.ID = true, "q" }, true},
		"discreet check":     {func(_ *post, a *record) { a.Action = watchlist.ActionDiscreetCheck }, false},
		"awaits the search":  {arrestWrongMan, true},
		"was searched again": {func(p *post, a *record) { arrestWrongMan(p, a); a.Stop.Searched = true }, false},
		"hit that outlives the first record": {func(p *post, a *record) {
			a.Status = watchlist.VerdictConfirmed
			p.passHours(364 * 24)
			p.records = p.records[1:]
		}, true},
	} {
		t.Run(name, func(t *testing.T) {
			p := newPost(t)
			other := p.referTwice()
			p.decide(watchlist.VerdictNotSamePerson)
			c.change(p, other)
			shown := p.readName(other)
			p.passHours(0)
			if (shown != "") != c.kept || (len(p.files()) > 0) != c.kept {
				t.Errorf("shown %q, on disk %v", shown, p.files())
			}
		})
	}
}

func TestCorrectionHoldsForTheStop(t *testing.T) {
	p := newPost(t)
	other := p.referTwice()
	own := sample()
	own.Record, own.Traveller.Names = otherID, []string{"Second"}
	must(t, p.Attach(own))
	if got := p.readName(other); got != "Second" {
		t.Errorf("a record with its own attachment shows %q", got)
	}
	for i, name := range []string{"Corrected", "Corrected again"} {
		p.correct(p.records[i], "supervisor", name)
		for _, record := range p.records {
			if got := p.readName(record); got != name {
				t.Errorf("%s shows %q, want %q", record.ID, got, name)
			}
		}
	}
}

// TestHomeAnnouncesCorrectionOnce: also one that it took while it was cut off, and none that the post has made itself.
func TestHomeAnnouncesCorrectionOnce(t *testing.T) {
	p := newPost(t)
	p.refer()
	record, announced := p.records[0], 0
	record.Encounter.By = "kidira/officer"
	p.Propose = func(_ context.Context, e command.Envelope) (command.Result, error) {
		announced++
		record.CorrectedAt = e.Body.(command.Recheck).CorrectedAt
		return command.Result{}, nil
	}
	expect := func(want int) {
		t.Helper()
		p.restart()
		must(t, (&correctionRelay{Referrals: p.Referrals}).announceAll(t.Context()))
		if announced != want {
			t.Fatalf("%d announcements, want %d", announced, want)
		}
	}
	p.correct(record, "kidira/supervisor", "At the post")
	expect(0)
	p.connected = false
	p.correct(record, "supervisor", "At home")
	expect(0)
	p.connected = true
	expect(1)
	expect(1)
}
