package sim

import (
	"maps"
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"

	"vigie/watchlist/command"
)

// unscripted lists the kinds of command that no script sends, under the reason.
var unscripted = map[string]string{
	"the nodes send it themselves": `Group ClusterSetup MemberPut MemberDrop TokenPut TokenBurn LevelPut Checkpoint BackupsPut`,
	"it changes the keys or certificates of nodes, and the simulated network has no TLS": `KeySwitch MemberKeys AuthorityPut
		AuthorityDrop TheftAdvance`,
	"it belongs to an exchange with a second cluster, which is not simulated": `BorderPut BorderCertify BorderEpoch BorderReplace
		BorderTaken SharingPut PartnerPut PartnerDrop PartnerRekey RetiredKeyUse HomeRekey HomeNotes EdgePostLate ReceivedParts
		ReceivedPiece ReceivedMark ReceivedPurge ReceivedDisclosures Disclose Acknowledge HeadsSeen FeedCosigned PartnerDecide
		SentPut`,
	"it follows a restore or another repair of a stopped cluster": `LogsLost FeedsLost FeedResume TakeBack PhotosBack ClockReset`,
	"it feeds a matcher, and the simulated index holds entries alone": `CalibrationPut FaceSearchPut Reencode FamilyPropose
		FamilyReview RulesPropose RulesReview ReportPut ReportUndo AlertOverridePut`,
	"it stores a record for the API, which does not run here": `PasskeyDrop CaseOpen CaseAdd CanaryPut WebhookPut WebhookDrop
		WebhookClear WebhooksTaken TroublesPut SettingsPut`,
}

// TestEveryKindIsScriptedOrListed fails for a new kind of command until a script sends it with effect, or unscripted says why not.
func TestEveryKindIsScriptedOrListed(t *testing.T) {
	covered := listScriptedKinds(t)
	for _, kinds := range unscripted {
		covered = append(covered, strings.Fields(kinds)...)
	}
	for _, body := range command.ListBodies() {
		name := reflect.TypeOf(body).Name()
		i := slices.Index(covered, name)
		if i < 0 {
			t.Errorf("no script sends command.%s with effect: add it to one, or to unscripted", name)
			continue
		}
		covered = slices.Delete(covered, i, i+1)
	}
	if len(covered) > 0 {
		t.Errorf("remove %v from unscripted: they are sent, listed twice or no commands", covered)
	}
}

// listScriptedKinds plays all scripts on one node without faults, and returns the kinds of command that made a fact true.
func listScriptedKinds(t *testing.T) []string {
	nodes, err := makeCluster(t.TempDir(), 1, nil)
	if err != nil {
		t.Fatal(err)
	}
	if nodes[0].disk, err = loadLog(nodes[0].Dir); err != nil {
		t.Fatal(err)
	}
	from := &template{Made: time.Now(), Clusters: []origins{{Voters: 1, Nodes: nodes}}}
	p := plan(1)
	p.Nodes, p.Spares, p.Clients = 1, 0, 0
	p.Events, p.Length = nil, time.Second
	effects := map[string]int{}
	for _, p.IsPost = range []bool{false, true} {
		res := simulate(t, from, p)
		if res.Violations > 0 {
			t.Fatal(strings.Join(res.Details, "\n"))
		}
		maps.Copy(effects, res.Effects)
	}
	return slices.Collect(maps.Keys(effects))
}
