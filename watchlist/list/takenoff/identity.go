package takenoff

import (
	"fmt"
	"strings"

	"vigie/watchlist"
)

// DigestIdentity returns a keyed digest of all that an entry says of who its person is. It tells whether an entry that was deleted has
// come back unchanged, without keeping anything that names the person.
func DigestIdentity(key []byte, e *watchlist.Entry) uint64 {
	facts := []string{string(e.Sex), e.Parents.Father, e.Parents.Mother}
	for _, n := range e.Names {
		facts = append(facts, "name", n.Full)
	}
	for _, b := range e.Births {
		facts = append(facts, "birth", b.From.String(), b.To.String(), b.Place)
	}
	for _, country := range e.Nationalities {
		facts = append(facts, "nationality", string(country))
	}
	for _, d := range e.Documents {
		facts = append(facts, "document", d.Number)
	}
	for _, f := range e.Faces {
		facts = append(facts, "face", string(f.Photo), fmt.Sprintf("%x", f.Template))
	}
	return digestMark(key, watchlist.Origin{Country: e.ID.Origin()}, "accepted", strings.Join(facts, "\x00"))
}
