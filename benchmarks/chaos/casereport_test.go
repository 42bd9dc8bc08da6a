package chaos

import (
	"slices"
	"testing"
)

func TestCaseAfterTheFaultsIsMissing(t *testing.T) {
	c := &Country{voters: &side{name: atVoters}, post: &side{name: atPost}}
	for _, story := range stories {
		c.countWork(&c.report.Cases, c.voters, story.name)
		if story.name != "two_warrants" {
			c.countWork(&c.report.Cases, c.post, story.name)
		}
	}
	c.countWork(&c.report.Writes, c.post, writePapers)
	c.isCalm = true
	c.countWork(&c.report.Cases, c.post, "two_warrants")
	if got := c.ListMissing(); !slices.Equal(got, []string{"papers_attached at voters", "two_warrants at the post"}) {
		t.Errorf("missing: %q", got)
	}
}
