package command

import (
	"maps"
	"reflect"
	"slices"

	"vigie/watchlist"
)

// Kind is the number by which the log names the type of a command's body. A number is never reused.
type Kind uint8

// membersLevel is that of the commands on members: the level rises only once each member has been reached or removed.
const membersLevel = 1

// kinds gives each command its number, its body and the feature level from which it may be written. minLevel asks more of a body that
// has a newer field. The state machine has a handler for each row.
var kinds = map[Kind]declaration{
	1:   declare[EntryPut](OldestLevel),
	2:   declare[EntryBatch](OldestLevel),
	3:   declare[BatchUndo](OldestLevel),
	4:   declare[UserPut](OldestLevel),
	5:   declare[SessionPut](OldestLevel),
	6:   declare[SessionDrop](OldestLevel),
	7:   declare[APIKeyPut](OldestLevel),
	8:   declare[MemberPut](membersLevel),
	9:   declare[MemberDrop](membersLevel),
	10:  declare[TokenPut](OldestLevel),
	11:  declare[TokenBurn](OldestLevel),
	12:  declare[ClusterSetup](OldestLevel),
	13:  declare[CalibrationPut](OldestLevel),
	14:  declare[ReportPut](OldestLevel),
	15:  declare[ReportUndo](OldestLevel),
	16:  declare[FamilyPropose](OldestLevel),
	17:  declare[FamilyReview](OldestLevel),
	18:  declare[BorderPut](OldestLevel),
	19:  declare[SharingPut](OldestLevel),
	20:  declare[PartnerPut](OldestLevel),
	21:  declare[PartnerDrop](OldestLevel),
	22:  declare[FeedRekey](OldestLevel),
	23:  declare[FeedTick](OldestLevel),
	24:  declare[BorderCertify](OldestLevel),
	25:  declare[BorderEpoch](OldestLevel),
	30:  declare[ReceivedParts](OldestLevel),
	31:  declare[ReceivedPiece](OldestLevel),
	32:  declare[ReceivedMark](OldestLevel),
	33:  declare[ReceivedPurge](OldestLevel),
	34:  declare[Erase](OldestLevel),
	35:  declare[FaceSearchPut](OldestLevel),
	36:  declare[Adjudicate](OldestLevel),
	37:  declare[Clear](OldestLevel),
	38:  declare[Acknowledge](OldestLevel),
	39:  declare[FollowUpAdd](OldestLevel),
	40:  declare[LevelPut](OldestLevel), // It needs the level that it brings, see minLevel.
	41:  declare[Group](OldestLevel),
	42:  declare[RulesPropose](OldestLevel),
	43:  declare[RulesReview](OldestLevel),
	44:  declare[AlertOverridePut](OldestLevel),
	45:  declare[StopLift](OldestLevel),
	46:  declare[Checkpoint](OldestLevel),
	47:  declare[CaseOpen](OldestLevel),
	48:  declare[CaseAdd](OldestLevel),
	49:  declare[CanaryPut](OldestLevel),
	50:  declare[EdgePostPut](OldestLevel),
	51:  declare[EdgePostJoin](OldestLevel),
	52:  declare[EdgePostDrop](OldestLevel),
	53:  declare[HomePut](OldestLevel),
	54:  declare[FeedsLost](OldestLevel),
	55:  declare[TakeBack](OldestLevel),
	56:  declare[HeadsSeen](OldestLevel),
	57:  declare[FeedCosigned](OldestLevel),
	58:  declare[PhotosBack](OldestLevel),
	59:  declare[FeedTrim](OldestLevel),
	60:  declare[Disclose](OldestLevel),
	61:  declare[ReceivedDisclosures](OldestLevel),
	62:  declare[FeedBodies](OldestLevel),
	63:  declare[Reencode](OldestLevel),
	70:  declare[PasskeyPut](OldestLevel),
	71:  declare[PasskeyDrop](OldestLevel),
	72:  declare[PasskeyUse](OldestLevel),
	73:  declare[KeySwitch](OldestLevel),
	74:  declare[MemberKeys](OldestLevel),
	75:  declare[AuthorityPut](OldestLevel),
	76:  declare[AuthorityDrop](OldestLevel),
	100: declare[WebhookPut](OldestLevel),
	101: declare[WebhookDrop](OldestLevel),
	102: declare[WebhooksTaken](OldestLevel),
	103: declare[WebhookClear](OldestLevel),
	110: declare[Recheck](OldestLevel),
	111: declare[EntryMerge](OldestLevel),
	112: declare[SourcePut](OldestLevel),
	113: declare[EditionUndo](OldestLevel),
	120: declare[ClockReset](OldestLevel),
	130: declare[TheftReport](OldestLevel),
	131: declare[TheftAdvance](OldestLevel),
	140: declare[BorderReplace](OldestLevel),
	141: declare[BorderTaken](OldestLevel),
	142: declare[PartnerRekey](OldestLevel),
	143: declare[RetiredKeyUse](OldestLevel),
	144: declare[HomeRekey](OldestLevel),
	145: declare[EdgePostLate](OldestLevel),
	146: declare[EdgePostUpdate](OldestLevel),
	150: declare[FeedResume](OldestLevel),
	151: declare[LogsLost](OldestLevel),
	152: declare[StateRestored](OldestLevel),
	153: declare[RestoreConfirm](OldestLevel),
	160: declare[PostAccountPut](OldestLevel),
	165: declare[PostAccountsReport](OldestLevel),
	166: declare[HomeNotes](OldestLevel),
	167: declare[SessionTouch](OldestLevel),
	168: declare[TwoFactorsPut](OldestLevel),
	169: declare[SettingsPut](SettingsLevel),
	170: declare[BackupsPut](BackupsLevel),
	180: declare[StaffReport](OldestLevel),
	181: declare[HomeStaff](OldestLevel),
	190: declare[PartnerDecide](OldestLevel),
	191: declare[SentPut](OldestLevel),
	192: declare[PostReturn](OldestLevel),
	210: declare[TroublesPut](SettingsLevel),
}

// declaration is a row of kinds.
type declaration struct {
	zero   Body
	level  uint16
	decode func(raw []byte) (Body, error)
}

func declare[T Body](level uint16) declaration {
	return declaration{zero: *new(T), level: level, decode: func(raw []byte) (Body, error) {
		var body T
		err := strict.Unmarshal(raw, &body)
		return body, err
	}}
}

// kindsByType is kinds the other way round.
var kindsByType = func() map[reflect.Type]Kind {
	byType := map[reflect.Type]Kind{}
	for kind, d := range kinds {
		byType[reflect.TypeOf(d.zero)] = kind
		byType[reflect.PointerTo(reflect.TypeOf(d.zero))] = kind
	}
	return byType
}()

// KindOf returns the kind of a body or of a pointer to one, or 0 for a value that is no command.
func KindOf(body Body) Kind { return kindsByType[reflect.TypeOf(body)] }

// ListBodies returns an empty body of each kind, in the order of their numbers.
func ListBodies() (bodies []Body) {
	return watchlist.Map(slices.Sorted(maps.Keys(kinds)), func(kind Kind) Body { return kinds[kind].zero })
}
