package regiontest

import (
	"strings"
	"testing"

	"vigie/api/client"
	"vigie/cmd/internal/cli/clitest"
	"vigie/internal/testkit"
)

func TestAWithdrawalCrossesOnlyALinkThatIsUp(t *testing.T) {
	testkit.MarkSize(t, testkit.Medium)
	r := Start(t, GuideShare)
	keeper := r.AddAccount(r.Home, "list.keeper", "administrator")
	atPost, abroad := r.AddAccount(r.Post, "first.line", "officer"), r.AddAccount(r.Partner, "first.line", "officer")
	example := strings.Replace(keeper.OK("entry", "example"), `"releasable_to": []`, `"releasable_to": ["MLI"]`, 1)
	var entry client.EntryInput
	keeper.Decode(&entry, "entry", "example")
	for _, c := range []struct {
		link           *Link
		cutOff, linked *Account
	}{{&r.PostLink, atPost, abroad}, {&r.PartnerLink, abroad, atPost}} {
		var written client.EntryWritten
		keeper.Decode(&written, "entry", "add", keeper.WriteFile("entry.json", example))
		finds := func(officer *Account) bool {
			lead := officer.OK("match", "document", entry.Documents[0].Number, "--purpose", "border_check", "--reason", "crossing", "--json")
			return strings.Contains(lead, written.Id)
		}
		clitest.Await(t, "both desks find the entry", func() bool { return finds(c.cutOff) && finds(c.linked) })

		c.link.Cut()
		keeper.OK("entry", "withdraw", written.Id, "--kind", "lifted", "--reason", "the warrant is lifted")
		clitest.Await(t, "the linked desk has the withdrawal", func() bool { return !finds(c.linked) })
		if !finds(c.cutOff) {
			t.Error("the withdrawal has crossed a cut link")
		}
		c.link.Mend()
		clitest.Await(t, "the other desk has the withdrawal", func() bool { return !finds(c.cutOff) })
	}
}
