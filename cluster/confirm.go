package cluster

import (
	"context"
	"fmt"
	"net/http"
	"slices"
	"sync"

	"github.com/hashicorp/raft"

	"vigie/cluster/member/transport"
	"vigie/cluster/planted"
	"vigie/cluster/replica/repair"
	"vigie/internal/wait"
	"vigie/watchlist"
)

// maxTermAsks is how many questions for its term may wait at one peer; a hung
// one must not fill the connections.
const maxTermAsks = 4

// termReply answers a question for a node's term.
type termReply struct {
	Term uint64 `cbor:"1,keyasint"`
}

func (n *Node) serveTerm(w http.ResponseWriter, _ *http.Request) {
	if n.quarantine.IsRepairing() { // it has forgotten its term, and would confirm any leader
		transport.Reply(w, nil, fmt.Errorf("%w: %w", transport.ErrRefused, repair.ErrRepairing))
		return
	}
	transport.Reply(w, termReply{Term: n.Replica.Raft.CurrentTerm()}, nil)
}

// confirmer shares rounds between those who ask for one.
type confirmer struct {
	asks chan chan<- confirmed

	mu     sync.Mutex
	last   confirmation // of this node as a leader
	asking map[raft.ServerID]int
}

type confirmed struct {
	confirmation
	err error
}

func newConfirmer() *confirmer {
	return &confirmer{asks: make(chan chan<- confirmed), asking: make(map[raft.ServerID]int)}
}

// confirmation waits for a round that starts after the call; only the leader's
// succeeds.
func (n *Node) confirmation(ctx context.Context) (confirmation, error) {
	ctx, cancel := context.WithTimeout(ctx, 2*n.ElectionWait())
	defer cancel()
	done := make(chan confirmed, 1)
	select {
	case n.confirms.asks <- done:
	case <-ctx.Done():
		return confirmation{}, fmt.Errorf("%w: %w", watchlist.ErrNoLeader, ctx.Err())
	case <-n.stopping:
		return confirmation{}, transport.ErrClosing
	}
	select {
	case c := <-done:
		return c.confirmation, c.err
	case <-ctx.Done():
		return confirmation{}, fmt.Errorf("%w: %w", watchlist.ErrNoLeader, ctx.Err())
	case <-n.stopping:
		return confirmation{}, transport.ErrClosing
	}
}

// confirmLoop runs the rounds: when asked, for all who asked meanwhile at once,
// and on a leader now and then, so that it knows how old its list is.
func (n *Node) confirmLoop(ctx context.Context) {
	beat := wait.NextBeat(n.timing.confirm)
	for {
		var waiting []chan<- confirmed
		select {
		case w := <-n.confirms.asks:
			waiting = append(waiting, w)
		case <-beat:
			beat, _ = choosePace(n).Next(n.timing.confirm)
			if !n.Leads() {
				continue
			}
		case <-ctx.Done():
			return
		}
		for more := true; more; {
			select {
			case w := <-n.confirms.asks:
				waiting = append(waiting, w)
			default:
				more = false
			}
		}
		c, err := n.confirmRound(ctx)
		for _, w := range waiting {
			w <- confirmed{c, err}
		}
	}
}

// confirmRound finds the index of the last command committed by now, with proof
// that no other node can have committed anything else by now.
func (n *Node) confirmRound(ctx context.Context) (confirmation, error) {
	if !n.Leads() {
		return confirmation{}, transport.ErrNotLeader
	}
	term := n.Replica.Raft.CurrentTerm()
	sctx, cancel := context.WithTimeout(ctx, n.ElectionWait())
	defer cancel()
	if err := n.settleTerm(sctx, term); err != nil {
		return confirmation{}, err
	}
	c := confirmation{term: term, at: n.Config.uptime(), offset: n.fresh.ahead()}
	commit := n.Replica.Raft.CommitIndex()
	if err := n.proveTerm(ctx, term); err != nil {
		return confirmation{}, err
	}
	if !n.Leads() || n.Replica.Raft.CurrentTerm() != term {
		return confirmation{}, watchlist.ErrNoLeader
	}
	var err error
	if c.index, err = n.Replica.LastCommand(commit); err != nil {
		return confirmation{}, err
	}
	n.confirms.mu.Lock()
	n.confirms.last = c
	n.confirms.mu.Unlock()
	n.fresh.confirmed(c)
	return c, nil
}

// proveTerm asks the other voters for their term and returns nil once a majority,
// this node included, is in no later one. A later leader needs votes of a
// majority, and a voter is in the new term before it votes: so at the start of
// the call there was none. It must run on a background loop.
func (n *Node) proveTerm(ctx context.Context, term uint64) error {
	if planted.Alive(planted.NoTermCheck) {
		return nil
	}
	voters, votes := n.Replica.Voters(), 0
	if slices.Contains(voters, n.Identity.Node) && n.Replica.Raft.CurrentTerm() <= term {
		votes++
	}
	peers, need := withoutNode(voters, n.Identity.Node), len(voters)/2+1
	answers := make(chan bool, len(peers))
	asked := 0
	for _, id := range peers {
		if n.askTerm(ctx, raft.ServerID(id), term, answers) {
			asked++
		}
	}
	for ; votes < need; asked-- {
		if votes+asked < need {
			return fmt.Errorf("%w: only %d of %d voters confirm the term", watchlist.ErrNoLeader, votes, len(voters))
		}
		select {
		case ok := <-answers:
			if ok {
				votes++
			}
		case <-ctx.Done():
			return fmt.Errorf("%w: %w", watchlist.ErrNoLeader, ctx.Err())
		}
	}
	return nil
}

// askTerm asks one voter; the answer tells whether its term is no later. It
// reports false, and sends none, when too many questions wait at it. A question
// that is not needed any more goes on, which keeps its connection open.
func (n *Node) askTerm(ctx context.Context, id raft.ServerID, term uint64, answers chan<- bool) bool {
	n.confirms.mu.Lock()
	defer n.confirms.mu.Unlock()
	if n.confirms.asking[id] >= maxTermAsks {
		return false
	}
	n.confirms.asking[id]++
	n.wg.Go(func() {
		ctx, cancel := context.WithTimeout(ctx, 2*n.timing.election+n.timing.heartbeat)
		defer cancel()
		var out termReply
		err := n.post(ctx, watchlist.NodeID(id), pathTerm, struct{}{}, &out)
		n.confirms.mu.Lock()
		n.confirms.asking[id]--
		n.confirms.mu.Unlock()
		answers <- err == nil && out.Term != 0 && out.Term <= term
	})
	return true
}

// followLoop learns from the leader when everything that is applied here was
// current.
func (n *Node) followLoop(ctx context.Context) {
	for {
		if leader := n.Replica.Leader(); leader != "" && leader != n.Identity.Node {
			if _, err := n.askIndex(ctx, leader, indexRequest{Recent: true}); err != nil {
				n.Log.Debug("the leader did not confirm the list", "error", err)
			}
		}
		if !choosePace(n).Pause(ctx, n.timing.confirm) {
			return
		}
	}
}

// recent is the leader's last confirmation if it is fairly new, else a new one.
func (n *Node) recent(ctx context.Context) (confirmation, error) {
	n.confirms.mu.Lock()
	c := n.confirms.last
	n.confirms.mu.Unlock()
	// It stays true whoever leads now.
	if c.term != 0 && c.term == n.Replica.Raft.CurrentTerm() && n.Config.uptime()-c.at < 2*n.timing.confirm {
		return c, nil
	}
	return n.confirmation(ctx)
}
