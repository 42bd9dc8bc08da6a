package sharing

import (
	"strings"

	"vigie/watchlist"
)

// Groups is a set of field groups.
type Groups uint8

// The groups. Every field of an entry is in one of them, but those that every
// recipient needs to keep a copy at all: id, origin's country, revision, end date.
// Each of watchlist.Details names its own.
const (
	// Core: authority, category, action, date of issue, review date, caveats, warnings,
	// contact, whether it is a specimen. It goes with any other group.
	Core Groups = 1 << iota
	// Identity: names, births, sex, nationalities, parents.
	Identity
	// Templates: the templates of the faces, their models and quality.
	Templates
	// Documents: identity and travel documents; of a reported document, all of it.
	Documents
	// Photo: the SHA-256 of the photos, which is what a photo is fetched by.
	Photo
	// Case: facts, assessments, legal basis, offence, case reference.
	Case
	// Objects: boats, vehicles and phones. A feed carries them in the body of the core, so that its leaves stay readable to
	// older releases. They are therefore no part of All, Each and Valid.
	Objects
	// All is every group that has a body of its own in a feed.
	All = Core | Identity | Templates | Documents | Photo | Case
	// Whole is all that an entry can hold.
	Whole = All | Objects
)

// Each lists the groups, in the order of all lists and encodings.
func Each() [6]Groups { return [6]Groups{Core, Identity, Templates, Documents, Photo, Case} }

// Has reports whether g holds all of h.
func (g Groups) Has(h Groups) bool { return g&h == h }

var groupsOfDetails = map[string]Groups{"core": Core, "identity": Identity, "case": Case}

// Shows reports whether g holds the group of a detail.
func (g Groups) Shows(d *watchlist.Detail) bool { return g&groupsOfDetails[d.Group] != 0 }

// CopyDetails copies those of some details that g shows from one entry into another.
func (g Groups) CopyDetails(details []watchlist.Detail, into, from *watchlist.Entry) {
	for i := range details {
		if d := &details[i]; g.Shows(d) {
			*d.Of(into) = *d.Of(from)
		}
	}
}

// Valid reports whether g holds no unknown group.
func (g Groups) Valid() bool { return g&^All == 0 }

// String names the groups, joined by "+", "none" for the empty set.
func (g Groups) String() string {
	words := [6]string{"core", "identity", "templates", "documents", "photo", "case"}
	var out []string
	for i, one := range Each() {
		if g.Has(one) {
			out = append(out, words[i])
		}
	}
	if g.Has(Objects) {
		out = append(out, "objects")
	}
	if g&^Whole != 0 {
		out = append(out, "unknown")
	}
	if len(out) == 0 {
		return "none"
	}
	return strings.Join(out, "+")
}
