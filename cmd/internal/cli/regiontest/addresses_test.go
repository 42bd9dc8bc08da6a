package regiontest

import (
	"testing"

	"vigie/internal/testsize"
)

func TestAPostFollowsItsHomesAddresses(t *testing.T) {
	testsize.Mark(t, testsize.Medium)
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
