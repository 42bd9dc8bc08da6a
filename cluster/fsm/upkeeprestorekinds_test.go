package fsm_test

import (
	"testing"

	"vigie/watchlist/command"
)

// afterRestore says what becomes of each kind of command that a restore or a recovery has lost. A decision that can hold somebody or
// let somebody pass belongs to one of the first three: give it a topic of the journal and a row in decisionRules.
var afterRestore = map[string][]command.Body{
	"An edge post returns it, and it counts once that post is confirmed. Until then the record, the lead or the clearance is marked.": {
		command.Adjudicate{},
		command.FollowUpAdd{},
		command.Clear{},
		command.PartnerDecide{},
		command.Erase{},
		command.EntryMerge{},
	},
	"Posts and partners return the item. An edge post returns an ending with its kind. Until the restore is confirmed, leads are marked.": {
		command.EntryPut{},
		command.EntryBatch{},
		command.BatchUndo{},
		command.ReportPut{},
		command.ReportUndo{},
		command.EditionUndo{},
	},
	"An edge post returns the access that it took away. The tasks name everybody who has access again.": {
		command.UserPut{}, command.APIKeyPut{}, command.PostAccountPut{},
	},
	"It is lost. The tasks tell the administrator to check or repeat it, and a partner or a post gets nothing new meanwhile.": {
		command.PartnerPut{},
		command.PartnerDrop{},
		command.SharingPut{},
		command.EdgePostPut{},
		command.EdgePostDrop{},
		command.TheftReport{},
		command.FeedResume{},
		command.RestoreConfirm{},
		command.BorderReplace{},
	},
	"It is lost, and the task or the proposal that it had settled comes back.": {
		command.Acknowledge{},
		command.Recheck{},
		command.FamilyReview{},
		command.RulesReview{},
		command.StopLift{},
		command.WebhookClear{},
	},
	"It is lost, and the earlier setting or file stands, as the output of the restore says of all later writes.": {
		command.CalibrationPut{},
		command.FamilyPropose{},
		command.RulesPropose{},
		command.AlertOverridePut{},
		command.FaceSearchPut{},
		command.CaseOpen{},
		command.CaseAdd{},
		command.CanaryPut{},
		command.Disclose{},
		command.WebhookPut{},
		command.WebhookDrop{},
		command.PasskeyPut{},
		command.PasskeyDrop{},
		command.TwoFactorsPut{},
		command.SettingsPut{},
		command.EdgePostUpdate{},
		command.SourcePut{},
		command.BorderPut{},
		command.BorderCertify{},
		command.ClockReset{},
	},
	"No person decides on a traveller, a listed person or an account with it: it is the upkeep of nodes, keys, sessions and feeds.": {
		command.SessionPut{},
		command.SessionDrop{},
		command.MemberPut{},
		command.MemberDrop{},
		command.TokenPut{},
		command.TokenBurn{},
		command.ClusterSetup{},
		command.BackupsPut{},
		command.FeedRekey{},
		command.FeedTick{},
		command.BorderEpoch{},
		command.ReceivedParts{},
		command.ReceivedPiece{},
		command.ReceivedMark{},
		command.ReceivedPurge{},
		command.LevelPut{},
		command.Group{},
		command.Checkpoint{},
		command.EdgePostJoin{},
		command.HomePut{},
		command.FeedsLost{},
		command.LogsLost{},
		command.TakeBack{},
		command.HeadsSeen{},
		command.FeedCosigned{},
		command.PhotosBack{},
		command.FeedTrim{},
		command.ReceivedDisclosures{},
		command.FeedBodies{},
		command.Reencode{},
		command.PasskeyUse{},
		command.KeySwitch{},
		command.MemberKeys{},
		command.AuthorityPut{},
		command.AuthorityDrop{},
		command.WebhooksTaken{},
		command.TroublesPut{},
		command.TheftAdvance{},
		command.BorderTaken{},
		command.PartnerRekey{},
		command.RetiredKeyUse{},
		command.HomeRekey{},
		command.EdgePostLate{},
		command.StateRestored{},
		command.PostAccountsReport{},
		command.HomeNotes{},
		command.SessionTouch{},
		command.StaffReport{},
		command.HomeStaff{},
		command.SentPut{},
		command.PostReturn{},
	},
}

func TestEveryKindSaysWhatARestoreDoes(t *testing.T) {
	rows := map[command.Kind]int{}
	for _, bodies := range afterRestore {
		for _, body := range bodies {
			rows[command.KindOf(body)]++
		}
	}
	for _, kind := range listKinds(t) {
		if rows[kind] != 1 {
			t.Errorf("kind %d stands %d times in afterRestore: say once what a restore does to it", kind, rows[kind])
		}
	}
}
