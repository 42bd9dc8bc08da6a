package dossier

import (
	"strings"
	"testing"

	"vigie/watchlist"
	"vigie/watchlist/names"
)

func makeHandedOver() watchlist.Adjudication {
	return watchlist.Adjudication{
		Status: watchlist.VerdictConfirmed, Action: watchlist.ActionArrest, DecidedAt: 2,
		Steps: []watchlist.VerdictStep{
			{Verdict: watchlist.VerdictConfirmed, At: 1}, {Verdict: watchlist.VerdictConfirmed, At: 2, GivenOn: "SEN-linked"},
		},
		FollowUps: []watchlist.FollowUp{{Measure: watchlist.MeasureHandedOver, At: 3}},
	}
}

func TestPapersSayWhatChangedAfterTheHandover(t *testing.T) {
	for _, c := range []struct {
		words      string
		asksArrest bool
		change     func(*watchlist.Adjudication)
	}{
		{"corrigée après la remise", true, func(a *watchlist.Adjudication) { a.NoticeAt = 4 }},
		{"pas la personne recherchée", false, func(a *watchlist.Adjudication) { a.Status = watchlist.VerdictNotSamePerson }},
		{"plus confirmée", false, func(a *watchlist.Adjudication) { a.Status = watchlist.VerdictPossible }},
		{"erreur", false, func(a *watchlist.Adjudication) { a.Ended, a.EndKind = watchlist.EndingWithdrawn, watchlist.EndMistaken }},
		{"relâchée depuis", false, func(a *watchlist.Adjudication) {
			a.FollowUps = append(a.FollowUps, watchlist.FollowUp{Measure: watchlist.MeasureReleased, At: 4})
		}},
	} {
		h := &Handover{Language: "fr", Record: makeHandedOver(), Entry: &watchlist.Entry{Action: watchlist.ActionArrest}}
		c.change(&h.Record)
		page, pageErr := h.Page(strings.ToUpper)
		file, fileErr := hitPage(&Hit{Record: h.Record}, nil)
		for _, want := range []string{c.words, "dossier lié SEN-linked", h.Record.Ticket()} {
			if !strings.Contains(string(page), want) || !strings.Contains(string(file), want) {
				t.Errorf("a paper lacks %q: %v, %v", want, pageErr, fileErr)
			}
		}
		if strings.Contains(string(page), "interpeller") != c.asksArrest {
			t.Errorf("%s: the page should ask for the arrest: %t", c.words, c.asksArrest)
		}
	}
}

func TestCourtFileKeepsTheDigestOfTheHandover(t *testing.T) {
	record := makeHandedOver()
	printed, err := NewStop(names.Shipped(), &record, nil, TravellerWithheld, nil)
	if err != nil {
		t.Fatal(err)
	}
	record.Steps = append(record.Steps, watchlist.VerdictStep{Verdict: watchlist.VerdictNotSamePerson, At: 4})
	later, err := NewStop(names.Shipped(), &record, nil, TravellerWithheld, nil)
	if err != nil || printed.HandoverDigest != "" || later.HandoverDigest != printed.RecordDigest {
		t.Errorf("printed %+v, later %+v, %v", printed, later, err)
	}
}
