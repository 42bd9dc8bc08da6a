package command

import "fmt"

// kinds has the decoder of every kind of command. The state machine's dispatch has a case for each row.
var kinds = map[Kind]func(raw []byte) (Body, error){
	KindEntryPut:            decodeAs[EntryPut],
	KindEntryBatch:          decodeAs[EntryBatch],
	KindSourcePut:           decodeAs[SourcePut],
	KindEditionUndo:         decodeAs[EditionUndo],
	KindEntryMerge:          decodeAs[EntryMerge],
	KindBatchUndo:           decodeAs[BatchUndo],
	KindUserPut:             decodeAs[UserPut],
	KindSessionPut:          decodeAs[SessionPut],
	KindSessionDrop:         decodeAs[SessionDrop],
	KindSessionTouch:        decodeAs[SessionTouch],
	KindTwoFactorsPut:       decodeAs[TwoFactorsPut],
	KindAPIKeyPut:           decodeAs[APIKeyPut],
	KindMemberPut:           decodeAs[MemberPut],
	KindMemberDrop:          decodeAs[MemberDrop],
	KindTokenPut:            decodeAs[TokenPut],
	KindTokenBurn:           decodeAs[TokenBurn],
	KindClusterSetup:        decodeAs[ClusterSetup],
	KindCalibration:         decodeAs[CalibrationPut],
	KindReportPut:           decodeAs[ReportPut],
	KindReportUndo:          decodeAs[ReportUndo],
	KindFamilyPropose:       decodeAs[FamilyPropose],
	KindFamilyReview:        decodeAs[FamilyReview],
	KindBorderPut:           decodeAs[BorderPut],
	KindSharingPut:          decodeAs[SharingPut],
	KindPartnerPut:          decodeAs[PartnerPut],
	KindPartnerDrop:         decodeAs[PartnerDrop],
	KindFeedRekey:           decodeAs[FeedRekey],
	KindFeedTick:            decodeAs[FeedTick],
	KindBorderCertify:       decodeAs[BorderCertify],
	KindBorderEpoch:         decodeAs[BorderEpoch],
	KindReceivedParts:       decodeAs[ReceivedParts],
	KindReceivedPiece:       decodeAs[ReceivedPiece],
	KindReceivedMark:        decodeAs[ReceivedMark],
	KindReceivedPurge:       decodeAs[ReceivedPurge],
	KindErase:               decodeAs[Erase],
	KindFaceSearch:          decodeAs[FaceSearchPut],
	KindAdjudicate:          decodeAs[Adjudicate],
	KindClear:               decodeAs[Clear],
	KindAcknowledge:         decodeAs[Acknowledge],
	KindRecheck:             decodeAs[Recheck],
	KindFollowUpAdd:         decodeAs[FollowUpAdd],
	KindLevelPut:            decodeAs[LevelPut],
	KindGroup:               decodeAs[Group],
	KindRulesPropose:        decodeAs[RulesPropose],
	KindRulesReview:         decodeAs[RulesReview],
	KindAlertOverridePut:    decodeAs[AlertOverridePut],
	KindStopLift:            decodeAs[StopLift],
	KindCheckpoint:          decodeAs[Checkpoint],
	KindCaseOpen:            decodeAs[CaseOpen],
	KindCaseAdd:             decodeAs[CaseAdd],
	KindCanaryPut:           decodeAs[CanaryPut],
	KindEdgePostPut:         decodeAs[EdgePostPut],
	KindEdgePostJoin:        decodeAs[EdgePostJoin],
	KindEdgePostDrop:        decodeAs[EdgePostDrop],
	KindHomePut:             decodeAs[HomePut],
	KindFeedResume:          decodeAs[FeedResume],
	KindLogsLost:            decodeAs[LogsLost],
	KindStateRestored:       decodeAs[StateRestored],
	KindRestoreConfirm:      decodeAs[RestoreConfirm],
	KindFeedsLost:           decodeAs[FeedsLost],
	KindTakeBack:            decodeAs[TakeBack],
	KindHeadsSeen:           decodeAs[HeadsSeen],
	KindFeedCosigned:        decodeAs[FeedCosigned],
	KindPhotosBack:          decodeAs[PhotosBack],
	KindFeedTrim:            decodeAs[FeedTrim],
	KindDisclose:            decodeAs[Disclose],
	KindReceivedDisclosures: decodeAs[ReceivedDisclosures],
	KindFeedBodies:          decodeAs[FeedBodies],
	KindReencode:            decodeAs[Reencode],
	KindPasskeyPut:          decodeAs[PasskeyPut],
	KindPasskeyDrop:         decodeAs[PasskeyDrop],
	KindPasskeyUse:          decodeAs[PasskeyUse],
	KindKeySwitch:           decodeAs[KeySwitch],
	KindMemberKeys:          decodeAs[MemberKeys],
	KindAuthorityPut:        decodeAs[AuthorityPut],
	KindAuthorityDrop:       decodeAs[AuthorityDrop],
	KindWebhookPut:          decodeAs[WebhookPut],
	KindBorderReplace:       decodeAs[BorderReplace],
	KindBorderTaken:         decodeAs[BorderTaken],
	KindPartnerRekey:        decodeAs[PartnerRekey],
	KindRetiredKeyUse:       decodeAs[RetiredKeyUse],
	KindHomeRekey:           decodeAs[HomeRekey],
	KindEdgePostPhone:       decodeAs[EdgePostPhone],
	KindEdgePostLate:        decodeAs[EdgePostLate],
	KindWebhookDrop:         decodeAs[WebhookDrop],
	KindWebhooksTaken:       decodeAs[WebhooksTaken],
	KindWebhookClear:        decodeAs[WebhookClear],
	KindTheftReport:         decodeAs[TheftReport],
	KindTheftAdvance:        decodeAs[TheftAdvance],
	KindClockReset:          decodeAs[ClockReset],
	KindPostAccountPut:      decodeAs[PostAccountPut],
	KindStaffReport:         decodeAs[StaffReport],
	KindHomeStaff:           decodeAs[HomeStaff],
	KindPostAccountsReport:  decodeAs[PostAccountsReport],
	KindHomeNotes:           decodeAs[HomeNotes],
	KindSentPut:             decodeAs[SentPut],
	KindPartnerDecide:       decodeAs[PartnerDecide],
	KindPostReturn:          decodeAs[PostReturn],
}

// The Kind methods implement Body. They stand in the order of the table.

func (EntryPut) Kind() Kind            { return KindEntryPut }
func (EntryBatch) Kind() Kind          { return KindEntryBatch }
func (SourcePut) Kind() Kind           { return KindSourcePut }
func (EditionUndo) Kind() Kind         { return KindEditionUndo }
func (EntryMerge) Kind() Kind          { return KindEntryMerge }
func (BatchUndo) Kind() Kind           { return KindBatchUndo }
func (UserPut) Kind() Kind             { return KindUserPut }
func (SessionPut) Kind() Kind          { return KindSessionPut }
func (SessionDrop) Kind() Kind         { return KindSessionDrop }
func (SessionTouch) Kind() Kind        { return KindSessionTouch }
func (TwoFactorsPut) Kind() Kind       { return KindTwoFactorsPut }
func (APIKeyPut) Kind() Kind           { return KindAPIKeyPut }
func (MemberPut) Kind() Kind           { return KindMemberPut }
func (MemberDrop) Kind() Kind          { return KindMemberDrop }
func (TokenPut) Kind() Kind            { return KindTokenPut }
func (TokenBurn) Kind() Kind           { return KindTokenBurn }
func (ClusterSetup) Kind() Kind        { return KindClusterSetup }
func (CalibrationPut) Kind() Kind      { return KindCalibration }
func (ReportPut) Kind() Kind           { return KindReportPut }
func (ReportUndo) Kind() Kind          { return KindReportUndo }
func (FamilyPropose) Kind() Kind       { return KindFamilyPropose }
func (FamilyReview) Kind() Kind        { return KindFamilyReview }
func (BorderPut) Kind() Kind           { return KindBorderPut }
func (SharingPut) Kind() Kind          { return KindSharingPut }
func (PartnerPut) Kind() Kind          { return KindPartnerPut }
func (PartnerDrop) Kind() Kind         { return KindPartnerDrop }
func (FeedRekey) Kind() Kind           { return KindFeedRekey }
func (FeedTick) Kind() Kind            { return KindFeedTick }
func (BorderCertify) Kind() Kind       { return KindBorderCertify }
func (BorderEpoch) Kind() Kind         { return KindBorderEpoch }
func (ReceivedParts) Kind() Kind       { return KindReceivedParts }
func (ReceivedPiece) Kind() Kind       { return KindReceivedPiece }
func (ReceivedMark) Kind() Kind        { return KindReceivedMark }
func (ReceivedPurge) Kind() Kind       { return KindReceivedPurge }
func (Erase) Kind() Kind               { return KindErase }
func (FaceSearchPut) Kind() Kind       { return KindFaceSearch }
func (Adjudicate) Kind() Kind          { return KindAdjudicate }
func (Clear) Kind() Kind               { return KindClear }
func (Acknowledge) Kind() Kind         { return KindAcknowledge }
func (Recheck) Kind() Kind             { return KindRecheck }
func (FollowUpAdd) Kind() Kind         { return KindFollowUpAdd }
func (LevelPut) Kind() Kind            { return KindLevelPut }
func (Group) Kind() Kind               { return KindGroup }
func (RulesPropose) Kind() Kind        { return KindRulesPropose }
func (RulesReview) Kind() Kind         { return KindRulesReview }
func (AlertOverridePut) Kind() Kind    { return KindAlertOverridePut }
func (StopLift) Kind() Kind            { return KindStopLift }
func (Checkpoint) Kind() Kind          { return KindCheckpoint }
func (CaseOpen) Kind() Kind            { return KindCaseOpen }
func (CaseAdd) Kind() Kind             { return KindCaseAdd }
func (CanaryPut) Kind() Kind           { return KindCanaryPut }
func (EdgePostPut) Kind() Kind         { return KindEdgePostPut }
func (EdgePostJoin) Kind() Kind        { return KindEdgePostJoin }
func (EdgePostDrop) Kind() Kind        { return KindEdgePostDrop }
func (HomePut) Kind() Kind             { return KindHomePut }
func (FeedResume) Kind() Kind          { return KindFeedResume }
func (LogsLost) Kind() Kind            { return KindLogsLost }
func (StateRestored) Kind() Kind       { return KindStateRestored }
func (RestoreConfirm) Kind() Kind      { return KindRestoreConfirm }
func (FeedsLost) Kind() Kind           { return KindFeedsLost }
func (TakeBack) Kind() Kind            { return KindTakeBack }
func (HeadsSeen) Kind() Kind           { return KindHeadsSeen }
func (FeedCosigned) Kind() Kind        { return KindFeedCosigned }
func (PhotosBack) Kind() Kind          { return KindPhotosBack }
func (FeedTrim) Kind() Kind            { return KindFeedTrim }
func (Disclose) Kind() Kind            { return KindDisclose }
func (ReceivedDisclosures) Kind() Kind { return KindReceivedDisclosures }
func (FeedBodies) Kind() Kind          { return KindFeedBodies }
func (Reencode) Kind() Kind            { return KindReencode }
func (PasskeyPut) Kind() Kind          { return KindPasskeyPut }
func (PasskeyDrop) Kind() Kind         { return KindPasskeyDrop }
func (PasskeyUse) Kind() Kind          { return KindPasskeyUse }
func (KeySwitch) Kind() Kind           { return KindKeySwitch }
func (MemberKeys) Kind() Kind          { return KindMemberKeys }
func (AuthorityPut) Kind() Kind        { return KindAuthorityPut }
func (AuthorityDrop) Kind() Kind       { return KindAuthorityDrop }
func (BorderReplace) Kind() Kind       { return KindBorderReplace }
func (BorderTaken) Kind() Kind         { return KindBorderTaken }
func (PartnerRekey) Kind() Kind        { return KindPartnerRekey }
func (RetiredKeyUse) Kind() Kind       { return KindRetiredKeyUse }
func (HomeRekey) Kind() Kind           { return KindHomeRekey }
func (EdgePostPhone) Kind() Kind       { return KindEdgePostPhone }
func (EdgePostLate) Kind() Kind        { return KindEdgePostLate }
func (WebhookPut) Kind() Kind          { return KindWebhookPut }
func (WebhookDrop) Kind() Kind         { return KindWebhookDrop }
func (WebhooksTaken) Kind() Kind       { return KindWebhooksTaken }
func (WebhookClear) Kind() Kind        { return KindWebhookClear }
func (TheftReport) Kind() Kind         { return KindTheftReport }
func (TheftAdvance) Kind() Kind        { return KindTheftAdvance }
func (ClockReset) Kind() Kind          { return KindClockReset }

func decodeAs[T Body](raw []byte) (Body, error) {
	var v T
	if err := strict.Unmarshal(raw, &v); err != nil {
		return nil, fmt.Errorf("decode command body of kind %d: %w", v.Kind(), scrub(err))
	}
	return v, nil
}
func (PostAccountPut) Kind() Kind { return KindPostAccountPut }

// Kind implements Body.
func (PostAccountsReport) Kind() Kind { return KindPostAccountsReport }

// Kind implements Body.
func (HomeNotes) Kind() Kind { return KindHomeNotes }
