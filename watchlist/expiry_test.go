package watchlist_test

import (
	"testing"
	"time"

	"vigie/watchlist"
)

func TestDateOfExpiryPassesAfterItsLastDay(t *testing.T) {
	for expiry, firstDayAfter := range map[string]string{
		"2026-03-12": "2026-03-13", "2026-12-31": "2027-01-01", "2028-02": "2028-03-01", "2026-12": "2027-01-01", "2026": "2027-01-01",
	} {
		d, err := watchlist.ParsePartialDate(expiry)
		if err != nil {
			t.Fatal(err)
		}
		end, err := time.Parse(time.DateOnly, firstDayAfter)
		if err != nil {
			t.Fatal(err)
		}
		if d.Passed(end.Add(-time.Millisecond)) || !d.Passed(end) {
			t.Errorf("%s does not pass as %s begins", expiry, firstDayAfter)
		}
	}
	if (watchlist.PartialDate{}).Passed(time.Date(2100, 1, 1, 0, 0, 0, 0, time.UTC)) {
		t.Error("a document without a date of expiry has expired")
	}
}
