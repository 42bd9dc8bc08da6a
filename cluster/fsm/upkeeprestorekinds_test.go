package fsm_test

import (
	"testing"

	"vigie/watchlist/command"
)

// afterRestore says what becomes of each kind of command that a restore or a recovery has lost. A decision that can hold somebody or
// let somebody pass belongs to one of the first three: give it a topic of the journal and a row in decisionRules.
var afterRestore = map[string][]command.Kind{
	"An edge post returns it, and it counts once that post is confirmed. Until then the record, the lead or the clearance is marked.": {
		command.KindAdjudicate, command.KindFollowUpAdd, command.KindClear, command.KindPartnerDecide, command.KindErase,
		command.KindEntryMerge,
	},
	"Posts and partners return the item. An edge post returns an ending with its kind. Until the restore is confirmed, leads are marked.": {
		command.KindEntryPut, command.KindEntryBatch, command.KindBatchUndo, command.KindReportPut, command.KindReportUndo,
		command.KindEditionUndo,
	},
	"An edge post returns the access that it took away. The tasks name everybody who has access again.": {
		command.KindUserPut, command.KindAPIKeyPut, command.KindPostAccountPut,
	},
	"It is lost. The tasks tell the administrator to check or repeat it, and a partner or a post gets nothing new meanwhile.": {
		command.KindPartnerPut, command.KindPartnerDrop, command.KindSharingPut, command.KindEdgePostPut, command.KindEdgePostDrop,
		command.KindTheftReport, command.KindFeedResume, command.KindRestoreConfirm, command.KindBorderReplace,
	},
	"It is lost, and the task or the proposal that it had settled comes back.": {
		command.KindAcknowledge, command.KindRecheck, command.KindFamilyReview, command.KindRulesReview, command.KindStopLift,
		command.KindWebhookClear,
	},
	"It is lost, and the earlier setting or file stands, as the output of the restore says of all later writes.": {
		command.KindCalibration, command.KindFamilyPropose, command.KindRulesPropose, command.KindAlertOverridePut,
		command.KindFaceSearch, command.KindCaseOpen, command.KindCaseAdd, command.KindCanaryPut, command.KindDisclose,
		command.KindWebhookPut, command.KindWebhookDrop, command.KindPasskeyPut, command.KindPasskeyDrop, command.KindTwoFactorsPut,
		command.KindEdgePostPhone, command.KindSourcePut, command.KindBorderPut, command.KindBorderCertify, command.KindClockReset,
	},
	"No person decides on a traveller, a listed person or an account with it: it is the upkeep of nodes, keys, sessions and feeds.": {
		command.KindSessionPut, command.KindSessionDrop, command.KindMemberPut, command.KindMemberDrop, command.KindTokenPut,
		command.KindTokenBurn, command.KindClusterSetup, command.KindFeedRekey, command.KindFeedTick, command.KindBorderEpoch,
		command.KindReceivedParts, command.KindReceivedPiece, command.KindReceivedMark, command.KindReceivedPurge, command.KindLevelPut,
		command.KindGroup, command.KindCheckpoint, command.KindEdgePostJoin, command.KindHomePut, command.KindFeedsLost,
		command.KindLogsLost, command.KindTakeBack, command.KindHeadsSeen, command.KindFeedCosigned, command.KindPhotosBack,
		command.KindFeedTrim, command.KindReceivedDisclosures, command.KindFeedBodies, command.KindReencode, command.KindPasskeyUse,
		command.KindKeySwitch, command.KindMemberKeys, command.KindAuthorityPut, command.KindAuthorityDrop, command.KindWebhooksTaken,
		command.KindTheftAdvance, command.KindBorderTaken, command.KindPartnerRekey, command.KindRetiredKeyUse, command.KindHomeRekey,
		command.KindEdgePostLate, command.KindStateRestored, command.KindPostAccountsReport, command.KindHomeNotes,
		command.KindSessionTouch, command.KindStaffReport, command.KindHomeStaff, command.KindSentPut, command.KindPostReturn,
	},
}

func TestEveryKindSaysWhatARestoreDoes(t *testing.T) {
	rows := map[command.Kind]int{}
	for _, kinds := range afterRestore {
		for _, kind := range kinds {
			rows[kind]++
		}
	}
	for _, kind := range listKinds(t) {
		if rows[kind] != 1 {
			t.Errorf("kind %d stands %d times in afterRestore: say once what a restore does to it", kind, rows[kind])
		}
	}
}
