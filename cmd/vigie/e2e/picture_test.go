//go:build e2e

package e2e

import (
	"encoding/json"
	"image"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/google/uuid"

	"vigie/api/client"
	"vigie/cluster/clustertest"
)

// TestE2EPictureOnly keeps a picture without a face, and checks that nothing takes it for a face.
func TestE2EPictureOnly(t *testing.T) {
	t.Parallel()
	models, faces := needFaces(t)
	c := startNodes(t, clustertest.Options{Nodes: 1, Faces: true, ModelsDir: models})
	v, dir := newCLI(t, c), t.TempDir()
	blank := jpegBytes(t, image.NewGray(image.Rect(0, 0, 300, 300)))
	commented := slices.Concat(blank[:2], []byte("\xff\xfe\x00\x0ainformer"), blank[2:])
	picture := writeFile(t, filepath.Join(dir, "profile.jpg"), commented)
	var in client.EntryInput
	must(t, json.Unmarshal([]byte(v.ok("entry", "example")), &in))
	var written client.EntryWritten
	call(t, c, 0, "POST", "/v1/entries", mustJSON(t, in)).decode(t, &written)
	path := "/v1/entries/" + written.Id
	face := client.FaceInput{Photo: client.PhotoInput{Image: commented}}
	if r := call(t, c, 0, "POST", path+"/faces", mustJSON(t, face)); r.code() != "no_face" {
		t.Fatalf("without the header: %d %s", r.status, r.body)
	}
	v.has(v.ok("entry", "face-add", written.Id, picture), "kept for the second line")
	v.fails(exitFailure, "duplicate_face", "entry", "face-add", written.Id, picture)
	v.has(v.ok("entry", "get", written.Id, "--lang", "fr"), "ne retrouve personne")
	v.has(string(call(t, c, 0, "GET", "/v1/entries", nil).body), `"faces":0`)
	v.has(string(call(t, c, 0, "GET", "/v1/cluster", nil).body), `"skipped":0`)
	v.ok("faces", "check")

	var entry client.Entry
	call(t, c, 0, "GET", path, nil).decode(t, &entry)
	kept := call(t, c, 0, "GET", path+"/faces/"+entry.Faces[0].Id+"/photo", nil)
	if kept.status != 200 || strings.Contains(string(kept.body), "informer") {
		t.Errorf("the picture is missing or has its metadata: status %d", kept.status)
	}

	in.Names, in.Documents, in.Faces = nil, nil, []client.FaceInput{face}
	if r := call(t, c, 0, "POST", "/v1/entries", mustJSON(t, in), "X-Keep-Pictures", "true"); r.code() != "invalid" {
		t.Errorf("an entry that nothing can find: %d %s", r.status, r.body)
	}

	portrait := filepath.Join(faces, "profile-picture-1.jpg")
	small := shrunk(readPicture(t, portrait), 34/judge(t, v, exitOK, portrait).Quality.InterEyePx)
	weak := writeFile(t, filepath.Join(dir, "weak.jpg"), jpegBytes(t, small))
	v.has(v.ok("entry", "face-add", written.Id, weak), "can still find the person")
	v.has(v.ok("entry", "get", written.Id), "can still find the person")
	v.has(v.ok("match", "photo", portrait, "--purpose", "test", "--reason", "end-to-end test", "--json"), written.Id)
}

// TestE2ECommonNameWithPhoto checks that a keeper is asked for more only if his photo cannot tell namesakes apart.
func TestE2ECommonNameWithPhoto(t *testing.T) {
	t.Parallel()
	models, faces := needFaces(t)
	v := newCLI(t, startNodes(t, clustertest.Options{Nodes: 1, Faces: true, ModelsDir: models}))
	add := func(name, photo string) string {
		return v.ok("entry", "add", "--name", name, "--photo", photo, "--category", "smuggler", "--action", "locate",
			"--legal-basis", "test", "--offence", "test", "--case", name, "--until", "2090-01-01")
	}
	const warning = "too many travellers fit"
	blank := writeFile(t, filepath.Join(t.TempDir(), "blank.jpg"), jpegBytes(t, image.NewGray(image.Rect(0, 0, 300, 300))))
	v.has(add("Mamadou Diop", blank), warning)
	if out := add("Mamadou Ndiaye", filepath.Join(faces, "profile-picture-1.jpg")); strings.Contains(out, warning) {
		t.Errorf("an entry with a portrait:\n%s", out)
	}
}

// TestE2EPictureBesideEditions checks that a list's later portrait joins the picture that an earlier edition brought.
func TestE2EPictureBesideEditions(t *testing.T) {
	t.Parallel()
	models, faces := needFaces(t)
	c := startNodes(t, clustertest.Options{Nodes: 1, Faces: true, ModelsDir: models})
	v := newCLI(t, c)
	blank := jpegBytes(t, image.NewGray(image.Rect(0, 0, 300, 300)))
	portrait := readFile(t, filepath.Join(faces, "profile-picture-1.jpg"))
	var in client.EntryInput
	must(t, json.Unmarshal([]byte(v.ok("entry", "example")), &in))
	var written client.EntryWritten
	call(t, c, 0, "POST", "/v1/entries", mustJSON(t, in)).decode(t, &written)
	for i, edition := range []struct {
		photo []byte
		says  string
		faces int
	}{{blank, `"picture_only"`, 1}, {blank, `"outcome":"unchanged"`, 1}, {portrait, `"outcome":"replaced"`, 2}} {
		in.Faces = []client.FaceInput{{Photo: client.PhotoInput{Image: edition.photo}}}
		line := client.ImportLine{Line: 1, Id: written.Id, Entry: in, Update: &client.LineUpdate{Fields: []string{"names"}}}
		body := mustJSON(t, client.ImportRequest{Label: "edition", Lines: []client.ImportLine{line}})
		r := call(t, c, 0, "POST", "/v1/imports/"+uuid.NewString()+"/entries", body, "X-Keep-Pictures", "true")
		v.has(string(r.body), edition.says)
		var entry client.Entry
		call(t, c, 0, "GET", "/v1/entries/"+written.Id, nil).decode(t, &entry)
		if len(entry.Faces) != edition.faces {
			t.Errorf("edition %d leaves %d faces, want %d", i+1, len(entry.Faces), edition.faces)
		}
	}
}
