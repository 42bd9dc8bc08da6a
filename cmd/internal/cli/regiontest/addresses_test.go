package regiontest

import (
	"testing"

	"vigie/internal/testkit"
)

func TestAPostFollowsItsHomesAddresses(t *testing.T) {
	testkit.MarkSize(t, testkit.Medium)
	p := newPlayer(t, "post")
	r := p.region
	listAtPost := func() {
		p.identities[firstWarrant] = drawIdentity(p.random)
		p.listWarrant(firstWarrant)
		p.awaitList()
	}
	r.Home.Operator.OK("country", "setup", "--name", "DPAF", "--address", r.homeAddress, "--address", r.Home.PartnerAddr)
	listAtPost()
	r.PostLink.Cut()
	listAtPost()
}
