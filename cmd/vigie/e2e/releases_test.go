//go:build e2e

package e2e

import (
	"context"
	"encoding/json"
	"flag"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"go.yaml.in/yaml/v3"

	"vigie/api/client"
	"vigie/cluster/clustertest"
)

// Each folder in testdata/releases holds what one release offered and stored. Its files never change.
// The keys in data.tar.gz belong to a throwaway cluster of specimens and protect nothing.
const releasesDir = repoRoot + "/testdata/releases"

var recordRelease = flag.String("record", "", "name of a new folder in testdata/releases, to be filled from VIGIE_BINARY")

// storedData describes the node and the backup in a release's data.tar.gz.
type storedData struct {
	// Dir, API and Cluster are where the node ran; its configuration names them.
	Dir, API, Cluster string
	// Key is an administrator's API key that never expires.
	Key       string
	StateHash string
	Entry     string
	// Reads holds what the release answered to GET requests, by path.
	Reads map[string]any
}

func forEachRelease(t *testing.T, test func(t *testing.T, dir string)) {
	dirs, err := filepath.Glob(releasesDir + "/*")
	if err != nil || len(dirs) == 0 {
		t.Fatalf("no release in %s: %v", releasesDir, err)
	}
	for _, dir := range dirs {
		t.Run(filepath.Base(dir), func(t *testing.T) { test(t, dir) })
	}
}

func startSurfaceNode(t *testing.T) *clustertest.Cluster {
	models, _ := needFaces(t) // without the face engine, its metrics are missing
	set := map[string]string{"listen.partners": "127.0.0.1:0"}
	return startNodes(t, clustertest.Options{Nodes: 1, Faces: true, ModelsDir: models, Set: set})
}

// TestReleasedSurface: every command, flag, route, field, configuration key and metric of a release is still there.
func TestReleasedSurface(t *testing.T) {
	t.Parallel()
	now := readSurface(t, startSurfaceNode(t))
	forEachRelease(t, func(t *testing.T, dir string) {
		for _, line := range now.findBreaks(parseSurface(string(readFile(t, filepath.Join(dir, "surface.txt"))))) {
			t.Error(line)
		}
	})
}

// TestReleasedData: a release's data folder and its backup open, and give the answers that they gave then.
func TestReleasedData(t *testing.T) {
	t.Parallel()
	forEachRelease(t, func(t *testing.T, release string) {
		dir := t.TempDir()
		runTar(t, "--extract", "--no-same-owner", "--file", filepath.Join(release, "data.tar.gz"), "--directory", dir)
		var stored storedData
		must(t, json.Unmarshal(readFile(t, filepath.Join(dir, "stored.json")), &stored))
		v := &cli{t: t, env: map[string]string{"HOME": dir}}
		if got := v.fsck(exitOK, filepath.Join(dir, "data")).StateHash; got != stored.StateHash {
			t.Errorf("state hash %s, the release had %s", got, stored.StateHash)
		}

		config, api := filepath.Join(dir, "vigie.yaml"), freeAddr(t)
		relocate := strings.NewReplacer(stored.Dir, dir, stored.API, api, stored.Cluster, freeAddr(t))
		writeFile(t, config, []byte(relocate.Replace(string(readFile(t, config)))))
		checkStoredData(t, &stored, config, api)
		v.fsck(exitOK, filepath.Join(dir, "data"))

		restored, api := t.TempDir(), freeAddr(t)
		config = filepath.Join(restored, "vigie.yaml")
		v.ok("restore", filepath.Join(dir, "backup.vigie"), "--identity", filepath.Join(dir, "backup.key"), "--reason", "end-to-end test",
			"--config", config, "--data-dir", filepath.Join(restored, "data"), "--api", api, "--cluster", freeAddr(t),
			"--set", "faces.engine=off", "--set", "node.max_clock_jump="+anyClockJump, "--keep-access")
		checkStoredData(t, &stored, config, api)
	})
}

// anyClockJump lets a node write however long ago the release's data was stored.
const anyClockJump = "87600h"

// checkStoredData serves a configuration and compares the node's answers with those of the release.
func checkStoredData(t *testing.T, stored *storedData, config, api string) {
	t.Helper()
	ctx, stop := context.WithCancel(t.Context())
	served := make(chan struct{})
	go func() {
		defer close(served)
		if code, _, errs := (&cli{t: t}).run(ctx, "", "serve", "--config", config); code != exitOK {
			t.Errorf("serve ended with %d: %s", code, errs)
		}
	}()
	defer func() { stop(); <-served }()
	link := linkFile{Server: "https://" + api, CA: string(readFile(t, filepath.Join(filepath.Dir(config), "ca.pem"))), Key: stored.Key}
	v := &cli{t: t, env: map[string]string{"VIGIE_CONTEXT": writeFile(t, filepath.Join(t.TempDir(), "context.json"), mustJSON(t, link))}}
	until(t, patience, "the node answers", func() bool {
		code, _, _ := v.run(ctx, "", "entry", "get", stored.Entry)
		return code == exitOK
	})
	for path, want := range stored.Reads {
		var got any
		must(t, json.Unmarshal(v.get(path), &got))
		if diff := cmp.Diff(want, dropAddedFields(got, want)); diff != "" {
			t.Errorf("GET %s (-release +now):\n%s", path, diff)
		}
	}
	v.has(v.ok("match", "name", "Mamadu Djallo", "--purpose", "test", "--reason", "end-to-end test"), stored.Entry)
	v.has(string(v.get("/v1/audit/verification")), `"intact":true`)
	v.ok("entry", "withdraw", stored.Entry, "--reason", "the old data can be written to")
}

// dropAddedFields removes from got, a JSON value, the fields that old lacks.
func dropAddedFields(got, old any) any {
	switch got := got.(type) {
	case map[string]any:
		oldFields, _ := old.(map[string]any)
		for name := range got {
			if oldValue, ok := oldFields[name]; ok {
				dropAddedFields(got[name], oldValue)
			} else {
				delete(got, name)
			}
		}
	case []any:
		oldItems, _ := old.([]any)
		for i := range min(len(got), len(oldItems)) {
			dropAddedFields(got[i], oldItems[i])
		}
	}
	return got
}

func runTar(t *testing.T, args ...string) {
	t.Helper()
	if out, err := exec.CommandContext(t.Context(), "tar", append(args, "--gzip")...).CombinedOutput(); err != nil {
		t.Fatalf("tar: %v\n%s", err, out)
	}
}

// TestRecordRelease writes a new release's folder; `make record-release` runs it.
func TestRecordRelease(t *testing.T) {
	if *recordRelease == "" {
		t.Skip("runs with -record only")
	}
	release := filepath.Join(releasesDir, *recordRelease)
	must(t, os.Mkdir(release, 0o755))
	must(t, os.WriteFile(filepath.Join(release, "surface.txt"), []byte(readSurface(t, startSurfaceNode(t)).String()), 0o644))

	c := startNodes(t, clustertest.Options{Nodes: 1, Set: map[string]string{"node.max_clock_jump": anyClockJump}})
	v, dir := newCLI(t, c), c.Dir(0)
	stored := storeSpecimens(t, c)
	var config struct{ Listen struct{ API, Cluster string } }
	must(t, yaml.Unmarshal(readFile(t, filepath.Join(dir, "vigie.yaml")), &config))
	stored.Dir, stored.API, stored.Cluster = dir, config.Listen.API, config.Listen.Cluster
	must(t, c.Stop(0))
	var key struct{ Recipient string }
	must(t, json.Unmarshal([]byte(v.ok("backup", "key", "--out", filepath.Join(dir, "backup.key"), "--json")), &key))
	v.ok("backup", "--config", filepath.Join(dir, "vigie.yaml"), "--to", filepath.Join(dir, "backup.vigie"), "--recipient", key.Recipient)
	stored.StateHash = v.fsck(exitOK, filepath.Join(dir, "data")).StateHash
	writeFile(t, filepath.Join(dir, "stored.json"), mustJSON(t, stored))
	runTar(t, "--create", "--file", filepath.Join(release, "data.tar.gz"), "--directory", dir,
		"stored.json", "vigie.yaml", "ca.pem", "data", "backup.vigie", "backup.key")
}

// storeSpecimens stores some of each common kind of record, with dates as far ahead as the node accepts.
func storeSpecimens(t *testing.T, c *clustertest.Cluster) *storedData {
	v := newCLI(t, c)
	var key struct{ Secret string }
	must(t, json.Unmarshal([]byte(v.ok("key", "create", "release test", "--role", "administrator", "--days", "0", "--json")), &key))
	v.ok("user", "add", "officer", "--role", "officer", "--post", "rosso")
	var report struct{ ID string }
	must(t, json.Unmarshal([]byte(v.ok("document", "add", "A00123456", "--issuer", "SEN", "--status", "stolen", "--reported", "2026-03",
		"--reference", "PV 12", "--specimen", "--json")), &report))

	in := plainEntry()
	in.ReviewBy, in.ExpiresAt = time.Now().AddDate(9, 0, 0), time.Now().AddDate(9, 0, 0)
	in.Names = append(in.Names, client.Name{Kind: "alias", Script: "Arab", Full: "محمد جالو"})
	in.Births, in.Sex, in.Nationalities = []client.Birth{{Date: "1984-05", Place: "Labé"}}, "M", []string{"GIN"}
	in.Documents = []client.Document{{Type: "passport", Number: "L898902C3", Issuer: "UTO", Status: "valid"}}
	in.Facts, in.Assessments, in.Caveats = "Condamné\nen 2024.", "Armé", []string{"police"}
	in.Faces = []client.FaceInput{{Template: madeUpTemplate(t, 1)}}
	var w client.EntryWritten
	r := call(t, c, 0, "POST", "/v1/entries", mustJSON(t, in))
	if r.decode(t, &w); r.status != http.StatusCreated {
		t.Fatalf("create: %d %s", r.status, r.body)
	}
	call(t, c, 0, "PATCH", "/v1/entries/"+w.Id, []byte(`{"action":"arrest"}`),
		"If-Match", `"1"`, "Content-Type", "application/merge-patch+json")
	v.ok("match", "name", "Mamadu Djallo", "--purpose", "test", "--reason", "end-to-end test")

	stored := &storedData{Key: key.Secret, Entry: w.Id, Reads: map[string]any{}}
	for _, path := range []string{"/v1/users", "/v1/documents/" + report.ID, "/v1/entries/" + w.Id, "/v1/entries/" + w.Id + "/changes"} {
		var answer any
		must(t, json.Unmarshal(v.get(path), &answer))
		stored.Reads[path] = answer
	}
	return stored
}
