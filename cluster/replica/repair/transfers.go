package repair

import (
	"context"
	"log/slog"
	"net/http"
	"sync"
	"sync/atomic"
	"time"

	"vigie/cluster/member/transport"
	"vigie/cluster/registry"
	"vigie/cluster/replica"
	"vigie/cluster/seam"
	"vigie/cluster/store/datadir"
	"vigie/cluster/store/disk"
	"vigie/watchlist"
	"vigie/watchlist/command"
)

// The routes of this package.
const (
	pathState = "/v1/state" // the manifest; /IMAGE is more of it, /IMAGE/N a chunk
	pathOffer = "/v1/offer-state"
)

// Parameters of pathState: the manifest may be open; more of it, from this chunk on.
const (
	openParam = "open"
	fromParam = "from"
)

// Transfers gives this node's state to members, and fetches theirs when this node is new, lags or has lost its log. Set every exported
// field and call Open first; it is then safe for concurrent use.
type Transfers struct {
	Log        *slog.Logger
	Dir        datadir.Layout
	ID         *datadir.Identity
	Replica    *replica.Replica
	Transport  *replica.Transport
	Disk       *disk.Monitor
	Quarantine *Quarantine
	Net        seam.Callers
	// Heartbeat is raft's. ElectionWait bounds the wait for a leader, and AskTimeout a short question to a member.
	Heartbeat, ElectionWait, AskTimeout time.Duration
	// TrailingLogs is that of cluster.Config, and Fast is true on a local network.
	TrailingLogs uint64
	Fast         bool
	// Others lists the other members. Sources lists whom to fetch from, best first, without those whose state is known to be wrong.
	Others  func() []watchlist.Member
	Sources func() []watchlist.NodeID
	// CheckState returns an error while this node's own state is known to be wrong.
	CheckState func() error
	// Forward sends an encoded command to a member, which commits the command if it leads.
	Forward func(ctx context.Context, to watchlist.NodeID, encoded []byte) (command.Result, error)

	source  *Source
	fetcher *Fetcher
	// hasState is closed once this node may be announced; once does it.
	hasState chan struct{}
	once     sync.Once
	// offered tells that a leader wants this node to have the state of raft index least. The
	// next leader may want less: an index of another one's that no command has need not come
	// again.
	offered chan struct{}
	least   atomic.Uint64
}

// Open makes the sending and the fetching end. Call Close also after an error.
func (t *Transfers) Open() error {
	t.hasState, t.offered = make(chan struct{}), make(chan struct{}, 1)
	var err error
	t.source, err = NewSource(SourceOptions{
		Registry: t.Replica.Registry, Configuration: t.configuration, Tail: t.TrailingLogs * 3 / 4, Fast: t.Fast,
	})
	if err != nil {
		return err
	}
	t.fetcher, err = NewFetcher(FetcherOptions{
		Dir: t.Dir.Transfer(), Node: t.ID.NodeKey, Cluster: t.ID.ClusterKey, Peers: statePeers{t},
		Registry: t.Replica.Registry, Logger: t.Log, Sink: t.beginSnapshot, Fast: t.Fast,
		Begun: func(next *registry.Successor, index uint64) {
			t.Replica.FSM.BuildAhead(next, index, t.ID.Setup.Origin.Country)
		},
	})
	return err
}

// Register adds the routes on which members fetch this node's state, and on which a leader offers its own.
func (t *Transfers) Register(control *http.ServeMux) {
	control.HandleFunc("GET "+pathState, t.serveState)
	control.HandleFunc("GET "+pathState+"/{image}", t.serveNames)
	control.HandleFunc("GET "+pathState+"/{image}/{n}", t.serveChunk)
	control.HandleFunc("DELETE "+pathState+"/{image}", func(w http.ResponseWriter, r *http.Request) {
		t.source.Done(r.PathValue("image"))
		transport.WriteBody(w, http.StatusOK, nil)
	})
	transport.Handle(control, pathOffer, t.serveOffer)
}

// HasState is closed once this node may be announced: it has a state, or must get one in another way.
func (t *Transfers) HasState() <-chan struct{} { return t.hasState }

// Progress reports how much of a state this node has fetched.
func (t *Transfers) Progress() TransferProgress { return t.fetcher.Progress() }

// Sweep releases the states that members have stopped fetching. Call it now and then.
func (t *Transfers) Sweep() { t.source.Sweep() }

// Close releases the states that members are fetching. Call it after the network has closed and before the replica stops.
func (t *Transfers) Close() {
	if t.source != nil {
		t.source.Close()
	}
}
