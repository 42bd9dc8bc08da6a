package stopview

import (
	"bytes"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"vigie/internal/texts"
	"vigie/watchlist"
)

// TestContractNamesEveryKind: the console's custody test looks on every surface for the kinds that the contract names.
func TestContractNamesEveryKind(t *testing.T) {
	contract, err := os.ReadFile("../../../api/openapi.yaml")
	if err != nil {
		t.Fatal(err)
	}
	described := regexp.MustCompile(`(?s) StopWarning:\n.*?Kinds may be added`).Find(contract)
	named := strings.ReplaceAll(string(bytes.Join(regexp.MustCompile("`\\w+`").FindAll(described, -1), []byte(" "))), "`", "")
	var kinds []string
	for _, r := range slices.Concat(rules, markRules) {
		kinds = append(kinds, r.kind)
	}
	if want := strings.Join(kinds, " "); named != want {
		t.Errorf("the contract names %s, want %s", named, want)
	}
	for enum, isKnown := range map[string]func(string) bool{
		"SafetyWarning": func(value string) bool { return slices.Contains(kinds, value) },
		"ReportStatus":  func(value string) bool { return !texts.Find("report_status", value).IsZero() },
	} {
		values := regexp.MustCompile(`(?s)\n    ` + enum + `:.*?enum: \[(.*?)\]`).FindSubmatch(contract)[1]
		for value := range strings.SplitSeq(string(values), ", ") {
			if !isKnown(value) {
				t.Errorf("%s %s gives no warning", enum, value)
			}
		}
	}
}

func makeLead(id watchlist.EntryID) Lead {
	return Lead{Entry: &watchlist.Entry{ID: id, Faces: []watchlist.Face{{Photo: "photo"}}}, Record: watchlist.Adjudication{
		ID: watchlist.AdjudicationID(id), Status: watchlist.VerdictPossible, Steps: []watchlist.VerdictStep{{}},
		Encounter: watchlist.Encounter{Entry: id}, Siblings: []watchlist.AdjudicationID{"SEN-sibling"},
	}}
}

func TestWarningsSayNothingFalse(t *testing.T) {
	stolen := []watchlist.Document{{Number: "A1234567", Status: watchlist.DocumentStolen}, {Number: "B7654321"}}
	for name, c := range map[string]struct {
		change func(*Lead)
		want   string
	}{
		"his own arrest": {func(l *Lead) { l.Arrests = []watchlist.Arrest{{Record: l.Record.ID}, {Record: "SEN-sibling"}} }, ""},
		"an ended alert": {func(l *Lead) {
			l.Arrests, l.Record.Ended = []watchlist.Arrest{{Record: "MLI-1"}}, watchlist.EndingWithdrawn
		}, "Somebody was already arrested under this identity on 01/01/1970 00:00 UTC (MLI)."},
		"another person": {func(l *Lead) {
			l.Entry.Warnings, l.Record.Status = []watchlist.SafetyWarning{watchlist.WarningArmed}, watchlist.VerdictNotSamePerson
		}, ""},
		"a specimen beside a real lead":   {func(l *Lead) { l.Entry.Specimen = true }, "One lead is a SPECIMEN, another is real"},
		"a document that he did not show": {func(l *Lead) { l.Entry.Documents = stolen }, ""},
		"one of two documents": {func(l *Lead) {
			l.Entry.Documents, l.Record.Encounter.CarriedBy = stolen, []watchlist.EvidenceKind{watchlist.EvidenceDocument}
		}, "Lost or stolen document, says the entry (…4567)"},
	} {
		leads := []Lead{makeLead("SEN-1"), makeLead("SEN-2")}
		c.change(&leads[1])
		var got []string
		for _, w := range Assemble(leads).Warnings {
			got = append(got, w.Text.English)
		}
		if strings.Join(got, " ") != c.want {
			t.Errorf("%s: %q, want %q", name, got, c.want)
		}
	}
}

func TestPhotosAreOfOneListedPerson(t *testing.T) {
	own, linked, stranger := makeLead("SEN-1"), makeLead("SEN-2"), makeLead("SEN-3")
	own.IsSamePerson, linked.IsSamePerson = true, true
	photos := Assemble([]Lead{own, stranger, linked, linked}).Photos
	if len(photos) != 2 || photos[0].Entry != "SEN-1" || photos[1].Entry != "SEN-2" {
		t.Errorf("%+v", photos)
	}
}
