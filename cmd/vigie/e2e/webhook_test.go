//go:build e2e

package e2e

import (
	"encoding/json"
	"encoding/pem"
	"io"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	standardwebhooks "github.com/standard-webhooks/standard-webhooks/libraries/go"

	"vigie/api/client"
	"vigie/cluster/clustertest"
	"vigie/watchlist"
)

// testE2EWebhooks: a command room's system hears of a discreet alert, though it was down when
// that happened, and is not told who or whom.
func testE2EWebhooks(t *testing.T, c *clustertest.Cluster) {
	h := &hitWorld{t, c, newAccount(t, c, "hook.moussa", "officer", 1), newAccount(t, c, "hook.binta", "supervisor", 1), nil}
	boss := newAccount(t, c, "hook.awa", "administrator", 0)
	type message struct {
		header http.Header
		body   []byte
	}
	got, down := make(chan message, 100), make(chan struct{}, 100)
	down <- struct{}{}
	room := httptest.NewTLSServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		b, err := io.ReadAll(r.Body)
		if err != nil {
			t.Errorf("the message broke off: %v", err)
		}
		select {
		case <-down:
			w.WriteHeader(http.StatusBadGateway)
		default:
			got <- message{r.Header, b}
		}
	}))
	defer room.Close()
	file := filepath.Join(t.TempDir(), "room.pem")
	if err := os.WriteFile(file, pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: room.Certificate().Raw}), 0o600); err != nil {
		t.Fatal(err)
	}
	h.second.fails(exitFailure, "403", "hit", "webhook", "list")
	boss.ok("hit", "webhook", "set", "room", room.URL)
	boss.fails(exitFailure, "--certificates", "hit", "webhook", "test", "room")
	var set client.WebhookWritten
	if err := json.Unmarshal([]byte(boss.ok("hit", "webhook", "set", "room", room.URL, "--certificates", file, "--json")), &set); err != nil {
		t.Fatal(err)
	}
	verifier, err := standardwebhooks.NewWebhook(set.Secret)
	if err != nil {
		t.Fatal(err)
	}
	const name = "Ndeye Xoomuurtoo"
	watched := h.enrols(name, watchlist.ActionDiscreetCheck)
	if out := h.match(h.officer, name); strings.Contains(out, watched) {
		t.Fatal("the officer sees the entry")
	}
	for {
		select {
		case m := <-got:
			if err := verifier.Verify(m.body, m.header); err != nil {
				t.Fatalf("the signature: %v", err)
			}
			text := string(m.body)
			if strings.Contains(text, watched) || strings.Contains(text, "Xoomuurtoo") {
				t.Errorf("the message tells whom: %s", text)
			}
			var alert struct {
				Type string
				Data struct {
					ID       string
					Discreet bool
				}
			}
			if err := json.Unmarshal(m.body, &alert); err != nil {
				t.Fatal(err)
			}
			if !alert.Data.Discreet {
				continue // of an earlier test
			}
			if alert.Type != "adjudication.possible" {
				t.Errorf("%s", text)
			}
			h.second.has(h.second.ok("hit", "show", alert.Data.ID), watched)
			boss.ok("hit", "webhook", "test", "room")
			boss.has(boss.ok("hit", "webhook", "list"), "room", room.URL)
			boss.ok("hit", "webhook", "remove", "room")
			return
		case <-time.After(patience):
			t.Fatal("the room hears of nothing")
		}
	}
}
