package command

import "fmt"

// kindInfo describes one kind of command.
type kindInfo struct {
	decode func(raw []byte) (Body, error)
	// reader is the reader version that introduced the kind. A body that uses later fields needs more: see fieldsReader.
	reader uint16
}

// kinds has a row for every kind of command. The state machine's dispatch has a case for each row.
var kinds = map[Kind]kindInfo{
	KindEntryPut:            {decodeAs[EntryPut], 1},
	KindEntryBatch:          {decodeAs[EntryBatch], 1},
	KindSourcePut:           {decodeAs[SourcePut], LifecycleReader},
	KindEditionUndo:         {decodeAs[EditionUndo], LifecycleReader},
	KindEntryMerge:          {decodeAs[EntryMerge], LifecycleReader},
	KindBatchUndo:           {decodeAs[BatchUndo], 1},
	KindUserPut:             {decodeAs[UserPut], 1},
	KindSessionPut:          {decodeAs[SessionPut], 1},
	KindSessionDrop:         {decodeAs[SessionDrop], 1},
	KindSessionTouch:        {decodeAs[SessionTouch], StopsReader},
	KindTwoFactorsPut:       {decodeAs[TwoFactorsPut], StopsReader},
	KindAPIKeyPut:           {decodeAs[APIKeyPut], 1},
	KindMemberPut:           {decodeAs[MemberPut], 1},
	KindMemberDrop:          {decodeAs[MemberDrop], 1},
	KindTokenPut:            {decodeAs[TokenPut], 1},
	KindTokenBurn:           {decodeAs[TokenBurn], 1},
	KindClusterSetup:        {decodeAs[ClusterSetup], 1},
	KindCalibration:         {decodeAs[CalibrationPut], 1},
	KindReportPut:           {decodeAs[ReportPut], 1},
	KindReportUndo:          {decodeAs[ReportUndo], 1},
	KindFamilyPropose:       {decodeAs[FamilyPropose], 1},
	KindFamilyReview:        {decodeAs[FamilyReview], 1},
	KindBorderPut:           {decodeAs[BorderPut], 1},
	KindSharingPut:          {decodeAs[SharingPut], 1},
	KindPartnerPut:          {decodeAs[PartnerPut], 1},
	KindPartnerDrop:         {decodeAs[PartnerDrop], 1},
	KindFeedRekey:           {decodeAs[FeedRekey], 1},
	KindFeedTick:            {decodeAs[FeedTick], 1},
	KindBorderCertify:       {decodeAs[BorderCertify], 1},
	KindBorderEpoch:         {decodeAs[BorderEpoch], 1},
	KindReceivedParts:       {decodeAs[ReceivedParts], 1},
	KindReceivedPiece:       {decodeAs[ReceivedPiece], 1},
	KindReceivedMark:        {decodeAs[ReceivedMark], 1},
	KindReceivedPurge:       {decodeAs[ReceivedPurge], 1},
	KindErase:               {decodeAs[Erase], 1},
	KindFaceSearch:          {decodeAs[FaceSearchPut], 1},
	KindAdjudicate:          {decodeAs[Adjudicate], 2},
	KindClear:               {decodeAs[Clear], 2},
	KindAcknowledge:         {decodeAs[Acknowledge], 2},
	KindRecheck:             {decodeAs[Recheck], EndingsReader},
	KindFollowUpAdd:         {decodeAs[FollowUpAdd], ReferralsReader},
	KindReaderPut:           {decodeAs[ReaderPut], 1},
	KindGroup:               {decodeAs[Group], GroupReader},
	KindRulesPropose:        {decodeAs[RulesPropose], RulesReader},
	KindRulesReview:         {decodeAs[RulesReview], RulesReader},
	KindAlertOverridePut:    {decodeAs[AlertOverridePut], DetailsReader},
	KindStopLift:            {decodeAs[StopLift], LiftReader},
	KindCheckpoint:          {decodeAs[Checkpoint], RecordsReader},
	KindCaseOpen:            {decodeAs[CaseOpen], RecordsReader},
	KindCaseAdd:             {decodeAs[CaseAdd], RecordsReader},
	KindCanaryPut:           {decodeAs[CanaryPut], RecordsReader},
	KindEdgePostPut:         {decodeAs[EdgePostPut], 3},
	KindEdgePostJoin:        {decodeAs[EdgePostJoin], 3},
	KindEdgePostDrop:        {decodeAs[EdgePostDrop], 3},
	KindHomePut:             {decodeAs[HomePut], 3},
	KindFeedResume:          {decodeAs[FeedResume], RecoveryReader},
	KindLogsLost:            {decodeAs[LogsLost], RecoveryReader},
	KindStateRestored:       {decodeAs[StateRestored], LifecycleReader},
	KindRestoreConfirm:      {decodeAs[RestoreConfirm], LifecycleReader},
	KindFeedsLost:           {decodeAs[FeedsLost], FeedsReader},
	KindTakeBack:            {decodeAs[TakeBack], FeedsReader},
	KindHeadsSeen:           {decodeAs[HeadsSeen], FeedsReader},
	KindFeedCosigned:        {decodeAs[FeedCosigned], FeedsReader},
	KindPhotosBack:          {decodeAs[PhotosBack], PhotosReader},
	KindFeedTrim:            {decodeAs[FeedTrim], PhotosReader},
	KindDisclose:            {decodeAs[Disclose], ServicesReader},
	KindReceivedDisclosures: {decodeAs[ReceivedDisclosures], ServicesReader},
	KindFeedBodies:          {decodeAs[FeedBodies], DetailsReader},
	KindReencode:            {decodeAs[Reencode], ReencodeReader},
	KindPasskeyPut:          {decodeAs[PasskeyPut], AccessReader},
	KindPasskeyDrop:         {decodeAs[PasskeyDrop], AccessReader},
	KindPasskeyUse:          {decodeAs[PasskeyUse], AccessReader},
	KindKeySwitch:           {decodeAs[KeySwitch], AccessReader},
	KindMemberKeys:          {decodeAs[MemberKeys], AuthorityReader},
	KindAuthorityPut:        {decodeAs[AuthorityPut], AuthorityReader},
	KindAuthorityDrop:       {decodeAs[AuthorityDrop], AuthorityReader},
	KindWebhookPut:          {decodeAs[WebhookPut], 4},
	KindBorderReplace:       {decodeAs[BorderReplace], TheftsReader},
	KindBorderTaken:         {decodeAs[BorderTaken], TheftsReader},
	KindPartnerRekey:        {decodeAs[PartnerRekey], TheftsReader},
	KindRetiredKeyUse:       {decodeAs[RetiredKeyUse], TheftsReader},
	KindHomeRekey:           {decodeAs[HomeRekey], TheftsReader},
	KindEdgePostPhone:       {decodeAs[EdgePostPhone], StopsReader},
	KindEdgePostLate:        {decodeAs[EdgePostLate], TheftsReader},
	KindWebhookDrop:         {decodeAs[WebhookDrop], 4},
	KindWebhooksTaken:       {decodeAs[WebhooksTaken], 4},
	KindWebhookClear:        {decodeAs[WebhookClear], WebhooksReader},
	KindTheftReport:         {decodeAs[TheftReport], TheftsReader},
	KindTheftAdvance:        {decodeAs[TheftAdvance], TheftsReader},
	KindClockReset:          {decodeAs[ClockReset], ClockResetReader},
	KindPostAccountPut:      {decodeAs[PostAccountPut], LifecycleReader},
	KindStaffReport:         {decodeAs[StaffReport], StopsReader},
	KindHomeStaff:           {decodeAs[HomeStaff], StopsReader},
	KindPostAccountsReport:  {decodeAs[PostAccountsReport], LifecycleReader},
	KindHomeNotes:           {decodeAs[HomeNotes], LifecycleReader},
	KindSentPut:             {decodeAs[SentPut], ReversalsReader},
	KindPartnerDecide:       {decodeAs[PartnerDecide], ReversalsReader},
	KindPostReturn:          {decodeAs[PostReturn], RestoresReader},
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
func (ReaderPut) Kind() Kind           { return KindReaderPut }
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
