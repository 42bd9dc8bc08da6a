package object

import (
	"strings"
	"testing"

	"vigie/watchlist"
)

func TestSame(t *testing.T) {
	for _, c := range []struct {
		kind              watchlist.ObjectKind
		listed, same, not string
	}{
		{"phone", "70 000 12 34", "+221700001234|00221 70 000 12 34|221700001234|(+221) 70-000-12-34|٧٠٠٠٠١٢٣٤", "700001235|0001234"},
		{"phone", "+221 70 000 12 34", "700001234|Tél. 70.000.12.34|221 700001234", "+224700001234|00224700001234|224700001234"},
		{"phone", "+33 (0)6 00 00 12 34", "06 00 00 12 34|0033600001234", "+34600001234"},
		{"phone", "+220 700 1234", "7001234|2207001234", "+2217001234|707001234"},
		{"vehicle", "DK-1234-AB", "dk 1234 ab|DK1234AB|immatriculé DK.1234.AB|Peugeot 504 DK-1234-AB", "DK-1234-AC|DK-1234|TH-1234-AB"},
		{"boat", "Pirogue « Ndèye Xolé » n° SL-1234", "ndeye xole|la pirogue NDEYE-XOLE|sl 1234|SL1234", "Ndèye|Ndèye Xolé SL-9999"},
		{"boat", `Pirogue "Xolé" SN-XOL-0123`, "sn xol 0123|SNXOL0123|Xole", "SN-XOL-0124"},
		{"boat", "Xolé 2", "pirogue Xole 2|Xolé n° 2", "Xolé|Xolé 3"},
	} {
		for want, values := range map[bool]string{true: c.same, false: c.not} {
			for value := range strings.SplitSeq(values, "|") {
				a, b := watchlist.Object{Kind: c.kind, Value: c.listed}, watchlist.Object{Kind: c.kind, Value: value}
				if Same(a, b) != want || Same(b, a) != want {
					t.Errorf("%q and %q: want %v", c.listed, value, want)
				}
			}
		}
	}
}

func TestRead(t *testing.T) {
	for _, c := range []struct {
		kind       watchlist.ObjectKind
		text, want string
		isWhole    bool
	}{
		{"phone", "70 000 12 34/+220 700 1234", "70 000 12 34|+220 700 1234", true},
		{"phone", "700001234 700001235; 7001234 - 7001235", "700001234|700001235|7001234|7001235", true},
		{"phone", "\u202a70 000 12 34\u202c (WhatsApp)", "70 000 12 34", false},
		{"phone", "2.2170000E+11", "", false},
		{"phone", "coupé le 12.03.2026", "", false},
		{"phone", "Néant", "", true},
		{"vehicle", "AA 123 BC et 1234 AB 00", "AA 123 BC|1234 AB 00", true},
		{"vehicle", "Mercedes GLE 350 DK-1234-AB", "DK-1234-AB", false},
		{"vehicle", "Toyota Hilux blanc (BJL 1234 A)", "BJL 1234 A", false},
		{"vehicle", "Peugeot 504, BMW 320, Hilux de 2015, Peugeot 307 SW, Mercedes 208 D", "", false},
		{"boat", "« Awa et Xolé », SL-1234", "« Awa et Xolé »|SL-1234", true},
		{"boat", "pirogue bleue « Xolé » SL-1234", "« Xolé » SL-1234", false},
		{"boat", "pirogue bleue de 20 m", "", false},
		{"boat", "oui", "", false},
	} {
		objects, isWhole := Read(c.kind, "", c.text)
		var values []string
		for _, o := range objects {
			values = append(values, o.Value)
		}
		if got := strings.Join(values, "|"); got != c.want || isWhole != c.isWhole {
			t.Errorf("%q gives %q, whole: %v", c.text, got, isWhole)
		}
	}
}

func TestColumnOfSeveralKinds(t *testing.T) {
	for text, want := range map[string]watchlist.ObjectKind{
		"TH-1234-AB": "vehicle", "AB 123 CD": "vehicle", "SN-XOL-1234": "boat", `Pirogue "Xolé" SN-XOL-1234`: "boat", "Xolé": "boat",
		"70 000 12 34": "phone",
	} {
		for kind := range remedies {
			if got, _ := Read(kind, "Pirogue / véhicule / tél.", text); len(got) != 1 || got[0].Kind != want {
				t.Errorf("%q gives %v", text, got)
			}
		}
	}
}

func FuzzRead(f *testing.F) {
	f.Add("pirogue « Xolé » SL-1234, GLE 350 DK-1234-AB; +221 70 000 12 34")
	f.Add("+0 ---- 0")
	f.Fuzz(func(t *testing.T, text string) {
		for kind := range remedies {
			if objects, _ := Read(kind, "", text); len(Check(objects)) > 0 {
				t.Errorf("%q gives an object that the node refuses", text)
			}
		}
	})
}
