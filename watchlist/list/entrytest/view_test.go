package entrytest

import (
	"fmt"
	"strings"
	"testing"

	"vigie/watchlist"
)

// recorder keeps the errors of a check that is meant to fail.
type recorder struct {
	testing.TB
	errors []string
}

func (r *recorder) Errorf(format string, args ...any) {
	r.errors = append(r.errors, fmt.Sprintf(format, args...))
}

func TestCheckShownNamesTheField(t *testing.T) {
	showAll := func(e *watchlist.Entry) any { return e }
	dropContact := func(e *watchlist.Entry) any {
		e.Contact = ""
		return e
	}
	for name, c := range map[string]struct {
		view    func(*watchlist.Entry) any
		leftOut string
		want    string
	}{
		"all is shown":            {showAll, "", ""},
		"left out on purpose":     {dropContact, "Contact", ""},
		"forgotten":               {dropContact, "", "the view carries Entry.Contact: false, want true"},
		"shown against the list":  {showAll, "Contact", "the view carries Entry.Contact: true, want false"},
		"the list names no field": {showAll, "Phone", "the view leaves out Entry.Phone, which does not exist"},
	} {
		r := &recorder{TB: t}
		CheckShown(r, "the view", c.view, LeftOut{"a reason": c.leftOut})
		if got := strings.Join(r.errors, "\n"); got != c.want {
			t.Errorf("%s: %q, want %q", name, got, c.want)
		}
	}
}
