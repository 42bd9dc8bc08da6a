//go:build e2e

package e2e

import (
	"encoding/json"
	"net/http"
	"path/filepath"
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"vigie/api/client"
	"vigie/cluster/clustertest"
	"vigie/watchlist"
)

var (
	// untypedFields are the fields of watchlist.Entry that nobody types: the node sets them, or they come from photos.
	untypedFields = []string{
		"ID", "Origin", "Revision", "Faces", "CreatedAt", "UpdatedAt", "WithdrawnReason", "Extensions", "Creation", "AlertOverride",
		"Source", "References", "End", "Corrected",
		"Person", // The node derives it from same_person_as.
	}
	// homeFields are the typed fields that no partner is told.
	homeFields = []string{"releasable_to", "distinct_from"}
)

// makeFullEntry returns an entry with a value in every field that a person can type.
func makeFullEntry(t *testing.T, number, otherID string) (entry map[string]any) {
	t.Helper()
	day := func(years int) string {
		return time.Now().UTC().AddDate(years, 0, 0).Format(time.DateOnly) + "T00:00:00Z"
	}
	must(t, json.Unmarshal([]byte(`{
		"category": "trafficker", "action": "arrest", "status": "active", "specimen": true, "sex": "F", "nationalities": ["GIN"],
		"names": [{"kind": "primary", "script": "Latn", "full": "Specimen `+number+`", "surname": "`+number+`", "given": "Specimen"}],
		"births": [{"date": "1980", "to": "1982", "place": "Labé"}], "parents": {"father": "Specimen Père", "mother": "Specimen Mère"},
		"documents": [{"type": "passport", "number": "`+number+`", "issuer": "GIN", "expiry": "2031-01-02", "status": "valid"}],
		"objects": [{"kind": "vehicle", "value": "DK-1000-ZZ"}], "marks": "a scar",
		"facts": "facts", "assessments": "assessments", "warnings": ["armed"], "contact": "contact", "caveats": ["police"],
		"legal_basis": "basis", "offence": "offence", "case_reference": "case", "releasable_to": ["MLI"],
		"issued": "`+day(0)+`", "review_by": "`+day(1)+`", "expires_at": "`+day(2)+`",
		"distinct_from": [{"entry": "`+otherID+`", "reason": "a sister, by the civil register"}]
	}`), &entry))
	for _, field := range reflect.VisibleFields(reflect.TypeFor[watchlist.Entry]()) {
		name, _, _ := strings.Cut(field.Tag.Get("json"), ",")
		if entry[name] == nil && !field.Anonymous && !slices.Contains(untypedFields, field.Name) {
			t.Errorf("Entry.%s is new: give it a value here, or add it to untypedFields", field.Name)
		}
	}
	return entry
}

// checkFields compares the fields of want, but for those in except, with the entry that a cluster holds.
func checkFields(t *testing.T, where string, c *clustertest.Cluster, id string, want map[string]any, except ...string) {
	t.Helper()
	var got map[string]any
	call(t, c, 0, "GET", "/v1/entries/"+id, nil).decode(t, &got)
	for name, value := range want {
		if slices.Contains(except, name) {
			value = nil
		}
		if diff := cmp.Diff(value, got[name]); diff != "" {
			t.Errorf("%s: %s (-want +got):\n%s", where, name, diff)
		}
	}
}

// TestE2EEntryFields: every typed field of an entry survives the API, a change of another field, an import and a partner's feed.
func TestE2EEntryFields(t *testing.T) {
	t.Parallel()
	set := map[string]string{"listen.partners": "127.0.0.1:0"}
	sen := startNodes(t, clustertest.Options{Nodes: 1, Country: "SEN", Set: set})
	mali := startNodes(t, clustertest.Options{Nodes: 1, Country: "MLI", Set: set})
	pairCountries(t, sen, mali)
	setPolicy(t, sen, "grants:\n  - partner: MLI\n    groups: [identity, documents, case, objects]\n"+
		"caveats:\n  - caveat: police\n    withhold: [photo]\n")
	other := enrolDetailed(t, sen).Id

	posted := makeFullEntry(t, "POSTED", other)
	var w client.EntryWritten
	r := call(t, sen, 0, "POST", "/v1/entries", mustJSON(t, posted))
	if r.decode(t, &w); r.status != http.StatusCreated {
		t.Fatalf("create: %d %s", r.status, r.body)
	}
	checkFields(t, "after POST", sen, w.Id, posted)
	posted["contact"] = "another contact"
	call(t, sen, 0, "PATCH", "/v1/entries/"+w.Id, []byte(`{"contact":"another contact"}`),
		"If-Match", `"1"`, "Content-Type", "application/merge-patch+json")
	checkFields(t, "after PATCH", sen, w.Id, posted)
	awaitEntry(t, mali, "the entry at the partner", w.Id, func(e *client.Entry) bool { return e.Contact == posted["contact"] })
	checkFields(t, "at the partner", mali, w.Id, posted, homeFields...)

	imported := makeFullEntry(t, "IMPORTED", other)
	newCLI(t, sen).ok("import", "jsonl", writeFile(t, filepath.Join(t.TempDir(), "list.jsonl"), mustJSON(t, imported)))
	var page client.EntryList
	call(t, sen, 0, "GET", "/v1/entries", nil).decode(t, &page)
	page.Items = slices.DeleteFunc(page.Items, func(e client.EntrySummary) bool { return e.Id == other || e.Id == w.Id })
	if len(page.Items) != 1 {
		t.Fatalf("the import made %d entries", len(page.Items))
	}
	checkFields(t, "after an import", sen, page.Items[0].Id, imported)

	second := makeFullEntry(t, "POSTED", other)
	second["case_reference"], second["same_person_as"] = "another case", w.Id
	var linked client.EntryWritten
	call(t, sen, 0, "POST", "/v1/entries", mustJSON(t, second)).decode(t, &linked)
	awaitEntry(t, mali, "the link at the partner", w.Id, func(e *client.Entry) bool {
		return len(e.OtherWarrants) == 1 && e.OtherWarrants[0].EntryId == linked.Id
	})
}
