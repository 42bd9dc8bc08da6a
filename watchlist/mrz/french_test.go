package mrz

import (
	"slices"
	"testing"

	"github.com/google/go-cmp/cmp"

	"vigie/watchlist"
)

// frenchID is an invented card whose check digits were computed apart from this package.
var frenchID = []string{"IDFRAMENDY<DA<COSTA<<<<<<<<<<<751042", "1603751044182JEAN<LUC<<NOE<9102284M0"}

func TestFrenchIdentityCard(t *testing.T) {
	d, err := ParseAt(frenchID, 2026)
	if err != nil || d.Format != FrenchID || len(d.Warnings)+len(d.Repairs) > 0 {
		t.Fatalf("read %+v, %v", d, err)
	}
	checks := map[string]Status{
		FieldNumber: StatusOK, FieldBirth: StatusOK, FieldExpiry: StatusAbsent, FieldPersonal: StatusAbsent, FieldComposite: StatusOK,
	}
	if diff := cmp.Diff(checks, statuses(d)); diff != "" {
		t.Errorf("checks (-want +got):\n%s", diff)
	}
	var got watchlist.Probe
	d.Probe(&got)
	want := watchlist.Probe{
		Names: []watchlist.Name{{
			Kind: watchlist.NamePrimary, Script: watchlist.ScriptLatin,
			Full: "MENDY DA COSTA JEAN LUC NOE", Surname: "MENDY DA COSTA", Given: "JEAN LUC NOE",
		}},
		Birth: watchlist.Birth{From: watchlist.PartialDate{Year: 1991, Month: 2, Day: 28}}, Sex: watchlist.SexMale, Nationality: "FRA",
		Documents: []watchlist.Document{{Type: "identity_card", Number: "160375104418", Issuer: "FRA", Status: watchlist.DocumentUnknown}},
		Checked:   []int{0},
	}
	if diff := cmp.Diff(want, got); diff != "" {
		t.Errorf("probe (-want +got):\n%s", diff)
	}
	if d, err := Parse(with(frenchID, 1, 23, "NOEM")); err != nil || !d.Truncated || d.Given != "JEAN LUC NOEM" {
		t.Errorf("given names that fill their field: %+v, %v", d, err)
	}
	if d, err := Parse(with(td2, 0, 0, "IDFRA")); err != nil || d.Format != TD2 {
		t.Errorf("a French TD2 reads as %s, %v", d.Format, err)
	}
}

func TestFrenchIdentityCardMisread(t *testing.T) {
	for _, lines := range [][]string{with(frenchID, 1, 10, "I"), with(frenchID, 1, 29, "O"), with(frenchID, 1, 24, "0")} {
		d, err := ParseAt(lines, 2026)
		if err != nil || d.Format != FrenchID || len(d.Wrong()) == 0 {
			t.Errorf("%q: format %s, wrong %v, %v", lines, d.Format, d.Wrong(), err)
		}
		proposals, err := Propose(lines, 2026)
		if err != nil || !slices.ContainsFunc(proposals, func(p Proposal) bool { return slices.Equal(p.Lines, frenchID) }) {
			t.Errorf("%q: the card is not among %+v, %v", lines, proposals, err)
		}
	}
}
