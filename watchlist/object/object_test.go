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
		{"phone", "+220 701 2345", "+220 87 701 2345|87 701 2345|220877012345", "+221 87 701 2345|77 701 2345"},
		{"phone", "+220 87 701 2345", "701 2345", "+220 83 701 2345|+238 701 2345"},
		{"phone", "+229 97 12 34 56", "+229 01 97 12 34 56|01 97 12 34 56", "+33 1 97 12 34 56|+225 01 97 12 34 56"},
		{"phone", "+225 07 08 12 34 56", "+225 08 12 34 56|08123456", "+225 05 08 12 34 56"},
		{"phone", "+376 312 345", "00376312345", "+376 312 346"},
		{"phone", "+999 1234 5678", "12345678", "+998 1234 5678"},
		{"boat", "IMO 9074729", "9074729|OMI 9074729|n° OMI : 9074729|IMO No. 9074729|IMO9074729|Red Sea 9074729", "IMO 9074731"},
		{"boat", "Awa Xolé, IMO 9383132, MMSI 663124000", "Awa Xole|663124000|MMSI 663 124 000|9383132", "Awa Xolé MMSI 663124001"},
		{"boat", "Ocean Star IMO 8814275", "Ocean Star DAK 1187|Ocean Star, Panama|Ocean Star call sign 6VAB", "Ocean Star 9074729"},
		{"boat", "Xolé (Mbour)", "Xolé", "Xolé (Kayar)|Mbour"},
		{"vehicle", "VF1RFB00X56123478", "VIN VF1RFB00X56123478|Dacia DK-1234-AB châssis n° VF1RFB00X56123478", "VF1RFB00X56123479"},
		{"vehicle", "M 4513 MD", "Ford M 4513 MD|Peugeot 504 M 4513 MD|Ford Transit blanc (M4513MD)", "Ford N 4513 MD|AM 4513 MD"},
		{"vehicle", "Seat Ibiza 1234 BCD", "1234BCD|Hyundai i10 1234 BCD|BMW X5 1234 BCD", "Seat Ibiza 1234 BCF"},
		{"boat", "Sope Naby", "Sope Nabi|Sopé Nabi|pirogue Soppe Nabi", "Sope|Sope Nala|Sope Naby 2"},
		{"boat", "Jambar 2 SL-1234", "Diambar 2|Djambar 2|Jambaar n° 2", "Diambar|Diambar 22|Diambar 2 SL-9999|Gambar 2"},
		{"boat", "Khadim Rassoul II", "Xadim Rasul II", "Khadim Rassoul III|Khadim Rassoul I"},
		{"boat", "Ndiaye C", "Njaay C|N'Diaye C", "Ndiaye K"},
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
		{"phone", "70 000 12 34 70 000 12 35 70 000 12 36", "70 000 12 34|70 000 12 35|70 000 12 36", true},
		{"phone", "+221 70 000 12 34 70 000 12 35", "+221 70 000 12 34|70 000 12 35", true},
		{"phone", "+220 701 2345 77 123 45 67", "+220 701 2345|77 123 45 67", true},
		{"phone", "77 123 45 67 00221 78 123 45 67", "77 123 45 67|00221 78 123 45 67", true},
		{"phone", "221771234567 7012345 781234567", "221771234567|7012345|781234567", true},
		{"phone", "06 12 34 56 78 06 12 34 56 79", "06 12 34 56 78|06 12 34 56 79", true},
		{"phone", "701 2345 77 123 45 67", "", false},
		{"vehicle", "Ford M 4513 MD, Hyundai ST-45-AB, Dacia Logan 12345-A-6 grise", "M 4513 MD|ST-45-AB|12345-A-6", false},
		{"vehicle", "ST-45-AB VIN VF1RFB00X56123478", "VF1RFB00X56123478|ST-45-AB", false},
		{"vehicle", "Sprinter 312 CDI, Ford F150 de 2015, Hyundai i10 2018, bus de 30 places", "", false},
		{"boat", "Cap Vert, Deux Frères, BLUE MARLIN, Étoile bleue SL-1234", "Cap Vert|Deux Frères|BLUE MARLIN|Étoile bleue SL-1234", true},
		{"boat", "Cap Vert (bleue)", "Cap Vert", false},
		{"boat", "Deux pirogues, Grande pirogue bleue, PIROGUE BLEUE ET BLANCHE, Bleue et blanche, Pirogue de pêche", "", false},
		{"boat", "Paix et Travail, pirogue Terre et Mer SL-1234", "Paix et Travail|pirogue Terre et Mer SL-1234", true},
		{"boat", "Xolé SL-1234 et Awa SL-1235", "Xolé SL-1234|Awa SL-1235", true},
		{"boat", "Ndèye Xolé et Mame Awa", "Ndèye Xolé|Mame Awa|Ndèye Xolé et Mame Awa", true},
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
