package dossier

import (
	"maps"
	"os"
	"strings"
	"testing"

	"vigie/models"
	"vigie/watchlist"
	"vigie/watchlist/names"
)

func TestCompareMarksEachField(t *testing.T) {
	entry := &watchlist.Entry{
		Names: []watchlist.Name{{Kind: watchlist.NamePrimary, Full: "Mamadou SPECIMEN"}}, Sex: "M",
		Births:  []watchlist.Birth{{From: watchlist.PartialDate{Year: 1984, Month: 3, Day: 12}, Place: "Kolda"}},
		Parents: watchlist.Parents{Father: "Alpha", Mother: "Awa"}, Documents: []watchlist.Document{{Type: "passport", Number: "A00123456"}},
	}
	traveller := &watchlist.Traveller{
		Names: []string{"Mamadu Specimen"}, Birth: "1984-03-12", Sex: "F", Parents: watchlist.Parents{Father: "Alpha", Mother: "Coumba"},
		Documents: []watchlist.TravellerDocument{{Number: "A00123456"}},
	}
	got := map[string]watchlist.Agreement{}
	for _, f := range Compare(names.Shipped(), traveller, entry) {
		got[f.Field] = f.Agreement
	}
	want := map[string]watchlist.Agreement{
		"name": "similar", "birth": "same", "birth_place": "unknown", "sex": "different", "father": "same", "mother": "different",
		"document": "same",
	}
	if !maps.Equal(got, want) {
		t.Errorf("%v, want %v", got, want)
	}
}

func TestPlaceholdersAreNotCompared(t *testing.T) {
	for _, nothing := range []string{"inconnu", "X", "NSP", "-"} {
		for _, pair := range [][2]string{{nothing, nothing}, {nothing, "Kolda"}, {"Kolda", nothing}} {
			traveller := &watchlist.Traveller{BirthPlace: pair[0], Parents: watchlist.Parents{Father: pair[0], Mother: pair[0]}}
			entry := &watchlist.Entry{Births: []watchlist.Birth{{Place: pair[1]}}, Parents: watchlist.Parents{Father: pair[1], Mother: pair[1]}}
			for _, f := range Compare(names.Shipped(), traveller, entry) {
				if f.Agreement != watchlist.AgreementUnknown {
					t.Errorf("%q: %s is %s", pair, f.Field, f.Agreement)
				}
			}
		}
	}
}

func TestDigestsCoverVerdictsAndTravellerButNotMeasures(t *testing.T) {
	record := &watchlist.Adjudication{Steps: []watchlist.VerdictStep{{By: "a"}}}
	attached := &watchlist.Attachment{Traveller: watchlist.Traveller{Photos: []watchlist.TravellerPhoto{{Image: []byte{1}}}}}
	digests := func() [2]string {
		s, err := NewStop(names.Shipped(), record, attached, watchlist.AttachmentPresent, nil)
		if err != nil {
			t.Fatal(err)
		}
		return [2]string{s.RecordDigest, s.TravellerDigest}
	}
	first := digests()
	record.FollowUps, record.Steps = []watchlist.FollowUp{{By: "b"}}, append(record.Steps, watchlist.VerdictStep{Late: true})
	if digests() != first {
		t.Error("a measure or a late verdict changes a digest")
	}
	record.Steps[0].By, attached.Traveller.Photos[0].Image[0] = "b", 2
	if got := digests(); got[0] == first[0] || got[1] == first[1] {
		t.Error("another confirmer or another photo gives the same digest")
	}
}

func TestHandoverSaysWhatIsInDoubt(t *testing.T) {
	h := &Handover{
		Language: "en", Recipient: "<b>court", Stale: true, Overview: Overview{PhotoMissing: true},
		Stop:   Stop{State: watchlist.AttachmentUnreachable},
		Record: watchlist.Adjudication{Status: watchlist.VerdictConfirmed, Action: watchlist.ActionLocate},
		Entry:  &watchlist.Entry{Revision: 2, Offence: strings.Repeat("long ", 100)}, Changed: true,
	}
	page, err := h.Page(strings.ToUpper)
	for _, want := range []string{
		"&lt;b&gt;court", "list is not current", "photo not available", "does not answer", "Only one person", "has changed", "not shared",
		"long  […]", "none recorded", "nothing proves",
	} {
		if !strings.Contains(string(page), want) {
			t.Errorf("the page lacks %q: %v", want, err)
		}
	}
}

func TestPoolFoldsCountsEachPersonOnce(t *testing.T) {
	half := []Measured{{Group: "a", Persons: 10}, {Group: "b", Persons: 3}}
	got := PoolFolds(map[string][]Measured{"A": half, "B": half, models.FoldAll: {{Group: "a", Persons: 20}}})
	if len(got) != 2 || got[0].Persons != 20 || got[1].Persons != 6 {
		t.Errorf("%+v", got)
	}
}

func TestEveryAuditedOperationHasItsFrench(t *testing.T) {
	contract, err := os.ReadFile("../../../api/openapi.yaml")
	if err != nil {
		t.Fatal(err)
	}
	audited := 0
	for _, operation := range strings.Split(string(contract), "operationId: ")[1:] {
		id, _, _ := strings.Cut(operation, "\n")
		if strings.Contains(operation, "x-audit: ") && !strings.Contains(operation, "x-audit: none") {
			if audited++; Word(id) == id {
				t.Errorf("a court would read %q", id)
			}
		}
	}
	if audited == 0 {
		t.Error("no audited operation was found")
	}
}
