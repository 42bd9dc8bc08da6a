package dossier

import (
	"slices"

	"vigie/matcher/score"
	"vigie/watchlist"
	"vigie/watchlist/names"
	"vigie/watchlist/sharing"
	"vigie/watchlist/stop/stopview"
)

// Compare sets a traveller beside an entry, with the comparators of a search. A field that neither has is left out.
func Compare(table *names.Table, t *watchlist.Traveller, e *watchlist.Entry) (out []watchlist.FieldComparison) {
	judge := func(ev watchlist.Evidence, isCompared bool) watchlist.FieldComparison {
		return watchlist.FieldComparison{Agreement: stopview.Judge(ev, isCompared), Note: stopview.Explain(ev, e)}
	}
	unknown := watchlist.FieldComparison{Agreement: watchlist.AgreementUnknown}
	add := func(field string, traveller, entry []string, judged watchlist.FieldComparison) {
		traveller, entry = dropEmpty(traveller), dropEmpty(entry)
		if len(traveller)+len(entry) > 0 {
			out = append(out, watchlist.FieldComparison{
				Field: field, Traveller: traveller, Entry: entry, Agreement: judged.Agreement, Note: judged.Note,
				Stated: len(traveller) > 0 && isStated(t, field),
			})
		}
	}
	shownNames := watchlist.Map(t.Names, func(n string) watchlist.Name { return watchlist.Name{Kind: watchlist.NamePrimary, Full: n} })
	add("name", t.Names, watchlist.Map(e.Names, func(n watchlist.Name) string { return n.Full }),
		judge(score.NewNamesBy(table, shownNames).Compare(e.Names, false)))

	births := unknown
	if born, err := watchlist.ParsePartialDate(t.Birth); err == nil {
		births = judge(score.CompareBirth(watchlist.Birth{From: born}, e.Births))
	}
	add("birth", []string{t.Birth}, watchlist.Map(e.Births, formatBirth), births)
	add("birth_place", []string{t.BirthPlace}, watchlist.Map(e.Births, func(b watchlist.Birth) string { return b.Place }),
		judge(score.CompareBirthPlace(table, t.BirthPlace, e.Births)))
	add("sex", []string{string(t.Sex)}, []string{string(e.Sex)}, judge(score.CompareSex(t.Sex, e.Sex)))
	add("nationality", []string{string(t.Nationality)}, watchlist.Map(e.Nationalities, func(c watchlist.Country) string { return string(c) }),
		judge(score.CompareNationality(t.Nationality, e.Nationalities)))
	add("father", []string{t.Parents.Father}, []string{e.Parents.Father},
		judge(score.CompareParents(table, watchlist.Parents{Father: t.Parents.Father}, e.Parents, e.Names)))
	add("mother", []string{t.Parents.Mother}, []string{e.Parents.Mother},
		judge(score.CompareParents(table, watchlist.Parents{Mother: t.Parents.Mother}, e.Parents, e.Names)))

	// An attachment does not say of which type a document is, so another number contradicts nothing.
	shown := watchlist.Map(t.Documents, func(d watchlist.TravellerDocument) watchlist.Document {
		return watchlist.Document{Type: "other", Number: d.Number, Issuer: d.Issuer}
	})
	add("document", watchlist.Map(shown, formatDocument), watchlist.Map(e.Documents, formatDocument),
		judge(score.CompareDocument(shown, e.Documents)))
	// Only a person can compare these.
	for _, d := range watchlist.DescriptionDetails {
		if sharing.Identity.Shows(&d) {
			add(d.Key, nil, []string{*d.Of(e)}, unknown)
		}
	}
	return out
}

// isStated reports whether a field rests on the traveller's word.
func isStated(t *watchlist.Traveller, field string) bool {
	switch field {
	case "father", "mother":
		return !slices.Contains(t.FromDocument, watchlist.EvidenceParents)
	case "birth_place":
		return !slices.Contains(t.FromDocument, watchlist.EvidenceBirthPlace)
	}
	return false
}

// formatBirth returns a date or a range of dates, year first.
func formatBirth(b watchlist.Birth) string {
	if b.To.IsZero() {
		return b.From.String()
	}
	return b.From.String() + " – " + b.To.String()
}

func formatDocument(d watchlist.Document) string {
	if d.Issuer == "" {
		return d.Number
	}
	return d.Number + " (" + string(d.Issuer) + ")"
}

func dropEmpty(in []string) []string {
	return slices.DeleteFunc(slices.Clone(in), func(s string) bool { return s == "" })
}
