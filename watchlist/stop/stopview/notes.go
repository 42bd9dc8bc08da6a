package stopview

import (
	"strconv"

	"vigie/internal/texts"
	"vigie/watchlist"
)

// Note says in a few words how one kind of evidence agrees or differs, where "agrees" or "differs" would not say all.
type Note struct {
	Kind watchlist.EvidenceKind
	Text watchlist.Advice
}

// Explain words a comparator's result on an entry: which alias matched, how a name or a number is off, and by how many years
// a birth is. It returns the zero value if there is nothing to add.
func Explain(ev watchlist.Evidence, e *watchlist.Entry) watchlist.Advice {
	return texts.List(nameAlias(ev, e), texts.Find("compared_how", ev.Code), wordYearsApart(ev))
}

// nameAlias quotes the entry's name that matched, unless that is the first one, which heads every screen.
func nameAlias(ev watchlist.Evidence, e *watchlist.Entry) watchlist.Advice {
	place, _ := strconv.Atoi(ev.Params["name"]) // Only evidence on a name has this parameter.
	if place <= 0 || place >= len(e.Names) || Judge(ev, true) == watchlist.AgreementDifferent {
		return watchlist.Advice{}
	}
	name := e.Names[place]
	if name.Kind == watchlist.NameWeak {
		return texts.Get("compared.weak_alias", name.Full)
	}
	return texts.Get("compared.alias", name.Full)
}

func wordYearsApart(ev watchlist.Evidence) watchlist.Advice {
	switch years := ev.Params["years"]; years {
	case "":
		return watchlist.Advice{}
	case "1":
		return texts.Get("compared.one_year")
	default:
		return texts.Get("compared.years", years)
	}
}

// findKind returns the kind of evidence of a compared field.
func findKind(f watchlist.FieldComparison) watchlist.EvidenceKind {
	if f.Field == "father" || f.Field == "mother" {
		return watchlist.EvidenceParents
	}
	return watchlist.EvidenceKind(f.Field)
}

// noteKey names the result of one kind. A person's warrants may each give another one.
type noteKey struct {
	kind   watchlist.EvidenceKind
	result watchlist.ComparisonResult
}

// addNote keeps the first note on a result. An empty one counts too: a name that agrees as it stands needs no alias.
func (c *comparisons) addNote(kind watchlist.EvidenceKind, result watchlist.ComparisonResult, text watchlist.Advice) {
	if c.notes == nil {
		c.notes = map[noteKey]watchlist.Advice{}
	}
	key := noteKey{kind, result}
	if _, isKnown := c.notes[key]; !isKnown {
		c.notes[key] = text
	}
}
