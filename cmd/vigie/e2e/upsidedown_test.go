//go:build e2e

package e2e

import (
	"bytes"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"vigie/api/client"
	"vigie/internal/testkit"
)

// TestE2EUpsideDownPhotos: the older release enrolled photos upside down. After the upgrade they are listed without a
// change, and once repaired the person is found.
func TestE2EUpsideDownPhotos(t *testing.T) {
	t.Parallel()
	dir := testkit.FindData("files", "photos")
	upright, err := os.ReadFile(filepath.Join(dir, "upright-007.jpg"))
	if err != nil {
		loudSkip(t, "no photos in "+dir)
	}
	l := newPortraitList(t, startReleased(t, facesOptions(t, 1)), 0, 1)
	for _, person := range []string{"007", "020"} {
		l.add(0, readFile(t, filepath.Join(dir, "upside-down-"+person+".jpg")))
	}
	search := func(photo []byte) client.Lead {
		r := call(t, l.Cluster, 0, "POST", "/v1/match", mustJSON(t, client.MatchRequest{
			Photos: []client.PhotoInput{{Image: photo}}, Purpose: "test", Reason: "end-to-end test",
		}))
		var lead client.Lead
		if r.decode(t, &lead); r.status != http.StatusOK {
			t.Fatalf("match: %d %s", r.status, r.body)
		}
		return lead
	}
	stranger := readFile(t, filepath.Join(dir, "upside-down-090.jpg"))
	raisesInverted := func() bool {
		lead := search(stranger)
		return faceLine(lead, l.entries[1]) != nil || faceLine(lead, l.entries[2]) != nil
	}
	if !raisesInverted() {
		t.Fatal("on the older release an upside-down stranger raises neither entry")
	}
	upgradeNode(t, l.Cluster, 0)
	v := newCLI(t, l.Cluster)

	out := v.ok("faces", "check")
	v.has(out, l.entries[1], l.entries[2], "Photos checked: 3, upside down: 2, repaired: 0")
	before := l.readEntry(1)
	if strings.Contains(out, l.entries[0]) || before.Revision != 1 || faceLine(search(upright), l.entries[1]) != nil {
		t.Errorf("revision %d after the check:\n%s", before.Revision, out)
	}
	readPhoto := func(e client.Entry) []byte {
		return v.get("/v1/entries/" + e.Id + "/faces/" + e.Faces[0].Id + "/photo")
	}
	inverted := readPhoto(before)

	v.fails(exitUsage, "--reason", "faces", "check", "--repair")
	v.fails(exitFailure, "nothing to repair", "faces", "repair", l.entries[0], l.readEntry(0).Faces[0].Id, "--reason", "end-to-end test")
	v.ok("faces", "repair", l.entries[2], l.readEntry(2).Faces[0].Id, "--reason", "end-to-end test")
	v.has(v.ok("faces", "check", "--repair", "--reason", "enrolled upside down"), "upside down: 1, repaired: 1")
	v.has(v.ok("faces", "check"), "Photos checked: 3, upside down: 0")
	v.has(v.ok("entry", "history", l.entries[1]), "enrolled upside down")
	after := l.readEntry(1)
	if len(after.Faces) != 1 || bytes.Equal(readPhoto(after), inverted) || !after.ReviewBy.Equal(before.ReviewBy) {
		t.Errorf("after the repair: %+v", after)
	}
	if line := faceLine(search(upright), l.entries[1]); line == nil || line.Code != "face_threshold_reached" {
		t.Errorf("the person upright: %+v", line)
	}
	if raisesInverted() {
		t.Error("an upside-down stranger still raises a repaired entry")
	}
}
