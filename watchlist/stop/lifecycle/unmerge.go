package lifecycle

import (
	"slices"
	"strings"

	"vigie/watchlist"
	"vigie/watchlist/frozen"
)

// Unmerge returns an entry without what a duplicate has brought into it. before is the entry as it was until that merge, and later
// are the duplicates that were merged into it since. What anybody else has added or changed stays.
func Unmerge(now, before, duplicate *watchlist.Entry, later []*watchlist.Entry) *watchlist.Entry {
	with, without := addDetails(before, duplicate), before
	for _, other := range later {
		with, without = addDetails(with, other), addDetails(without, other)
	}
	e := now.Clone()
	e.Names = removeBrought(e.Names, with.Names, without.Names, func(a, b watchlist.Name) bool { return keepsName(a, b) && keepsName(b, a) })
	e.Births = removeBrought(e.Births, with.Births, without.Births, isEqual)
	e.Nationalities = removeBrought(e.Nationalities, with.Nationalities, without.Nationalities, isEqual)
	e.Documents = removeBrought(e.Documents, with.Documents, without.Documents, keepsDocument)
	e.Faces = removeBrought(e.Faces, with.Faces, without.Faces, func(a, b watchlist.Face) bool { return a.ID == b.ID })
	e.Objects = removeBrought(e.Objects, with.Objects, without.Objects, isEqual)
	e.Warnings = removeBrought(e.Warnings, with.Warnings, without.Warnings, isEqual)
	e.Caveats = removeBrought(e.Caveats, with.Caveats, without.Caveats, isEqual)
	e.References = removeBrought(e.References, with.References, without.References, isEqual)
	e.Distinct = addMissing(removeBrought(e.Distinct, with.Distinct, without.Distinct, isEqual), before.Distinct, isEqual)
	restoreValue(&e.Sex, with.Sex, without.Sex)
	restoreValue(&e.Parents.Father, with.Parents.Father, without.Parents.Father)
	restoreValue(&e.Parents.Mother, with.Parents.Mother, without.Parents.Mother)
	restoreValue(&e.Source, with.Source, without.Source)
	restoreValue(&e.Person, duplicate.PersonID(), before.Person)
	restoreValue(&e.ExpiresAt, with.ExpiresAt, without.ExpiresAt)
	e.ReviewBy = min(e.ReviewBy, e.ExpiresAt)
	with.Facts += "\n" + describeCase(duplicate)
	for _, d := range watchlist.Details {
		switch d.Merge {
		case watchlist.FillEmpty:
			restoreValue(d.Of(e), *d.Of(with), *d.Of(without))
		case watchlist.AddLines:
			*d.Of(e) = removeParagraphs(*d.Of(e), *d.Of(with), *d.Of(without))
		}
	}
	return e
}

// removeBrought removes the values that a list has with a merge, and would not have without it.
func removeBrought[T any](list, with, without []T, isSame func(a, b T) bool) []T {
	return slices.DeleteFunc(list, func(x T) bool { return keepsAll(with, []T{x}, isSame) && !keepsAll(without, []T{x}, isSame) })
}

func restoreValue[T comparable](value *T, with, without T) {
	if *value == with {
		*value = without
	}
}

func removeParagraphs(text, with, without string) string {
	isSame := func(a, b string) bool { return frozen.TrimSpace(a) == frozen.TrimSpace(b) }
	left := removeBrought(strings.Split(text, "\n"), strings.Split(with, "\n"), strings.Split(without, "\n"), isSame)
	return frozen.TrimSpace(strings.Join(left, "\n"))
}

// HaveOtherBirths reports whether two entries both state dates of birth, and no day fits both.
func HaveOtherBirths(a, b *watchlist.Entry) bool {
	return !shareAny(a.Births, b.Births, func(x, y watchlist.Birth) bool {
		first, last := spanBirth(x)
		otherFirst, otherLast := spanBirth(y)
		return x.From.IsZero() || (first <= otherLast && otherFirst <= last)
	})
}
