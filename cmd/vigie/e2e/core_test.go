//go:build e2e

package e2e

import (
	"bytes"
	"encoding/csv"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"vigie/api/client"
	"vigie/cluster/clustertest"
	"vigie/cmd/internal/cli/demo"
	"vigie/cmd/internal/cli/list"
)

// TestE2E drives three real processes over HTTPS. Its parts share the cluster
// and run in this order; the one that kills nodes is the last.
func TestE2E(t *testing.T) {
	t.Parallel()
	models, noEngine := testModels()
	c := startNodes(t, clustertest.Options{Nodes: 3, Faces: noEngine == "", ModelsDir: models})
	t.Run("Faces", func(t *testing.T) {
		if noEngine != "" {
			loudSkip(t, noEngine)
		}
		testE2EFaces(t, c)
	})
	t.Run("FaceWorker", func(t *testing.T) {
		if noEngine != "" {
			loudSkip(t, noEngine)
		}
		testE2EFaceWorker(t, c)
	})
	t.Run("BadInput", func(t *testing.T) { testE2EBadInput(t, c, noEngine == "") })
	t.Run("NoTrace", func(t *testing.T) { testE2ENoTrace(t, c, noEngine == "") })
	t.Run("Commands", func(t *testing.T) { testE2ECommands(t, c, noEngine == "") })
	t.Run("Mrz", func(t *testing.T) { testE2EMrz(t, c) })
	t.Run("Documents", func(t *testing.T) { testE2EDocuments(t, c) })
	t.Run("Records", func(t *testing.T) { testE2ERecords(t, c) })
	t.Run("SearchRules", func(t *testing.T) { testE2ESearchRules(t, c) })
	t.Run("Services", func(t *testing.T) { testE2EServices(t, c) })
	t.Run("Text", func(t *testing.T) { testE2EText(t, c) })
	t.Run("Replay", func(t *testing.T) { testE2EReplay(t, c, noEngine == "") })
	t.Run("Impact", func(t *testing.T) { testE2EImpact(t, c) })
	t.Run("Families", func(t *testing.T) { testE2EFamilies(t, c) })
	t.Run("Hits", func(t *testing.T) { testE2EHits(t, c) })
	t.Run("Webhooks", func(t *testing.T) { testE2EWebhooks(t, c) })
	t.Run("Evidence", func(t *testing.T) { testE2EEvidence(t, c) })
	t.Run("L22L30Cases", func(t *testing.T) { testE2EL22L30Cases(t, c) })
	t.Run("L25Sweeps", func(t *testing.T) { testE2EL25Sweeps(t, c) })
	t.Run("L28PrivacyDossier", func(t *testing.T) { testE2EL28PrivacyDossier(t, c) })
	t.Run("StopLeader", func(t *testing.T) { testE2EStopLeader(t, c) })
	t.Run("KillLeader", func(t *testing.T) { testE2EKillLeader(t, c) })
}

// pair is two photos of one person: one is enrolled, the other is the probe.
type pair struct {
	group, enrol, probe string
	entry               string
}

// facePairs picks 50 people: 20 West African, 20 of the US congress, 10 of
// London.
func facePairs(t *testing.T, dir string) []pair {
	t.Helper()
	var out []pair
	add := func(group, folderA, folderB, csvFile, colA, colB string, keep func(map[string]string) bool, n int) {
		seen := map[string]bool{}
		for _, r := range readCSV(t, filepath.Join(dir, csvFile)) {
			person := r["person"] + r["bioguide"]
			if n == 0 || seen[person] || !keep(r) {
				continue
			}
			seen[person] = true
			n--
			out = append(out, pair{group: group, enrol: filepath.Join(dir, folderA, r[colA]), probe: filepath.Join(dir, folderB, r[colB])})
		}
	}
	all := func(map[string]string) bool { return true }
	add("west_african", "nigeria_officials2/img", "nigeria_officials2/img", "nigeria_officials2/pairs.csv", "file_1", "file_2", all, 20)
	add("us_congress", "congress/a_2017_2021_512", "congress/b_2014_200x250", "congress/pairs.csv", "a_file", "b_file",
		func(r map[string]string) bool { return r["kind"] == "distinct_photo" }, 20)
	london := filepath.Join(dir, "london_frll", "img_675")
	neutral, err := filepath.Glob(filepath.Join(london, "neutral_front__*.jpg"))
	if err != nil || len(neutral) < 10 {
		t.Fatalf("London faces: %d %v", len(neutral), err)
	}
	for _, n := range neutral[:10] {
		id := strings.TrimSuffix(strings.TrimPrefix(filepath.Base(n), "neutral_front__"), "_03.jpg")
		out = append(out, pair{group: "london", enrol: n, probe: filepath.Join(london, "smiling_front__"+id+"_08.jpg")})
	}
	return out
}

func readCSV(t *testing.T, path string) []map[string]string {
	t.Helper()
	f, err := os.Open(path)
	must(t, err)
	defer f.Close()
	rows, err := csv.NewReader(f).ReadAll()
	must(t, err)
	var out []map[string]string
	for _, r := range rows[1:] {
		m := map[string]string{}
		for i, h := range rows[0] {
			m[h] = r[i]
		}
		out = append(out, m)
	}
	return out
}

// hits counts the probes of one group.
type hits struct{ enrolled, refused, first, listed int }

// testE2EFaces enrols 50 people on different nodes, then matches another photo
// of each on every node.
func testE2EFaces(t *testing.T, c *clustertest.Cluster) {
	dir, missing := testFaces()
	if missing != "" {
		loudSkip(t, missing)
	}
	pairs := facePairs(t, dir)
	names := demo.SpecimenEntries(len(pairs)+2, time.Now())[2:]
	score := map[string]*hits{}
	var index int64
	for i := range pairs {
		p := &pairs[i]
		if score[p.group] == nil {
			score[p.group] = &hits{}
		}
		in := list.EntryInput(&names[i])
		photo, err := os.ReadFile(p.enrol)
		must(t, err)
		in.Faces = []client.FaceInput{{Photo: client.PhotoInput{Image: photo}}}
		r := call(t, c, i%c.Len(), "POST", "/v1/entries", mustJSON(t, in), "Idempotency-Key", fmt.Sprintf("e2e-face-%d", i))
		if r.status == 422 {
			score[p.group].refused++
			t.Logf("a photo of group %s was refused: %s", p.group, r.code())
			continue
		}
		r.expect(t, 201)
		var w client.EntryWritten
		r.decode(t, &w)
		p.entry, index = w.Id, w.Index
		score[p.group].enrolled++
	}
	matchOnEveryNode(t, c, pairs, index, score)
	total, first := 0, 0
	for _, g := range []string{"west_african", "us_congress", "london"} {
		s := score[g]
		t.Logf("%-13s %2d enrolled, %d refused; rank 1 in %2d, among the candidates in %2d", g, s.enrolled, s.refused, s.first, s.listed)
		total, first = total+s.enrolled, first+s.first
		if s.first*10 < s.enrolled*6 {
			t.Errorf("%s: rank 1 in only %d of %d", g, s.first, s.enrolled)
		}
	}
	if total < 45 {
		t.Errorf("only %d of 50 people could be enrolled", total)
	}
	if first*10 < total*8 {
		t.Errorf("rank 1 in only %d of %d", first, total)
	}
}

// matchOnEveryNode sends each probe to all nodes: the candidates must be the
// same everywhere, and the stamp must include all writes.
func matchOnEveryNode(t *testing.T, c *clustertest.Cluster, pairs []pair, index int64, score map[string]*hits) {
	t.Helper()
	for i, p := range pairs {
		if p.entry == "" {
			continue
		}
		photo, err := os.ReadFile(p.probe)
		must(t, err)
		req := client.MatchRequest{Photos: []client.PhotoInput{{Image: photo}}, Purpose: "test", Reason: "end-to-end test", MinIndex: index}
		var before []client.Candidate
		for n := range c.Len() {
			r := connectedMatch(t, c, n, mustJSON(t, req))
			if r.status == 422 {
				t.Logf("a probe of group %s was refused: %s", p.group, r.code())
				break
			}
			r.expect(t, 200)
			var lead client.Lead
			r.decode(t, &lead)
			checkStamp(t, c, n, lead.Stamp, index)
			if n > 0 {
				if d := cmp.Diff(before, lead.Candidates); d != "" {
					t.Errorf("probe %d: %s gives other candidates than %s:\n%s", i, c.Name(n), c.Name(n-1), d)
				}
				continue
			}
			before = lead.Candidates
			at := slices.IndexFunc(lead.Candidates, func(x client.Candidate) bool { return x.EntryId == p.entry })
			if at == 0 {
				score[p.group].first++
			}
			if at >= 0 {
				score[p.group].listed++
			}
		}
	}
}

// connectedMatch searches on a node, again while a busy machine keeps its leader from being
// heard.
func connectedMatch(t *testing.T, c *clustertest.Cluster, n int, probe []byte) reply {
	t.Helper()
	for late := time.Now().Add(patience); ; time.Sleep(50 * time.Millisecond) {
		r := call(t, c, n, "POST", "/v1/match", probe)
		if !bytes.Contains(r.body, []byte(`"connected":false`)) || time.Now().After(late) {
			return r
		}
	}
}

func checkStamp(t *testing.T, c *clustertest.Cluster, n int, s client.Stamp, index int64) {
	t.Helper()
	if s.AppliedIndex < index || len(s.StateHash) != 64 || !s.Connected || s.Node == "" || s.AgeMs < 0 || s.AgeMs > 60_000 {
		t.Errorf("%s: stamp %+v, want index %d or more", c.Name(n), s, index)
	}
}
