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

// Retrieval and comparison must mean the same by a slip. All words of up to four letters of a, b and z are tried.
func TestListAgreesWithExplains(t *testing.T) {
	words := []string{""}
	for i := 0; len(words[i]) < 4; i++ {
		words = append(words, words[i]+"a", words[i]+"b", words[i]+"z")
	}
	for _, word := range words {
		listed := map[string]bool{}
		for made := range ListSlips(word) {
			listed[string(made)] = true
		}
		for _, other := range words {
			if listed[other] != IsSlip(word, other) {
				t.Fatalf("%q, %q: listed is %t", word, other, listed[other])
			}
		}
	}
}
