package object

import (
	"testing"

	"vigie/watchlist"
)

func TestANumberIsItsValue(t *testing.T) {
	// The spellings of a group name one object, and no two groups do.
	for kind, groups := range map[watchlist.ObjectKind][][]string{
		watchlist.ObjectBoat: {
			{"Mame Diarra 2", "Mame Diarra II", "Mame Diarra 02", "MAME DIARRA N°2", "Mame Diarra No2", "Mame Diarra Ⅱ", "Mame Diara n. 02"},
			{"Mame Diarra 3", "Mame Diarra III"},
			{"Mame Diarra 20", "Mame Diarra XX"},
			{"Sope Nabi N°01", "Sope Nabi 1", "Sope Nabi I", "Sope Nabi 1er"},
			{"SL-0456", "SL 456", "sl456"},
			{"SL-4560"},
			{"MB-03-0456", "MB-3-456"},
		},
		watchlist.ObjectVehicle: {
			{"DK 0456 AB", "DK 456 AB", "DK-456-AB", "dk0456ab", "Toyota DK 0456 AB"},
			{"DK 4560 AB"},
			{"DK 4056 AB"},
			{"DK 1111 AB"},
			{"DK 1005 AB", "DK 10 05 AB"},
		},
	} {
		for i, group := range groups {
			for j, other := range groups {
				for _, a := range group {
					for _, b := range other {
						if Same(watchlist.Object{Kind: kind, Value: a}, watchlist.Object{Kind: kind, Value: b}) != (i == j) {
							t.Errorf("%q and %q: the same is not %v", a, b, i == j)
						}
					}
				}
			}
		}
	}
}

func TestAPlaceholderIsNoObject(t *testing.T) {
	for kind, values := range map[watchlist.ObjectKind][]string{
		watchlist.ObjectBoat:    {"IMO 0000000", "0000000", "MMSI 999999999", "IMO 9999999", "NULL", "inconnu", "0000"},
		watchlist.ObjectVehicle: {"AA-000-AA", "XX 0000 XX", "0000"},
		watchlist.ObjectPhone:   {"000000000", "999999999"},
	} {
		for _, value := range values {
			o := watchlist.Object{Kind: kind, Value: value}
			if found, _ := Read(kind, "", value); len(found) > 0 || len(Check([]watchlist.Object{o})) == 0 {
				t.Errorf("%q is read as %v", value, found)
			}
			if errs := Check([]watchlist.Object{o}, o); len(errs) > 0 {
				t.Errorf("an entry that has %q already can't be changed: %v", value, errs)
			}
		}
	}
	named := watchlist.Object{Kind: watchlist.ObjectBoat, Value: "Sope Nabi IMO 0000000"}
	if other := (watchlist.Object{Kind: watchlist.ObjectBoat, Value: "Sope Nabi IMO 9074729"}); !Same(named, other) {
		t.Error("a placeholder speaks against a boat's name")
	}
}
