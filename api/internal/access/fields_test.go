package access

import (
	"testing"

	"vigie/api/internal/request"
	"vigie/cluster"
	"vigie/node"
	"vigie/watchlist"
	"vigie/watchlist/list/entrytest"
	"vigie/watchlist/stop/lifecycle"
)

// currentList is a node whose list is up to date.
type currentList struct{ cluster.Consensus }

func (currentList) Stamp() watchlist.ListStamp { return watchlist.ListStamp{Connected: true} }

func makeCallAs(role watchlist.Role) *request.Call {
	c := &request.Call{}
	c.Caller.Role = role
	return c
}

func TestEveryEntryFieldHasItsPlaceAtTheSecondLine(t *testing.T) {
	records := &Records{Env: &request.Env{Node: &node.Node{Consensus: currentList{}}}}
	view := func(e *watchlist.Entry) any {
		alert := lifecycle.AlertOf(e, entrytest.BeforeAll)
		return records.DescribeAlert(makeCallAs(watchlist.RoleSupervisor), Visibility{}, alert, lifecycle.Instruction{}, nil, 0)
	}
	entrytest.CheckShown(t, "the second line's entry_now", view, entrytest.LeftOut{
		"the record beside it names the entry":             "ID Names",
		"the view of the stop warns of demonstration data": "Specimen",
		"the comparison with the traveller shows them":     "Sex Nationalities Documents Parents Description",
		"the view of the stop lists the warrants":          "LegalBasis Offence CaseReference Person",
		"the second line opens the entry for them":         "Category Facts Assessments Objects Issued WithdrawnReason",
		"it shows only once it has passed, as an ending":   "ExpiresAt",
		"they serve the keeping of the list": `ReviewBy ReleasableTo CreatedAt UpdatedAt Extensions Distinct Creation AlertOverride Source
			References Corrected`,
	})
}

func TestEveryEntryFieldHasItsPlaceInTheChangesThatAnOfficerIsTold(t *testing.T) {
	view := func(e *watchlist.Entry) any {
		return listChanges(makeCallAs(watchlist.RoleOfficer), Visibility{}, &watchlist.Entry{}, e)
	}
	entrytest.CheckShown(t, "fieldsOfLead", view, entrytest.LeftOut{
		"they never change":                                             "ID Origin CreatedAt Creation",
		"a lead does not show them":                                     "Sex Nationalities Objects Person",
		"the desk does not learn the case":                              "Facts Assessments LegalBasis Offence CaseReference",
		"the answer says by itself that the entry has changed or ended": "Revision UpdatedAt Status ExpiresAt WithdrawnReason End",
		"they serve the keeping of the list": `Issued ReviewBy ReleasableTo Specimen Extensions Distinct AlertOverride Source References
			Corrected`,
	})
}
