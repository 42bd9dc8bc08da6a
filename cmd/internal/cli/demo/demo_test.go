package demo

import (
	"testing"
	"time"

	"vigie/watchlist/mrz"
)

func TestDemoPassportIsRead(t *testing.T) {
	d, err := mrz.ParseAt(SpecimenMRZ(), 2026)
	if err != nil {
		t.Fatal(err)
	}
	if d.Format != mrz.TD3 || len(d.Wrong()) > 0 || len(d.Repairs) > 0 || len(d.Warnings) > 0 || d.Issuer != "UTO" ||
		d.Surname != "KOUROUMA SYLLA" || d.Given != "AISSATOU" {
		t.Errorf("%+v", d)
	}
	known := SpecimenEntries(2, time.Now())[KnownDocument]
	if got, ok := d.TravelDocument(); !ok || got.Number != known.Documents[0].Number || d.Birth.From != known.Births[0].From {
		t.Errorf("the passport is not that of the entry: %+v", d)
	}
}
