package access

import "testing"

func TestNearestName(t *testing.T) {
	known := []string{"Diama", "Douanes", "Gendarmerie nationale", "Rosso"}
	for name, want := range map[string]string{
		"Douane": "Douanes", "ROSO": "Rosso", "Daima": "Diama", "gendarmes": "", "Gendarme": "Gendarmerie nationale", "Kidira": "",
	} {
		if got := findNearest(name, known); got != want {
			t.Errorf("%s: %q, want %q", name, got, want)
		}
	}
}

func TestAStoredLookAlikeOfTheHostIsFlagged(t *testing.T) {
	known := Known{host: "DPAF", guests: []string{"D.P.A.F.", "Douanes"}}
	if flags := known.ListFlags(); len(flags) != 1 || flags[0].Code != "like_host" || known.IsFlagged("") {
		t.Errorf("flags %+v", flags)
	}
}
