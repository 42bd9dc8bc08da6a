//go:build e2e

package e2e

import (
	"image"
	"slices"
	"strings"
	"testing"

	"vigie/api/client"
	"vigie/cluster/clustertest"
	"vigie/watchlist"
	"vigie/watchlist/mrz"
)

// TestE2EProbeNotUnderstood: a listed person is found behind a zone in the name field, a joined title, O/ and a photo without a
// face. What can't be read is refused, asked about or not screened.
func TestE2EProbeNotUnderstood(t *testing.T) {
	t.Parallel()
	modelsDir, missing := testModels()
	c := startNodes(t, clustertest.Options{Nodes: 1, Faces: missing == "", ModelsDir: modelsDir})
	h := &hitWorld{t: t, c: c}
	h.enrols("Awa Wxohalt", watchlist.ActionArrest)
	h.enrols("Zerbin Ould Wxotta", watchlist.ActionArrest)
	search := func(name string, photos ...client.PhotoInput) []byte {
		return mustJSON(t, client.MatchRequest{
			Purpose: "border_check", Reason: "end-to-end", Names: []client.ProbeName{{Full: name}}, Photos: photos,
		})
	}
	lines, err := mrz.Compose(mrz.TD3, mrz.Fields{
		Code: "P", Issuer: "SEN", Nationality: "SEN", Surname: "WXOHALT", Given: "AWA", Number: "B76543210", Birth: "740812",
		Expiry: "350101", Sex: "F",
	})
	must(t, err)
	for name, want := range map[string]client.LeadOutcome{
		strings.Join(lines, " "): "refer", "p«senwxohalt««awa«««": "refer", lines[1]: "need_more", "P<SENNOBODY<<ATALL<<<": "none",
		"Zerbin O/ Wxotta": "refer",
	} {
		var lead client.Lead
		if call(t, c, 0, "POST", "/v1/match", search(name)).decode(t, &lead); lead.Outcome != want {
			t.Errorf("%s: %s, want %s", name, lead.Outcome, want)
		}
	}
	if r := call(t, c, 0, "POST", "/v1/match", search(lines[0]+lines[1][:20])); r.status != 422 ||
		!strings.Contains(string(r.body), "/names/0/full") {
		t.Errorf("half a zone: %d %s", r.status, r.body)
	}

	for file, want := range map[string]string{
		"Nom;Prénom;Geburtstag\nWXOHALT;AWAMRS;12/08/1974\nO/ WXOTTA;MRZERBIN;\nNOBODY;Atall;17/05/1984\nNOBODY;Atall;\n": "refer refer " +
			"not_screened none",
		"UNH+1+PAXLST:D:05B:UN'NAD+FL+++WXOHALT/MMEAWA'NAD+FL+++NOBODY:ATALL'D#M+329:840517'NAD+FL+++NOBODY:ATALL'UNT++1'": "refer " +
			"not_screened none",
	} {
		var result client.ManifestResult
		request := client.ManifestRequest{Purpose: "border_check", Reason: "end-to-end", File: []byte(file)}
		call(t, c, 0, "POST", "/v1/match/manifest", mustJSON(t, request)).decode(t, &result)
		var got []string
		for _, traveller := range result.Travellers {
			got = append(got, string(traveller.Outcome))
		}
		if strings.Join(got, " ") != want {
			t.Errorf("%q: %s", file, got)
		}
	}

	if missing != "" {
		t.Skipf("SKIPPED: the photo without a face (%s)", missing)
	}
	wall := client.PhotoInput{Image: jpegBytes(t, image.NewGray(image.Rect(0, 0, 300, 300)))}
	var lead client.Lead
	call(t, c, 0, "POST", "/v1/match", search("Awa Wxohalt", wall)).decode(t, &lead)
	if lead.Outcome != "refer" || !slices.ContainsFunc(lead.Cues, func(c client.Cue) bool { return c.Code == "face_not_compared" }) {
		t.Errorf("with a photo of a wall: %s, cues %+v", lead.Outcome, lead.Cues)
	}
}
