package webhook

import (
	"slices"
	"time"

	"vigie/watchlist"
	"vigie/watchlist/stop/lifecycle"
)

// change is something that receivers are told: a record of the second line has changed, or a partner has reported a hit.
type change struct {
	ref     watchlist.WebhookMessage
	message Message
}

// changeReader reads both kinds of change in their common order. It is not safe for concurrent use.
type changeReader struct {
	list List
	// reports holds the partners' reports, as read at the raft index readAt.
	reports []change
	readAt  uint64
}

// readAfter returns the first limit changes after a place.
func (r *changeReader) readAfter(from place, limit int) ([]change, error) {
	// What is applied between the two reads is left for the next call. Otherwise one kind could overtake the other.
	applied, _, _ := r.list.Position()
	if err := r.refreshReports(applied); err != nil {
		return nil, err
	}
	records, err := r.readRecords(from, limit)
	if err != nil {
		return nil, err
	}
	all := slices.Clone(r.reports)
	for i := range records {
		all = append(all, describeRecord(&records[i]))
	}
	all = slices.DeleteFunc(all, func(c change) bool { return c.ref.Index > applied || !isBefore(from, placeOf(&c)) })
	slices.SortFunc(all, func(a, b change) int { return placeOf(&a).Compare(placeOf(&b)) })
	return all[:min(len(all), limit)], nil
}

// readRecords returns at least limit records after a place, if there are so many. It leaves out those whose traveller is being
// searched again before a release: they change again in a moment, and have no order until then. A sighted object is no verdict.
func (r *changeReader) readRecords(from place, limit int) (records []watchlist.Adjudication, err error) {
	for {
		page, err := r.list.Adjudications(watchlist.AdjudicationQuery{From: from, Limit: limit})
		for _, a := range page {
			from = place{Index: a.Index, Place: a.Place}
			if !lifecycle.AwaitsSearch(&a) && !lifecycle.IsSighting(&a) {
				records = append(records, a)
			}
		}
		if err != nil || len(page) < limit || len(records) >= limit {
			return records, err
		}
	}
}

func (r *changeReader) refreshReports(applied uint64) error {
	if applied == r.readAt {
		return nil
	}
	reports, err := r.list.HitReports()
	if err != nil {
		return err
	}
	r.reports, r.readAt = nil, applied
	for i := range reports {
		if reports[i].Index > 0 && reports[i].Stop.Object == "" {
			r.reports = append(r.reports, describeReport(&reports[i]))
		}
	}
	return nil
}

func describeRecord(a *watchlist.Adjudication) change {
	next := lifecycle.Instruct(a, lifecycle.Alert{})
	event := string(a.Status)
	// A hit that is confirmed anew after a release is an order to act again, and must not be announced by that release.
	measure := a.LastMeasure()
	isOutdated := next.Order == lifecycle.OrderAct && measure != watchlist.MeasureArrested
	if a.Status == watchlist.VerdictConfirmed && measure != "" && !isOutdated {
		event = string(measure)
	}
	switch next.Order {
	case lifecycle.OrderRelease, lifecycle.OrderCallOwner, lifecycle.OrderHandOver, lifecycle.OrderOtherLead:
		event = string(next.Order)
	case lifecycle.OrderNone:
		if a.Ended != "" && next.State != lifecycle.Dismissed {
			event = "closed" // The status "confirmed" could be taken for an order to act.
		}
	}
	return change{watchlist.WebhookMessage{Record: a.ID, Index: a.Index, Place: a.Place, ChangedAt: a.ChangedAt}, Message{
		Type: "adjudication." + event, Timestamp: time.UnixMilli(a.ChangedAt).UTC(),
		Data: Record{
			ID: string(a.ID), Awaits: a.Awaits, Discreet: a.Encounter.Discreet, Post: a.Encounter.Post,
			Ended: a.Ended, EndKind: a.EndKind, Order: next.Order, Conflict: a.Conflict, Skipped: a.Skipped(),
			Unsettled: a.Encounter.IsUnsettled(), Ticket: findTicket(a), Measure: measure, Steps: listSteps(a),
			Escaped: a.HasEscaped(), Specimen: a.Specimen,
		},
	}}
}

func listSteps(a *watchlist.Adjudication) (steps []Step) {
	for _, s := range a.Steps {
		steps = append(steps, Step{At: time.UnixMilli(s.At).UTC(), Verdict: s.Verdict, Void: s.Void || s.Late})
	}
	for _, f := range a.FollowUps {
		steps = append(steps, Step{At: time.UnixMilli(f.At).UTC(), Measure: f.Measure, Escaped: f.Escaped})
	}
	for _, r := range a.Reviews {
		if r.IsError() {
			steps = append(steps, Step{At: time.UnixMilli(r.Measure.At).UTC(), InError: r.Measure.Measure})
		}
	}
	slices.SortStableFunc(steps, func(a, b Step) int { return a.At.Compare(b.At) })
	return steps
}

// findTicket returns the ticket of a record's stop, or "" if the record has stopped nobody.
func findTicket(a *watchlist.Adjudication) string {
	if lifecycle.IsDiscreet(a) || !lifecycle.WasPassedOn(a) {
		return ""
	}
	return a.Ticket()
}

func describeReport(h *watchlist.HitReport) change {
	return change{watchlist.WebhookMessage{Record: h.ID, Index: h.Index, Place: h.Place, ChangedAt: h.CreatedAt}, Message{
		Type: "hit_report." + string(h.Verdict), Timestamp: time.UnixMilli(h.CreatedAt).UTC(),
		Data: Record{ID: string(h.ID), Post: h.Post, Partner: h.ID.Origin(), Escaped: h.Stop.Escaped},
	}}
}
