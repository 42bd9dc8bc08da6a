package names

import "testing"

func TestExplains(t *testing.T) {
	for typed, want := range map[string]bool{
		"diip": true, "dop": true, "diopp": true, "idop": true, "dipo": true, "iop": true,
		"diop": false, "diouf": false, "poid": false, "di": false, "": false,
	} {
		if IsSlip("diop", typed) != want || IsSlip(typed, "diop") != want {
			t.Errorf("%q: want %t", typed, want)
		}
	}
}
