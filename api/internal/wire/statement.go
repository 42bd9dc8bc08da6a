package wire

import (
	"strconv"
	"strings"

	"vigie/api/client"
	"vigie/watchlist"
	"vigie/watchlist/list/edition"
)

// StatementIn converts what a client says of an entry, but for its faces and its link.
func StatementIn(in *client.EntryInput) edition.Statement {
	var s edition.Statement
	e := &watchlist.Entry{
		Category: watchlist.Category(in.Category), Action: watchlist.Action(in.Action), Status: watchlist.Status(in.Status),
		Names: watchlist.Map(in.Names, nameIn), Sex: watchlist.Sex(in.Sex), Parents: ParentsIn(in.Parents),
		Objects: watchlist.Map(in.Objects, ObjectIn), Distinct: watchlist.Map(in.DistinctFrom, distinctionIn),
		Issued: in.Issued.UnixMilli(), ReviewBy: in.ReviewBy.UnixMilli(), ExpiresAt: in.ExpiresAt.UnixMilli(),
		Caveats: in.Caveats, Specimen: in.Specimen, Warnings: CastAll[watchlist.SafetyWarning](in.Warnings),
	}
	e.TakeDetails(in)
	for i, b := range in.Births {
		e.Births = append(e.Births, BirthIn(b.Date, b.To, b.Place, "/births/"+strconv.Itoa(i), &s.Faults))
	}
	e.Nationalities = CountriesIn(in.Nationalities, "/nationalities", &s.Faults)
	for i, d := range in.Documents {
		e.Documents = append(e.Documents, documentIn(d, "/documents/"+strconv.Itoa(i), &s.Faults))
	}
	e.ReleasableTo = CountriesIn(in.ReleasableTo, "/releasable_to", &s.Faults)
	s.Entry, s.Unsaid = e, listUnsaid(in)
	return s
}

// listUnsaid names the fields that an input may leave out without clearing them, and does.
func listUnsaid(in *client.EntryInput) (names []string) {
	if in.Objects == nil {
		names = append(names, "objects")
	}
	for _, d := range watchlist.DescriptionDetails {
		if d.Field(in).IsNil() {
			names = append(names, d.Key)
		}
	}
	return names
}

func nameIn(n client.Name) watchlist.Name {
	return watchlist.Name{
		Kind: watchlist.NameKind(n.Kind), Script: watchlist.Script(n.Script),
		Full: strings.TrimSpace(n.Full), Surname: strings.TrimSpace(n.Surname), Given: strings.TrimSpace(n.Given),
	}
}

func distinctionIn(d client.Distinction) watchlist.Distinction {
	return watchlist.Distinction{Entry: watchlist.EntryID(d.Entry), Reason: d.Reason}
}

func documentIn(d client.Document, pointer string, errs *watchlist.ValidationError) watchlist.Document {
	return watchlist.Document{
		Type: string(d.Type), Number: NumberIn(d.Number), Issuer: CountryIn(d.Issuer, pointer+"/issuer", errs),
		Expiry: DateIn(d.Expiry, pointer+"/expiry", errs), Status: watchlist.DocumentStatus(d.Status),
	}
}
