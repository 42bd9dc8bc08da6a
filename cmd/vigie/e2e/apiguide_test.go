//go:build e2e

package e2e

import (
	"encoding/json"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	"vigie/api/client"
	"vigie/cluster/clustertest"
)

const apiGuide = "docs/guide/api.md"

// readCodeBlock returns the first block of a language in a page.
func readCodeBlock(t *testing.T, page, language string) string {
	_, rest, found := strings.Cut(string(readFile(t, filepath.Join(repoRoot, page))), "```"+language+"\n")
	if !found {
		t.Fatalf("%s has no %s block", page, language)
	}
	block, _, _ := strings.Cut(rest, "```")
	return block
}

// TestE2EAPIGuide types the guide's curl commands and runs its Go program.
func TestE2EAPIGuide(t *testing.T) {
	t.Parallel()
	models, portraits := needFaces(t)
	c := startNodes(t, clustertest.Options{Nodes: 1, Faces: true, ModelsDir: models})
	admin, dir := newCLI(t, c), t.TempDir()
	writeFile(t, filepath.Join(dir, "ca.pem"), readFile(t, c.Admin.CAFile))
	for _, name := range []string{"wanted.jpg", "traveller.jpg"} {
		writeFile(t, filepath.Join(dir, name), readFile(t, filepath.Join(portraits, "profile-picture-1.jpg")))
	}
	createKey := func(role string) string {
		return regexp.MustCompile(`vk_\S+`).FindString(admin.ok("key", "create", role, "--role", role))
	}
	env := append(os.Environ(), "KEY="+createKey("officer"), "LIST_KEY="+createKey("keeper"), "no_proxy=*")
	inDays := func(days int) string { return time.Now().AddDate(0, 0, days).Format(time.DateOnly) }
	local := strings.NewReplacer("127.0.0.1:8443", c.Addr(0), "2026-11-23", inDays(-2), "2027-11-23", inDays(300))
	run := func(script string) string {
		t.Helper()
		cmd := exec.CommandContext(t.Context(), "sh", "-ec", script)
		cmd.Dir, cmd.Env = dir, env
		out, err := cmd.CombinedOutput()
		if err != nil {
			t.Fatalf("%s: %v\n%s", script, err, out)
		}
		return string(out)
	}
	curl := func(words string) string {
		t.Helper()
		return run(local.Replace(strings.Join(documented(t, apiGuide, words), "\n")) + " -sS --fail-with-body")
	}

	admin.has(curl("first call"), `"outcome":"none"`)
	env = append(env, "ID="+regexp.MustCompile(`SEN-[0-9a-f-]{36}`).FindString(curl("Idempotency-Key")))
	admin.has(curl("PATCH"), `"revision":2`)
	curl("wanted.jpg")
	lead := curl("traveller.jpg")
	admin.has(lead, `"outcome":"refer"`)
	var got struct {
		ID, Receipt string
		Token       string `json:"attach_token"`
	}
	must(t, json.Unmarshal([]byte(lead), &got))
	env = append(env, "RECEIPT="+got.Receipt)
	must(t, json.Unmarshal([]byte(curl("$RECEIPT")), &got))
	env = append(env, "RECORD="+got.ID, "TOKEN="+got.Token)
	curl("$TOKEN")
	chief := newAccount(t, c, "chief", "supervisor", 0)
	admin.has(string(chief.get("/v1/adjudications/"+got.ID+"/attachment")), "Landing Specimen")
	admin.has(curl("/withdraw"), `"revision":4`)
	admin.has(curl("traveller.jpg"), `"outcome":"none"`)

	admin.has(curl("cases-0412/entries"), `"outcome":"created"`)
	admin.has(curl("cases-0412/entries"), `"outcome":"unchanged"`)
	// The leader closes the record a moment after its entry was withdrawn, and that is a change too.
	var first client.EntryList
	until(t, patience, "the record is closed", func() bool {
		must(t, json.Unmarshal([]byte(curl("since=")), &first))
		return len(first.Changes.Hits) > 0 && first.Changes.Hits[0].Verdict == client.VerdictInconclusive
	})
	expectEqual(t, "hits", len(first.Changes.Hits), 1)
	env = append(env, "CURSOR="+first.Changes.Cursor)
	admin.has(curl("since="), `"entries":[]`, `"hits":[]`)
	curl("cases-0412/withdrawals")
	admin.has(curl("since="), `"references":["W-2026-77"]`, `"end_kind":"lifted"`)

	root, err := filepath.Abs(repoRoot)
	must(t, err)
	writeFile(t, filepath.Join(dir, "example_test.go"), readFile(t, filepath.Join(root, "api/client/example_test.go")))
	// The checkout's sums and -mod=mod stand in for 'go mod tidy', which would download the tests of every dependency.
	writeFile(t, filepath.Join(dir, "go.sum"), readFile(t, filepath.Join(root, "go.sum")))
	run("go mod init example.org/gate")
	run(strings.Replace(documented(t, apiGuide, "go mod edit")[0], "/path/to/vigie", root, 1))
	examples := run("VIGIE_SERVER=" + c.URL(0) + ` VIGIE_KEY="$KEY" VIGIE_CA=ca.pem PHOTO=traveller.jpg go test -mod=mod -vet=off -v .`)
	admin.has(examples, "by name: none", "by face: none", "/birth")
}
