package lifecycle

import (
	"cmp"
	"slices"
	"strings"

	"vigie/watchlist"
	"vigie/watchlist/frozen"
)

// Merge returns the entry into with all that its duplicate says. The result contradicts neither, so verdicts on both stay valid.
// Where only a person can choose between the two, it returns the fields that must be made to agree first.
func Merge(into, duplicate *watchlist.Entry) (*watchlist.Entry, watchlist.ValidationError) {
	if conflicts := listConflicts(into, duplicate); len(conflicts) > 0 {
		return nil, conflicts
	}
	e := addDetails(into, duplicate)
	if describeCase(duplicate) != describeCase(e) {
		e.Facts = addParagraph(e.Facts, describeCase(duplicate))
	}
	return e, nil
}

// addDetails returns the entry into with the details of another. It takes nothing away.
func addDetails(into, other *watchlist.Entry) *watchlist.Entry {
	e, d := into.Clone(), other.Clone()
	for i := range d.Names {
		if d.Names[i].Kind == watchlist.NamePrimary && len(e.Names) > 0 {
			d.Names[i].Kind = watchlist.NameAlias
		}
	}
	e.Names = addMissing(e.Names, d.Names, func(have, n watchlist.Name) bool {
		countsAsMuch := have.Kind != watchlist.NameWeak || n.Kind == watchlist.NameWeak
		return countsAsMuch && keepsName(have, n) && keepsName(n, have)
	})
	e.Births = addMissing(e.Births, d.Births, isEqual)
	e.Nationalities = addMissing(e.Nationalities, d.Nationalities, isEqual)
	e.Documents = addMissing(e.Documents, d.Documents, func(have, x watchlist.Document) bool {
		x.Expiry, x.Status = cmp.Or(x.Expiry, have.Expiry), cmp.Or(x.Status, have.Status)
		return keepsDocument(have, x) && have.Type == x.Type && have.Expiry == x.Expiry && have.Status == x.Status
	})
	e.Faces = addMissing(e.Faces, d.Faces, func(have, f watchlist.Face) bool {
		return f.Photo != "" && have.Photo == f.Photo && have.Model == f.Model
	})
	e.Objects = addMissing(e.Objects, d.Objects, isEqual)
	e.Warnings = addMissing(e.Warnings, d.Warnings, isEqual)
	e.Caveats = addMissing(e.Caveats, d.Caveats, isEqual)
	e.References = addMissing(e.References, d.References, isEqual)
	e.Distinct = addMissing(e.Distinct, d.Distinct, func(have, x watchlist.Distinction) bool { return have.Entry == x.Entry })
	e.Distinct = slices.DeleteFunc(e.Distinct, func(x watchlist.Distinction) bool { return x.Entry == e.ID || x.Entry == d.ID })
	e.Sex = cmp.Or(e.Sex, d.Sex)
	e.Parents.Father = pickFuller(e.Parents.Father, d.Parents.Father)
	e.Parents.Mother = pickFuller(e.Parents.Mother, d.Parents.Mother)
	e.Source = cmp.Or(e.Source, d.Source)
	for _, detail := range watchlist.Details {
		switch own, more := detail.Of(e), *detail.Of(d); detail.Merge {
		case watchlist.FillEmpty:
			*own = cmp.Or(*own, more)
		case watchlist.AddLines:
			*own = addParagraph(*own, more)
		}
	}
	if d.Status == watchlist.StatusActive {
		e.ExpiresAt = max(e.ExpiresAt, d.ExpiresAt) // The person stays wanted as long as either alert said.
	}
	return e
}

// listConflicts lists the fields in which taking either value could do harm.
func listConflicts(into, d *watchlist.Entry) (conflicts watchlist.ValidationError) {
	require := func(field string, agrees bool) {
		if !agrees {
			conflicts = append(conflicts, watchlist.FieldError{
				Pointer: field, Code: "differs", Detail: "the two entries differ here: give both the right value, then merge them",
			})
		}
	}
	fit := func(a, b string) bool { return keepsAnswer(a, b) || keepsAnswer(b, a) }
	require("/sex", into.Sex == d.Sex || into.Sex == watchlist.SexUnknown || d.Sex == watchlist.SexUnknown)
	require("/parents/father", fit(into.Parents.Father, d.Parents.Father))
	require("/parents/mother", fit(into.Parents.Mother, d.Parents.Mother))
	require("/action", into.Action == d.Action)
	require("/specimen", into.Specimen == d.Specimen)
	// These two decide which partners and services get the entry.
	require("/category", into.Category == d.Category)
	require("/releasable_to", keepsAll(into.ReleasableTo, d.ReleasableTo, isEqual) && keepsAll(d.ReleasableTo, into.ReleasableTo, isEqual))
	return conflicts
}

// addMissing appends the values of more that no value of list covers.
func addMissing[T any](list, more []T, covers func(have, x T) bool) []T {
	for _, x := range more {
		if !slices.ContainsFunc(list, func(have T) bool { return covers(have, x) }) {
			list = append(list, x)
		}
	}
	return list
}

func pickFuller(a, b string) string {
	if keepsAnswer(a, b) || !keepsAnswer(b, a) {
		return a
	}
	return b
}

func addParagraph(text, more string) string {
	if strings.Contains(text, more) {
		return text
	}
	return frozen.TrimSpace(text + "\n" + more)
}

func describeCase(e *watchlist.Entry) string {
	return strings.Join([]string{e.CaseReference, e.Offence, e.LegalBasis}, " ; ")
}
