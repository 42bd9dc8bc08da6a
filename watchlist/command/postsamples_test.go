package command_test

import (
	"vigie/watchlist"
	"vigie/watchlist/command"
)

// postSamples returns the commands by which an edge post decides alone, and by which its home stays in charge.
func postSamples() map[string]command.Body {
	const entry, record = "SEN-0192f0c1-0000-7000-8000-000000000002", "SEN-0192f0c1-6666-8abc-8def-0123456789ab"
	const feed = "SEN/post/kidira/0123456789abcdef"
	return map[string]command.Body{
		"post_account_put": command.PostAccountPut{Post: "kidira", Account: "u1", Decides: true, Disabled: true},
		"post_accounts_report": command.PostAccountsReport{
			Feed: feed, Accounts: []watchlist.PostAccount{{ID: "k1", Login: "kiosk", Role: watchlist.RoleOfficer, Key: true, Closed: true}},
		},
		"home_put_accounts": command.HomePut{Home: watchlist.Home{
			Feed: feed, Post: "kidira", Accounts: []watchlist.PostAccount{{ID: "u1", Decides: true, Disabled: true}},
		}},
		"case_open_post": command.CaseOpen{Case: watchlist.Case{Kind: watchlist.CaseIncident, Title: "a reset", EdgePost: "kidira"}},
		"home_notes": command.HomeNotes{Drop: []watchlist.PostNote{{Decoy: entry}}, Put: []watchlist.PostNote{
			{Clearance: &watchlist.Clearance{Adjudication: record, Entry: entry, Salt: []byte{1}, Marks: [][]byte{{2}}, ByOwner: true}},
			{Arrest: &watchlist.Arrest{Entry: entry, Record: record, Post: "Rosso", Measure: watchlist.MeasureArrested, At: 5}},
			{Family: &watchlist.FamilyChange{Number: 1, Kind: watchlist.FamilyAdd, Spellings: []string{"Wxotta", "Quozzi"}}},
		}},
		"adjudicate_measure": command.Adjudicate{Node: "n1", Seq: 13, Findings: []watchlist.Finding{{
			Encounter: watchlist.Encounter{Query: "q1", Entry: entry, Revision: 4, Band: watchlist.BandStrong, At: 5, Node: "n1", By: "u1"},
			Measure:   &watchlist.FollowUp{Measure: watchlist.MeasureArrested, By: "u2", At: 7, OwnerAgreed: true, ID: "m1", AfterSteps: 2},
			Basis: &watchlist.Basis{
				InForce: true, Action: watchlist.ActionArrest, Decided: true, Confirmations: 2, Disputes: 1, Unauthorised: true,
			},
		}}},
	}
}
