package search

import (
	"testing"

	"vigie/api/client"
	"vigie/watchlist/manifest"
)

func TestOnlyTheNodeFailsAManifest(t *testing.T) {
	for name, c := range map[string]struct {
		queryID  string
		warnings []string
		want     bool
	}{
		"partly read":             {"q-1", []string{manifest.CodeColumnUnread}, false},
		"nothing to search":       {"", []string{manifest.CodeUnreadableValue, manifest.CodeNothingToSearch}, false},
		"nothing, and cut short":  {"", []string{manifest.CodeNothingToSearch, manifest.CodeCutShort}, false},
		"a value is refused":      {"", []string{"invalid"}, false},
		"the node stops":          {"", []string{"not_ready"}, true},
		"partly read, node stops": {"", []string{manifest.CodeColumnUnread, "not_ready"}, true},
	} {
		traveller := client.ManifestTraveller{Outcome: client.ManifestTravellerOutcomeNotScreened, QueryId: c.queryID}
		for _, code := range c.warnings {
			traveller.Warnings = append(traveller.Warnings, client.ManifestWarning{Code: code})
		}
		if got := searchFailed(traveller); got != c.want {
			t.Errorf("%s: %v, want %v", name, got, c.want)
		}
	}
}
