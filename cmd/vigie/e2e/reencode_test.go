//go:build e2e

package e2e

import (
	"encoding/json"
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"vigie/api/client"
	"vigie/cluster/clustertest"
	"vigie/internal/testkit"
	"vigie/matcher/face/onnx/onnxtest"
	"vigie/models"
)

// recommendedRecipe is the encoder that re-encodes by itself, since it is for operation.
const recommendedRecipe = "reid-0095"

// portraitList is a cluster with the face engine whose nodes begin with dlib alone, and its entries with one portrait each.
type portraitList struct {
	secondCluster
	entries []string
}

// facesOptions are those of a cluster with dlib alone that serves partners.
func facesOptions(t *testing.T, nodes int) clustertest.Options {
	modelsDir, _ := needFaces(t)
	set := map[string]string{"listen.partners": "127.0.0.1:0", "faces.second.recipe": ""}
	return clustertest.Options{Nodes: nodes, Faces: true, ModelsDir: modelsDir, Set: set}
}

// readPortrait returns the photo of the i-th person of the London set.
func readPortrait(t *testing.T, i int) []byte {
	dir, missing := testFaces()
	paths, err := filepath.Glob(filepath.Join(dir, "london_frll", "img_675", "neutral_front__1*.jpg"))
	if err != nil || len(paths) <= i {
		loudSkip(t, "too few portraits of the London set "+missing)
	}
	return readFile(t, paths[i])
}

// newPortraitList enrols n portraits, from the given one on.
func newPortraitList(t *testing.T, c *clustertest.Cluster, from, n int) *portraitList {
	l := &portraitList{secondCluster: secondCluster{Cluster: c, t: t}}
	for i := range n {
		l.add(0, readPortrait(t, from+i))
	}
	return l
}

// add enrols a photo on a node, and waits for all nodes.
func (l *portraitList) add(node int, photo []byte) {
	l.t.Helper()
	in := plainEntry()
	in.Faces, in.ReleasableTo = []client.FaceInput{{Photo: client.PhotoInput{Image: photo}}}, []string{"MLI", "SEN"}
	key := fmt.Sprint("portrait-", len(l.entries))
	r, err := patiently(l.t, l.Cluster, node, "POST", "/v1/entries", mustJSON(l.t, in), "Idempotency-Key", key)
	if must(l.t, err); r.status != http.StatusCreated {
		l.t.Fatalf("enrol: %d %s", r.status, r.body)
	}
	var w client.EntryWritten
	r.decode(l.t, &w)
	l.converge(w.Index)
	l.portraits, l.entries = append(l.portraits, photo), append(l.entries, w.Id)
}

// addEncoder restarts a node with a second encoder whose files are in dir.
func addEncoder(t *testing.T, c *clustertest.Cluster, node int, recipe, dir string) {
	t.Helper()
	s := &secondCluster{Cluster: c, t: t}
	s.restart(node, func() { s.configure(node, recipe, dir) })
}

// findEncoder returns the composite model of a recipe, and skips the test if its file is not in dir.
func findEncoder(t *testing.T, recipe, dir string) string {
	t.Helper()
	r, err := models.OpenRecipe(recipe)
	must(t, err)
	if _, err := os.Stat(filepath.Join(dir, r.File.Name)); err != nil {
		loudSkip(t, "the encoder "+recipe+" is not in "+dir)
	}
	return r.CompositeModel()
}

// findOn searches a portrait on a node of any cluster, and returns the face evidence of its entry, which must be first.
func (l *portraitList) findOn(c *clustertest.Cluster, node, portrait int) *client.Evidence {
	l.t.Helper()
	lead := (&secondCluster{Cluster: c, t: l.t, portraits: l.portraits}).match(node, portrait)
	line := faceLine(lead, l.entries[portrait])
	if line == nil || lead.Candidates[0].EntryId != l.entries[portrait] || line.Code != "face_threshold_reached" {
		l.t.Fatalf("%s does not find portrait %d: %+v", c.Dir(node), portrait, line)
	}
	return line
}

func (l *portraitList) readEntry(i int) (e client.Entry) {
	call(l.t, l.Cluster, 0, "GET", "/v1/entries/"+l.entries[i], nil).decode(l.t, &e)
	return e
}

// awaitProgress searches on all running nodes until one node's progress is as wanted.
func (l *portraitList) awaitProgress(node int, want client.Reencoding) {
	l.t.Helper()
	turn := 0
	until(l.t, 3*patience, fmt.Sprintf("the progress %+v", want), func() bool {
		if turn++; l.Running(turn % l.Len()) {
			l.findOn(l.Cluster, turn%l.Len(), turn/l.Len()%len(l.entries))
		}
		return l.status(node).SecondEncoder.Reencoding == want
	})
}

// TestE2EReencoding: a node that gets the encoder re-encodes the list without being asked, through a crash and a change
// of leader, while every node goes on finding every entry. Nothing else of an entry changes. A node with another
// encoder takes over only when it is asked.
func TestE2EReencoding(t *testing.T) {
	t.Parallel()
	evalDir := filepath.Dir(onnxtest.Library(t, repoRoot))
	both, other := findEncoder(t, recommendedRecipe, recommendedDir(t)), findEncoder(t, secondRecipe, evalDir)
	const n = 16
	l := newPortraitList(t, startNodes(t, facesOptions(t, 3)), 0, n)
	v := newCLI(t, l.Cluster)
	template := plainEntry()
	template.Faces = []client.FaceInput{{Template: madeUpTemplate(t, 1)}}
	call(t, l.Cluster, 0, "POST", "/v1/entries", mustJSON(t, template))
	v.fails(exitFailure, "re-encodes nothing", "faces", "reencode")
	v.fails(exitFailure, "no_second_encoder", "faces", "reencode", "--all", "--reason", "end-to-end test")
	before, byDlib := l.readEntry(0), l.findOn(l.Cluster, 2, 0)

	addEncoder(t, l.Cluster, 0, recommendedRecipe, recommendedDir(t))
	until(t, 3*patience, "the first photos", func() bool { return l.status(0).SecondEncoder.Gallery.Templates > 0 })
	l.Kill9(0)
	must(t, l.Restart(t.Context(), 0))
	leader, err := l.Leader(t.Context())
	must(t, err)
	must(t, l.Stop(leader))
	must(t, l.Restart(t.Context(), leader))
	l.awaitProgress(0, client.Reencoding{State: "done", Total: n + 1, Done: n, NoPhoto: 1})

	before.Faces[0].Model = both
	if d := cmp.Diff(before, l.readEntry(0)); d != "" {
		t.Errorf("the entry (-want +got)\n%s", d)
	}
	// Only now, since one more namesake on the list may change when that entry raises a lead.
	l.add(2, readPortrait(t, n))
	l.awaitProgress(0, client.Reencoding{State: "done", Total: n + 2, Done: n + 1, NoPhoto: 1})
	if got := l.findOn(l.Cluster, 0, 0).Params["encoder"]; got != both {
		t.Errorf("compared by %s", got)
	}
	if got := l.findOn(l.Cluster, 2, 0); got.Score != byDlib.Score {
		t.Errorf("the node without the encoder scores %v, and did %v", got.Score, byDlib.Score)
	}
	event := lastEvent(t, l.Cluster, 0, "reencodeFaces")
	if event.Principal != "node" || event.Models["encoder_second"] != both || !slices.Equal(event.Entries, l.entries[n:]) {
		t.Errorf("event %+v", event)
	}
	v.has(v.ok("status"), "Re-encoding: done; 17 of 18 faces have both encoders, 1 without a photo")
	v.has(string(v.get("/metrics")), `vigie_second_reencoding_faces{state="done"} 17`)

	addEncoder(t, l.Cluster, 0, secondRecipe, evalDir)
	addEncoder(t, l.Cluster, 1, recommendedRecipe, recommendedDir(t))
	v.has(v.ok("faces", "reencode", "--wait"), "done; 0 of 18", "17 of another second encoder")
	v.has(v.ok("faces", "reencode", "--wait", "--all", "--reason", "end-to-end test"), "done; 17 of 18")
	l.awaitProgress(1, client.Reencoding{State: "done", Total: n + 2, OtherEncoder: n + 1, NoPhoto: 1})
	if got := l.findOn(l.Cluster, 0, 0).Params["encoder"]; got != other {
		t.Errorf("compared by %s", got)
	}
	l.converge(event.Index)
}

// TestE2EReencodingForRecipients: a partner and an edge post keep finding the re-encoded entries with the same score,
// and by both encoders once they have the second. The partner's own entry is left as it is.
func TestE2EReencodingForRecipients(t *testing.T) {
	t.Parallel()
	testkit.MarkSize(t, testkit.Large)
	both := findEncoder(t, recommendedRecipe, recommendedDir(t))
	for name, start := range map[string]func(*testing.T, clustertest.Options) *clustertest.Cluster{
		"current": startNodes, "released": startLastRelease,
	} {
		t.Run(name, func(t *testing.T) {
			opt := facesOptions(t, 1)
			opt.Country = "MLI"
			mali := newPortraitList(t, start(t, opt), 2, 1)
			home := newPortraitList(t, startNodes(t, facesOptions(t, 1)), 0, 2)
			pairCountries(t, home.Cluster, mali.Cluster)
			setPolicy(t, home.Cluster, "grants:\n  - partner: MLI\n    groups: [identity, templates]\ncaveats: []\n")
			setPolicy(t, mali.Cluster, "grants:\n  - partner: SEN\n    groups: [identity, templates, photo]\ncaveats: []\n")
			var in client.EdgePostInvitation
			invite := []string{"cluster", "post", "add", "kidira", "--address", partnerAddr(t, home.Cluster, 0), "--json"}
			must(t, json.Unmarshal([]byte(newCLI(t, home.Cluster).ok(invite...)), &in))
			opt = facesOptions(t, 1)
			opt.Feed = in.Invitation
			delete(opt.Set, "listen.partners")
			recipients := []*clustertest.Cluster{mali.Cluster, start(t, opt)}

			hasModel := func(model string) func(*client.Entry) bool {
				return func(e *client.Entry) bool { return len(e.Faces) == 1 && e.Faces[0].Model == model && e.Revision == 1 }
			}
			awaitEntry(t, home.Cluster, "the partner's entry", mali.entries[0], hasModel(models.DlibModel))
			var scores []float64
			for _, c := range recipients {
				awaitEntry(t, c, "the entry", home.entries[0], hasModel(models.DlibModel))
				scores = append(scores, home.findOn(c, 0, 0).Score)
			}

			keepPartnerPort(t, home.Cluster)
			addEncoder(t, home.Cluster, 0, recommendedRecipe, recommendedDir(t))
			home.awaitProgress(0, client.Reencoding{State: "done", Total: 2, Done: 2})
			if got := mali.findOn(home.Cluster, 0, 0).Params["encoder"]; got != models.DlibModel {
				t.Errorf("the partner's entry is compared by %s", got)
			}
			for i, c := range recipients {
				awaitEntry(t, c, "the re-encoded entry", home.entries[0], hasModel(both))
				if got := home.findOn(c, 0, 0).Score; got != scores[i] {
					t.Errorf("recipient %d scores %v, and did %v", i, got, scores[i])
				}
				for _, list := range (&secondCluster{Cluster: c, t: t}).status(0).Partners {
					if list.Quarantine != "" || list.LastQuarantine != "" {
						t.Errorf("recipient %d: %+v", i, list)
					}
				}
				c.Install(0, vigieBinary(t))
				if i == 0 {
					keepPartnerPort(t, c)
				}
				addEncoder(t, c, 0, recommendedRecipe, recommendedDir(t))
				if got := home.findOn(c, 0, 0).Params["encoder"]; got != both {
					t.Errorf("recipient %d compares by %s", i, got)
				}
			}
			// The partner has re-encoded its own entry by now, and it reaches the post through the home.
			awaitEntry(t, recipients[1], "the partner's re-encoded entry", mali.entries[0], hasModel(both))
			newCLI(t, recipients[1]).fails(exitFailure, "at_home", "faces", "check")
		})
	}
}

// keepPartnerPort writes the port that a node serves partners on into its configuration, for the next start.
func keepPartnerPort(t *testing.T, c *clustertest.Cluster) {
	path := filepath.Join(c.Dir(0), "vigie.yaml")
	writeFile(t, path, []byte(strings.Replace(string(readFile(t, path)), "127.0.0.1:0", partnerAddr(t, c, 0), 1)))
}

func recommendedDir(t *testing.T) string { return onnxtest.Recommended(t, repoRoot) }
