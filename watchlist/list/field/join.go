package field

import (
	"cmp"
	"reflect"
	"slices"
	"strings"

	"vigie/watchlist"
)

// Join adds some parts of a row to e, and takes nothing away. It returns the parts that have room for one value only, and in which
// e keeps another value than the row's.
func (s Set) Join(e, row *watchlist.Entry) (disputed Set) {
	for i, part := range Parts {
		switch {
		case s&(1<<i) == 0 || !part.IsSet(row):
		case part.Add != nil:
			part.Add(e, row)
		case !part.IsSet(e) && part.Key != "releasable_to": // No country is a value too.
			part.Merge(e, row, Mode{})
		default:
			disputed |= Set(1<<i).FindChanged(e, row)
		}
	}
	return disputed | (s&ByKey["releasable_to"]).FindChanged(e, row)
}

// FindChanged returns the parts of the set that a row would change in e.
func (s Set) FindChanged(e, row *watchlist.Entry) (changed Set) {
	for i, part := range Parts {
		if s&(1<<i) == 0 {
			continue
		}
		after := e.Clone()
		part.Merge(after, row, Mode{})
		if !reflect.DeepEqual(after.Clone(), e.Clone()) {
			changed |= 1 << i
		}
	}
	return changed
}

// addNames keeps the primary name of e, so the row's becomes an alias.
func addNames(e, row *entry) {
	for _, n := range row.Names {
		if n.Kind == watchlist.NamePrimary && len(e.Names) > 0 {
			n.Kind = watchlist.NameAlias
		}
		if !slices.ContainsFunc(e.Names, func(have watchlist.Name) bool { return strings.EqualFold(have.Full, n.Full) }) {
			e.Names = append(e.Names, n)
		}
	}
}

func addBirths(e, row *entry) {
	for _, b := range row.Births {
		at := slices.IndexFunc(e.Births, func(have watchlist.Birth) bool {
			placesFit := have.Place == b.Place || have.Place == "" || b.Place == ""
			return have.From == b.From && have.To == b.To && placesFit
		})
		if at < 0 {
			e.Births = append(e.Births, b)
		} else if !slices.Contains(e.Births, b) {
			e.Births[at].Place = cmp.Or(e.Births[at].Place, b.Place)
		}
	}
}

func addIssuers(e, row *entry) {
	for _, d := range row.Documents {
		for i, have := range e.Documents {
			if have.Issuer == "" && haveSameNumber(have, d) {
				e.Documents[i].Issuer = d.Issuer
			}
		}
	}
}

func addFacts(e, row *entry)       { e.Facts = addLines(e.Facts, row.Facts) }
func addAssessments(e, row *entry) { e.Assessments = addLines(e.Assessments, row.Assessments) }

func addLines(text, more string) string {
	return strings.Join(watchlist.AppendMissing(splitFacts(text), splitFacts(more)...), "\n")
}
