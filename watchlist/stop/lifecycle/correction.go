package lifecycle

import (
	"slices"

	"vigie/watchlist"
)

// DescribeTraveller returns a traveller's papers in the form of an entry, so that they are compared and searched like one.
func DescribeTraveller(t *watchlist.Traveller) *watchlist.Entry {
	e := &watchlist.Entry{Sex: t.Sex, Parents: t.Parents}
	e.Names = watchlist.Map(t.Names, func(name string) watchlist.Name { return watchlist.Name{Kind: watchlist.NamePrimary, Full: name} })
	if born, err := watchlist.ParsePartialDate(t.Birth); err == nil && (t.Birth != "" || t.BirthPlace != "") {
		e.Births = []watchlist.Birth{{From: born, Place: t.BirthPlace}}
	}
	if t.Nationality != "" {
		e.Nationalities = []watchlist.Country{t.Nationality}
	}
	for _, d := range t.Documents {
		e.Documents = append(e.Documents, watchlist.Document{Type: "other", Number: d.Number, Issuer: d.Issuer})
	}
	return e
}

// IsAnotherTraveller reports whether a correction gives the traveller an identity that nobody has confirmed. That is so if a name, birth,
// sex, parent or document now fits neither what it was nor a confirmed entry. Finding out the true name behind false papers is not.
func (s Stop) IsAnotherTraveller(corrected, was *watchlist.Traveller) bool {
	now, before := DescribeTraveller(corrected), DescribeTraveller(was)
	var confirmed []*watchlist.Entry
	for _, l := range s {
		if a := l.Record; a.Compared != nil && !isDismissed(a) && len(a.Confirmations()) > 0 {
			confirmed = append(confirmed, a.Compared)
		}
	}
	if len(before.Names) == 0 && len(before.Births) == 0 && len(before.Documents) == 0 {
		return false // Those who confirmed had the papers in hand, which are only now typed in.
	}
	return slices.ContainsFunc(identityChecks, func(fits func(a, b *watchlist.Entry) bool) bool {
		return !fits(now, before) && slices.ContainsFunc(confirmed, func(e *watchlist.Entry) bool { return !fits(now, e) })
	})
}

// MayRestOnError reports whether somebody has confirmed while the attachment, which may be nil, had what a correction takes back.
func (s Stop) MayRestOnError(attachment *watchlist.Attachment, c *watchlist.Correction) bool {
	if attachment == nil || !c.MarksError() {
		return false
	}
	if c.SetsAside != "" {
		return !attachment.Traveller.IsZero()
	}
	earlier := attachment.Correction
	if earlier == nil || earlier.Traveller.IsZero() {
		return false
	}
	var since int64
	if n := len(earlier.Undo); n > 0 {
		since = earlier.Undo[n-1].At
	}
	return s.Has(func(a *watchlist.Adjudication) bool {
		return slices.ContainsFunc(a.Confirmations(), func(v watchlist.VerdictStep) bool { return v.At >= since })
	})
}

// identityChecks report, each for one fact, whether two identities can be one. A fact that either lacks fits.
var identityChecks = []func(a, b *watchlist.Entry) bool{
	func(a, b *watchlist.Entry) bool { return shareAny(a.Names, b.Names, keepsName) },
	func(a, b *watchlist.Entry) bool { return shareAny(a.Births, b.Births, keepsBirthDate) },
	func(a, b *watchlist.Entry) bool { return shareAny(a.Documents, b.Documents, keepsDocument) },
	func(a, b *watchlist.Entry) bool {
		return a.Sex == b.Sex || a.Sex == watchlist.SexUnknown || b.Sex == watchlist.SexUnknown
	},
	func(a, b *watchlist.Entry) bool {
		return shareAny([]string{a.Parents.Father}, []string{b.Parents.Father}, keepsAnswer)
	},
	func(a, b *watchlist.Entry) bool {
		return shareAny([]string{a.Parents.Mother}, []string{b.Parents.Mother}, keepsAnswer)
	},
}

func keepsBirthDate(now, was watchlist.Birth) bool {
	was.Place = ""
	return keepsBirth(now, was)
}

func shareAny[T any](a, b []T, keeps func(now, was T) bool) bool {
	for _, x := range a {
		if slices.ContainsFunc(b, func(y T) bool { return keeps(x, y) || keeps(y, x) }) {
			return true
		}
	}
	return len(a) == 0 || len(b) == 0
}
