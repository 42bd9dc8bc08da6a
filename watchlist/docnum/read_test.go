package docnum

import (
	"strings"
	"testing"
)

func TestReadSetsLabelsAndRemarksAside(t *testing.T) {
	for want, texts := range map[string][]string{
		"A04719025": {
			"A04719025", "a 0471 9025", "N° A04719025", "n°A04719025", "Nº A04719025", "n.º A04719025", "№ A04719025", "No. A04719025",
			"No A04719025", "NO A04719025", "N A04719025", "#A04719025", "PP A04719025", "PP: A 0471 9025", "PP N° A04719025", "PP-A04719025",
			"Passeport A04719025", "PASSEPORT ORDINAIRE N° A04719025", "passeport sénégalais A04719025", "Passeport du Mali A04719025",
			"Passport No: A04719025", "Passaporte n.º A04719025", "SEN A04719025", "A04719025 SEN", "A04719025 (SEN)", "A04719025 (2020)",
			"A04719025 du 12/03/2020", "A04719025 DU 12.03.20", "A04719025 du 1er mars 2020", "A04719025 12/03/2020", "A04719025, 2020-03-12",
			"A04719025 délivré à Dakar", "A04719025 de\u0301livre\u0301 le 12/03/2020", "A04719025 à Yoff", "A04719025 A YOFF", "A04719025 DAKAR",
			"A04719025 (périmé)", "A04719025-périmé", "A04719025/Dakar", "A04719025 exp. 03/2025", "A04719025 issued at Banjul on 12 March 2020",
			"A04719025 emitido em Bissau", "A04719025 de 12 de março de 2020", "A04719025 de 2020", "A04719025\u00a0du\u00a012/03/2020",
			"Passeport n° A04719025 délivré le 12/03/2020 à Dakar par la DPETV", "A04719025 PP B05820136",
		},
		"1751199004418": {
			"CNI 1751199004418", "cni1751199004418", "C.N.I. 1 751 1990 04418", "CNI N°1751199004418", "NIN: 1751199004418", "N 1751199004418",
			"ID 1751199004418", "Carte d'identité 1751199004418", "carte nationale d’identité n° 1751199004418 du 12/03/2020",
			"B.I. 1751199004418",
		},
		"7182049537": {"GHA-718204953-7", "GHA7182049537", "Ghana Card GHA-718204953-7", "gha 718204953 7"},
		"448207":     {"N° 448207", "No 448207", "No.448207", "BI n.º 448207", "CNI 448207 du 12/03/2020", "448207 délivrée à Kayes"},
	} {
		for _, text := range texts {
			if got := Read(text); got.Bare != want || got.Serial != want || got.Written != Normalise(text) {
				t.Errorf("Read(%q) = %+v, want %s", text, got, want)
			}
		}
	}
}

func TestReadKeepsWhatBelongsToTheNumber(t *testing.T) {
	for _, text := range []string{
		"", "INCONNU", "Passeport", "BE 448207", "12 DE 44820", "12 DU 44820", "14872094 5 ZX4", "47815927 K", "47815927 A", "44820 A 719",
		"A448207(7)", "004512/2019/DPAF", "004512 DPAF", "004512 MINTER 2019", "0045127/MINTER/2019", "448207 bis", "448207 (bis)", "CNI448207",
		"1 01 19880714 00052 7", "592-7741086-33", "12/03/2020", "0045/03/2020", "KAYES 004512", "FGN-718204953-7", "PPA04719025",
		"délivré le 12/03/2020",
	} {
		if got, want := Read(text), Normalise(text); got != (Number{want, want, want}) {
			t.Errorf("Read(%q) = %+v, want it whole", text, got)
		}
	}
}

func TestCompare(t *testing.T) {
	for _, c := range []struct {
		a, b string
		want Likeness
	}{
		{"N° A04719025 du 12/03/2020", "PP A04719025", Same},
		{"PP 4471902", "PP4471902", Same},
		{"ID 1751199004418", "ID1751199004418", Same},
		{"CI 004471902 du 12/03/2020", "CI004471902", Same},
		{"004471902", "4471902", Padded},
		{"CNI 04471902", "N° 004471902", Padded},
		{"PP 4471902", "4471902", Confusable},
		{"N 4471902", "PP 4471902", Confusable},
		{"SEN 4471902", "MLI 4471902", Confusable},
		{"A00471902", "A471902", Confusable},
		{"O00731585", "731585", Confusable},
		{"N° AO4719025", "A04719025", Confusable},
		{"N° A04719026", "A04719025", Near},
		{"N4471902", "4471902", Near},
		{"44719020", "4471902", Near},
		{"PP4471902", "4471902", Different},
		{"AB 4471902", "CE 4471902", Different},
		{"000447", "447", Different},
		{"004512/2019/DPAF", "004512/2020/DGSN", Different},
		{"A04719025 du 12/03/2020", "B58203317 du 12/03/2020", Different},
		{"-", "-", Different},
	} {
		if got, back := Compare(Read(c.a), Read(c.b)), Compare(Read(c.b), Read(c.a)); got != c.want || back != c.want {
			t.Errorf("%q and %q: likeness %d and %d, want %d", c.a, c.b, got, back, c.want)
		}
	}
}

func TestShorten(t *testing.T) {
	for text, want := range map[string]string{
		"N° A04719025": "N° A04719025", "Passeport n° A04719025 délivré le 12/03/2020 à Dakar": "A04719025",
		strings.Repeat("-", 41): strings.Repeat("-", 41),
	} {
		if got := Shorten(text, 40); got != want {
			t.Errorf("Shorten(%q) = %q, want %q", text, got, want)
		}
	}
}

// FuzzRead checks that reading only ever drops characters at the ends, and never all of them.
func FuzzRead(f *testing.F) {
	for _, s := range []string{"N° A04719025 du 12/03/2020", "C.N.I. 1 751", "رقم ٥٢٨١٩", "PP 44 (é)"} {
		f.Add(s)
	}
	f.Fuzz(func(t *testing.T, text string) {
		n := Read(text)
		if !strings.Contains(n.Written, n.Bare) || !strings.HasSuffix(n.Bare, n.Serial) || n.Written != "" && n.Serial == "" {
			t.Errorf("Read(%q) = %+v", text, n)
		}
	})
}
