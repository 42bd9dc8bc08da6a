//go:build e2e

package e2e

import (
	"bytes"
	"crypto/rand"
	"crypto/sha256"
	"crypto/tls"
	"crypto/x509"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"
)

// This file has what TestRecordRelease and TestReleasedData share. Both use only command lines and plain JSON, which every release takes.

// storedData is stored.json in a release's data.tar.gz: what the release showed of the files beside it.
type storedData struct {
	// Level is the release's feature level.
	Level uint16
	// Dir is where the nodes ran, and Killed when the last of them ended.
	Dir    string
	Killed time.Time
	// Tokens holds the administrators' API keys and the sessions, by login.
	Tokens map[string]string
	// StateHashes are those of 'vigie fsck', by node.
	StateHashes map[string]string
	Home, Post  []storedAnswer
	// Unsent holds what only the post has: by path, the words that its home must show once they are linked.
	Unsent map[string][]string
	// Prisoner is the record in court.zip, and CourtFile what 'vigie audit verify' said of that file.
	Prisoner  string
	CourtFile any
	// Digests are those on the page that was printed at his arrest. The first releases printed none.
	Digests []string
	// CourierLists and CourierEnds are the entries that courier.feed brings and withdraws.
	CourierLists, CourierEnds string
}

// storedAnswer is a user's question and the release's answer. With a probe it is a search.
type storedAnswer struct {
	Login, Path string
	// Story names the person whom the question is about.
	Story  string `json:",omitempty"`
	Probe  object `json:",omitempty"`
	Answer any
}

// storedPassword is that of every account in an archive.
const storedPassword = "a long secret sentence"

// storedHosts are the addresses of the recorded machines. No other test uses them, so a node that remembers one disturbs nobody.
var storedHosts = map[string]string{
	"node1": "127.86.0.1", "node2": "127.86.0.2", "post": "127.86.0.3", "mali": "127.86.0.4", "rosso": "127.86.0.5", "node3": "127.86.0.6",
}

// The ports of a recorded machine.
const storedAPIPort, storedClusterPort, storedPartnersPort = ":18443", ":18444", ":18445"

// storedNode is a node's folder, with vigie.yaml, ca.pem and data, and the program that runs on it.
type storedNode struct {
	t                *testing.T
	binary, dir, api string
	// admin is the login of the administrator's API key in tokens.
	admin  string
	tokens map[string]string
	// shift is how far the program's clock is off.
	shift   time.Duration
	process *exec.Cmd
	client  *http.Client
}

func (n *storedNode) path(name string) string { return filepath.Join(n.dir, name) }

func (n *storedNode) command(args ...string) *exec.Cmd {
	cmd := exec.Command(n.binary, args...)
	cmd.Env = []string{"HOME=" + n.dir, "TMPDIR=" + os.TempDir(), "OPENBLAS_NUM_THREADS=1"}
	return cmd
}

// run runs a command as the administrator, and returns its JSON output. It asks again while a busy machine elects a leader.
func (n *storedNode) run(args ...string) (printed object) {
	n.t.Helper()
	until(n.t, patience, "no leader", func() bool {
		var errs bytes.Buffer
		cmd := n.command(append(args, "--json")...)
		if key := n.tokens[n.admin]; key != "" {
			cmd.Env = append(cmd.Env, "VIGIE_SERVER=https://"+n.api, "VIGIE_CA="+n.path("ca.pem"), "VIGIE_KEY="+key)
		}
		cmd.Stderr = &errs
		out, err := cmd.Output()
		if err != nil && !strings.Contains(errs.String(), "(no_leader") {
			n.t.Fatalf("vigie %s: %v\n%s%s", strings.Join(args, " "), err, out, &errs)
		}
		if err == nil && len(out) > 0 {
			must(n.t, json.Unmarshal(out, &printed))
		}
		return err == nil
	})
	return printed
}

// start starts the node, which is killed with the test at the latest.
func (n *storedNode) start() {
	log, err := os.Create(filepath.Join(n.t.TempDir(), "serve.log"))
	must(n.t, err)
	defer log.Close()
	n.process = n.command("serve", "--config", n.path("vigie.yaml"))
	n.process.Stderr = log
	must(n.t, n.process.Start())
	trust := &tls.Config{RootCAs: x509.NewCertPool(), Time: func() time.Time { return time.Now().Add(n.shift) }}
	trust.RootCAs.AppendCertsFromPEM(readFile(n.t, n.path("ca.pem")))
	n.client = &http.Client{Timeout: patience, Transport: &http.Transport{TLSClientConfig: trust}}
	n.t.Cleanup(func() {
		if n.kill(); n.t.Failed() {
			text := readFile(n.t, log.Name())
			n.t.Logf("the log of %s ends:\n%s", filepath.Base(n.dir), text[max(0, len(text)-2000):])
		}
	})
}

// kill ends the node as a power cut would.
func (n *storedNode) kill() {
	if n.process != nil {
		must(n.t, n.process.Process.Kill())
		_ = n.process.Wait() // It reports the signal.
		n.process = nil
	}
}

func (n *storedNode) awaitReady() {
	n.t.Helper()
	until(n.t, patience, filepath.Base(n.dir)+" is not ready", func() bool {
		return n.try("", "GET", "/health/ready", nil).status == http.StatusOK
	})
}

// try sends one request. The status is 0 if the node does not answer. Headers are pairs of name and value.
func (n *storedNode) try(login, method, path string, body any, headers ...string) reply {
	var encoded []byte
	if body != nil {
		encoded = mustJSON(n.t, body)
		headers = append([]string{"Content-Type", "application/json"}, headers...)
	}
	req, err := http.NewRequestWithContext(n.t.Context(), method, "https://"+n.api+path, bytes.NewReader(encoded))
	must(n.t, err)
	if login != "" {
		req.Header.Set("Authorization", "Bearer "+n.tokens[login])
	}
	for pair := range slices.Chunk(headers, 2) {
		req.Header.Set(pair[0], pair[1])
	}
	res, err := n.client.Do(req)
	if err != nil {
		return reply{body: []byte(err.Error())}
	}
	defer res.Body.Close()
	text, err := io.ReadAll(res.Body)
	must(n.t, err)
	return reply{res.StatusCode, res.Header, text}
}

// send is try for a request that must succeed. It asks again while the node cannot answer. Of a photo it returns the digest.
func (n *storedNode) send(login, method, path string, body any, headers ...string) (answer object) {
	n.t.Helper()
	if method != "GET" {
		headers = append(headers, "Idempotency-Key", rand.Text())
	}
	var r reply
	for begin := time.Now(); ; backOff(begin) {
		if r = n.try(login, method, path, body, headers...); r.status != http.StatusServiceUnavailable || time.Since(begin) > patience {
			break
		}
	}
	switch {
	case r.status < 200 || r.status >= 300:
		n.t.Fatalf("%s at %s: %s %s: %d %s", login, filepath.Base(n.dir), method, path, r.status, r.body)
	case strings.HasPrefix(r.header.Get("Content-Type"), "image/"):
		return object{"sha256": fmt.Sprintf("%x", sha256.Sum256(r.body))}
	case len(r.body) > 0:
		r.decode(n.t, &answer)
	}
	return answer
}

// ask returns the node's answer to a question. Of a search it keeps who was found, since the scores improve with each release.
func (n *storedNode) ask(q storedAnswer) any {
	n.t.Helper()
	if q.Probe == nil {
		return n.send(q.Login, "GET", q.Path, nil)
	}
	lead := n.send(q.Login, "POST", q.Path, q.Probe)
	var found []string
	for _, candidate := range listObjects(lead["candidates"]) {
		found = append(found, fmt.Sprint(candidate["entry_id"]))
	}
	slices.Sort(found)
	return object{"outcome": lead["outcome"], "found": strings.Join(found, " ")}
}

// as returns the node for a user who takes the administrator's place.
func (n *storedNode) as(login string) *storedNode {
	other := *n
	other.admin = login
	return &other
}

// shows reports whether the administrator can read a path, and finds all the words there.
func (n *storedNode) shows(path string, words ...string) bool {
	r := n.try(n.admin, "GET", path, nil)
	return r.status == http.StatusOK && !slices.ContainsFunc(words, func(word string) bool { return !bytes.Contains(r.body, []byte(word)) })
}

func (n *storedNode) awaitShown(path string, words ...string) {
	n.t.Helper()
	what := fmt.Sprintf("%s does not show %s %q", filepath.Base(n.dir), path, words)
	until(n.t, patience, what, func() bool { return n.shows(path, words...) })
}

// exportCourtFile has the clerk write a record's court file, and returns its path.
func (n *storedNode) exportCourtFile(record, file string) string {
	r := n.try("clerk", "POST", "/v1/adjudications/"+record+"/dossier", object{"recipient": "Parquet", "reason": "requisition 1"})
	if r.status != http.StatusOK {
		n.t.Fatalf("the court file: %d %s", r.status, r.body)
	}
	return writeFile(n.t, file, r.body)
}

// listObjects returns the objects in a JSON array.
func listObjects(array any) (objects []object) {
	items, _ := array.([]any)
	for _, item := range items {
		objects = append(objects, item.(object))
	}
	return objects
}

func runTar(t *testing.T, args ...string) {
	t.Helper()
	if out, err := exec.CommandContext(t.Context(), "tar", append(args, "--gzip")...).CombinedOutput(); err != nil {
		t.Fatalf("tar: %v\n%s", err, out)
	}
}
