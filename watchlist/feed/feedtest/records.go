package feedtest

import (
	"encoding/hex"
	"fmt"
	"math"

	"vigie/watchlist"
)

// Person makes an entry that Validate accepts, the same for the same number.
func Person(country watchlist.Country, n int) *watchlist.Entry {
	tpl, x := make([]float32, 128), uint32(n)*2654435761+1
	for i := range tpl {
		x = x*1664525 + 1013904223
		tpl[i] = float32(math.Sin(float64(x>>8))) * 0.09
	}
	return &watchlist.Entry{
		ID: watchlist.NewEntryID(country, fmt.Sprintf("0192f0c1-0000-7000-8000-%012x", n)), Origin: watchlist.Origin{Country: country, Authority: "DPAF"},
		Category: watchlist.CategorySmuggler, Action: watchlist.ActionArrest, Status: watchlist.StatusActive, Revision: 1,
		Names:     []watchlist.Name{{Kind: watchlist.NamePrimary, Script: watchlist.ScriptLatin, Full: fmt.Sprintf("Specimen Numero %04x", n)}},
		Births:    []watchlist.Birth{{From: watchlist.PartialDate{Year: 1960 + n%40}}},
		Documents: []watchlist.Document{{Type: "passport", Number: fmt.Sprintf("A%07d", n), Issuer: country}},
		Faces:     []watchlist.Face{{ID: "f1", Template: watchlist.EncodeTemplate(tpl), Model: "m1", Photo: watchlist.BlobID(hex.EncodeToString(Secret(fmt.Sprint(n))))}},
		Facts:     "seen at a crossing", LegalBasis: "law", Offence: "offence", CaseReference: fmt.Sprintf("PV %d", n),
		Issued: Time, ReviewBy: Time + 1e9, ExpiresAt: Time + 1e10, ReleasableTo: []watchlist.Country{"SEN"}, Specimen: true,
	}
}

// Stolen makes a reported document that Validate accepts.
func Stolen(country watchlist.Country, n int) *watchlist.ReportedDocument {
	return &watchlist.ReportedDocument{
		ID: watchlist.ReportID(watchlist.NewEntryID(country, fmt.Sprintf("0192f0c1-0000-7000-9000-%012x", n))), Origin: watchlist.Origin{Country: country, Authority: "DPAF"},
		Revision: 1, Type: "passport", Number: fmt.Sprintf("B%07d", n), Issuer: country, Status: watchlist.ReportStolen,
		Reported: watchlist.PartialDate{Year: 2026}, Reference: "PV", KeepUntil: Time + 1e10, Specimen: true,
	}
}
