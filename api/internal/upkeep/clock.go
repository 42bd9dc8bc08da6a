package upkeep

import (
	"context"
	"errors"
	"strconv"
	"time"

	"vigie/api/client"
	"vigie/api/gen"
	"vigie/api/internal/request"
	"vigie/api/internal/wire"
	"vigie/cluster/clock"
	"vigie/node/account"
	"vigie/node/upkeep"
	"vigie/watchlist"
)

// GetClock tells what confirming the date would do.
func (h *Handler) GetClock(context.Context, gen.GetClockRequestObject) (gen.GetClockResponseObject, error) {
	out, err := h.describeClock(h.Node.Consensus.Stamp().Clock)
	return gen.GetClock200JSONResponse(out), err
}

func (h *Handler) describeClock(doubt watchlist.ClockDoubt) (out client.Clock, err error) {
	out = client.Clock{NodeName: h.Node.Cluster.Status().Name, Now: h.Now().UTC(), ClockDoubt: wire.ClockDoubtOut(doubt)}
	if doubt.Machine > doubt.Trusted {
		out.EntriesEnding, err = h.Node.Calendar.CountEnding(doubt)
	}
	return out, err
}

// ConfirmClock ends a doubt about this node's clock on an administrator's word.
func (h *Handler) ConfirmClock(ctx context.Context, req gen.ConfirmClockRequestObject) (gen.ConfirmClockResponseObject, error) {
	var invalid watchlist.ValidationError
	day := wire.DateIn(req.Body.Date, "/date", &invalid)
	if len(invalid) > 0 {
		return nil, invalid
	}
	out, err := h.describeClock(h.Node.Consensus.Stamp().Clock)
	request.CallOf(ctx).Event.Changes = []string{
		"date=" + day.String(), "trusted_before=" + out.Now.Format(time.RFC3339), "entries_ending=" + strconv.Itoa(out.EntriesEnding),
	}
	confirm := h.Node.Calendar.ConfirmDate
	isPreview := request.CallOf(ctx).IsPreview
	if isPreview {
		confirm = h.Node.Calendar.CheckDate
	}
	if err == nil {
		err = confirm(day)
	}
	switch doubt := h.Node.Consensus.Stamp().Clock; {
	case errors.Is(err, clock.ErrOtherDate):
		return nil, request.Fail("other_date")
	case errors.Is(err, clock.ErrClockJump):
		return nil, request.Fail("clock_jump")
	case errors.Is(err, upkeep.ErrDateContradicted):
		return nil, request.FailDetail("clock_in_doubt", "The doubt stays: the other voters, or this post's home, go by another time. "+
			"Set the clock that is wrong. If the home is in doubt too, confirm the date there.")
	case err != nil:
		return nil, err
	case !doubt.IsZero() && !isPreview:
		return nil, &request.Error{
			Code: "clock_in_doubt", Detail: "The doubt stays. " + doubt.Notice().English, Advice: wire.AdviceOut(doubt.Remedy()),
		}
	}
	out.Now, out.ClockDoubt = h.Now().UTC(), nil
	return gen.ConfirmClock200JSONResponse(out), nil
}

// listExpiries words what ends soon. Only those who manage keys learn their labels.
func (h *Handler) listExpiries(who watchlist.Principal) []client.Expiry {
	return watchlist.Map(h.Node.Calendar.ListExpiries(), func(e upkeep.Expiry) client.Expiry {
		if e.Kind == "api_key" && !account.Allowed(who, account.AccountsManage) {
			e.Name = ""
		}
		return wire.ExpiryOut(client.Expiry{Kind: e.Kind, Name: e.Name, At: e.At}, h.Now())
	})
}
