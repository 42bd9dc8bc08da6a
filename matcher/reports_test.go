package matcher

import (
	"context"
	"errors"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"vigie/watchlist"
	"vigie/watchlist/mrz"
)

// fakeReports is an index and a registry of reported documents.
type fakeReports struct {
	found []watchlist.ReportMatch
	list  map[watchlist.ReportID]*watchlist.ReportedDocument
	err   error
}

func (f *fakeReports) Reports(context.Context, []watchlist.Document) ([]watchlist.ReportMatch, error) {
	return f.found, f.err
}

func (f *fakeReports) Report(id watchlist.ReportID) (*watchlist.ReportedDocument, error) {
	if r := f.list[id]; r != nil {
		return r, nil
	}
	return nil, watchlist.ErrNotFound
}

// TestReportedDocuments: reports that count are in the lead, with what differs;
// they neither make nor change a candidate, and a failing index fails the match.
func TestReportedDocuments(t *testing.T) {
	w := newWorld()
	w.add(1, -1)
	w.named, w.nameScore["Name 1"], w.nameLLR["Name 1"] = []watchlist.EntryID{id(1)}, 0.95, 3
	reports := &fakeReports{list: map[watchlist.ReportID]*watchlist.ReportedDocument{
		"counts":    {ID: "counts", Type: "passport", KeepUntil: testNow + 1},
		"over":      {ID: "over", Type: "passport", KeepUntil: testNow},
		"withdrawn": {ID: "withdrawn", Type: "passport", KeepUntil: testNow + 1, Withdrawn: true},
	}}
	probe := watchlist.Probe{
		Names: []watchlist.Name{{Kind: watchlist.NamePrimary, Full: "Name 1"}}, Purpose: watchlist.PurposeTest, Reason: "test",
		Documents: []watchlist.Document{{Type: "identity_card", Number: "A1234567", Issuer: "SEN"}, {Type: "other", Number: "B1234567"}},
	}
	c := w.config()
	plain, err := New(c)
	if err != nil {
		t.Fatal(err)
	}
	without, err := plain.Match(t.Context(), probe)
	if err != nil {
		t.Fatal(err)
	}
	c.ReportIndex, c.Reports = reports, reports
	m, err := New(c)
	if err != nil {
		t.Fatal(err)
	}
	for _, r := range []watchlist.ReportID{"over", "counts", "gone", "withdrawn"} {
		reports.found = append(reports.found, watchlist.ReportMatch{Report: r, Kind: watchlist.ReportSame})
	}
	reports.found = append(reports.found, watchlist.ReportMatch{Report: "counts", Query: 1, Kind: watchlist.ReportNear})
	lead, err := m.Match(t.Context(), probe)
	if err != nil {
		t.Fatal(err)
	}
	want := []watchlist.DocumentFinding{
		{Document: 0, Report: reports.list["counts"], Kind: watchlist.ReportSame, OtherType: true},
		{Document: 1, Report: reports.list["counts"], Kind: watchlist.ReportNear, IssuerUnknown: true},
	}
	if d := cmp.Diff(want, lead.Documents); d != "" {
		t.Errorf("findings (-want +got):\n%s", d)
	}
	if d := cmp.Diff(without.Candidates, lead.Candidates); d != "" || len(lead.Candidates) != 1 {
		t.Errorf("candidates depend on the reports (-without +with):\n%s", d)
	}
	for range maxFindings + 5 {
		reports.found = append(reports.found, watchlist.ReportMatch{Report: "counts", Kind: watchlist.ReportNear})
	}
	if lead, err = m.Match(t.Context(), probe); err != nil || len(lead.Documents) != maxFindings {
		t.Errorf("%d findings, %v", len(lead.Documents), err)
	}
	reports.err = errors.New("broken")
	if _, err := m.Match(t.Context(), probe); err == nil {
		t.Error("a broken index made for a lead")
	}
	c.Reports = nil
	if _, err := New(c); err == nil {
		t.Error("an index without its registry")
	}
}

// TestExpiredDocument checks that the cue appears the day after the date of expiry, for a typed
// document and a zone's alike, also on a node without reported documents.
func TestExpiredDocument(t *testing.T) {
	m, err := New(newWorld().config())
	if err != nil {
		t.Fatal(err)
	}
	typed := func(daysAgo int) watchlist.Probe {
		y, month, d := time.UnixMilli(testNow).UTC().AddDate(0, 0, -daysAgo).Date()
		p := probe()
		p.Documents = []watchlist.Document{{Number: "B7710482"}, {Number: "A0471902", Expiry: date(y, int(month), d)}}
		return p
	}
	zone, err := mrz.ParseAt([]string{"P<UTOERIKSSON<<ANNA<MARIA<<<<<<<<<<<<<<<<<<<", "L898902C36UTO7408122F1204159ZE184226B<<<<<10"}, 2026)
	if err != nil {
		t.Fatal(err)
	}
	read := probe()
	zone.Probe(&read)
	for name, c := range map[string]struct {
		probe watchlist.Probe
		want  []string
	}{
		"on its last day": {typed(0), nil},
		"a day later":     {typed(1), []string{CueDocumentExpired}},
		"a zone of 2012":  {read, []string{CueDocumentExpired}},
	} {
		lead, err := m.Match(t.Context(), c.probe)
		if err != nil {
			t.Fatal(err)
		}
		var got []string
		for _, cue := range lead.Cues {
			got = append(got, cue.Code)
		}
		if d := cmp.Diff(c.want, got); d != "" || len(lead.Documents) > 0 {
			t.Errorf("%s: findings %v, cues (-want +got):\n%s", name, lead.Documents, d)
		}
	}
}
