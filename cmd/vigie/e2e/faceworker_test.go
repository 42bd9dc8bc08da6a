//go:build e2e

package e2e

import (
	"encoding/base64"
	"os"
	"path/filepath"
	"runtime"
	"strconv"
	"strings"
	"sync"
	"testing"

	"vigie/cluster/clustertest"
)

// testE2EFaceWorker ends the process that reads photos while photos are searched: every
// one is answered, and the node never stops.
func testE2EFaceWorker(t *testing.T, c *clustertest.Cluster) {
	if runtime.GOOS != "linux" {
		t.Skip("finds the process by /proc")
	}
	faces, missing := testFaces()
	if missing != "" {
		loudSkip(t, missing)
	}
	files, err := filepath.Glob(filepath.Join(faces, "london_frll", "img_675", "neutral_front__*.jpg"))
	if err != nil || len(files) < 4 {
		t.Fatal(files, err)
	}
	node := c.PID(0)
	first, status := faceWorker(t, node)
	for _, want := range []string{"Seccomp:\t2", "NoNewPrivs:\t1"} {
		if !strings.Contains(status, want) {
			t.Errorf("the process that reads photos is not confined: no %q in\n%s", want, status)
		}
	}
	var all sync.WaitGroup
	for i := range 8 {
		photo := base64.StdEncoding.EncodeToString(readFile(t, files[i%4]))
		body := []byte(`{"purpose":"test","reason":"worker","photos":[{"image":"` + photo + `"}]}`)
		all.Go(func() {
			if r := call(t, c, 0, "POST", "/v1/match", body); r.status != 200 {
				t.Errorf("a photo got %d %s", r.status, r.body)
			}
		})
		if i == 3 {
			p, err := os.FindProcess(first)
			if err == nil {
				err = p.Kill()
			}
			must(t, err)
		}
	}
	all.Wait()
	if again, _ := faceWorker(t, node); again == first || c.PID(0) != node {
		t.Errorf("the worker %d was not replaced, or the node %d was", first, node)
	}
}

// faceWorker finds the child of a node that reads its photos, and what Linux says of it.
func faceWorker(t *testing.T, node int) (pid int, status string) {
	t.Helper()
	files, err := filepath.Glob("/proc/[0-9]*/status")
	must(t, err)
	for _, f := range files {
		b, err := os.ReadFile(f)
		if err == nil && strings.Contains(string(b), "\nPPid:\t"+strconv.Itoa(node)+"\n") {
			pid, err := strconv.Atoi(filepath.Base(filepath.Dir(f)))
			must(t, err)
			return pid, string(b)
		}
	}
	t.Fatal("the node has no process that reads photos")
	return 0, ""
}
