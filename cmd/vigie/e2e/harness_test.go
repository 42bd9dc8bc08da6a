//go:build e2e

package e2e

import (
	"bytes"
	"context"
	"crypto/rand"
	"encoding/json"
	"fmt"
	"io"
	"maps"
	"mime/multipart"
	"net/http"
	"net/textproto"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"golang.org/x/sync/errgroup"

	"vigie/cluster/clustertest"
	"vigie/internal/testkit"
	"vigie/matcher/face/dlib"
	"vigie/models"
)

// repoRoot is the repository, seen from this package's folder.
const repoRoot = "../../.."

// testModels gives the models' folder, or why faces can't be tested.
func testModels() (dir, missing string) {
	if !dlib.Available() {
		return "", "this build has no face engine (tag nodlib or no cgo)"
	}
	dir, err := models.FindDir("")
	if err != nil {
		dir = filepath.Join(repoRoot, "var", "models")
	}
	if bad := models.Verify(dir); len(bad) > 0 {
		return "", bad[0].Detail
	}
	abs, err := filepath.Abs(dir)
	if err != nil {
		return "", err.Error()
	}
	return abs, ""
}

// testFaces gives the folder of the face sets, or why there is none.
func testFaces() (dir, missing string) {
	data := testkit.FindData()
	dir = filepath.Join(data, "faces")
	if _, err := os.Stat(dir); err != nil {
		return "", "the face sets are missing: set VIGIE_TESTDATA (" + err.Error() + ")"
	}
	return dir, ""
}

// demoFaces gives the folder of the demonstration portraits, or why there is
// none.
func demoFaces() (dir, missing string) {
	dir = filepath.Join(repoRoot, "var", "demo-faces")
	if items, err := filepath.Glob(filepath.Join(dir, "*.jpg")); err != nil || len(items) == 0 {
		return "", "no portraits in var/demo-faces: run `make demo-faces`"
	}
	return dir, ""
}

// loudSkip skips in a way that is seen: the reason goes to standard error too.
func loudSkip(t *testing.T, reason string) {
	t.Helper()
	fmt.Fprintf(os.Stderr, "\n*** SKIPPED %s: %s\n\n", t.Name(), reason)
	t.Skip(reason)
}

// needFaces gives the folders of the models and of the demonstration portraits,
// or skips.
func needFaces(t *testing.T) (modelsDir, portraits string) {
	t.Helper()
	modelsDir, missing := testModels()
	portraits, none := demoFaces()
	if missing != "" || none != "" {
		loudSkip(t, strings.TrimSpace(missing+" "+none))
	}
	return modelsDir, portraits
}

// patience is how long anything may take: the machine may have much else to do. A test
// waits for a state, never for a time.
const patience = 2 * time.Minute

// startNodes starts a cluster that is stopped when the test ends; the logs'
// ends are shown when it failed.
func startNodes(t *testing.T, opt clustertest.Options) *clustertest.Cluster {
	t.Helper()
	if opt.Binary == "" {
		opt.Binary = vigieBinary(t)
	}
	// A test's nodes must not depend on whether this machine has the recommended second encoder.
	// A test that names the recipe keeps its own map, which it may change for nodes that join later.
	if _, named := opt.Set["faces.second.recipe"]; !named {
		set := map[string]string{"faces.second.recipe": ""}
		maps.Copy(set, opt.Set)
		opt.Set = set
	}
	if opt.Dir == "" {
		opt.Dir = t.TempDir()
	}
	begin := time.Now()
	c, err := clustertest.Start(t.Context(), opt)
	must(t, err)
	t.Logf("%d nodes ready after %v", c.Len(), time.Since(begin).Round(time.Millisecond))
	t.Cleanup(func() {
		if err := c.Close(); err != nil {
			t.Errorf("stop the nodes: %v", err)
		}
		if !t.Failed() {
			return
		}
		for i := range c.Len() {
			b, _ := os.ReadFile(c.LogFile(i))
			t.Logf("%s ends:\n%s", c.LogFile(i), b[max(0, len(b)-2000):])
		}
	})
	return c
}

// restartTogether starts nodes side by side, since none is ready before they make a quorum.
func restartTogether(t *testing.T, c *clustertest.Cluster, nodes ...int) {
	t.Helper()
	var starting errgroup.Group
	for _, node := range nodes {
		starting.Go(func() error { return c.Restart(t.Context(), node) })
	}
	must(t, starting.Wait())
}

// reply is an HTTP answer, read whole.
type reply struct {
	status int
	header http.Header
	body   []byte
}

// decode reads the reply's JSON.
func (r reply) decode(t *testing.T, into any) {
	t.Helper()
	if err := json.Unmarshal(r.body, into); err != nil {
		t.Fatalf("status %d, body %.300s: %v", r.status, r.body, err)
	}
}

// expect ends the test unless the reply has a status.
func (r reply) expect(t *testing.T, status int) {
	t.Helper()
	if r.status != status {
		t.Fatalf("status %d, want %d: %s", r.status, status, r.body)
	}
}

// code is the problem code of a refusal.
func (r reply) code() string {
	var p struct {
		Code string `json:"code"`
	}
	_ = json.Unmarshal(r.body, &p)
	return p.Code
}

// request sends a request to node i with the administrator's key; headers are
// pairs of name and value, and an empty value removes the header.
func request(ctx context.Context, c *clustertest.Cluster, i int, method, path string, body []byte, headers ...string) (reply, error) {
	req, err := http.NewRequestWithContext(ctx, method, c.URL(i)+path, bytes.NewReader(body))
	if err != nil {
		return reply{}, err
	}
	req.Header.Set("Authorization", "Bearer "+c.Admin.Key)
	if len(body) > 0 {
		req.Header.Set("Content-Type", "application/json")
	}
	for h := 0; h+1 < len(headers); h += 2 {
		if req.Header.Set(headers[h], headers[h+1]); headers[h+1] == "" {
			req.Header.Del(headers[h])
		}
	}
	res, err := c.Client().Do(req)
	if err != nil {
		return reply{}, err
	}
	defer res.Body.Close()
	b, err := io.ReadAll(res.Body)
	return reply{res.StatusCode, res.Header, b}, err
}

// call is request for a test that can't go on without an answer. As a careful client does,
// it gives each write a key, and asks again while a busy machine elects a leader.
func call(t *testing.T, c *clustertest.Cluster, i int, method, path string, body []byte, headers ...string) reply {
	t.Helper()
	if method != http.MethodGet && !slices.Contains(headers, "Idempotency-Key") {
		headers = append(slices.Clip(headers), "Idempotency-Key", rand.Text())
	}
	r, err := patiently(t, c, i, method, path, body, headers...)
	must(t, err)
	return r
}

// patiently is request, again while a busy machine elects a leader.
func patiently(t *testing.T, c *clustertest.Cluster, i int, method, path string, body []byte, headers ...string) (reply, error) {
	for late := time.Now().Add(patience); ; time.Sleep(50 * time.Millisecond) {
		r, err := request(t.Context(), c, i, method, path, body, headers...)
		if err != nil || r.status != http.StatusServiceUnavailable || !slices.Contains([]string{"no_leader", "outcome_unknown", "timeout"}, r.code()) || time.Now().After(late) {
			return r, err
		}
	}
}

// backOff pauses between two polls, longer as the wait goes on. Many tests wait at a time, and share the cores.
func backOff(begin time.Time) {
	time.Sleep(min(20*time.Millisecond+time.Since(begin)/3, time.Second))
}

// until polls for what no signal tells of.
func until(t *testing.T, limit time.Duration, what string, ok func() bool) time.Duration {
	t.Helper()
	begin := time.Now()
	for !ok() {
		if time.Since(begin) > limit {
			t.Fatalf("after %v: %s", limit, what)
		}
		backOff(begin)
	}
	return time.Since(begin)
}

var readFile = testkit.ReadFile

var writeFile = testkit.WriteFile

// mustJSON encodes what can always be encoded.
func mustJSON(t *testing.T, v any) []byte {
	t.Helper()
	b, err := json.Marshal(v)
	must(t, err)
	return b
}

// multipartBody makes a form with a probe and one photo, as any client may.
func multipartBody(t *testing.T, probe string, photo []byte) (contentType string, body []byte) {
	t.Helper()
	var b bytes.Buffer
	w := multipart.NewWriter(&b)
	for _, x := range []struct {
		head, kind string
		content    []byte
	}{{`form-data; name="probe"`, "application/json", []byte(probe)}, {`form-data; name="photo"; filename="p"`, "image/jpeg", photo}} {
		pw, err := w.CreatePart(textproto.MIMEHeader{"Content-Disposition": {x.head}, "Content-Type": {x.kind}})
		if err == nil {
			_, err = pw.Write(x.content)
		}
		must(t, err)
	}
	must(t, w.Close())
	return w.FormDataContentType(), b.Bytes()
}
