package sharing

import (
	"fmt"
	"slices"

	"vigie/watchlist"
)

// Terms say how this country acts on one partner's list. The zero value carries out everything, and reports every hit at once.
type Terms struct {
	Partner watchlist.Country `cbor:"1,keyasint"`
	// AsksFirst are the actions that are carried out only after a decision on the item.
	AsksFirst []watchlist.Action `cbor:"2,keyasint,omitempty"`
	// Bureau is the duty number of this country's own bureau, if all contact with the partner goes through that.
	Bureau string `cbor:"3,keyasint,omitempty"`
	Paused bool   `cbor:"4,keyasint,omitempty"`
}

// Equal reports whether two terms say the same.
func (t Terms) Equal(other Terms) bool {
	return t.Bureau == other.Bureau && t.Paused == other.Paused && slices.Equal(t.AsksFirst, other.AsksFirst)
}

// FindTerms returns the terms for a partner.
func (p *Policy) FindTerms(partner watchlist.Country) Terms {
	return watchlist.FindOrZero(p.Terms, func(t Terms) bool { return t.Partner == partner })
}

func (p *Policy) checkTerms() error {
	for i, t := range p.Terms {
		switch {
		case !t.Partner.Valid() || t.Partner == p.Owner:
			return fmt.Errorf("terms %d: name another country by its code", i)
		case slices.ContainsFunc(p.Terms[:i], func(other Terms) bool { return other.Partner == t.Partner }):
			return fmt.Errorf("terms %d: this partner has terms already, so join the two", i)
		case !watchlist.ValidPostPhone(t.Bureau):
			return fmt.Errorf("terms %d: give the bureau as a telephone number", i)
		}
	}
	return nil
}
