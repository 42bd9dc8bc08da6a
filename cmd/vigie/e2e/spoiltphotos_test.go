//go:build e2e

package e2e

import (
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"testing"

	"vigie/api/client"
	"vigie/cluster/clustertest"
	"vigie/internal/testkit"
)

// captureDesk is a node with the recommended models, on which Mamadou DIALLO is listed with one photo at a time.
type captureDesk struct {
	t     *testing.T
	c     *clustertest.Cluster
	entry string
}

func openCaptureDesk(t *testing.T, binary string) *captureDesk {
	dir, _ := linkPackagedModels(t)
	if _, err := os.Stat(testkit.FindData("captures")); err != nil {
		loudSkip(t, "VIGIE_TESTDATA has no captures")
	}
	for _, model := range []string{"reid-0095", "yunet"} {
		if stdout, stderr, err := vigieRun(t, "models", "add", model, "--from", testkit.FindData("models"), "--to", dir); err != nil {
			t.Fatal(err, stdout, stderr)
		}
	}
	set := map[string]string{"faces.second.recipe": recommendedRecipe}
	return &captureDesk{t: t, c: startNodes(t, clustertest.Options{Binary: binary, Nodes: 1, Faces: true, ModelsDir: dir, Set: set})}
}

// readPhoto reads a capture, or else a portrait of the London set such as "neutral_front__043".
func (d *captureDesk) readPhoto(name string) client.PhotoInput {
	image, err := os.ReadFile(filepath.Join(testkit.FindData("captures"), name))
	if err != nil {
		paths, _ := filepath.Glob(filepath.Join(testkit.FindData("faces"), "london_frll", "img_675", name+"_*.jpg"))
		image = readFile(d.t, paths[0])
	}
	return client.PhotoInput{Image: image}
}

// tryToList ends the last entry, and sends one with a photo.
func (d *captureDesk) tryToList(photo string) reply {
	if d.entry != "" {
		call(d.t, d.c, 0, "POST", "/v1/entries/"+d.entry+"/withdraw", []byte(`{"reason":"the next photo"}`))
	}
	in := plainEntry()
	in.Births, in.Faces = []client.Birth{{Date: "1984-05-17"}}, []client.FaceInput{{Photo: d.readPhoto(photo)}}
	return call(d.t, d.c, 0, "POST", "/v1/entries", mustJSON(d.t, in))
}

func (d *captureDesk) list(photo string) (written client.EntryWritten) {
	d.t.Helper()
	d.want(http.StatusCreated, d.tryToList(photo)).decode(d.t, &written)
	d.entry = written.Id
	return written
}

// search searches a photo, with the listed name and a date of birth unless that is "".
func (d *captureDesk) search(photo, born string) reply {
	probe := client.MatchRequest{Photos: []client.PhotoInput{d.readPhoto(photo)}, Purpose: "border_check", Reason: "end-to-end test"}
	if born != "" {
		probe.Names, probe.Birth = []client.ProbeName{{Full: "Mamadou DIALLO"}}, client.ProbeBirth{Date: born}
	}
	return call(d.t, d.c, 0, "POST", "/v1/match", mustJSON(d.t, probe))
}

func (d *captureDesk) check(photo, born string) (lead client.Lead) {
	d.t.Helper()
	d.want(http.StatusOK, d.search(photo, born)).decode(d.t, &lead)
	return lead
}

func (d *captureDesk) want(status int, r reply) reply {
	d.t.Helper()
	if r.status != status {
		d.t.Fatalf("want %d: %s", status, r.body)
	}
	return r
}

func (d *captureDesk) wantAskedToPick(what string, r reply) {
	d.t.Helper()
	var refusal client.Problem
	if r.decode(d.t, &refusal); refusal.Code != "multiple_faces" {
		d.t.Errorf("%s: %s", what, r.body)
	}
}

func (d *captureDesk) wantReferred(what string, lead client.Lead) {
	d.t.Helper()
	if lead.Outcome != client.LeadOutcomeRefer || len(lead.Candidates[0].ContradictedBy) > 0 {
		d.t.Errorf("%s: %s", what, mustJSON(d.t, lead))
	}
}

func (d *captureDesk) isWeak() bool {
	var e client.Entry
	call(d.t, d.c, 0, "GET", "/v1/entries/"+d.entry, nil).decode(d.t, &e)
	return slices.Contains(e.Faces[0].Quality.Flags, "low_quality_reference")
}

func TestE2EASpoiltPhotoLetsNobodyGo(t *testing.T) {
	t.Parallel()
	d := openCaptureDesk(t, "")

	d.list("neutral_front__043")
	d.wantReferred("a fax of standard resolution", d.check("fax-98dpi.tif", ""))
	d.wantReferred("a fax of fine resolution", d.check("fax-196dpi.tif", ""))
	d.wantAskedToPick("a bystander in the middle", d.search("edge-traveller.jpg", "1984-05-17"))
	if lead := d.check("smiling_front__001", "1984"); lead.Outcome != client.LeadOutcomeNone {
		t.Errorf("a namesake with two clean photos: %s", lead.Outcome)
	}
	lead := d.check("smiling_front__001", "1984-05-17")
	if len(lead.Candidates) != 1 || lead.Candidates[0].Rule.Code != "name_and_birth" || len(lead.Candidates[0].ContradictedBy) == 0 {
		t.Errorf("the listed name and date with another face: %s", mustJSON(t, lead))
	}

	d.list("neutral_front__082")
	d.wantReferred("lines over the traveller's photo", d.check("lines-traveller.jpg", "1984"))

	for _, photo := range []string{"lines-listed.jpg", "squeezed-listed.jpg"} {
		if written := d.list(photo); !d.isWeak() || len(written.Warnings) == 0 {
			t.Errorf("%s is listed without a warning", photo)
		}
		d.wantReferred(photo, d.check("smiling_front__042", "1984"))
	}

	d.wantAskedToPick("a listed photo with a bystander", d.tryToList("edge-listed.jpg"))
}

func TestE2EPhotosOfAnEarlierReleaseAreRated(t *testing.T) {
	testkit.MarkSize(t, testkit.Large)
	t.Parallel()
	for photo, isSpoilt := range map[string]bool{"lines-listed.jpg": true, "neutral_front__043": false} {
		d := openCaptureDesk(t, findRelease(t, seventhRelease))
		d.list(photo)
		must(t, d.c.Stop(0))
		d.c.Install(0, vigieBinary(t))
		must(t, d.c.Restart(t.Context(), 0))
		awaitEntry(t, d.c, photo+" gets no score", d.entry, func(e *client.Entry) bool {
			isScore := func(c client.QualityComponent) bool { return c.Name == "unified_quality_score" }
			return slices.ContainsFunc(e.Faces[0].Quality.Components, isScore)
		})
		isReferred := d.check("smiling_front__001", "1984").Outcome == client.LeadOutcomeRefer
		if d.isWeak() != isSpoilt || isReferred != isSpoilt {
			t.Errorf("%s: weak %t, and the traveller is referred: %t", photo, d.isWeak(), isReferred)
		}
	}
}
