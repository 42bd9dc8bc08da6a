package lifecycle

import (
	"reflect"
	"slices"
	"strings"
	"testing"

	"vigie/watchlist"
	"vigie/watchlist/list/entrytest"
)

func TestEveryEntryFieldHasItsPlaceInAMerge(t *testing.T) {
	duplicate := entrytest.MakeFull(t)
	// Both must agree in these.
	into := &watchlist.Entry{
		Category: duplicate.Category, Action: duplicate.Action, Specimen: duplicate.Specimen, ReleasableTo: duplicate.ReleasableTo,
	}
	merged, conflicts := Merge(into, duplicate)
	if len(conflicts) > 0 {
		t.Fatal(conflicts)
	}
	if want := duplicate.Facts + "\n" + describeCase(duplicate); merged.Facts != want {
		t.Errorf("the facts are %q, want %q", merged.Facts, want)
	}
	inFacts := strings.Fields("Facts LegalBasis Offence CaseReference")
	own := strings.Fields(`ID Origin Status Revision Issued ReviewBy CreatedAt UpdatedAt WithdrawnReason End Extensions Creation
		AlertOverride Person Corrected`)
	entrytest.CheckCarried(t, "Merge", merged, slices.Concat(inFacts, own))
}

func TestEveryEntryFieldHasItsPlaceInTheIdentity(t *testing.T) {
	// Taking one of these away voids no comparison.
	unrelated := strings.Fields(`ID Origin Category Action Status Revision Facts Assessments LegalBasis Offence CaseReference Issued
		ReviewBy ExpiresAt ReleasableTo Caveats Specimen CreatedAt UpdatedAt WithdrawnReason End Extensions Distinct Creation Warnings
		Contact AlertOverride Source Objects Person References Corrected Description`)
	for field, was := range entrytest.EachField(t) {
		if counts := Contradicts(&watchlist.Entry{Revision: 9}, was); counts == slices.Contains(unrelated, field) {
			t.Errorf("Contradicts compares Entry.%s: %v, want %v", field, counts, !counts)
		}
	}
}

// Unmerge must take away every field that Merge brings, so no field is excepted here.
func TestEveryEntryFieldHasItsPlaceInAnUnmerge(t *testing.T) {
	duplicate := entrytest.MakeFull(t)
	before := &watchlist.Entry{
		Category: duplicate.Category, Action: duplicate.Action, Specimen: duplicate.Specimen, ReleasableTo: duplicate.ReleasableTo,
	}
	merged, conflicts := Merge(before, duplicate)
	if len(conflicts) > 0 {
		t.Fatal(conflicts)
	}
	merged.Person = duplicate.PersonID() // The state machine links the warrants.
	unmerged := Unmerge(merged, before, duplicate, nil)
	for f, got := range reflect.ValueOf(*unmerged).Fields() {
		want := reflect.ValueOf(*before).FieldByIndex(f.Index)
		areEmptyLists := got.Kind() == reflect.Slice && got.Len() == 0 && want.Len() == 0
		if !areEmptyLists && !reflect.DeepEqual(got.Interface(), want.Interface()) {
			t.Errorf("Unmerge leaves the duplicate's Entry.%s", f.Name)
		}
	}

	// What the entry had of its own stays, although the duplicate had it too.
	own := entrytest.MakeFull(t)
	entrytest.CheckCarried(t, "Unmerge", Unmerge(own, own, duplicate, nil), nil)
}

func TestEveryEntryFieldHasItsPlaceInARecord(t *testing.T) {
	view := func(e *watchlist.Entry) any { return (&Alert{Entry: e}).Extract(e) }
	entrytest.CheckShown(t, "Extract", view, entrytest.LeftOut{
		"a record outlives its entry, and keeps no more than a court needs": "Facts Assessments Objects",
		"the alert was in force, and the record notes its ending":           "Status WithdrawnReason End",
		"they serve the keeping of the list": `ReviewBy ReleasableTo CreatedAt UpdatedAt Extensions Distinct Creation AlertOverride Source
			References Corrected`,
	})
}

func TestEveryEntryFieldHasItsPlaceInWhatWasCompared(t *testing.T) {
	view := func(e *watchlist.Entry) any {
		return DescribeCompared(&watchlist.Adjudication{Compared: e}, Alert{Entry: &watchlist.Entry{}})
	}
	entrytest.CheckShown(t, "DescribeCompared", view, entrytest.LeftOut{
		"a court sees what the alert says now":   "ID Origin Category Action Issued ExpiresAt Contact Warnings Caveats Specimen Person",
		"the owner may add it to settle a doubt": "Description",
		"no record keeps them": `Status Facts Assessments Objects WithdrawnReason End ReviewBy ReleasableTo CreatedAt UpdatedAt Extensions
			Distinct Creation AlertOverride Source References Corrected`,
	})
}

func TestEveryEntryFieldHasItsPlaceInAReferral(t *testing.T) {
	view := func(e *watchlist.Entry) any {
		steps := []watchlist.VerdictStep{{Verdict: watchlist.VerdictConfirmed}}
		referral, ok := MakeReferral(&watchlist.Adjudication{Compared: e, Steps: steps})
		if !ok {
			t.Fatal("the record gives no referral")
		}
		return referral.State.Compared
	}
	entrytest.CheckShown(t, "MakeReferral", view, entrytest.LeftOut{
		"the referral has them from its record":      "Action Revision",
		"the first line has finished its comparison": "Births Sex Nationalities Documents Faces Parents Description Person",
		"the first line does not learn the case":     "LegalBasis Offence CaseReference Issued ExpiresAt",
		"the lead has marked demonstration data":     "Specimen",
		"no record keeps them": `Facts Assessments Objects WithdrawnReason End ReviewBy ReleasableTo CreatedAt UpdatedAt Extensions Distinct
			Creation AlertOverride Source References Corrected`,
	})
}
