package regiontest

import (
	"net/http"
	"slices"
	"strings"
	"testing"

	"github.com/getkin/kin-openapi/openapi3"
)

// unplayed lists the writing operations that are no step of a story, by the reason.
var unplayed = map[string]string{
	"It changes who may sign in or act, and no verdict that was given.": `createSession endSession createPasskeySession endProviderSessions
		changeMyPassword confirmPresence addMyPasskey beginMyPasskey removeMyPasskey createUser importStaff updateUser liftStop
		removeUserPasskey createKey revokeKey setPostAccount`,
	"It changes what later searches find, and no lead that a stop has.": `decideAlertOverride requestReencoding switchFaceSearch
		proposeSearchRules reviewSearchRules adoptCalibration proposeFamilyChange reviewFamilyChange markCanary changeSettings`,
	"It changes keys, addresses, versions or members, and no entry or record.": `createJoinToken promoteMember rotateDataKey
		transferLeadership moveHome inviteEdgePost updateEdgePost setUpCountry replaceCountryKeys setPartnerBodyVersion
		rotatePartner makeBackup confirmBackupKey`,
	"It writes only notes, cases or subscriptions, which no order depends on.": `rememberListSource acknowledgeHitReport openIncident
		addIncidentStep openSubjectRequest addSubjectRequestStep setWebhook removeWebhook rotateWebhookSecret clearWebhook testWebhook
		testAlarm`,
	"The stories of knownmodel_test.go play it, or it opens no stop.":                     `noteFreed noteSighting`,
	"It only reads, and is audited as an export.":                                         `exportList exportDossier exportAudit`,
	"Only some restores hold a partner's list back. The step that signs then resumes it.": `resumeFeed`,
	// These two groups can touch a stop. The end-to-end tests have them.
	"It is about a machine that is stolen, removed or has the wrong date.": `reportTheft removeMember removeEdgePost openEpoch
		confirmClock`,
	"It needs what the region lacks: a face engine, or a voter without a quorum.": `repairFace acceptProvisional`,
}

// operationCounter notes which writing operations of the contract were called.
type operationCounter struct {
	isCalled map[string]bool
	ids      map[string]string
}

func newOperationCounter(t *testing.T) *operationCounter {
	contract, err := openapi3.NewLoader().LoadFromFile("../../../../api/openapi.yaml")
	must(t, err)
	c := &operationCounter{isCalled: map[string]bool{}, ids: map[string]string{}}
	for path, item := range contract.Paths.Map() {
		for method, operation := range item.Operations() {
			if method != "GET" && !slices.Contains([]any{"read", "search", "none"}, operation.Extensions["x-audit"]) {
				c.ids[method+" "+path] = operation.OperationID
			}
		}
	}
	return c
}

func (c *operationCounter) note(req *http.Request) {
	fits := func(pattern, part string) bool { return pattern == part || strings.HasPrefix(pattern, "{") }
	for route, id := range c.ids {
		if slices.EqualFunc(strings.Split(route, "/"), strings.Split(req.Method+" "+req.URL.Path, "/"), fits) {
			c.isCalled[id] = true
		}
	}
}

// checkAllCalled fails for each operation that was neither called nor is listed as unplayed, or is both.
func (c *operationCounter) checkAllCalled(t *testing.T) {
	var listed []string
	for _, ids := range unplayed {
		listed = append(listed, strings.Fields(ids)...)
	}
	for _, id := range c.ids {
		if c.isCalled[id] == slices.Contains(listed, id) {
			t.Errorf("%s must either be a step of the written stories, or be listed in unplayed with its reason", id)
		}
	}
}
