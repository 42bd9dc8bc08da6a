package sharing

import (
	"slices"

	"vigie/watchlist"
)

// SameOwner reports whether two origins are one service, however each is spelled. host is the service that runs the cluster.
// Ambiguous names stay apart. p may be nil.
func (p *Policy) SameOwner(a, b watchlist.Origin, host string) bool {
	if a == b {
		return true
	}
	return a.Country == b.Country && watchlist.SameOffice(a.Authority, b.Authority) && !p.isAmbiguous(a.Authority, host)
}

// isAmbiguous reports whether taking all spellings of a name for one service could give rights that nobody meant to give. That is so
// for the host, and for a service that the rules spell in two ways.
func (p *Policy) isAmbiguous(name, host string) bool {
	return watchlist.SameOffice(name, host) || len(p.ListSpellings(name)) > 1
}

// ListSpellings returns the ways in which the rules between services write a name, apart from case. p may be nil.
func (p *Policy) ListSpellings(name string) (spellings []string) {
	for _, written := range p.ListServices() {
		isListed := func(known string) bool { return SameService(known, written) }
		if watchlist.SameOffice(written, name) && !slices.ContainsFunc(spellings, isListed) {
			spellings = append(spellings, written)
		}
	}
	return spellings
}

// ListServices returns the names in the rules between services, as often as they occur. p may be nil.
func (p *Policy) ListServices() (names []string) {
	if p == nil {
		return nil
	}
	for _, g := range p.Grants {
		if g.To.Kind == Authority {
			names = append(names, g.To.Authority, g.Of)
		}
	}
	return slices.DeleteFunc(names, func(name string) bool { return name == "" })
}

// Overlooks reports whether the rules limit some service where they say nothing about this one. p may be nil.
func (p *Policy) Overlooks(service string) bool {
	if p == nil {
		return false
	}
	var limitedForSome, limitedForAll []string // The owners that rules are about.
	for _, g := range p.Grants {
		switch {
		case g.To.Kind != Authority:
		case g.To.Authority == "":
			limitedForAll = append(limitedForAll, g.Of)
		case watchlist.SameOffice(g.To.Authority, service):
			return false
		default:
			limitedForSome = append(limitedForSome, g.Of)
		}
	}
	isOpen := func(owner string) bool { return !watchlist.HasOffice(limitedForAll, owner) }
	return !slices.Contains(limitedForAll, "") && slices.ContainsFunc(limitedForSome, isOpen)
}

// applies reports whether a grant holds for a recipient and the records of an owner. Grants add up, so a grant that fits only by another
// spelling of an ambiguous name may limit a service that has no grant, but never adds to the grants that fit as they are written.
func (p *Policy) applies(g Grant, r Recipient, owner watchlist.Origin) bool {
	fitsAsWritten := func(x Grant) bool { return x.To.covers(r) && x.about(owner, p.Owner) }
	if r.Kind != Authority || g.To.Kind != Authority {
		return fitsAsWritten(g)
	}
	fitsService := g.To.Authority == "" || watchlist.SameOffice(g.To.Authority, r.Authority)
	fitsOwner := g.Of == "" || (owner.Country == p.Owner && watchlist.SameOffice(g.Of, owner.Authority))
	if !fitsService || !fitsOwner {
		return false
	}
	doubtsService := !g.To.covers(r) && p.isAmbiguous(r.Authority, r.Host)
	doubtsOwner := !g.about(owner, p.Owner) && p.isAmbiguous(owner.Authority, r.Host)
	if doubtsService || doubtsOwner {
		return !slices.ContainsFunc(p.Grants, fitsAsWritten)
	}
	return true
}
