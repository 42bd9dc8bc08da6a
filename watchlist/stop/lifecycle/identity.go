package lifecycle

import (
	"cmp"
	"slices"
	"strings"

	"vigie/watchlist"
	"vigie/watchlist/docnum"
	"vigie/watchlist/frozen"
)

// Contradicts reports whether an entry takes back anything that an earlier version said of the person's identity. Vigie does not
// know on which fact a comparison rested, so every fact counts. Adding a fact or making one more exact contradicts nothing.
func Contradicts(now, was *watchlist.Entry) bool {
	if now.ID == was.ID && now.Revision == was.Revision {
		return false // A partner may show more or less of one revision.
	}
	if isCorrectedByOwner(now, was) {
		return true
	}
	sexStands := was.Sex == now.Sex || was.Sex == watchlist.SexUnknown || was.Sex == watchlist.SexUnspecified
	stands := sexStands &&
		keepsAll(now.Names, was.Names, keepsName) &&
		keepsAll(now.Births, was.Births, keepsBirth) &&
		keepsAll(now.Nationalities, was.Nationalities, isEqual) &&
		keepsAll(now.Documents, was.Documents, keepsDocument) &&
		keepsAll(now.Faces, was.Faces, keepsFace) &&
		keepsAnswer(now.Parents.Father, was.Parents.Father) &&
		keepsAnswer(now.Parents.Mother, was.Parents.Mother)
	return !stands
}

// keepsAll reports whether each earlier value is kept by some present one.
func keepsAll[T any](now, was []T, keeps func(now, was T) bool) bool {
	for _, old := range was {
		if !slices.ContainsFunc(now, func(x T) bool { return keeps(x, old) }) {
			return false
		}
	}
	return true
}

func isEqual[T comparable](a, b T) bool { return a == b }

func keepsName(now, was watchlist.Name) bool { return keepsWords(now.Full, was.Full) }

func keepsDocument(now, was watchlist.Document) bool {
	issuerStands := was.Issuer == "" || was.Issuer == now.Issuer
	return issuerStands && docnum.Normalise(now.Number) == docnum.Normalise(was.Number)
}

// keepsFace goes by the photo where it can, because the faces of a copy are numbered by their place. Of faces without photos
// only the owner can tell; see StampCorrected.
func keepsFace(now, was watchlist.Face) bool {
	if (now.Photo == "") == (was.Photo == "") {
		return now.Photo == was.Photo
	}
	return now.ID == was.ID // The history keeps only the ids of faces.
}

// keepsBirth reports whether a birth lies within the earlier one, at the same place.
func keepsBirth(now, was watchlist.Birth) bool {
	first, last := spanBirth(now)
	wasFirst, wasLast := spanBirth(was)
	liesWithin := wasFirst <= first && last <= wasLast
	return (was.From.IsZero() || liesWithin) && keepsAnswer(now.Place, was.Place)
}

// spanBirth returns the first and the last day that a birth allows, as numbers of the form YYYYMMDD.
func spanBirth(b watchlist.Birth) (first, last int) {
	from, to := b.From, cmp.Or(b.To, b.From)
	first = from.Year*10000 + cmp.Or(from.Month, 1)*100 + cmp.Or(from.Day, 1)
	last = to.Year*10000 + cmp.Or(to.Month, 12)*100 + cmp.Or(to.Day, 31)
	return first, last
}

// keepsWords reports whether a text has every word of an earlier one, whatever their order, case and accents.
func keepsWords(now, was string) bool {
	return now == was || keepsAll(splitWords(now), splitWords(was), isEqual)
}

func splitWords(text string) []string {
	plain := frozen.Fold(text)
	return strings.FieldsFunc(plain, func(r rune) bool { return frozen.IsSpace(r) || strings.ContainsRune("-,.", r) })
}
