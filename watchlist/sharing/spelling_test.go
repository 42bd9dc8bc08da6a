package sharing_test

import (
	"testing"

	"vigie/watchlist"
	"vigie/watchlist/sharing"
)

func limitService(service, of string, groups sharing.Groups) sharing.Grant {
	return sharing.Grant{To: sharing.Recipient{Kind: sharing.Authority, Authority: service}, Of: of, Groups: groups}
}

func TestSpellingsOfAService(t *testing.T) {
	const core, names, all = sharing.Core, sharing.Core | sharing.Identity, sharing.All
	others, one, twin := limitService("", "", core), limitService("Sûreté", "", names), limitService("Surete", "", all)
	type rules = []sharing.Grant
	for _, c := range []struct {
		what, reader, owner string
		rules               rules
		want                sharing.Groups
	}{
		{"a limit holds in every spelling", "SURETE", "CENTIF", rules{one}, names},
		{"so does a grant", "SURETE", "CENTIF", rules{others, one}, names},
		{"an owner is protected in every spelling", "Douanes", "C.E.N.T.I.F.", rules{limitService("", "Centif", core)}, core},
		{"so is the host", "Douanes", "DPAF", rules{limitService("", "D.P.A.F.", core)}, core},
		{"a service owns its other spellings", "Surete", "Sûreté", rules{others}, all},
		{"two spellings in the rules don't add up", "Sûreté", "CENTIF", rules{one, twin}, names},
		{"nor do they for a third spelling", "Sureté", "CENTIF", rules{others, one, twin}, core},
		{"nor do they own each other", "Sûreté", "Surete", rules{one, twin}, names},
		{"a look-alike does not own the host's entries", "D.P.A.F.", "DPAF", rules{others}, core},
		{"nor does it get the host's grant", "D.P.A.F.", "CENTIF", rules{others, limitService("DPAF", "", all)}, core},
	} {
		p := &sharing.Policy{Format: sharing.Format, Owner: "SEN", Grants: c.rules}
		if err := p.Validate(); err != nil {
			t.Fatal(c.what, err)
		}
		to := sharing.Recipient{Kind: sharing.Authority, Country: "SEN", Authority: c.reader, Host: "DPAF"}
		e := &watchlist.Entry{Origin: watchlist.Origin{Country: "SEN", Authority: c.owner}, Status: watchlist.StatusActive}
		if got := sharing.Decide(p, to, e).Groups; got != c.want {
			t.Errorf("%s: sees %s, want %s", c.what, got, c.want)
		}
	}
}

func TestAServiceIsOverlookedUntilARuleCoversIt(t *testing.T) {
	for _, c := range []struct {
		service, of string
		want        bool
	}{{"Police", "", true}, {"", "DPAF", true}, {"", "centif", false}, {"", "", false}, {"DOUANE", "DPAF", false}} {
		p := sharing.Policy{Grants: []sharing.Grant{limitService("Douanes", "CENTIF", 0), limitService(c.service, c.of, 0)}}
		if got := p.Overlooks("Douane"); got != c.want {
			t.Errorf("with a rule for %q on %q: %v", c.service, c.of, got)
		}
	}
}
