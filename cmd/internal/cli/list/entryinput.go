package list

import (
	"time"

	"vigie/api/client"
	"vigie/watchlist"
)

// EntryInput converts an entry into the form that the API accepts.
func EntryInput(e *watchlist.Entry) client.EntryInput {
	in := client.EntryInput{
		Category: client.Category(e.Category), Action: client.Action(e.Action), Status: client.EntryInputStatus(e.Status), Sex: client.Sex(e.Sex),
		Issued: time.UnixMilli(e.Issued).UTC(), ReviewBy: time.UnixMilli(e.ReviewBy).UTC(), ExpiresAt: time.UnixMilli(e.ExpiresAt).UTC(),
		Caveats: e.Caveats, Specimen: e.Specimen, SamePersonAs: string(e.Person),
		Parents: client.Parents{Father: e.Parents.Father, Mother: e.Parents.Mother},
	}
	if e.Objects != nil {
		in.Objects = []client.LinkedObject{} // Unlike nil, an empty list removes those of a stored entry.
	}
	for _, o := range e.Objects {
		in.Objects = append(in.Objects, client.LinkedObject{Kind: client.ObjectKind(o.Kind), Value: o.Value})
	}
	in.Warnings = watchlist.Map(e.Warnings, func(w watchlist.SafetyWarning) client.SafetyWarning { return client.SafetyWarning(w) })
	for _, d := range e.Distinct {
		in.DistinctFrom = append(in.DistinctFrom, client.Distinction{Entry: string(d.Entry), Reason: d.Reason})
	}
	for _, n := range e.Names {
		in.Names = append(in.Names,
			client.Name{Kind: client.NameKind(n.Kind), Script: client.Script(n.Script), Full: n.Full, Surname: n.Surname, Given: n.Given})
	}
	for _, b := range e.Births {
		in.Births = append(in.Births, client.Birth{Date: b.From.String(), To: b.To.String(), Place: b.Place})
	}
	for _, d := range e.Documents {
		in.Documents = append(in.Documents, client.Document{
			Type: client.DocumentType(d.Type), Number: d.Number, Issuer: string(d.Issuer), Expiry: d.Expiry.String(),
			Status: client.DocumentStatus(d.Status),
		})
	}
	in.Nationalities = watchlist.Map(e.Nationalities, func(c watchlist.Country) client.Country { return string(c) })
	in.ReleasableTo = watchlist.Map(e.ReleasableTo, func(c watchlist.Country) client.Country { return string(c) })
	return watchlist.WithDetails(in, e)
}
