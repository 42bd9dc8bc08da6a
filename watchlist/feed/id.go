package feed

import (
	"errors"
	"strings"

	"vigie/internal/lazyregexp"
	"vigie/watchlist"
)

// ID names one feed: "<ORIGIN>/<partner|post>/<recipient>/<16 hex digits>", such as
// "SEN/partner/MLI/0123456789abcdef". The last part is drawn at each pairing, so that
// nothing of an earlier feed to the same recipient passes for one of this.
type ID string

var idRE = lazyregexp.New(`^[A-Z]{1,3}/(partner|post)/[A-Za-z0-9._-]{1,64}/[0-9a-f]{16}$`)

// Valid reports whether the id has its form.
func (id ID) Valid() bool { return idRE.MatchString(string(id)) }

// Origin is the country that publishes the feed, "" for a malformed id.
func (id ID) Origin() watchlist.Country {
	if !id.Valid() {
		return ""
	}
	c, _, _ := strings.Cut(string(id), "/")
	return watchlist.Country(c)
}

// Partner is the country that the feed goes to, "" if it goes to no partner country.
func (id ID) Partner() watchlist.Country {
	parts := strings.Split(string(id), "/")
	if !id.Valid() || parts[1] != "partner" || !watchlist.Country(parts[2]).Valid() {
		return ""
	}
	return watchlist.Country(parts[2])
}

// Post is the name of the own post that the feed goes to, "" if it goes to none.
func (id ID) Post() string {
	parts := strings.Split(string(id), "/")
	if !id.Valid() || parts[1] != "post" {
		return ""
	}
	return parts[2]
}

// To names the recipient among those of one origin: a country, or "post/" and the name
// of a post.
func (id ID) To() string {
	if p := id.Post(); p != "" {
		return "post/" + p
	}
	return string(id.Partner())
}

// speaksFor reports whether a record may be in the feed: to a partner a country passes on
// its own alone, to its posts all that its nodes hold.
func (id ID) speaksFor(record watchlist.EntryID) bool {
	return record.Origin() == id.Origin() || id.Post() != ""
}

// line is the first line of the feed's checkpoints.
func (id ID) line() string { return "vigie-feed/1/" + string(id) }

var errFeedID = errors.New("malformed feed id")
