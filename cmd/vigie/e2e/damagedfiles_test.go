//go:build e2e

package e2e

import (
	"context"
	"encoding/json"
	"io/fs"
	"maps"
	"net/http"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"vigie/api/client"
	"vigie/cluster/clustertest"
	"vigie/internal/testkit"
	"vigie/watchlist"
)

// The columns of the manual's table of damaged files.
const (
	columnFiles = 1
	columnPost  = 2
	columnVoter = 3
)

// readOutcomes returns the outcomes that the manual allows for each pattern of files.
func readOutcomes(t *testing.T, column int) map[string][]string {
	listCode := func(cell string) (words []string) {
		for _, m := range regexp.MustCompile("`([^`]+)`").FindAllStringSubmatch(cell, -1) {
			words = append(words, m[1])
		}
		return words
	}
	_, table, _ := strings.Cut(string(readFile(t, "../../../docs/reference/failures.md")), "## Damaged files")
	outcomes := map[string][]string{}
	for line := range strings.Lines(table) {
		if cells := strings.Split(line, "|"); len(cells) > columnVoter {
			for _, pattern := range listCode(cells[columnFiles]) {
				outcomes[pattern] = listCode(cells[column])
			}
		}
	}
	return outcomes
}

// findUsed returns the offset of the byte that has a share of a file's content before it. Preallocated zeros are no content.
func findUsed(content []byte, share float64) int {
	used := []int{0}
	for i, b := range content {
		if b != 0 {
			used = append(used, i)
		}
	}
	return used[int(share*float64(len(used)))]
}

func flipBit(t *testing.T, path string, share float64) {
	content := readFile(t, path)
	if len(content) == 0 {
		content = []byte{0}
	}
	content[findUsed(content, share)] ^= 1
	writeFile(t, path, content)
}

var harms = []struct {
	name string
	do   func(t *testing.T, path string)
}{
	{"flipped", func(t *testing.T, path string) { flipBit(t, path, 0.55) }},
	{"truncated", func(t *testing.T, path string) { must(t, os.Truncate(path, int64(findUsed(readFile(t, path), 0.3)))) }},
	{"emptied", func(t *testing.T, path string) { must(t, os.Truncate(path, 0)) }},
	{"removed", func(t *testing.T, path string) { must(t, os.Remove(path)) }},
}

// crossing is the first node of a cluster, with listed persons and prisoners.
type crossing struct {
	*desk
	admin     *cli
	face      client.TemplateInput
	names     []string
	prisoners []string
}

const otherName, provisionalName = "Pantaleone Wxoother", "Osmodia Wxourgent"

// listPersons gives a home entries by name, by template and with a photo.
func (x *crossing) listPersons(t *testing.T, home *clustertest.Cluster, portraits string) {
	x.names, x.face = []string{referredName, otherName}, madeUpTemplate(t, 1)
	for _, name := range x.names {
		newDesk(t, home, nil, nil).enrols(name, watchlist.ActionArrest)
	}
	enrolTemplate(t, home, 0, "damage-face", x.face)
	must(t, home.Stop(0))
	enrolStopped(t, home, readFile(t, filepath.Join(portraits, "profile-picture-1.jpg")))
	must(t, home.Restart(t.Context(), 0))
}

// openDesk arrests somebody, and has the node write the files that come with time.
func (x *crossing) openDesk(c *clustertest.Cluster, d *desk) {
	x.desk, x.admin = d, newCLI(d.t, c)
	x.prisoners = []string{d.arrestByName(referredName)}
	boss := newAccount(d.t, c, "key.keeper", "administrator", 0)
	boss.ok("cluster", "rotate", "cluster", "--reason", "it leaves a snapshot")
	until(d.t, patience, "there is no snapshot", func() bool { return len(x.glob("raft/snapshots/*[0-9]/meta.json")) > 0 })
	rotateNodeKey(d.t, c) // That closes an audit segment.
	(&disaster{outpost: &outpost{t: d.t, homeV: x.admin}}).backUp(c.Dir(0))
	until(d.t, patience, "the audit log has no index", func() bool { return len(x.glob("audit/index/*.run")) > 0 })
}

func (x *crossing) glob(pattern string) []string {
	paths, err := filepath.Glob(filepath.Join(x.c.Dir(0), "data", pattern))
	must(x.t, err)
	return paths
}

// listKinds walks the data folder, and returns the manual's patterns that fit a file.
func (x *crossing) listKinds(outcomes map[string][]string) []string {
	kinds := map[string]bool{}
	must(x.t, fs.WalkDir(os.DirFS(filepath.Join(x.c.Dir(0), "data")), ".", func(path string, d fs.DirEntry, err error) error {
		if err != nil || !d.Type().IsRegular() {
			return err
		}
		for pattern, allowed := range outcomes {
			if fits, _ := filepath.Match(pattern, path); fits && len(allowed) > 0 {
				kinds[pattern] = true
				return nil
			}
		}
		x.t.Errorf("docs/reference/failures.md does not say what becomes of a node whose %s is damaged", path)
		return nil
	}))
	return slices.Sorted(maps.Keys(kinds))
}

// saveFolders stops all nodes, and returns what puts their data back as it is now.
func (x *crossing) saveFolders() (restore func()) {
	saved := x.t.TempDir()
	for i := range x.c.Len() {
		must(x.t, x.c.Stop(i))
		runOutside(x.t, saved, "cp", "-a", "--sparse=always", filepath.Join(x.c.Dir(i), "data"), x.c.Name(i))
	}
	return func() {
		for i := range x.c.Len() {
			destroyNode(x.t, x.c, i)
			must(x.t, os.Truncate(x.c.LogFile(i), 0))
			runOutside(x.t, saved, "cp", "-a", x.c.Name(i), filepath.Join(x.c.Dir(i), "data"))
		}
	}
}

// start starts the nodes, and reports whether the first one answers.
func (x *crossing) start() (answers bool) {
	ended, cancel := context.WithCancel(x.t.Context())
	cancel()
	for i := range x.c.Len() {
		_ = x.c.Restart(ended, i) // It does not wait.
	}
	until(x.t, patience, "the node neither answers nor ends", func() bool {
		r, err := request(x.t.Context(), x.c, 0, "GET", "/health/ready", nil)
		answers = err == nil && r.status == http.StatusOK
		return answers || !x.c.Running(0)
	})
	return answers
}

// observe starts the nodes and returns the outcome. It fails the test for what no outcome allows.
func (x *crossing) observe(mustTell bool) string {
	answers := x.start()
	log := string(readFile(x.t, x.c.LogFile(0)))
	if strings.Contains(log, "goroutine ") {
		x.t.Errorf("the node panics:\n%s", log)
	}
	if !answers {
		x.admin.has(log, "vigie cluster post replace")
		return "refuses"
	}
	for _, name := range x.names {
		x.admin.has(x.match(x.officer, name), `"entry_id"`, name)
	}
	if _, found := matchFaces(x.t, x.c, 0, x.face, 0); len(found) != 1 {
		x.t.Errorf("found by face: %v", found)
	}
	if x.c.Len() > 1 {
		must(x.t, x.c.Repaired(x.t.Context(), 0))
	}
	queue := x.second.ok("hit", "list", "--at-post")
	for _, record := range x.prisoners {
		if !regexp.MustCompile(`confirmed.*arrested.*` + record).MatchString(queue) {
			x.second.has(queue, "A verdict or a measure may have been lost")
			continue
		}
		var traveller string
		until(x.t, patience, "the traveller is neither shown nor absent", func() bool {
			traveller = x.second.ok("hit", "traveller", record, "--json")
			return strings.Contains(traveller, plantedName) || strings.Contains(traveller, `"absent"`)
		})
		if !strings.Contains(traveller, plantedName) {
			return "absent"
		}
	}
	if mustTell {
		x.admin.until([]string{"DAMAGE"}, "status")
	}
	if strings.Contains(x.admin.ok("status"), "DAMAGE") {
		return "tells"
	}
	return "whole"
}

// tryEveryFile harms each kind of file in each way. The short run takes one way for each kind, in turn.
func (x *crossing) tryEveryFile(column int) {
	outcomes, restore := readOutcomes(x.t, column), x.saveFolders()
	for k, kind := range x.listKinds(outcomes) {
		for h, harm := range harms {
			if !testkit.RunsSize(testkit.Large) && h != (k+column)%len(harms) {
				continue
			}
			restore()
			files := x.glob(kind)
			harm.do(x.t, files[len(files)-1])
			x.t.Logf("%s, %s", kind, harm.name)
			got := x.observe(outcomes[kind][0] == "tells")
			if isHarmless := harm.name == "flipped" && got == "whole"; !isHarmless && !slices.Contains(outcomes[kind], got) {
				x.t.Errorf("%s, %s: the outcome is %q, the manual says %q\n%s",
					kind, harm.name, got, outcomes[kind], readFile(x.t, x.c.LogFile(0)))
			}
		}
	}
}

// TestE2EDamagedFiles holds the manual's table against a voter, and against a cut-off post with a sent and an unsent arrest.
func TestE2EDamagedFiles(t *testing.T) {
	t.Parallel()
	models, portraits := needFaces(t)
	openAccounts := func(t *testing.T, c *clustertest.Cluster) *desk {
		return newDesk(t, c, newAccount(t, c, "first.line", "officer", 0), newAccount(t, c, "second.line", "supervisor", 0))
	}
	t.Run("post", func(t *testing.T) {
		t.Parallel()
		o, x := newOutpostOf(t, clustertest.Options{Faces: true, ModelsDir: models}), &crossing{}
		x.listPersons(t, o.home, portraits)
		o.link.LeadTo(partnerAddr(t, o.home, 0))
		o.opt.Faces, o.opt.Set = false, map[string]string{"faces.post_copies": "true"}
		o.join()
		d := openAccounts(t, o.post)
		o.appointSupervisor("second.line")
		o.awaitPhotoCopies(1)
		x.openDesk(o.post, d)
		o.homeV.until([]string{"arrested"}, "hit", "list", "--all")
		o.until("the home's copy", func() bool { return !d.readRecord(x.prisoners[0]).Unsent })
		o.dropLink()
		x.prisoners = append(x.prisoners, d.arrestByName(otherName))
		var entry object
		must(t, json.Unmarshal([]byte(exampleEntry(t)), &entry))
		entry["names"] = []object{{"kind": "primary", "full": provisionalName}}
		o.postV.ok("provisional", "add", writeFile(t, filepath.Join(t.TempDir(), "e.json"), mustJSON(t, entry)))
		x.names = append(x.names, provisionalName)
		x.tryEveryFile(columnPost)
	})
	t.Run("voter", func(t *testing.T) {
		t.Parallel()
		c, x := startNodes(t, clustertest.Options{Nodes: 3}), &crossing{}
		x.listPersons(t, c, portraits)
		for range 5 {
			matchFaces(t, c, 1, x.face, 0)
			matchFaces(t, c, 2, x.face, 0)
		}
		x.openDesk(c, openAccounts(t, c))
		until(t, patience, "the logs are not copied", func() bool { return len(x.glob("audit-copies/[^.]*/head")) == 2 })
		until(t, patience, "the hit is not copied", func() bool {
			copies, _ := filepath.Glob(filepath.Join(c.Dir(0), "../*/data/referrals/*.hit"))
			return len(copies) == c.Len()
		})
		x.tryEveryFile(columnVoter)
	})
}
