package command_test

import (
	"vigie/watchlist"
	"vigie/watchlist/command"
)

// lifecycleSamples adds the commands and fields that need command.LifecycleLevel or a later level.
func lifecycleSamples(bodies map[string]command.Body) {
	bodies["entry_merge"] = command.EntryMerge{Duplicate: "SEN-x", Into: "SEN-y", Reason: "r"}
	bodies["entry_merge_undo"] = command.EntryMerge{Duplicate: "SEN-x", Into: "SEN-y", Undo: command.MergeUndo{ReviewBy: 1, ExpiresAt: 2}}
	bodies["case_add_in_error"] = command.CaseAdd{Step: watchlist.CaseStep{InError: true}}
	sequence := watchlist.Sequence{Node: "n", Number: 1}
	bodies["adjudicate_reversals"] = command.Adjudicate{Findings: []watchlist.Finding{
		{Step: &watchlist.VerdictStep{Splits: true, Dissents: true, Sequence: sequence}},
		{Measure: &watchlist.FollowUp{Overrules: true, Sequence: sequence}},
	}}
	bodies["source_put"] = command.SourcePut{Name: "l", Batch: "b", Settings: []byte(`{"all":true}`)}
	bodies["edition_undo"] = command.EditionUndo{Undo: command.BatchUndo{Batch: "b", Reason: "r"}, Superseded: []watchlist.EntryID{"SEN-x"}}
	bodies["entry_put_ended"] = command.EntryPut{
		Op: command.OpWithdraw, Entry: watchlist.Entry{ID: "SEN-x", End: watchlist.AlertEnd{Kind: watchlist.EndMerged, Into: "SEN-y"}},
	}
	bodies["entry_put_linked"] = command.EntryPut{Op: command.OpCreate, Entry: watchlist.Entry{ID: "SEN-x", Person: "SEN-y"}}
	bodies["follow_up_add_agreed"] = command.FollowUpAdd{OwnerAgreed: true}
	bodies["acknowledge_revokes"] = command.Acknowledge{RevokesClearance: true}
	bodies["feed_bodies_ends"] = command.FeedBodies{Version: 4}
}
