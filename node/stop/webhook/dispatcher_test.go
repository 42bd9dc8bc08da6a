package webhook

import (
	"context"
	"encoding/pem"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"slices"
	"testing"
	"time"

	"github.com/prometheus/client_golang/prometheus"

	"vigie/watchlist"
	"vigie/watchlist/command"
)

// office has one webhook and three records, and always leads.
type office struct{ hook watchlist.Webhook }

func (o office) Webhooks() ([]watchlist.Webhook, error) { return []watchlist.Webhook{o.hook}, nil }

func (office) Adjudications(q watchlist.AdjudicationQuery) (out []watchlist.Adjudication, _ error) {
	for i := uint64(1); i <= 3; i++ {
		if i > q.From.Index {
			out = append(out, watchlist.Adjudication{ID: "SEN-x", Index: i, Place: 1, Status: watchlist.VerdictPossible})
		}
	}
	return out, nil
}

func (office) Leads() bool          { return true }
func (office) ID() watchlist.NodeID { return "n1" }
func (office) Propose(context.Context, command.Envelope) (command.Result, error) {
	return command.Result{Code: command.OK}, nil
}

// TestNextLeaderGoesOn: in order, from what was noted last, under the same ids.
func TestNextLeaderGoesOn(t *testing.T) {
	ids := make(chan string, 100)
	room := httptest.NewTLSServer(http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) { ids <- r.Header.Get("webhook-id") }))
	defer room.Close()
	o := office{
		watchlist.Webhook{
			Name: "room", URL: room.URL, Secret: []byte("s"),
			Certificates: string(pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: room.Certificate().Raw})),
		},
	}
	hear := func(n int) (out []string) {
		ctx, end := context.WithCancel(t.Context())
		done := make(chan struct{})
		go func() {
			defer close(done)
			NewDispatcher(o, o, slog.New(slog.DiscardHandler), prometheus.NewRegistry()).Run(ctx)
		}()
		for range n {
			select {
			case id := <-ids:
				out = append(out, id)
			case <-time.After(2 * time.Minute):
				t.Fatalf("heard %q alone", out)
			}
		}
		end()
		<-done
		return out
	}
	all := hear(3)
	o.hook.Index, o.hook.Place = 1, 1
	if next := hear(2); !slices.Equal(next, all[1:]) || slices.Compact(slices.Clone(all))[2] != all[2] {
		t.Errorf("%q, then %q", all, next)
	}
}

func (office) HitReports() ([]watchlist.HitReport, error) { return nil, nil }

func (office) Position() (index, term uint64, stateHash string) { return 1 << 60, 1, "" }
