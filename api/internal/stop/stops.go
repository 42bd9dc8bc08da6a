package stop

import (
	"cmp"
	"context"
	"math"
	"slices"
	"strings"

	stops "vigie/node/stop"

	"vigie/api/client"
	"vigie/api/internal/access"
	"vigie/api/internal/request"
	"vigie/watchlist"
	"vigie/watchlist/stop/lifecycle"
)

// referOtherLeads returns the findings that send the other leads of a search to the second line, if the verdict f on the record id
// sends its traveller there.
func (h *Handler) referOtherLeads(
	id watchlist.AdjudicationID, f *watchlist.Finding, leads []watchlist.Encounter,
) (out []watchlist.Finding) {
	isDiscreet := func(e watchlist.Encounter) bool {
		entry := h.Node.Records.FindAlert(&watchlist.Adjudication{Encounter: e}).Entry
		return entry != nil && entry.Action == watchlist.ActionDiscreetCheck
	}
	refers := f.Step.Verdict == watchlist.VerdictPossible || f.Step.Verdict == watchlist.VerdictConfirmed
	if !refers || len(leads) < 2 || isDiscreet(f.Encounter) {
		return nil
	}
	for _, e := range leads {
		record, err := h.Node.Records.Adjudication(watchlist.NewAdjudicationID(id.Origin(), e.Query, e.Entry))
		hasVerdict := err == nil && len(record.Steps) > 0
		if e.Entry == f.Encounter.Entry || hasVerdict || isDiscreet(e) || len(out) == stops.MaxOtherLeads {
			continue
		}
		step := watchlist.VerdictStep{
			ID: f.Step.ID + "/lead", Verdict: watchlist.VerdictPossible, By: f.Step.By, Role: f.Step.Role, Post: f.Step.Post, At: f.Step.At,
		}
		out = append(out, watchlist.Finding{Encounter: e, Step: &step, SameAs: id, IsOtherLead: true})
	}
	return out
}

// findSameTraveller returns a record of the stop that a ticket or a record id names, at the post of the search e. It returns "" for "".
func (h *Handler) findSameTraveller(ctx context.Context, name string, e *watchlist.Encounter) (watchlist.AdjudicationID, error) {
	if name == "" {
		return "", nil
	}
	v := h.Access.VisibilityOf(request.CallOf(ctx))
	h.catchUp(ctx)
	now := h.Now().UnixMilli()
	records, err := h.readVisibleRecords(v, h.makeStopQuery(name, now), nil)
	if err != nil {
		return "", err
	}
	records = slices.DeleteFunc(records, func(a watchlist.Adjudication) bool {
		isNamed := string(a.ID) == name || a.Ticket() == formatTicket(name)
		return !isNamed || a.Encounter.Discreet || !lifecycle.AreAtOnePost(&a.Encounter, e) || !h.Node.Records.ReadStop(&a).IsAtPost(now)
	})
	switch {
	case len(records) == 0:
		return "", request.FailField("invalid", "/same_as", "not_found",
			"nobody waits or is held at this post under that ticket or record: check it, or refer the traveller without it")
	case slices.ContainsFunc(records, func(a watchlist.Adjudication) bool { return a.StopID() != records[0].StopID() }):
		return "", request.FailField("invalid", "/same_as", "conflict", "two travellers have that ticket: give the id of the record")
	}
	return records[0].ID, nil
}

// checkSplit refuses a decision that asks for a split which cannot be made. Asking again for one that was made changes nothing.
func (h *Handler) checkSplit(c *request.Call, a *watchlist.Adjudication, in *client.DecisionInput) error {
	wasSplit := slices.ContainsFunc(a.Steps, func(v watchlist.VerdictStep) bool { return v.Splits })
	switch {
	case !in.Split:
		return nil
	case in.Verdict != client.VerdictPossible || in.SameAs != "":
		return request.FailField("invalid", "/split", "not_allowed", "split with the verdict possible and without same_as, and then decide")
	case !lifecycle.IsJoined(a) && !wasSplit:
		return request.FailField("invalid", "/split", "not_allowed",
			"nobody has joined this search with an earlier one: split a record of the later search")
	}
	return h.Records.RequireWholeStop(c, a)
}

// makeStopQuery asks for the recent records of the stop that a ticket or a record id names.
func (h *Handler) makeStopQuery(name string, now int64) watchlist.AdjudicationQuery {
	q := watchlist.AdjudicationQuery{
		From: watchlist.AdjudicationPlace{Index: math.MaxUint64}, Newest: true, ChangedSince: now - watchlist.WatchHit,
		Limit:  math.MaxInt32,
		Ticket: formatTicket(name),
	}
	if a, err := h.Node.Records.Adjudication(watchlist.AdjudicationID(name)); err == nil {
		q.Ticket = a.Ticket()
	}
	return q
}

// formatTicket writes a typed ticket as the records have it.
func formatTicket(typed string) string {
	digits := strings.NewReplacer("-", "", " ", "").Replace(typed)
	return digits[:len(digits)/2] + "-" + digits[len(digits)/2:]
}

// voidIfAnotherIdentity takes back the confirmations of a stop whose traveller is about to be corrected to another identity. It goes
// before the correction, so that no failure leaves an order on a person whom nobody has compared.
func (h *Handler) voidIfAnotherIdentity(ctx context.Context, record watchlist.Adjudication, corrected *watchlist.Correction) error {
	stop := h.Node.Records.ReadStop(&record)
	isConfirmed := stop.Has(func(a *watchlist.Adjudication) bool { return len(a.Confirmations()) > 0 })
	if !isConfirmed || len(corrected.Validate()) > 0 {
		return nil
	}
	attachment, state, err := h.Node.Referrals.Attachment(ctx, &record)
	if err != nil || state == watchlist.AttachmentErased {
		return err
	}
	if state == watchlist.AttachmentUnreachable && record.Encounter.Node != h.Node.Consensus.Stamp().Node {
		return watchlist.ErrMemberAway
	}
	var was watchlist.Traveller
	if attachment != nil {
		was = attachment.Current()
	}
	if !stop.IsAnotherTraveller(new(corrected.Traveller.CompletedBy(&was)), &was) && !stop.MayRestOnError(attachment, corrected) {
		return nil
	}
	return h.recordCorrection(ctx, &record, cmp.Or(corrected.SetsAside, findSetAside(attachment)))
}

// recordCorrection tells a stop's records that their traveller was corrected. aside is the search that is set aside, or "".
func (h *Handler) recordCorrection(ctx context.Context, record *watchlist.Adjudication, aside watchlist.QueryID) error {
	verdict := verdictInput{verdict: client.VerdictPossible, isCorrection: true, setsAside: aside}
	_, err := h.recordVerdict(ctx, record.Encounter, verdict, request.Idempotency{})
	return err
}

func findSetAside(a *watchlist.Attachment) watchlist.QueryID {
	if a == nil || a.Correction == nil {
		return ""
	}
	return a.Correction.SetsAside
}

// checkAbsence refuses to say of a traveller whom somebody has seen that he did not come.
func checkAbsence(records *access.Records, id watchlist.AdjudicationID, f *watchlist.Finding) error {
	if !f.Step.DidNotCome {
		return nil
	}
	a, err := records.Node.Records.Adjudication(id)
	if f.SameAs != "" || (err == nil && records.Node.Records.ReadStop(&a).WasSeen()) {
		return request.FailField("invalid", "/did_not_come", "not_allowed",
			"somebody has seen this traveller, since the stop has a confirmation, a measure or a second search: decide who he is")
	}
	return nil
}
