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
	"sync"
	"testing"
	"time"

	standardwebhooks "github.com/standard-webhooks/standard-webhooks/libraries/go"

	"vigie/api/client"
	"vigie/cluster/clustertest"
	"vigie/internal/testkit"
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
	must(t, os.WriteFile(file, pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: room.Certificate().Raw}), 0o600))
	h.second.fails(exitFailure, "403", "hit", "webhook", "list")
	boss.ok("hit", "webhook", "set", "room", room.URL)
	boss.fails(exitFailure, "--certificates", "hit", "webhook", "test", "room")
	var set client.WebhookWritten
	must(t, json.Unmarshal([]byte(boss.ok("hit", "webhook", "set", "room", room.URL, "--certificates", file, "--json")), &set))
	verifier, err := standardwebhooks.NewWebhook(set.Secret)
	must(t, err)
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
			must(t, json.Unmarshal(m.body, &alert))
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

// pickyRoom is a receiver that always refuses the first message that it sees, and answers 410 while it is gone.
type pickyRoom struct {
	mu      sync.Mutex
	refused string
	gone    bool
	// taken holds the ids of the other messages. header and body are those of the last one.
	taken  map[string]bool
	header http.Header
	body   []byte
}

func (p *pickyRoom) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	p.mu.Lock()
	defer p.mu.Unlock()
	switch id := r.Header.Get("webhook-id"); {
	case p.gone && id != p.refused:
		// The refused message is tried once more before it is set aside, and must get the same answer.
		w.WriteHeader(http.StatusGone)
	case p.refused == "" || p.refused == id:
		p.refused = id
		w.WriteHeader(http.StatusUnprocessableEntity)
	default:
		p.taken[id], p.header = true, r.Header
		p.body, _ = io.ReadAll(r.Body)
	}
}

// check runs f while no message arrives.
func (p *pickyRoom) check(f func() bool) bool {
	p.mu.Lock()
	defer p.mu.Unlock()
	return f()
}

// TestE2EWebhookSetsAside: a refused message holds up no alert, and the other nodes show it after the leader has gone.
// 410 disables the webhook until it is set again, and both secrets sign after a rotation.
func TestE2EWebhookSetsAside(t *testing.T) {
	testkit.MarkSize(t, testkit.Large)
	t.Parallel()
	c := startNodes(t, clustertest.Options{Nodes: 3})
	h := &hitWorld{t, c, newAccount(t, c, "hook.moussa", "officer", 1), newAccount(t, c, "hook.binta", "supervisor", 1), nil}
	boss := newAccount(t, c, "hook.awa", "administrator", 0)
	picky := &pickyRoom{taken: map[string]bool{}}
	room := httptest.NewTLSServer(picky)
	defer room.Close()
	file := filepath.Join(t.TempDir(), "room.pem")
	writeFile(t, file, pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: room.Certificate().Raw}))
	write := func(args ...string) (out client.WebhookWritten) {
		t.Helper()
		must(t, json.Unmarshal([]byte(boss.ok(append([]string{"hit", "webhook", "--json"}, args...)...)), &out))
		return out
	}
	alert := func(name string) {
		h.enrols(name, watchlist.ActionDiscreetCheck)
		h.match(h.officer, name)
	}
	awaitTaken := func(n int) {
		t.Helper()
		until(t, patience, "a later alert", func() bool { return picky.check(func() bool { return len(picky.taken) == n }) })
	}
	old := write("set", "room", room.URL, "--certificates", file)
	alert("Ndeye Xoomuurtoo")
	alert("Birame Zaqqalwun")
	awaitTaken(1)
	picky.check(func() bool { picky.gone = true; return true })
	alert("Fatou Wexxiloppe")

	leader, err := c.Leader(t.Context())
	must(t, err)
	boss.env["VIGIE_SERVER"] = c.URL((leader + 1) % c.Len())
	list := func() string { return boss.ok("hit", "webhook", "list") }
	until(t, 2*patience, "the webhook is disabled", func() bool { return strings.Contains(list(), "DISABLED") })
	must(t, c.Stop(leader))
	if _, err := c.Leader(t.Context()); err != nil {
		t.Fatal(err)
	}
	picky.check(func() bool {
		picky.gone = false
		boss.has(list(), "DISABLED", "SET ASIDE", picky.refused, "status_422")
		return true
	})

	fresh := write("rotate", "room")
	awaitTaken(2)
	for _, secret := range []string{old.Secret, fresh.Secret} {
		verifier, err := standardwebhooks.NewWebhook(secret)
		if err != nil || !picky.check(func() bool { return verifier.Verify(picky.body, picky.header) == nil }) {
			t.Errorf("a secret does not verify during the rotation: %v", err)
		}
	}
	if !old.FormerSecretUntil.IsZero() || fresh.FormerSecretUntil.IsZero() {
		t.Errorf("the old secret signs until %v, then %v", old.FormerSecretUntil, fresh.FormerSecretUntil)
	}
	boss.runPreviewed("never be sent: 1.", "hit", "webhook", "clear", "room")
	if out := list(); strings.Contains(out, "SET ASIDE") || strings.Contains(out, "DISABLED") {
		t.Errorf("after the clearing:\n%s", out)
	}
}

// subscribeRoom sets a webhook, and returns a function that waits for the next message.
func subscribeRoom(t *testing.T, c *clustertest.Cluster) (next func() string) {
	got := make(chan string, 100)
	room := httptest.NewTLSServer(http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) {
		b, _ := io.ReadAll(r.Body) // A message that is cut short fails the comparison.
		got <- string(b)
	}))
	t.Cleanup(room.Close)
	certificate := pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: room.Certificate().Raw})
	file := writeFile(t, filepath.Join(t.TempDir(), "room.pem"), certificate)
	newAccount(t, c, "room.admin", "administrator", 0).ok("hit", "webhook", "set", "room", room.URL, "--certificates", file)
	return func() string {
		until(t, patience, "a message for the room", func() bool { return len(got) > 0 })
		return <-got
	}
}
