package sharing

import (
	"slices"

	"vigie/watchlist"
)

// Between gives what of a policy stands between the services of the own country: nil for
// nothing, which is what most countries have. The result has the version of p.
func (p *Policy) Between() *Policy {
	out := Policy{Format: p.Format, Version: p.Version, Owner: p.Owner}
	out.Grants = watchlist.Filter(p.Grants, func(g Grant) bool { return g.To.Kind == Authority })
	out.Caveats = watchlist.Filter(p.Caveats, func(c CaveatRule) bool { return c.concerns(Authority) })
	if len(out.Grants)+len(out.Caveats) == 0 {
		return nil
	}
	return &out
}

// SameService reports whether two names are written alike, but for case and outer spaces. Policy.SameOwner also joins other spellings.
func SameService(a, b string) bool { return fold(a) == fold(b) }

// Encoded reports whether b is what Encode gives.
func Encoded(b []byte) bool {
	_, err := Decode(b)
	return err == nil
}

// concerns reports whether a rule on a caveat is about a kind of recipient.
func (c CaveatRule) concerns(k Kind) bool {
	if len(c.Kinds) == 0 {
		return k != Authority
	}
	return slices.Contains(c.Kinds, k)
}

// between says what a service of the own country may see of a record. what gives the
// groups that a grant holds for it. Unlike abroad, the core alone is worth showing: it
// says whom to call.
func (p *Policy) between(r Recipient, owner watchlist.Origin, active bool, caveats []string, what func(Grant) Groups) View {
	if r.Country != p.Owner || r.Authority == "" {
		return refused(CodeRecipient)
	}
	isOwnerAsWritten := r.Country == owner.Country && SameService(r.Authority, owner.Authority)
	if isOwnerAsWritten || p.SameOwner(watchlist.Origin{Country: r.Country, Authority: r.Authority}, owner, r.Host) {
		return whole(CodeOwner)
	}
	withheld, _ := p.withheld(r, caveats)
	ruled := slices.ContainsFunc(p.Grants, func(g Grant) bool { return p.applies(g, r, owner) })
	if !ruled && withheld == [6]int{-1, -1, -1, -1, -1, -1} {
		return whole(CodeNoRule)
	}
	if ruled && !active {
		return refused(CodeDraft)
	}
	v := View{}
	for k, one := range Each() {
		l := Line{Group: one, Code: CodeNotGranted, Rule: -1}
		at := slices.IndexFunc(p.Grants, func(g Grant) bool {
			return what(g).Has(one) && p.applies(g, r, owner)
		})
		switch {
		case withheld[k] >= 0:
			l.Code, l.Rule = CodeCaveat, withheld[k]
		case !ruled:
			l.Shown, l.Code = true, CodeNoRule
		case at >= 0:
			l.Shown, l.Code, l.Rule = true, CodeGranted, at
		}
		if l.Shown {
			v.Groups |= one
		}
		v.Lines = append(v.Lines, l)
	}
	switch {
	case withheld[0] >= 0 || v.Groups == 0:
		return refused(CodeNothingLeft)
	case !v.Groups.Has(Core):
		v.Groups |= Core
		v.Lines[0] = Line{Group: Core, Shown: true, Code: CodeWithCore, Rule: -1}
	}
	return v
}

// Part gives what somebody who may see g finds in an entry: a copy without the rest, or e
// itself if g covers it. Id, owner, revision, status and dates are in every part.
func Part(e *watchlist.Entry, g Groups) *watchlist.Entry {
	if g.Has(Whole) || g.Has(All) && len(e.Objects) == 0 {
		return e
	}
	out := &watchlist.Entry{
		ID: e.ID, Origin: e.Origin, Category: e.Category, Action: e.Action, Status: e.Status, Revision: e.Revision,
		Issued: e.Issued, ReviewBy: e.ReviewBy, ExpiresAt: e.ExpiresAt, Caveats: e.Caveats, Specimen: e.Specimen,
		CreatedAt: e.CreatedAt, UpdatedAt: e.UpdatedAt, Warnings: e.Warnings, Person: e.Person,
	}
	(g | Core).CopyDetails(watchlist.Details, out, e)
	if g.Has(Identity) {
		out.Names, out.Births, out.Sex, out.Nationalities = e.Names, e.Births, e.Sex, e.Nationalities
		out.Parents = e.Parents
	}
	if g.Has(Documents) {
		out.Documents = e.Documents
	}
	if g.Has(Objects) {
		out.Objects = e.Objects
	}
	if g&(Templates|Photo) != 0 {
		out.Faces = slices.Clone(e.Faces)
	}
	for i := range out.Faces {
		f := &out.Faces[i]
		if !g.Has(Templates) {
			f.Template = nil
		}
		if !g.Has(Photo) {
			f.Photo = ""
		}
	}
	if g.Has(Case) {
		out.ReleasableTo, out.WithdrawnReason, out.Extensions, out.Distinct = e.ReleasableTo, e.WithdrawnReason, e.Extensions, e.Distinct
		out.End = e.End
		out.Source = e.Source
		out.AlertOverride = e.AlertOverride // its reason may speak of the case
	}
	return out
}
