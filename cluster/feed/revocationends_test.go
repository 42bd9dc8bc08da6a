package feed

import (
	"testing"

	"vigie/watchlist"
)

// TestUnusableEndingsAreLeftOut: the withdrawal counts, and no origin can lead a record to another country's entry.
func TestUnusableEndingsAreLeftOut(t *testing.T) {
	const id, other = "MLI-0192f0c1-0000-7000-8000-000000000001", "-0192f0c1-0000-7000-8000-000000000002"
	for said, want := range map[watchlist.AlertEnd]watchlist.AlertEnd{
		{Kind: "merged", Into: "MLI" + other}: {Kind: "merged", Into: "MLI" + other},
		{Kind: "merged", Into: "SEN" + other}: {Kind: "merged"},
		{Kind: "merged", Into: id}:            {Kind: "merged"},
		{Kind: "lifted", Into: "MLI" + other}: {Kind: "lifted"},
		{Kind: "pardoned"}:                    {},
	} {
		r, _, err := readRevocation(must(marshal(endedRecord{Record: id, Kind: said.Kind, Into: said.Into})), endsSetLine)
		if err != nil || r.Record != id || r.End != want {
			t.Errorf("%+v is read as %+v, %v", said, r, err)
		}
	}
}
