//go:build e2e

package e2e

import (
	"io"
	"net/http"
	"net/http/httptrace"
	"strings"
	"testing"

	"vigie/cluster/clustertest"
)

// TestE2ESlowUploadsShutNobodyOut: bodies without a length hold only the room of what has arrived.
func TestE2ESlowUploadsShutNobodyOut(t *testing.T) {
	t.Parallel()
	c := startNodes(t, clustertest.Options{Nodes: 1})
	for range 3 {
		body, sender := io.Pipe()
		defer sender.Close()
		// The node says "continue" when it begins to read the body, so the upload is admitted by then.
		isAdmitted := make(chan bool, 2)
		ctx := httptrace.WithClientTrace(t.Context(), &httptrace.ClientTrace{Got100Continue: func() { isAdmitted <- true }})
		req, err := http.NewRequestWithContext(ctx, "POST", c.URL(0)+"/v1/match", body)
		must(t, err)
		req.Header.Set("Authorization", "Bearer "+c.Admin.Key)
		req.Header.Set("Content-Type", "multipart/form-data; boundary=b")
		req.Header.Set("Expect", "100-continue")
		go func() {
			if answer, err := c.Client().Do(req); err == nil {
				answer.Body.Close()
			}
			isAdmitted <- false
		}()
		if !<-isAdmitted {
			t.Fatal("a slow upload is refused")
		}
	}
	large := `{"purpose":"test","reason":"end-to-end","names":[{"full":"Personne Wxonone"}]` + strings.Repeat(" ", 200<<10) + "}"
	if r := call(t, c, 0, "POST", "/v1/match", []byte(large)); r.status != http.StatusOK {
		t.Errorf("%d %s", r.status, r.body)
	}
}
