package registry

import (
	"reflect"
	"slices"
	"testing"

	"vigie/watchlist"
	"vigie/watchlist/command"
	"vigie/watchlist/list/entrytest"
)

func TestEntryDecoderAgreesWithUnmarshal(t *testing.T) {
	full := entrytest.MakeFull(t)
	for i := range full.Faces {
		full.Faces[i].Template = []byte{1, 2, 3, 4}
	}
	date := watchlist.PartialDate{Year: 1980, Month: 2, Day: 3}
	full.Names = append(full.Names, watchlist.Name{Kind: "a", Script: "b", Full: "é", Surname: "d", Given: "e", Truncated: true})
	full.Births = append(full.Births, watchlist.Birth{From: date, To: watchlist.PartialDate{Year: 1982}, Place: "a"})
	full.Documents = append(full.Documents, watchlist.Document{Type: "a", Number: "b", Issuer: "c", Expiry: date, Status: "d"})
	full.Creation = &watchlist.Creation{Op: "a", By: "b", Reason: "c", Batch: "d"}

	d := newEntryDecoder()
	check := func(record []byte) {
		t.Helper()
		want := &watchlist.Entry{}
		wantErr := command.Unmarshal(record, want)
		got, err := d.decode(record)
		if (err == nil) != (wantErr == nil) || err == nil && !reflect.DeepEqual(got, want) {
			t.Fatalf("%x:\ngot  %+v, %v\nwant %+v, %v", record, got, err, want, wantErr)
		}
	}
	for _, e := range []*watchlist.Entry{full, {}, {Names: []watchlist.Name{}}, {Names: full.Names, Issued: -1}} {
		record, err := command.Marshal(e)
		must(t, err)
		check(record)
		if e == full && d.failed {
			t.Error("an ordinary entry was left to reflection as a whole")
		}
		check(append(record, 0))
		for at := range record {
			check(record[:at])
			for bit := range 8 {
				changed := slices.Clone(record)
				changed[at] ^= 1 << bit
				check(changed)
			}
		}
	}
}
