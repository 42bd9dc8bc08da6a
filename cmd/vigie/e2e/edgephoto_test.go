//go:build e2e

package e2e

import (
	"bytes"
	"encoding/json"
	"net/http"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"vigie/api/client"
	"vigie/cluster/clustertest"
	"vigie/cmd/internal/cli/demo"
	"vigie/cmd/internal/cli/list"
)

// TestE2EEdgePostPhoto: a post finds a traveller by their face, fetches the photo to compare
// with when somebody looks at it, and keeps it; a backup and a check of its disk miss none of
// the others.
func TestE2EEdgePostPhoto(t *testing.T) {
	t.Parallel()
	models, missing := testModels()
	portraits, none := demoFaces()
	if missing+none != "" {
		loudSkip(t, missing+none)
	}
	o := newOutpostOf(t, clustertest.Options{Faces: true, ModelsDir: models})
	photo := func(n string) []byte { return readFile(t, filepath.Join(portraits, "profile-picture-"+n+".jpg")) }
	var ids []client.EntryWritten
	for _, n := range []string{"1", "2"} {
		in := list.EntryInput(&demo.SpecimenEntries(3, time.Now())[2])
		in.Documents, in.Faces = nil, []client.FaceInput{{Photo: client.PhotoInput{Image: photo(n)}}}
		r := call(t, o.home, 0, "POST", "/v1/entries", mustJSON(t, in), "Idempotency-Key", "edge-photo-"+n)
		r.expect(t, http.StatusCreated)
		var w client.EntryWritten
		r.decode(t, &w)
		ids = append(ids, w)
	}
	o.opt.Set = map[string]string{"faces.post_copies": "false"} // A small copy must not stand in for the full photo here.
	o.join()
	o.until("the face", func() bool {
		r := call(t, o.post, 0, "POST", "/v1/match", mustJSON(t, client.MatchRequest{Photos: []client.PhotoInput{{Image: photo("1")}}, Purpose: "test", Reason: "end-to-end test"}))
		return r.status == http.StatusOK && strings.Contains(string(r.body), ids[0].Id)
	})
	o.untilSays(o.postV, "linked to the home cluster", "status")
	var e client.Entry
	call(t, o.post, 0, "GET", "/v1/entries/"+ids[0].Id, nil).decode(t, &e)
	path := "/v1/entries/" + e.Id + "/faces/" + e.Faces[0].Id + "/photo"
	fetched := call(t, o.post, 0, "GET", path, nil)
	if fetched.status != http.StatusOK || len(fetched.body) < 1000 {
		t.Fatalf("the photo from home: %d, %d bytes", fetched.status, len(fetched.body))
	}
	o.link.Close()
	if again := call(t, o.post, 0, "GET", path, nil); again.status != http.StatusOK || !bytes.Equal(again.body, fetched.body) {
		t.Errorf("the photo without a link: %d", again.status)
	}
	must(t, o.post.Stop(0))
	dir := t.TempDir()
	var made struct{ Recipient string }
	must(t, json.Unmarshal([]byte(o.postV.ok("backup", "key", "--out", filepath.Join(dir, "key.txt"), "--json")), &made))
	conf := filepath.Join(o.post.Dir(0), "vigie.yaml")
	o.postV.ok("backup", "--config", conf, "--to", filepath.Join(dir, "post.vigie"), "--recipient", made.Recipient)
	o.postV.ok("fsck", "--config", conf)
}
