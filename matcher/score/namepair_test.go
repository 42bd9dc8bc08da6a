package score

import (
	"reflect"
	"testing"

	"vigie/watchlist"
	"vigie/watchlist/names"
)

// sharingTokenizer gives one token for each word, as the name index does.
type sharingTokenizer map[names.Raw]*names.Token

func (s sharingTokenizer) NewToken(r names.Raw) *names.Token { return getOrMake(s, r, names.NewToken) }

func TestSharedTokensChangeNoComparison(t *testing.T) {
	count := func(names.Raw) watchlist.WordCount {
		return watchlist.WordCount{Listed: watchlist.Proportion{Count: 2, Total: 2000}}
	}
	list := []string{"Diarra Diarra Fall", "Diarra Fall", "Fall", "Awa Diarra", "Fall Fall", "DiarraFall"}
	for _, typed := range list {
		probe := []watchlist.Name{{Full: typed}}
		for _, name := range list {
			for _, alias := range list {
				entry := []watchlist.Name{{Full: name}, {Full: alias}}
				want, _ := NewNames(probe).WithCache().CompareCounted(entry, count)
				got, _ := NewNamesBy(sharingTokenizer{}, probe).WithCache().CompareCounted(entry, count)
				if !reflect.DeepEqual(got, want) {
					t.Errorf("%s beside %s, alias %s: %+v, want %+v", typed, name, alias, got, want)
				}
			}
		}
	}
}
