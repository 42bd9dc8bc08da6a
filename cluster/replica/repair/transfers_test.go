package repair

import (
	"context"
	"errors"
	"net/http"
	"net/http/httptest"
	"testing"
	"time"

	"vigie/cluster/member/transport"
	"vigie/cluster/replica/replicatest"
	"vigie/cluster/store/disk"
	"vigie/watchlist"
	"vigie/watchlist/command"
)

// loopback is a network on which one handler answers for every member.
type loopback struct{ http.Handler }

func (l loopback) Client() *http.Client     { return &http.Client{Transport: l} }
func (l loopback) BulkClient() *http.Client { return l.Client() }

func (l loopback) RoundTrip(r *http.Request) (*http.Response, error) {
	w := httptest.NewRecorder()
	l.ServeHTTP(w, r)
	return w.Result(), nil
}

// openTransfers returns the Transfers of a node that answers its own requests.
func openTransfers(t *testing.T) *Transfers {
	t.Helper()
	l, control := replicatest.Start(t), http.NewServeMux()
	q := openQuarantine(t, l.Dir)
	tr := &Transfers{
		Log: noLog, Dir: l.Dir, ID: l.ID, Replica: l.Replica, Disk: q.disk, Quarantine: q, Net: loopback{control},
		CheckState: func() error { return nil },
	}
	must(t, tr.Open())
	t.Cleanup(tr.Close)
	tr.Register(control)
	return tr
}

func TestOnlyASoundStateIsGivenOut(t *testing.T) {
	tr := openTransfers(t)
	ask := func() (Manifest, error) { return statePeers{tr}.Manifest(t.Context(), "peer", "", 0) }
	if m, err := ask(); err != nil || m.State.Index != tr.Replica.FSM.Applied() {
		t.Errorf("a sound node: index %d, %v", m.State.Index, err)
	}
	tr.Quarantine.repairing.Store(true)
	if _, err := ask(); !errors.Is(err, ErrGone) {
		t.Errorf("a node without its log: %v", err)
	}
	tr.Quarantine.repairing.Store(false)
	tr.CheckState = func() error { return watchlist.ErrDiverged }
	if _, err := ask(); err == nil {
		t.Error("a wrong state was given out")
	}
}

func TestOfferStartsAFetchOnlyForALaterState(t *testing.T) {
	tr := openTransfers(t)
	applied := tr.Replica.FSM.Applied()
	leader := &Offerer{Replica: tr.Replica, Net: tr.Net, AskTimeout: time.Minute}
	if have, err := leader.OfferState("peer", applied); err != nil || have != applied || len(tr.offered) != 0 {
		t.Errorf("a state that the node has: %d, %v, %d fetches", have, err, len(tr.offered))
	}
	got, err := tr.serveOffer(t.Context(), stateOffer{Index: applied + 1})
	if err != nil || got.Have != 0 || len(tr.offered) != 1 || tr.least.Load() != applied+1 {
		t.Errorf("a later state: %d, %v, %d fetches of index %d", got.Have, err, len(tr.offered), tr.least.Load())
	}
	tr.Quarantine.repairing.Store(true)
	if _, err := leader.OfferState("peer", applied); !errors.Is(err, transport.ErrRefused) {
		t.Errorf("a node without its log: %v", err)
	}
}

// TestAnotherHistoryIsNotRepaired: the others commit a new command at an index that this node has applied already.
func TestAnotherHistoryIsNotRepaired(t *testing.T) {
	tr := openTransfers(t)
	tr.Quarantine.repairing.Store(true)
	tr.Others = func() []watchlist.Member { return []watchlist.Member{{ID: "follower"}, {ID: "leader"}} }
	tr.Forward = func(_ context.Context, to watchlist.NodeID, _ []byte) (command.Result, error) {
		if to != "leader" {
			return command.Result{}, transport.ErrNotLeader
		}
		return command.Result{Index: tr.Replica.FSM.Applied()}, nil
	}
	tr.repair(t.Context())
	if !tr.Quarantine.IsRepairing() || tr.Disk.State() != disk.Corrupt {
		t.Errorf("repairing %v, the disk is %s", tr.Quarantine.IsRepairing(), tr.Disk.State())
	}
}
