package takenoff

import (
	"slices"
	"testing"

	"vigie/watchlist"
)

func TestARefusalKnowsItsPersonFromANamesake(t *testing.T) {
	key, born := []byte("key"), watchlist.PartialDate{Year: 1984, Month: 6, Day: 9}
	describe := func(id watchlist.EntryID, name string, birth watchlist.PartialDate, number string) *watchlist.Entry {
		return &watchlist.Entry{
			ID: id, Names: []watchlist.Name{{Full: name}}, Births: []watchlist.Birth{{From: birth}},
			Documents: []watchlist.Document{{Number: number}},
		}
	}
	const id, other = "MLI-0192f0c1-1111-7abc-8def-0123456789ab", "MLI-0192f0c1-2222-7abc-8def-0123456789ab"
	refused := DigestRefused(key, describe(id, "Samba WEXOLAR", born, "A01234567"), nil)
	for name, c := range map[string]struct {
		entry  *watchlist.Entry
		isSame bool
	}{
		"words in another order": {describe(other, "Wéxolar Samba", born, ""), true},
		"a further name":         {describe(other, "Samba Oumar WEXOLAR", born, ""), true},
		"only the year":          {describe(other, "Samba WEXOLAR", watchlist.PartialDate{Year: 1984}, ""), true},
		"no birth":               {describe(other, "Samba WEXOLAR", watchlist.PartialDate{}, ""), true},
		"his passport":           {describe(other, "Ortensio VZOTHER", watchlist.PartialDate{}, "A01234567"), true},
		"a namesake of his year": {describe(other, "Samba WEXOLAR", watchlist.PartialDate{Year: 1984, Month: 3, Day: 2}, ""), false},
		"his twin":               {describe(other, "Demba WEXOLAR", born, ""), false},
		"another owner":          {describe(watchlist.EntryID("GMB"+other[3:]), "Samba WEXOLAR", born, "A01234567"), false},
	} {
		if slices.ContainsFunc(DigestSought(key, c.entry), func(d uint64) bool { return slices.Contains(refused, d) }) != c.isSame {
			t.Errorf("%s: want recognised to be %t", name, c.isSame)
		}
	}
}
