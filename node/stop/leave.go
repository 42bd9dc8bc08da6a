package stop

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"net/http"
	"slices"
	"sync"
	"time"

	"vigie/cluster/member/transport"
	"vigie/internal/wait"
	"vigie/watchlist"
)

// This file is the part of Removals that runs on the node that leaves.

const (
	// standingEvery is the pause between two questions to a member. The join plane takes two requests a second.
	standingEvery = 500 * time.Millisecond
	// filesPerQuestion fits into a request on the join plane.
	filesPerQuestion = 200
	// noticeLife is how long a node expects a removal that was announced.
	noticeLife = 30 * time.Second
	// keptAfter is how long a removed node goes on asking before it reports that it keeps files. The member that has their copies may
	// miss a question, as when the removal has caused an election.
	keptAfter = 2 * time.Second
)

// prepareToLeave hands the attachments over, and erases nothing: the removal may still fail.
func (r *Removals) prepareToLeave(ctx context.Context, notice leaveNotice) (struct{}, error) {
	r.handing.Lock()
	defer r.handing.Unlock()
	// On a slow link the handover outlasts the request, and the next try of the removal finds it done.
	if err := r.giveToVoter(context.WithoutCancel(ctx)); err != nil {
		r.Log.Warn("this node is to be removed, and could not hand all its travellers over", "event", "travellers_not_given", "error", err)
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	r.notice = notice
	r.noticeEnds = time.Now().Add(noticeLife)
	return struct{}{}, nil
}

// giveToVoter sends one voter all that it lacks. That voter copies the hits to the others.
func (r *Removals) giveToVoter(ctx context.Context) error {
	own, errRead := r.readVersions()
	errs := []error{errRead}
	for _, m := range r.Others() {
		if m.Role != watchlist.NodeVoter || !r.Reachable(m.ID) {
			continue
		}
		err := r.giveTo(ctx, m.ID, own)
		if err == nil {
			return errRead
		}
		errs = append(errs, err)
	}
	return errors.Join(append(errs, watchlist.ErrMemberAway)...)
}

func (r *Removals) giveTo(ctx context.Context, voter watchlist.NodeID, own versions) error {
	sender := &replicator{Referrals: r.Referrals}
	for ids := range slices.Chunk(slices.Collect(maps.Keys(own)), versionsPerRequest) {
		theirs, err := r.askVersions(ctx, voter, ids)
		if err != nil {
			return err
		}
		for _, id := range ids {
			if theirs[id].covers(own[id]) {
				continue
			}
			// A file that is not found was erased meanwhile.
			if err := sender.sendParts(ctx, voter, id, theirs[id]); err != nil && !errors.Is(err, watchlist.ErrNotFound) {
				return err
			}
		}
	}
	return nil
}

// readVersions returns the versions of this node's files. With an error it leaves out those that it could not read.
func (r *Removals) readVersions() (versions, error) {
	own := versions{}
	var errs []error
	for _, f := range r.Store.list() {
		held, err := r.Store.readVersion(f.record)
		if err != nil {
			errs = append(errs, err)
			continue
		}
		own[f.record] = held
	}
	return own, errors.Join(errs...)
}

// Run finds out whether this node was removed, and then erases its attachments, until ctx ends. A node that has a leader does not
// ask unless its removal was announced. So a node that recovered alone cannot make the living majority erase anything.
func (r *Removals) Run(ctx context.Context) {
	if r.PinnedClient == nil {
		return
	}
	askAt := time.Now().Add(r.ElectionWait)
	var reportKeptAt time.Time
	for wait.Beat(ctx, standingEvery) {
		notice, isExpected := r.readNotice()
		if r.Connected() {
			askAt = time.Now().Add(r.ElectionWait)
			r.resumeIfMember(ctx)
		}
		isDone := r.Store.isRemoved() && len(r.Store.list()) == 0
		isDue := !isDone && time.Now().After(askAt)
		if !isExpected && !isDue {
			continue
		}
		if !r.Store.isRemoved() {
			reportKeptAt = time.Now().Add(keptAfter)
		}
		isRemoved := r.askMembers(ctx)
		isSettled := len(r.Store.list()) == 0 || time.Now().After(reportKeptAt)
		if isRemoved && isExpected && isSettled {
			r.sendReport(ctx, notice)
		}
		askAt = time.Now().Add(r.ElectionWait)
	}
}

func (r *Removals) readNotice() (_ leaveNotice, isExpected bool) {
	r.mu.Lock()
	defer r.mu.Unlock()
	return r.notice, time.Now().Before(r.noticeEnds)
}

// resumeIfMember takes the mark of a removal back if a quorum counts this node in after all.
func (r *Removals) resumeIfMember(ctx context.Context) {
	if !r.Store.isRemoved() {
		return
	}
	ctx, cancel := context.WithTimeout(ctx, standingEvery+r.ElectionWait/4)
	defer cancel()
	if r.Linearizable(ctx) != nil {
		return
	}
	if err := r.Store.unmarkRemoved(); err != nil {
		r.Log.Error("this node is a member, but still hides its travellers", "error", err)
	}
}

// askMembers asks all members at once, because each may hold other files. It reports whether any has told of the removal.
func (r *Removals) askMembers(ctx context.Context) (isRemoved bool) {
	client, done := r.PinnedClient()
	defer done()
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	wasRemoved, before := r.Store.isRemoved(), len(r.Store.list())
	var asking sync.WaitGroup
	for _, m := range r.Others() {
		asking.Go(func() {
			if err := r.askMember(ctx, client, m.ID); err != nil && ctx.Err() == nil {
				r.Log.Debug("a member has not said whether this node was removed", "error", err)
			}
			if r.Store.isRemoved() && len(r.Store.list()) == 0 {
				cancel()
			}
		})
	}
	asking.Wait()
	isRemoved = r.Store.isRemoved()
	if kept := len(r.Store.list()); isRemoved && (!wasRemoved || kept < before) {
		r.Log.Warn("this node was removed: it shows no traveller, and keeps only those that no member has",
			"event", "travellers_erased", "erased", before-kept, "kept", kept)
	}
	return isRemoved
}

// askMember asks about the removal first, so that a node that is merely cut off neither reads nor names its files.
func (r *Removals) askMember(ctx context.Context, client *http.Client, member watchlist.NodeID) error {
	answer, err := r.askStanding(ctx, client, member, nil)
	if err != nil || !answer.IsRemoved {
		return err
	}
	errs := []error{r.Store.markRemoved()}
	own, err := r.readVersions()
	errs = append(errs, err)
	var pause time.Duration
	for ids := range slices.Chunk(slices.Collect(maps.Keys(own)), filesPerQuestion) {
		if !transport.Pause(ctx, pause) {
			break
		}
		pause = standingEvery
		files := versions{}
		for _, id := range ids {
			files[id] = own[id]
		}
		answer, err := r.askStanding(ctx, client, member, files)
		if err != nil {
			return err
		}
		for _, id := range answer.Spare {
			errs = append(errs, r.Store.erase(id))
		}
		// This node may not have heard of the confirmation, and would erase the only copy after 72 hours.
		for _, id := range answer.Hits {
			errs = append(errs, r.Store.markHit(id, true))
		}
	}
	if err := errors.Join(errs...); err != nil {
		r.Log.Error("this removed node could not erase a traveller; it is tried again", "event", "attachment_kept", "error", err)
	}
	return nil
}

func (r *Removals) askStanding(ctx context.Context, client *http.Client, member watchlist.NodeID, files versions) (standing, error) {
	ctx, cancel := context.WithTimeout(ctx, r.ElectionWait)
	defer cancel()
	var answer standing
	err := transport.Post(ctx, client, member, pathStanding, standingQuestion{Node: r.Self, Files: files}, &answer)
	return answer, err
}

// sendReport tells the node that has removed this one what is left. After a failure Run tries again while the notice lasts.
func (r *Removals) sendReport(ctx context.Context, notice leaveNotice) {
	report := erasureReport{Node: r.Self, Ticket: notice.Ticket, Kept: len(r.Store.list())}
	var err error
	if notice.By == r.Self {
		_, err = r.takeReport(ctx, report)
	} else {
		client, done := r.PinnedClient()
		defer done()
		ctx, cancel := context.WithTimeout(ctx, r.ElectionWait)
		defer cancel()
		err = transport.Post(ctx, client, notice.By, pathErased, report, nil)
	}
	if err != nil {
		r.Log.Debug("the erasure of the travellers is not reported yet", "error", err)
		return
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	r.noticeEnds = time.Time{}
}

// Advise tells the operator of a removed node of the travellers that it still holds, or returns "".
func (r *Removals) Advise() string {
	if !r.Store.isRemoved() {
		return ""
	}
	kept := len(r.Store.list())
	if kept == 0 {
		return ""
	}
	return fmt.Sprintf("this removed node holds the only copy of %d traveller(s), which it shows to nobody and erases once the cluster "+
		"no longer needs them: leave it running and linked, or lock its disk away", kept)
}
