package manifest

import (
	"slices"
	"strings"
	"testing"
)

func TestEditedMessagesAreReadWhole(t *testing.T) {
	const part = "UNB+UNOA:4+A+B'\nUNH+1+PAXLST:D:05B:UN'\nNAD+FL+++N'DAO:AWA'\nDTM+329:840517'\nNAD+FL+++BA:ALY'\nUNT+5+1'\nUNZ+1+1'\n"
	want := describeAll(mustRead(t, part+part))
	for _, change := range [][2]string{
		{"517'", "517’"},
		{"+B'", "+B"},
		{"+B'", "+B’"},
		{"UNB", "QK DKRXXXH\n.BJLXXZZ 271301\nUNB"},
		{"ALY", "ALY::::1"},
		{":ALY", "/ALY:::::1"},
	} {
		m := mustRead(t, strings.ReplaceAll(part+part, change[0], change[1]))
		if got := describeAll(m); !slices.Equal(got, want) || len(m.Warnings) > 0 {
			t.Errorf("%q: %q, %v", change, got, m.Warnings)
		}
	}
	if m := mustRead(t, part+"NAD+FL+++SY:OMAR'\n"+part); len(m.Persons) != 5 {
		t.Errorf("a traveller between two parts is lost: %q", describeAll(m))
	}
}

func TestDoubtNeverClearsATraveller(t *testing.T) {
	for _, c := range []struct {
		table, name string
		partly      bool
	}{
		{"Passager;Né le\nAwa Sow et Omar Ba;1984", "Omar Ba", true},
		{"Passager;Né le\nAwa Sow avec enfant Omar Ba;1984", "Omar Ba", true},
		{"Passager;Né le\nMme Awa Sow + bébé;1984", "Awa Sow", false},
		{"Apellidos;Nombre\nGARCIA MENOR;Ana", "Ana Garcia Menor", false},
		{"Passenger;Sex\nGARCIA MENOR/ANA;F", "Ana Garcia Menor", false},
		{"Surname;Sex\nDA SILVA GOMES;F\nBA;M", "Da Silva Gomes", true},
		{"Nom;Prénom;Né le\n;Awa;1984", "Awa", true},
	} {
		if p := mustRead(t, c.table).Persons[0]; !isSearchedAs(p, c.name) || p.PartlyRead() != c.partly {
			t.Errorf("%q: %+v", c.table, p)
		}
	}
}
