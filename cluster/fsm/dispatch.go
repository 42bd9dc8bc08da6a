package fsm

import (
	"fmt"

	"vigie/watchlist/command"
)

// dispatch calls the handler of the command's kind. A group never gets here: apply takes it apart.
func (s *step) dispatch() (command.Result, error) {
	if s.setup.home && atHome(s.env.Body) {
		return refused(command.AtHome)
	}
	switch body := s.env.Body.(type) {
	case command.EntryPut:
		return s.entryPut(&body, nil)
	case command.EntryBatch:
		return s.entryBatch(&body)
	case command.EntryMerge:
		return s.mergeEntries(body)
	case command.BatchUndo:
		return s.batchUndo(&body, nil)
	case command.EditionUndo:
		return s.batchUndo(&body.Undo, body.Superseded)
	case command.SourcePut:
		return s.putSource(&body)
	case command.UserPut:
		return s.putUserUnderOrders(body)
	case command.SessionPut:
		return s.signIn(&body)
	case command.SessionDrop:
		return s.sessionDrop(body)
	case command.APIKeyPut:
		return s.apiKeyPut(body.Key)
	case command.MemberPut:
		return s.memberPut(body.Member)
	case command.MemberDrop:
		return s.memberDrop(body.ID)
	case command.TokenPut:
		return s.tokenPut(body)
	case command.TokenBurn:
		return s.tokenBurn(body)
	case command.ClusterSetup:
		return s.clusterSetup(body)
	case command.CalibrationPut:
		return s.calibrationPut(body)
	case command.ReportPut:
		return s.reportPut(&body)
	case command.ReportUndo:
		return s.reportUndo(&body)
	case command.FamilyPropose:
		return s.familyPropose(&body)
	case command.FamilyReview:
		return s.familyReview(&body)
	case command.BorderPut:
		return s.borderPut(&body)
	case command.BorderCertify:
		return s.borderCertify(&body)
	case command.BorderReplace:
		return s.replaceBorder(&body)
	case command.BorderTaken:
		return s.noteBorderTaken(&body)
	case command.PartnerRekey:
		return s.rekeyPartner(&body)
	case command.RetiredKeyUse:
		return s.noteRetiredKeyUse(&body)
	case command.HomeRekey:
		return s.rekeyHome(&body)
	case command.EdgePostPhone:
		return s.setPostPhone(&body)
	case command.EdgePostLate:
		return s.countLateFindings(&body)
	case command.BorderEpoch:
		return s.borderEpoch(body)
	case command.SharingPut:
		return s.sharingPut(&body)
	case command.PartnerPut:
		return s.partnerPut(&body)
	case command.SentPut:
		return s.putSent(body)
	case command.PartnerDecide:
		return s.decideOnPartner(body)
	case command.PartnerDrop:
		return s.partnerDrop(body)
	case command.FeedRekey:
		if body.MoveAt > 0 {
			return s.moveFeed(&body)
		}
		return s.feedRekey(&body.Keys)
	case command.FeedTick:
		return s.feedTick(&body)
	case command.ReceivedParts:
		return s.receivedParts(&body)
	case command.ReceivedPiece:
		return s.receivedPiece(&body)
	case command.ReceivedMark:
		return s.receivedMark(&body)
	case command.ReceivedPurge:
		return s.receivedPurge(&body)
	case command.Erase:
		return s.erase(&body)
	case command.FaceSearchPut:
		return s.faceSearchPut(&body)
	case command.Adjudicate:
		return s.adjudicate(&body)
	case command.Clear:
		return s.clear(body.Clearance)
	case command.Acknowledge:
		return s.acknowledge(body)
	case command.TheftReport:
		return s.reportTheft(body)
	case command.TheftAdvance:
		return s.advanceTheft(body)
	case command.ClockReset:
		return s.resetClock(body)
	case command.Recheck:
		if body.CorrectedAt != 0 {
			return s.noteCorrection(body)
		}
		return s.recheck(body)
	case command.FollowUpAdd:
		return s.followUpAdd(body)
	case command.Checkpoint:
		return s.checkpoint(&body)
	case command.CaseOpen:
		return s.caseOpen(&body.Case)
	case command.CaseAdd:
		return s.caseAdd(&body)
	case command.CanaryPut:
		return s.canaryPut(&body)
	case command.RulesPropose:
		return s.rulesPropose(&body)
	case command.RulesReview:
		return s.rulesReview(&body)
	case command.ReaderPut:
		return s.readerPut(body.Version)
	case command.EdgePostPut:
		return s.edgePostPut(&body)
	case command.EdgePostJoin:
		return s.edgePostJoin(&body)
	case command.EdgePostDrop:
		return s.edgePostDrop(body.Name)
	case command.PostAccountPut:
		return s.putPostAccount(body)
	case command.StaffReport:
		return s.recordStaffReport(body)
	case command.HomeStaff:
		return s.copyHomeStaff(body)
	case command.PostAccountsReport:
		return s.recordPostAccounts(body)
	case command.HomeNotes:
		return s.copyHomeNotes(body)
	case command.HomePut:
		return s.homePut(&body)
	case command.FeedsLost:
		return s.feedsLost()
	case command.FeedResume:
		return s.resumeFeed(body.To)
	case command.StateRestored:
		return s.noteRestored(body)
	case command.RestoreConfirm:
		return s.confirmRestored(body.Post)
	case command.LogsLost:
		return command.Result{Code: command.OK}, s.tx.AddFormerLogs(body.Logs...)
	case command.TakeBack:
		return s.takeBack(&body)
	case command.PhotosBack:
		return s.photosBack(&body)
	case command.FeedTrim:
		return s.feedTrim(&body)
	case command.FeedBodies:
		return s.feedBodies(body)
	case command.Reencode:
		return s.reencode(&body)
	case command.HeadsSeen:
		return s.headsSeen(&body)
	case command.FeedCosigned:
		return s.feedCosigned(&body)
	case command.WebhookPut:
		return s.webhookPut(body.Webhook)
	case command.WebhookDrop:
		return s.webhookDrop(body.Name)
	case command.WebhookClear:
		return s.webhookClear(body.Name)
	case command.WebhooksTaken:
		return s.webhooksTaken(body.Webhooks)
	case command.PasskeyPut:
		return s.passkeyPut(&body)
	case command.PasskeyDrop:
		return s.passkeyDrop(&body)
	case command.PasskeyUse:
		return s.passkeyUse(&body)
	case command.SessionTouch:
		return s.touchSession(body)
	case command.TwoFactorsPut:
		return s.putTwoFactors(body)
	case command.StopLift:
		return s.stopLift(body.User)
	case command.KeySwitch:
		return s.keySwitch(&body)
	case command.MemberKeys:
		return s.memberKeys(&body)
	case command.AuthorityPut:
		return s.authorityPut(&body)
	case command.AuthorityDrop:
		return s.authorityDrop(&body)
	case command.AlertOverridePut:
		return s.alertOverridePut(&body)
	case command.Disclose:
		return s.disclose(&body)
	case command.ReceivedDisclosures:
		return s.receivedDisclosures(&body)
	}
	return command.Result{}, fmt.Errorf("kind %d: %w", s.env.Kind, command.ErrUnknown)
}
