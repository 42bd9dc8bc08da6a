package command

import (
	"testing"

	"vigie/watchlist"
)

func TestOnlyAFullNameNeedsItsFeatureLevel(t *testing.T) {
	for _, name := range []string{"", "Agent SPECIMEN"} {
		report := PostAccountsReport{Accounts: []watchlist.PostAccount{{FullName: name}}}
		for _, body := range []Body{UserPut{User: watchlist.User{FullName: name}}, report} {
			if level := minReader(body); (level == StopsReader) != (name != "") {
				t.Errorf("%T with the name %q needs level %d", body, name, level)
			}
		}
	}
}
