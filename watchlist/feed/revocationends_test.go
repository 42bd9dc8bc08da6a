package feed

import (
	"testing"

	"vigie/watchlist"
)

// TestUnusableEndingsAreLeftOut: the withdrawal counts, and no origin can lead a record to another country's entry.
func TestUnusableEndingsAreLeftOut(t *testing.T) {
	const id, other = "MLI-0192f0c1-0000-7000-8000-000000000001", "-0192f0c1-0000-7000-8000-000000000002"
	for said, want := range map[watchlist.AlertEnd]watchlist.AlertEnd{
		{Kind: "merged", Into: "MLI" + other}: {Kind: "merged", Into: "MLI" + other},
		{Kind: "merged", Into: "SEN" + other}: {Kind: "merged"},
		{Kind: "merged", Into: id}:            {Kind: "merged"},
		{Kind: "lifted", Into: "MLI" + other}: {Kind: "lifted"},
		{Kind: "pardoned"}:                    {},
	} {
		r, _, err := readRevocation(must(marshal(endedRecord{Record: id, Kind: said.Kind, Into: said.Into})), endsSetLine)
		if err != nil || r.Record != id || r.End != want {
			t.Errorf("%+v is read as %+v, %v", said, r, err)
		}
	}
}

func TestASetNamesTheArrestOfAnExecutedAlertAlone(t *testing.T) {
	const id, arrest = "MLI-0192f0c1-0000-7000-8000-000000000001", "SEN-0192f0c1-0000-8000-8000-000000000002"
	for said, want := range map[watchlist.AlertEnd]watchlist.AdjudicationID{
		{Kind: "executed", Arrest: arrest}:                  arrest,
		{Kind: "executed", Arrest: watchlist.ArrestUnclear}: watchlist.ArrestUnclear,
		{Kind: "executed", Arrest: "no id"}:                 watchlist.ArrestUnclear,
		{Kind: "lifted", Arrest: arrest}:                    "",
	} {
		written := Revocation{Record: id, Seq: 1, End: said}
		line := RevocationSet{Records: []Revocation{written}}.chooseLine()
		var plain []byte
		for _, value := range written.listValues(line) {
			plain = append(plain, must(marshal(value))...)
		}
		r, rest, err := readRevocation(plain, line)
		if err != nil || len(rest) > 0 || r.End.Arrest != want || ReadSetVersion([]byte(line)) != BodiesV8 {
			t.Errorf("%+v is read as %+v under %q, %v", said, r.End, line, err)
		}
	}
}

// An older partner would take a notice for an acknowledgment, and so believe that somebody has read its report.
func TestAnOlderPartnerGetsNothingOfTheCase(t *testing.T) {
	const id = "MLI/partner/SEN/0123456789abcdef"
	older, current := ExtrasFor(id, BodiesV7), ExtrasFor(id, BodiesV8)
	for _, stop := range []watchlist.ReportedStop{{IsNotice: true}, {OnDocument: true}} {
		if h := (&watchlist.HitReport{Stop: stop}); older.carriesHit(h) || !current.carriesHit(h) {
			t.Errorf("%+v must be for version 8 alone", stop)
		}
	}
	stop := watchlist.ReportedStop{Ticket: "AB12", Since: 5, Action: "arrest", DidNotCome: true}
	stop.Results[0] = watchlist.ResultDifferent
	h := &watchlist.HitReport{Stop: stop}
	if got := older.LimitHit(h).Stop; got != (watchlist.ReportedStop{Ticket: "AB12", Since: 5}) {
		t.Errorf("version 7 gets %+v", got)
	}
	if got := current.LimitHit(h).Stop; got != stop {
		t.Errorf("version 8 gets %+v", got)
	}
}
