package stop

import (
	"context"
	"crypto/rand"
	"errors"
	"net/http"
	"slices"
	"sync"
	"time"

	"vigie/cluster/member/transport"
	"vigie/watchlist"
	"vigie/watchlist/command"
)

// pathLeave asks a member to hand its attachments over. The other two routes are on the join plane, because the members refuse the
// certificate of a removed node. They take no attachment from it.
const (
	pathLeave    = "/v1/attachment/leave"
	pathStanding = "/v1/attachment/standing"
	pathErased   = "/v1/attachment/erased"
)

// leaveTimeout is how long a removal waits for the handover, and then again for the erasure.
const leaveTimeout = 8 * time.Second

// Removals takes the attachments off a node that leaves the cluster. One rule holds however it leaves: once a member has told it of
// its removal, it shows no attachment, and erases each one that the cluster holds too or no longer needs. An orderly removal has it
// hand everything over first, so that nothing is left.
//
// Set every exported field, call Register, and keep Run running. It is then safe for concurrent use.
type Removals struct {
	*Referrals
	Self watchlist.NodeID
	// FormerLogs lists the nodes that were removed.
	FormerLogs func() ([]command.FormerLog, error)
	// Connected reports whether this node leads or hears a leader. Linearizable is that of cluster.Node.
	Connected    func() bool
	Linearizable func(context.Context) error
	// PinnedClient reaches the join plane of the members, which prove their pinned keys. It is nil in a simulation.
	PinnedClient func() (client *http.Client, done func())
	// ElectionWait is how long a node may be without a leader before it asks whether it was removed.
	ElectionWait time.Duration

	// handing lets one handover run at a time.
	handing sync.Mutex

	mu sync.Mutex // guards the fields below
	// awaited holds the last removal of each node that was begun here.
	awaited map[watchlist.NodeID]awaitedErasure
	// notice announces this node's own removal, which is expected until noticeEnds.
	notice     leaveNotice
	noticeEnds time.Time
}

// leaveNotice tells a member that the node By is about to remove it. Ticket is a secret that authenticates the erasureReport.
type leaveNotice struct {
	By     watchlist.NodeID `cbor:"1,keyasint"`
	Ticket string           `cbor:"2,keyasint"`
}

// erasureReport says how many attachments a removed node still holds.
type erasureReport struct {
	Node   watchlist.NodeID `cbor:"1,keyasint"`
	Ticket string           `cbor:"2,keyasint"`
	Kept   int              `cbor:"3,keyasint"`
}

type awaitedErasure struct {
	ticket string
	kept   chan int
}

// standingQuestion asks a member whether Node was removed, and what is to become of some of its files.
type standingQuestion struct {
	Node  watchlist.NodeID `cbor:"1,keyasint"`
	Files versions         `cbor:"2,keyasint"`
}

// standing answers a standingQuestion. Spare lists the files to erase, and Hits those of the others that are evidence.
type standing struct {
	IsRemoved bool                       `cbor:"1,keyasint"`
	Spare     []watchlist.AdjudicationID `cbor:"2,keyasint,omitempty"`
	Hits      []watchlist.AdjudicationID `cbor:"3,keyasint,omitempty"`
}

// Register adds the routes of members to control, and those of removed nodes to join.
func (r *Removals) Register(control, join *http.ServeMux) {
	r.awaited = map[watchlist.NodeID]awaitedErasure{}
	transport.Handle(control, pathLeave, r.prepareToLeave)
	transport.Handle(join, pathErased, r.takeReport)
	transport.Handle(join, pathStanding, func(ctx context.Context, q standingQuestion) (standing, error) {
		answer, err := r.tellStanding(ctx, q)
		return answer, transport.Redact(err)
	})
}

// Prepare has a member that is about to be removed give its attachments to a voter. Call awaitErasure after the removal.
// A member that is away or cannot hand over is no error. The error is watchlist.ErrHandingOver while it is still sending.
func (r *Removals) Prepare(
	ctx context.Context, member watchlist.NodeID,
) (awaitErasure func(context.Context) watchlist.TravellerErasure, _ error) {
	isMember := member == r.Self || slices.ContainsFunc(r.Others(), func(m watchlist.Member) bool { return m.ID == member })
	if !isMember {
		return skipErasure, nil
	}
	awaited := awaitedErasure{ticket: rand.Text(), kept: make(chan int, 1)}
	r.mu.Lock()
	r.awaited[member] = awaited
	r.mu.Unlock()

	ctx, cancel := context.WithTimeout(ctx, leaveTimeout)
	defer cancel()
	notice := leaveNotice{By: r.Self, Ticket: awaited.ticket}
	if member == r.Self {
		_, err := r.prepareToLeave(ctx, notice)
		return awaited.wait, err
	}
	err := transport.Post(ctx, r.Net.Client(), member, pathLeave, notice, nil)
	if err == nil {
		return awaited.wait, nil
	}
	call, isUnanswered := errors.AsType[*transport.CallError](err)
	if isUnanswered && !call.Unsent && ctx.Err() != nil && r.Reachable(member) {
		return nil, watchlist.ErrHandingOver
	}
	return skipErasure, nil
}

func skipErasure(context.Context) watchlist.TravellerErasure { return watchlist.TravellersUnconfirmed }

func (a awaitedErasure) wait(ctx context.Context) watchlist.TravellerErasure {
	ctx, cancel := context.WithTimeout(ctx, leaveTimeout)
	defer cancel()
	select {
	case <-ctx.Done():
		return watchlist.TravellersUnconfirmed
	case kept := <-a.kept:
		if kept > 0 {
			return watchlist.TravellersKept
		}
		return watchlist.TravellersErased
	}
}

func (r *Removals) takeReport(_ context.Context, report erasureReport) (struct{}, error) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if awaited, ok := r.awaited[report.Node]; ok && awaited.ticket == report.Ticket {
		awaited.kept <- report.Kept
		delete(r.awaited, report.Node)
	}
	return struct{}{}, nil
}

// tellStanding goes by the record of a removal. That a node is missing from the member list proves nothing, since the list may be old.
func (r *Removals) tellStanding(ctx context.Context, q standingQuestion) (standing, error) {
	former, err := r.FormerLogs()
	if err != nil || !slices.ContainsFunc(former, func(l command.FormerLog) bool { return l.Node == q.Node }) {
		return standing{}, err
	}
	// Only current records can say that a traveller is not needed.
	if !r.IsLoaded() || r.Stamp().Diverged {
		return standing{}, watchlist.ErrNoLeader
	}
	if err := r.Linearizable(ctx); err != nil {
		return standing{}, err
	}
	answer := standing{IsRemoved: true}
	for id, theirs := range q.Files {
		isSpare, isHit, err := r.judgeFile(id, theirs)
		switch {
		case err != nil:
			return standing{}, err
		case isSpare:
			answer.Spare = append(answer.Spare, id)
		case isHit:
			answer.Hits = append(answer.Hits, id)
		}
	}
	return answer, nil
}

// judgeFile reports whether the cluster can do without a removed node's file, and if not, whether it is a hit's.
func (r *Removals) judgeFile(id watchlist.AdjudicationID, theirs version) (isSpare, isHit bool, _ error) {
	held, err := r.Store.readVersion(id)
	if err != nil {
		return false, false, err
	}
	if held.covers(theirs) {
		return true, false, nil
	}
	record, err := r.Records.Adjudication(id)
	if errors.Is(err, watchlist.ErrNotFound) {
		return false, false, nil // The verdict may never have left that node, or was lost in a recovery.
	} else if err != nil {
		return false, false, err
	}
	st, err := r.readStop(&record)
	if err != nil {
		return false, false, err
	}
	keeps, err := r.keepsAttachment(st)
	return !keeps, st.isHit(), err
}
