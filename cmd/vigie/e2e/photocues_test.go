//go:build e2e

package e2e

import (
	"image"
	"path/filepath"
	"testing"

	"vigie/api/client"
	"vigie/cluster/clustertest"
	"vigie/watchlist"
)

// TestE2EPoorPhoto: a photo at dusk says so, finds the listed person, and does not settle a namesake.
func TestE2EPoorPhoto(t *testing.T) {
	t.Parallel()
	models, faces := needFaces(t)
	q := newQuestioning(t, startNodes(t, clustertest.Options{Nodes: 1, Faces: true, ModelsDir: models}))
	save := func(photo image.Image) string {
		return writeFile(t, filepath.Join(t.TempDir(), "a.jpg"), jpegBytes(t, photo))
	}
	atDusk := func(path string) string { return save(lit(readPicture(t, path), func(float64) float64 { return 0.1 })) }
	listed, stranger := filepath.Join(faces, "profile-picture-1.jpg"), filepath.Join(faces, "profile-picture-4.jpg")
	entry := q.enrol("Mamadou DIALLO", func(*watchlist.Entry) {})
	q.admin.ok("entry", "face-add", entry, listed)
	byFace := func(path string, more ...string) []string {
		return append([]string{"match", "photo", path, "--purpose", "border_check", "--reason", "end-to-end"}, more...)
	}

	dark := atDusk(stranger)
	lead, text := q.wantOutcome(client.LeadOutcomeNone, byFace(dark))
	if len(lead.Cues) != 1 || lead.Cues[0].Code != "photo_too_dark" || lead.Cues[0].Advice.En == "" {
		t.Fatalf("a stranger at dusk: %s", text)
	}
	q.officer.has(q.officer.ok(byFace(dark, "--lang", "pt")...), "Escuro demais")
	q.admin.has(string(call(t, q.c, 0, "GET", "/v1/audit?limit=500", nil).body), "cue=photo_too_dark")
	_, text = q.wantOutcome(client.LeadOutcomeRefer, byFace(atDusk(listed)))
	// The court gets the score without a replay.
	record := (&hitWorld{t: t, c: q.c}).report(q.officer, text, "not_same_person").Id
	clerk, file := newAccount(t, q.c, "dusk.greffe", "administrator", 0), filepath.Join(t.TempDir(), "dossier.zip")
	clerk.ok("hit", "export", record, "--unconfirmed", "--to", file, "--recipient", "Parquet", "--reason", "requisition 112/2026")
	clerk.has(string(readZip(t, file)["dossier.html"]), "<th>Score du visage</th><td>0")

	q.wantOutcome(client.LeadOutcomeNeedMore, q.showingNamesake("--photo", dark))
	q.wantOutcome(client.LeadOutcomeRefer, q.showingNamesake("--photo", dark, "--cannot-answer", "photo"))
	if lead, text = q.wantOutcome(client.LeadOutcomeNone, q.showingNamesake("--photo", stranger)); len(lead.Cues) > 0 {
		t.Errorf("a good photo: %s", text)
	}
	q.admin.has(q.admin.ok("entry", "face-add", entry, atDusk(listed)), "too_dark", "can still find the person")
}
