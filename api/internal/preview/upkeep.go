package preview

import (
	"context"
	"errors"
	"slices"

	"vigie/api/gen"
	"vigie/internal/backend"
	"vigie/watchlist"
)

// errUnanswered means that a partner has not said yet what it holds, so that nobody knows what it would lose.
var errUnanswered = errors.New("the partner has not answered since the loss")

// UpkeepPlanner makes the plans of changes to a cluster's keys, feeds, clock and outboxes.
type UpkeepPlanner struct {
	Consistency backend.Consistency
	Calendar    backend.Calendar
	Decisions   backend.PartnerDecisions
	EdgePosts   backend.EdgePosts
	Losses      backend.Losses
	Recipients  backend.UnsettledLister
	Webhooks    backend.Webhooks
}

func (p *UpkeepPlanner) countKeyReplacement(_ context.Context, t *tally) error {
	posts, err := p.EdgePosts.EdgePosts()
	t.countFinal(keys, "", 1)
	for _, post := range posts {
		if post.JoinedAt == 0 && post.RemovedAt == 0 && post.EndsAt > t.now {
			t.count(invitations)
		}
	}
	return err
}

func countEpoch(_ context.Context, t *tally) error {
	for _, partner := range t.recipients {
		t.countFinal(halted, partner.Country, 1)
	}
	return nil
}

func (p *UpkeepPlanner) countClockConfirmation(_ context.Context, t *tally) error {
	doubt := p.Consistency.Stamp().Clock
	if doubt.Machine <= doubt.Trusted {
		return nil
	}
	ending, err := p.Calendar.CountEnding(doubt)
	t.countFinal(unlisted, "", ending)
	return err
}

func (p *UpkeepPlanner) planWebhookClearing(name string) plan {
	return func(_ context.Context, t *tally) error {
		webhooks, err := p.Webhooks.Webhooks()
		for _, w := range webhooks {
			if w.Name == name {
				t.countFinal(discarded, "", len(w.SetAside))
			}
		}
		return err
	}
}

// planResumption counts what a partner holds, and would not get from the list as it is after a loss.
func (p *UpkeepPlanner) planResumption(recipient string) plan {
	return func(ctx context.Context, t *tally) error {
		all, err := p.Recipients.Unsettled()
		i := slices.IndexFunc(all, func(r backend.UnsettledRecipient) bool { return r.Recipient == recipient && r.HeldBack })
		if i < 0 {
			return err
		}
		leaving, err := p.listLeaving(ctx, recipient)
		leaving = append(leaving, all[i].Unread...)
		slices.Sort(leaving)
		for _, id := range slices.Compact(leaving) {
			t.countGone(unshared, id, watchlist.Country(recipient))
		}
		// The partner may have the only copy of what it has not given back.
		isUnanswered := all[i].Cause == "no_answer"
		t.isIrreversible = isUnanswered || len(all[i].Unread) > 0
		if isUnanswered {
			return errUnanswered
		}
		return err
	}
}

func (p *UpkeepPlanner) listLeaving(ctx context.Context, recipient string) (ids []watchlist.EntryID, _ error) {
	for after := ""; ctx.Err() == nil; {
		page, next, err := p.Losses.Returned(after, itemsPerPage)
		for _, r := range page {
			if slices.Contains(r.Leaves, recipient) {
				ids = append(ids, watchlist.EntryID(r.ID))
			}
		}
		if err != nil || next == "" {
			return ids, err
		}
		after = next
	}
	return ids, ctx.Err()
}

// planReports counts the hit reports that a decision lets out.
func (p *UpkeepPlanner) planReports(in gen.PartnerDecisionInput) plan {
	return func(_ context.Context, t *tally) error {
		decision := watchlist.DecisionKind(in.Decision)
		unsent, err := p.Decisions.UnsentReports()
		for _, r := range unsent {
			terms := t.before.FindTerms(r.Report.To)
			waitsForEntryAlone := string(r.Report.Entry) == in.Id && !r.NeedsApproval && terms.Bureau == "" && !terms.Paused
			isApproved := decision == watchlist.DecisionSend && string(r.Report.ID) == in.Id
			if isApproved || (decision == watchlist.DecisionAccept && waitsForEntryAlone) {
				t.countFinal(reported, r.Report.To, 1)
			}
		}
		return err
	}
}
