package api

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"vigie/api/auth"
	"vigie/api/internal/request"
	"vigie/watchlist"
)

// matrix says who may call what, spelled out here apart from the program's own
// table. An operation that isn't listed fails the test.
var matrix = map[string][]watchlist.Role{
	"startProviderSession": nil, "finishProviderSession": nil, "endProviderSessions": nil,
	"checkFaces": {admin}, "repairFace": {admin}, "requestReencoding": {admin},
	"getDataKeys": {admin}, "rotateDataKey": {admin},
	"createPasskeySession": nil, "createPasskeyChallenge": nil, "getSignIn": nil,
	"listMyPasskeys": everyone, "beginMyPasskey": everyone, "addMyPasskey": everyone, "removeMyPasskey": everyone,
	"listUserPasskeys": {admin}, "removeUserPasskey": {admin},
	"createSession": nil, "getLive": nil, "getReady": nil, "getOpenAPI": nil, // public
	"endSession": everyone, "getMe": everyone, "changeMyPassword": everyone, "confirmPresence": everyone,
	"judgePhoto":   {watchlist.RoleOfficer, watchlist.RoleSupervisor, admin},
	"readMrz":      {watchlist.RoleOfficer, watchlist.RoleSupervisor, admin},
	"convertPhoto": {watchlist.RoleOfficer, watchlist.RoleSupervisor, admin},
	"scanMrz":      {watchlist.RoleOfficer, watchlist.RoleSupervisor, admin},
	"readChip":     {watchlist.RoleOfficer, watchlist.RoleSupervisor, admin},
	"match":        {watchlist.RoleOfficer, watchlist.RoleSupervisor, admin},
	"listUsers":    {admin}, "createUser": {admin}, "updateUser": {admin},
	"listKeys": {admin}, "createKey": {admin}, "revokeKey": {admin},
	"listEntries": {watchlist.RoleSupervisor, admin}, "getEntry": {watchlist.RoleSupervisor, admin},
	"searchEntries": {watchlist.RoleSupervisor, admin},
	"getFacePhoto":  {watchlist.RoleSupervisor, admin},
	"createEntry":   {admin}, "replaceEntry": {admin}, "updateEntry": {admin}, "withdrawEntry": {admin},
	"entryImpact": {admin}, "listEntryChanges": {admin}, "listEntryHolders": {admin},
	"listProvisional": {watchlist.RoleSupervisor, admin}, "createProvisional": {watchlist.RoleSupervisor, admin}, "discardProvisional": {watchlist.RoleSupervisor, admin}, "acceptProvisional": {admin},
	"eraseRecords": {admin}, "listErasures": {admin, watchlist.RoleAuditor},
	"addFace": {admin}, "removeFace": {admin}, "importEntries": {admin}, "undoImport": {admin},
	"exportList": {admin},
	"readList":   {admin}, "changeEntries": {admin}, "readValues": everyone, "recognisePersons": {admin},
	"withdrawGone": {admin}, "getListSource": {admin}, "listMyImports": {admin}, "rememberListSource": {admin},
	"listReports": {watchlist.RoleSupervisor, admin}, "getReport": {watchlist.RoleSupervisor, admin},
	"createReport": {admin}, "replaceReport": {admin}, "withdrawReport": {admin}, "importReports": {admin}, "undoReports": {admin},
	"countAlerts":       {watchlist.RoleSupervisor, admin},
	"getCluster":        {watchlist.RoleSupervisor, admin, watchlist.RoleAuditor, watchlist.RoleNode},
	"importPartnerFile": {admin},
	"getClock":          {admin}, "confirmClock": {admin}, "reportTheft": {admin},
	"createJoinToken": {admin}, "removeMember": {admin}, "promoteMember": {admin}, "transferLeadership": {admin},
	"switchFaceSearch": {admin},
	"listAudit":        {admin, watchlist.RoleAuditor}, "verifyAudit": {admin, watchlist.RoleAuditor},
	"replaySearch":       {admin, watchlist.RoleAuditor},
	"getCalibration":     {watchlist.RoleSupervisor, admin, watchlist.RoleAuditor, watchlist.RoleNode},
	"adoptCalibration":   {admin},
	"getSearchRules":     {watchlist.RoleSupervisor, admin, watchlist.RoleAuditor, watchlist.RoleNode},
	"proposeSearchRules": {admin}, "reviewSearchRules": {admin},
	"decideAlertOverride": {admin}, "liftStop": {admin}, "importStaff": {admin}, "setPartnerBodyVersion": {admin},
	"listNameFamilies":    {watchlist.RoleSupervisor, admin, watchlist.RoleAuditor},
	"listFamilyChanges":   {watchlist.RoleSupervisor, admin, watchlist.RoleAuditor},
	"getFamilyChange":     {watchlist.RoleSupervisor, admin, watchlist.RoleAuditor},
	"proposeFamilyChange": {admin}, "reviewFamilyChange": {admin},
	"resumeFeed":         {admin},
	"confirmRestore":     {admin},
	"replaceCountryKeys": {admin},

	"getCountry": {admin}, "listReturned": {admin}, "setUpCountry": {admin}, "certifyCountry": {admin}, "openEpoch": {admin}, "getSharingPolicy": {admin}, "setSharingPolicy": {admin},
	"updateEdgePost": {admin}, "listPostsToCall": {admin},
	"listEdgePosts": {admin}, "inviteEdgePost": {admin}, "removeEdgePost": {admin}, "moveHome": {admin}, "listPartners": {admin}, "getPartner": {admin}, "addPartner": {admin}, "removePartner": {admin}, "rotatePartner": {admin},
	"exportPartnerFeed": {admin}, "previewPartnerEntry": {admin}, "previewServiceEntry": {admin}, "listDisclosures": {admin}, "disclosePartnerEntry": {admin},
	"giveVerdict":        {watchlist.RoleOfficer, watchlist.RoleSupervisor, admin},
	"attachTraveller":    {watchlist.RoleOfficer, watchlist.RoleSupervisor, admin},
	"listMyReferrals":    {watchlist.RoleOfficer, watchlist.RoleSupervisor, admin},
	"getMyShift":         {watchlist.RoleOfficer, watchlist.RoleSupervisor, admin},
	"getAttachment":      {officer, watchlist.RoleSupervisor, admin},
	"correctTraveller":   {watchlist.RoleSupervisor, admin},
	"listClearances":     {watchlist.RoleSupervisor, admin},
	"listStops":          {admin},
	"relistEntry":        {admin},
	"mergeEntry":         {admin},
	"setPostAccount":     {admin},
	"skipLead":           {watchlist.RoleOfficer, watchlist.RoleSupervisor, admin},
	"getHandover":        {officer, watchlist.RoleSupervisor, admin},
	"addFollowUp":        {officer, watchlist.RoleSupervisor, admin},
	"decideAdjudication": {watchlist.RoleSupervisor, admin},
	"clearTraveller":     {watchlist.RoleSupervisor, admin}, "withdrawClearance": {watchlist.RoleSupervisor, admin},
	"acknowledgeHitReport": {watchlist.RoleSupervisor, admin}, "listHitReports": {watchlist.RoleSupervisor, admin, watchlist.RoleAuditor},
	"followAdjudications": {watchlist.RoleSupervisor, admin, watchlist.RoleAuditor},
	"listAdjudications":   {watchlist.RoleSupervisor, admin, watchlist.RoleAuditor},
	"getAdjudication":     {watchlist.RoleSupervisor, admin, watchlist.RoleAuditor},
	"listCanaries":        {admin, watchlist.RoleAuditor}, "markCanary": {admin, watchlist.RoleAuditor},
	"listWebhooks": {admin}, "setWebhook": {admin}, "removeWebhook": {admin}, "testWebhook": {admin},
	"rotateWebhookSecret": {admin}, "clearWebhook": {admin},
	"exportDossier": {admin}, "searchAudit": {admin, watchlist.RoleAuditor}, "exportAudit": {admin, watchlist.RoleAuditor},
	"listPartnerDecisions": {admin, watchlist.RoleAuditor}, "decideOnPartnerItem": {admin},
	"previewChange": {admin}, "getInventory": {admin, watchlist.RoleAuditor},
	"listIncidents": {admin, watchlist.RoleAuditor}, "openIncident": {admin}, "addIncidentStep": {admin},
	"listSubjectRequests": {admin}, "openSubjectRequest": {admin}, "addSubjectRequestStep": {admin}, "searchForSubject": {admin},

	"matchManifest":  {watchlist.RoleOfficer, watchlist.RoleSupervisor, admin},
	"listThumbnails": {watchlist.RoleSupervisor, admin},
	"getFirstSteps":  {admin},

	"listOffices":   {watchlist.RoleSupervisor, admin, watchlist.RoleAuditor},
	"getToday":      {watchlist.RoleSupervisor, admin},
	"getStatistics": {watchlist.RoleSupervisor, admin, watchlist.RoleAuditor},
	"getMetrics":    {admin, watchlist.RoleAuditor, watchlist.RoleNode},
}

var everyone = []watchlist.Role{
	watchlist.RoleOfficer, watchlist.RoleSupervisor, watchlist.RoleAdministrator,
	watchlist.RolePartner, watchlist.RoleAuditor, watchlist.RoleNode, watchlist.RoleKeeper,
}

// keeperOperations is what a list keeper may do beside what everyone may.
var keeperOperations = strings.Fields(`match matchManifest judgePhoto readMrz scanMrz readChip convertPhoto
	listEntries getEntry searchEntries getFacePhoto listThumbnails countAlerts listProvisional acceptProvisional listReturned
	createEntry replaceEntry updateEntry withdrawEntry relistEntry mergeEntry addFace removeFace checkFaces repairFace
	entryImpact listEntryChanges listEntryHolders listPostsToCall listStops exportList previewChange
	importEntries undoImport readList changeEntries recognisePersons withdrawGone getListSource listMyImports rememberListSource
	listReports getReport createReport replaceReport withdrawReport importReports undoReports
	getCluster listNameFamilies listFamilyChanges getFamilyChange`)

var samplePath = strings.NewReplacer(
	":entry", "SEN-0192f0c1-3333-7abc-8def-0123456789ab", ":face", "0192f0c1-4444-7abc-8def-0123456789ab",
	":report", "SEN-0192f0c1-5555-7abc-8def-0123456789ab", ":user", "0192f0c1-4444-7abc-8def-0123456789ab", ":key", "0123456789abcdef", ":passkey", "0123456789abcdef", ":batch", "b1",
	":country", "MLI", ":change", "1", ":adjudication", "SEN-0192f0c1-6666-8abc-8def-0123456789ab", ":case", "I-2026-0001", ":webhook", "command-room", ":service", "Douanes", ":member", "0192f0c1-4444-7abc-8def-0123456789ab",
)

func TestRoleMatrix(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	if d := len(auth.Roles()) - len(everyone); d != 0 {
		t.Fatalf("the matrix lacks %d roles", d)
	}
	for key, op := range r.s.pipeline.Operations {
		allowed, listed := matrix[op.ID]
		if !listed {
			t.Errorf("%s is not in the matrix", op.ID)
			continue
		}
		if slices.Contains(keeperOperations, op.ID) {
			allowed = append(slices.Clone(allowed), watchlist.RoleKeeper)
		}
		method, path, _ := strings.Cut(key, " ")
		a := ask{method: method, path: samplePath.Replace(path)}
		if len(op.Consumes) > 0 {
			a.body, a.kind = "{}", op.Consumes[0]
			if a.kind == request.MediaMultipart {
				a.kind = request.MediaJSON
			}
		}
		for _, role := range append(slices.Clone(everyone), "") {
			t.Run(fmt.Sprintf("%s/%s", op.ID, role), func(t *testing.T) {
				tryRole(t, r, a, role, allowed)
			})
		}
	}
}

// tryRole tries one role (or nobody) on one operation.
func tryRole(t *testing.T, r *rig, a ask, role watchlist.Role, allowed []watchlist.Role) {
	before := r.eventCount()
	a.role = role
	rec := r.do(a)
	refused := rec.Code == 401 || rec.Code == 403
	switch {
	case allowed == nil: // public
		if refused {
			t.Errorf("public, but %d", rec.Code)
		}
	case role == "":
		if rec.Code != 401 || r.eventCount() != before {
			t.Errorf("nobody: status %d, %d events", rec.Code, r.eventCount()-before)
		}
	case slices.Contains(allowed, role):
		if refused && !strings.Contains(rec.Body.String(), "people_only") {
			t.Errorf("allowed, but %d", rec.Code)
		}
	default:
		if rec.Code != 403 {
			t.Fatalf("not allowed, but %d: %s", rec.Code, rec.Body)
		}
		e := r.lastEvent()
		if r.eventCount() != before+1 || e.Kind != watchlist.AuditDenied || e.Role != role || e.Outcome != "forbidden" || e.Principal == "" {
			t.Errorf("event of a refusal: %+v", e)
		}
	}
}

func TestPermissionsOfUnknownRoles(t *testing.T) {
	t.Parallel()
	own := watchlist.Principal{Role: admin}
	for _, role := range []watchlist.Role{"", "king", "Administrator"} {
		for _, p := range append(auth.Granted(own), auth.Own, "", "entries.peek") {
			if auth.Allowed(watchlist.Principal{Role: role}, p) {
				t.Errorf("role %q may %q", role, p)
			}
		}
	}
	if auth.Allowed(own, "entries.peek") || auth.Permission("entries.peek").Known() {
		t.Error("an unknown permission is granted")
	}
}
