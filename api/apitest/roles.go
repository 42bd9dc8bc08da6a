package apitest

import (
	"slices"
	"strings"

	"vigie/watchlist"
)

const (
	officer    = watchlist.RoleOfficer
	supervisor = watchlist.RoleSupervisor
	admin      = watchlist.RoleAdministrator
	keeper     = watchlist.RoleKeeper
	auditor    = watchlist.RoleAuditor
	node       = watchlist.RoleNode
)

// ListRoles returns every role.
func ListRoles() []watchlist.Role {
	return []watchlist.Role{officer, supervisor, admin, keeper, auditor, node, watchlist.RolePartner}
}

// matrix says who may call what. It is spelled out apart from the contract and the program's own table, so that it checks both.
// The row without roles holds the public operations.
var matrix = []struct {
	roles      []watchlist.Role
	operations string
}{
	{nil, `
		startProviderSession finishProviderSession endProviderSessions createPasskeySession createPasskeyChallenge getSignIn
		createSession getLive getReady getOpenAPI`},
	{[]watchlist.Role{admin, keeper}, `
		checkFaces repairFace createEntry replaceEntry updateEntry withdrawEntry entryImpact listEntryChanges listEntryHolders
		acceptProvisional addFace removeFace importEntries undoImport exportList readList changeEntries recognisePersons withdrawGone
		getListSource listMyImports rememberListSource createReport replaceReport withdrawReport importReports undoReports listReturned
		listPostsToCall listStops noteFreed relistEntry mergeEntry previewChange`},
	{[]watchlist.Role{admin}, `
		requestReencoding getDataKeys rotateDataKey listUserPasskeys removeUserPasskey listUsers createUser updateUser listKeys
		createKey revokeKey eraseRecords importPartnerFile getClock confirmClock reportTheft createJoinToken removeMember promoteMember
		transferLeadership switchFaceSearch adoptCalibration proposeSearchRules reviewSearchRules decideAlertOverride liftStop
		importStaff setPartnerBodyVersion proposeFamilyChange reviewFamilyChange resumeFeed confirmRestore replaceCountryKeys getCountry
		setUpCountry certifyCountry openEpoch getSharingPolicy setSharingPolicy updateEdgePost listEdgePosts inviteEdgePost
		removeEdgePost moveHome listPartners getPartner addPartner removePartner rotatePartner exportPartnerFeed previewPartnerEntry
		previewServiceEntry listDisclosures disclosePartnerEntry setPostAccount listWebhooks setWebhook removeWebhook testWebhook
		testAlarm
		rotateWebhookSecret clearWebhook exportDossier decideOnPartnerItem openIncident addIncidentStep listSubjectRequests
		openSubjectRequest addSubjectRequestStep searchForSubject getFirstSteps
		getBackups makeBackup fetchBackup getBackupKey confirmBackupKey listSettings changeSettings`},
	{ListRoles(), `
		listMyPasskeys beginMyPasskey addMyPasskey removeMyPasskey endSession getMe changeMyPassword confirmPresence lockScreen readValues`},
	{[]watchlist.Role{officer, supervisor, admin, keeper}, `
		judgePhoto readMrz convertPhoto scanMrz readChip match matchManifest`},
	{[]watchlist.Role{supervisor, admin, keeper}, `
		listEntries getEntry searchEntries getFacePhoto listProvisional listReports getReport countAlerts listThumbnails`},
	{[]watchlist.Role{supervisor, admin, keeper, auditor}, `getCase listClearances`},
	{[]watchlist.Role{supervisor, admin}, `
		createProvisional discardProvisional correctTraveller decideAdjudication clearTraveller withdrawClearance
		acknowledgeHitReport getToday`},
	{[]watchlist.Role{admin, auditor}, `
		listErasures listAudit verifyAudit replaySearch listCanaries markCanary searchAudit exportAudit listPartnerDecisions
		getInventory listIncidents getPrivacyReport checkCourtFile`},
	{[]watchlist.Role{supervisor, admin, keeper, auditor, node}, `
		getCluster`},
	{[]watchlist.Role{supervisor, admin, auditor, node}, `
		getCalibration getSearchRules`},
	{[]watchlist.Role{supervisor, admin, keeper, auditor}, `
		listNameFamilies listFamilyChanges getFamilyChange`},
	{[]watchlist.Role{officer, supervisor, admin}, `
		giveVerdict attachTraveller listMyReferrals getMyShift getAttachment skipLead getHandover addFollowUp noteSighting`},
	{[]watchlist.Role{supervisor, admin, auditor}, `
		listHitReports followAdjudications listAdjudications getAdjudication listOffices getStatistics getPublicReport`},
	{[]watchlist.Role{admin, auditor, node}, `
		getMetrics`},
}

// FindRoles returns the roles that may call an operation, or nil if it is public. isListed is false if the matrix lacks the operation.
func FindRoles(operation string) (roles []watchlist.Role, isListed bool) {
	for _, row := range matrix {
		if slices.Contains(strings.Fields(row.operations), operation) {
			return slices.Clone(row.roles), true
		}
	}
	return nil, false
}
