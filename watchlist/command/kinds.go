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
	KindBatchUndo:           {decodeAs[BatchUndo], 1},
	KindUserPut:             {decodeAs[UserPut], 1},
	KindSessionPut:          {decodeAs[SessionPut], 1},
	KindSessionDrop:         {decodeAs[SessionDrop], 1},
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
	KindFeedsLost:           {decodeAs[FeedsLost], FeedsReader},
	KindTakeBack:            {decodeAs[TakeBack], FeedsReader},
	KindHeadsSeen:           {decodeAs[HeadsSeen], FeedsReader},
	KindFeedCosigned:        {decodeAs[FeedCosigned], FeedsReader},
	KindPhotosBack:          {decodeAs[PhotosBack], PhotosReader},
	KindFeedTrim:            {decodeAs[FeedTrim], PhotosReader},
	KindDisclose:            {decodeAs[Disclose], ServicesReader},
	KindReceivedDisclosures: {decodeAs[ReceivedDisclosures], ServicesReader},
	KindFeedBodies:          {decodeAs[FeedBodies], DetailsReader},
	KindPasskeyPut:          {decodeAs[PasskeyPut], AccessReader},
	KindPasskeyDrop:         {decodeAs[PasskeyDrop], AccessReader},
	KindPasskeyUse:          {decodeAs[PasskeyUse], AccessReader},
	KindKeySwitch:           {decodeAs[KeySwitch], AccessReader},
	KindMemberKeys:          {decodeAs[MemberKeys], AuthorityReader},
	KindAuthorityPut:        {decodeAs[AuthorityPut], AuthorityReader},
	KindAuthorityDrop:       {decodeAs[AuthorityDrop], AuthorityReader},
	KindWebhookPut:          {decodeAs[WebhookPut], 4},
	KindWebhookDrop:         {decodeAs[WebhookDrop], 4},
	KindWebhooksTaken:       {decodeAs[WebhooksTaken], 4},
}

func decodeAs[T Body](raw []byte) (Body, error) {
	var v T
	if err := strict.Unmarshal(raw, &v); err != nil {
		return nil, fmt.Errorf("decode command body of kind %d: %w", v.Kind(), scrub(err))
	}
	return v, nil
}
