package mrz

import (
	"slices"
	"strings"
	"testing"
)

// namesOf gives the readings of a passport's name field as "surname/given names".
func namesOf(t *testing.T, field string) (Document, []string) {
	t.Helper()
	d, err := Parse(with(td3, 0, 5, field+strings.Repeat("<", 39-len(field))))
	if err != nil {
		t.Fatal(err)
	}
	var names []string
	for _, n := range d.Names() {
		names = append(names, n.Surname+"/"+n.Given)
	}
	return d, names
}

func TestMisreadFillersHideNoName(t *testing.T) {
	for field, want := range map[string]string{
		"SAGNA<<OUSMANE<<<<<K<<KK<KKKK<<<KKKKK<K": "SAGNA/OUSMANE",
		"SAGNA<<OUSMANE<K<K<K<K<K<K<K<K<K<K<K<KK": "SAGNA/OUSMANE",
		"SAGNA<<OUSMANE<<CCCEEESSS<<LLLLLL<RRR<E": "SAGNA/OUSMANE",
		"SAGNA<<OUSMANE<<<<<<ANE<<<6<<<<<<<<<<<Z": "SAGNA/OUSMANE",
		"SAGNA<<OUSMANE<EEEE<SSS":                 "SAGNA/OUSMANE",
		"SAGNA<<OUSMANEEEEEEEEEEEEEEEEEEEEEEEEEE": "SAGNA/OUSMANE",
		"SAGNA<<OUSMANEK<<<K<<<":                  "SAGNA/OUSMANE",
		"SAGNA<<AWAKKKKKKKKKKKKKKKKKKKKKKKKKKKKK": "SAGNA/AWA",
		"SAGNA<<AWAKLKCKKLLLLKCKK":                "SAGNA/AWA",
		"SAGNA<<AWAKKKKKKKKIKKKKK1KKKAK<<KKK":     "SAGNA/AWA",
		"SAGNA<<AWACKLKCKKLLLLKCKK":               "SAGNA/AWA",
		"SAGNA<<MALICKLKCKKLLLLKCKK":              "SAGNA/MALICK",
		"SAGNA<<MALIK<<<K<<K":                     "SAGNA/MALIK",
		"SAGNAK<AWAK<<<K<<KK":                     "SAGNA/AWA",
		"SAGNAKKDIAKHATEKNDAOKKKKKKKKKKKKKKKKKKK": "SAGNA/DIAKHATE NDAO",
		"SAGNA<<AWAKK":                            "SAGNA/AWA",
		"SAGNA<<MALICKKKKKKKKKKKKKKKKKKKKKKKKKKK": "SAGNA/MALICK",
		"SAGNA<<MALIKKKKKKKK":                     "SAGNA/MALIK",
		"SAGNA<<DJIBRILKKKKKK":                    "SAGNA/DJIBRIL",
		"SAGNA<<DJIBRILLLLLLL":                    "SAGNA/DJIBRIL",
		"SAGNA<<AWA<SECK<<K<KK":                   "SAGNA/AWA SECK",
		"SAGNA<<AWA<SECKKKKKK":                    "SAGNA/AWA SECK",
		"ZULAIKHA<<KK<<<K":                        "ZULAIKHA/",
		"SAGNAKKOUSMANE":                          "SAGNA/OUSMANE",
		"SAGNAK<OUSMANE":                          "SAGNA/OUSMANE",
		"SAGNA<KOUSMANE":                          "SAGNA/OUSMANE",
		"SAGNA<COUSMANE":                          "SAGNA/OUSMANE",
		"SAGNAS<OUSMANE":                          "SAGNA/OUSMANE",
		"SECKKKMOUSSA<<<K<<KK":                    "SECK/MOUSSA",
		"FALLKKKHADY":                             "FALL/KHADY",
		"SAGNA<<AWAKMARIE":                        "SAGNA/AWA MARIE",
		"SAGNA<<SOULEYMANEKALIOU":                 "SAGNA/SOULEYMANE ALIOU",
		"SAGNAKKAWAKMARIEKKKKKKKKKKKKKKKKKKKKKKK": "SAGNA/AWA MARIE",
		"SAGNAKKPAPAKIBRAHIMAKALIOUKKKKKKKKKKKKK": "SAGNA/PAPA IBRAHIMA ALIOU",
	} {
		if d, names := namesOf(t, field); !slices.Contains(names, want) || d.Truncated || len(names) > MaxNames {
			t.Errorf("%s: read as %q, cut off %v; want %s among them", field, names, d.Truncated, want)
		}
	}
}

func TestCleanNamesHaveOneReading(t *testing.T) {
	for _, field := range []string{
		"SECK<<MALICK", "FALL<<AWA<SECK", "KEKE<<KOKOU<ELSE", "DIAKITE<<MOUKTAR", "SALL<<ABOUBAKRY", "LY<<ELLE", "BAKKES<<MAKKE", "ZULAIKHA",
		"DIALLO", "SECK", "COULIBALY<OUEDRAOGO<<ABDOULAYE<MOUSA<CL",
	} {
		if _, names := namesOf(t, field); len(names) != 1 {
			t.Errorf("%s: read as %q", field, names)
		}
	}
}
