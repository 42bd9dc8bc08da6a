package hits

import (
	"cmp"
	"context"
	"crypto/hmac"
	"encoding/base64"
	"errors"
	"slices"
	"strconv"
	"time"

	"vigie/api/gen"
	"vigie/api/internal/access"
	"vigie/api/internal/request"
	"vigie/api/internal/wire"
	"vigie/watchlist"
)

// signReferral returns the MACs that prove that an account referred a record, the newest key's first. The signed text can't be
// taken for a receipt, which is a CBOR array.
func (h *Handler) signReferral(id watchlist.AdjudicationID, account string) ([][]byte, error) {
	return h.Receipts.Sign([]byte("vigie/attach/1\n" + string(id) + "\n" + account))
}

// issueAttachToken returns the token that lets the account that searched attach the traveller to a record, and "" for
// anybody else. The record may not be on this node yet, so the token is the only proof of a referral. A token that can't
// be made must not fail the verdict.
func (h *Handler) issueAttachToken(c *request.Call, id watchlist.AdjudicationID, e *watchlist.Encounter) string {
	marks, err := h.signReferral(id, c.Caller.ID)
	if err != nil || e.By != c.Caller.ID {
		return ""
	}
	return base64.RawURLEncoding.EncodeToString(marks[0])
}

// AttachTraveller stores the photo and data of a referred traveller. The audit event gets nothing of them.
func (h *Handler) AttachTraveller(ctx context.Context, req gen.AttachTravellerRequestObject) (gen.AttachTravellerResponseObject, error) {
	c, id := request.CallOf(ctx), watchlist.AdjudicationID(req.Adjudication)
	c.Event.Subject = "adjudication:" + req.Adjudication
	marks, err := h.signReferral(id, c.Caller.ID)
	if err != nil {
		return nil, err
	}
	token, err := base64.RawURLEncoding.DecodeString(req.Body.Token)
	if err != nil || !slices.ContainsFunc(marks, func(m []byte) bool { return hmac.Equal(token, m) }) {
		return nil, request.FailField("invalid", "/token", "not_genuine", "not your attach_token for this record: refer the lead first")
	}
	traveller := attachedTravellerIn(&req.Body.Traveller)
	if err := h.makeAttachable(ctx, traveller.Photos); err != nil {
		return nil, err
	}
	err = h.Referrals.Attach(&watchlist.Attachment{Record: id, By: c.Caller.ID, At: h.Now().UnixMilli(), Traveller: traveller})
	if errors.Is(err, watchlist.ErrReferralClosed) {
		const detail = "The referral is decided, is older than 72 hours, or its entry was erased. Nothing of the traveller was kept."
		return nil, request.FailDetail("bad_transition", detail)
	}
	return gen.AttachTraveller204Response{}, err
}

// makeAttachable converts, in place, the photos that are too large for an attachment or that a browser can't show. A
// photo that this node can't convert stays as it is, and Attach refuses it.
func (h *Handler) makeAttachable(ctx context.Context, photos []watchlist.TravellerPhoto) error {
	for i, p := range photos {
		if p.Attachable() {
			continue
		}
		converted, err := h.ConvertToJPEG(ctx, p.Image)
		if err == nil {
			photos[i].Image = converted
			continue
		}
		switch request.AsError(err).Code {
		case watchlist.FaceEngineAbsent, watchlist.FaceUnsupported, watchlist.FaceCorrupt:
		default:
			return request.PointAtPhoto(err, "/traveller/photos/"+strconv.Itoa(i)+"/image")
		}
	}
	return nil
}

// GetAttachment shows a referred traveller to a person of the second line.
func (h *Handler) GetAttachment(ctx context.Context, req gen.GetAttachmentRequestObject) (gen.GetAttachmentResponseObject, error) {
	c := request.CallOf(ctx)
	c.Event.Subject = "adjudication:" + req.Adjudication
	if c.Caller.Machine {
		return nil, request.FailDetail("people_only", "Only a person of the second line sees a traveller: sign in with an account.")
	}
	record, err := h.Records.Find(ctx, req.Adjudication)
	if err != nil {
		return nil, err
	}
	c.RecordSubject(record.Encounter.Entry, h.Records.IsAboutDocument(&record))
	a, state, err := h.Referrals.Attachment(ctx, &record)
	if err != nil {
		return nil, err
	}
	c.Event.Query, c.Event.Changes = record.Encounter.Query, []string{"attachment=" + string(state)}
	out := gen.GetAttachment200JSONResponse{State: gen.AttachmentState(state)}
	if a != nil {
		out.KeepUntil, out.Traveller = wire.TimeAt(record.AttachmentUntil()), attachedTravellerOut(&a.Traveller)
		out.Comparison, err = h.compareTraveller(c, &a.Traveller, &record)
	}
	return out, err
}

func attachedTravellerIn(in *gen.Traveller) watchlist.Traveller {
	return watchlist.Traveller{
		Names: in.Names, Birth: in.Birth, BirthPlace: in.BirthPlace, Sex: watchlist.Sex(in.Sex),
		Nationality: watchlist.Country(in.Nationality), Parents: wire.ParentsIn(in.Parents),
		Documents: wire.MapOrNil(in.Documents, func(d gen.TravellerDocument) watchlist.TravellerDocument {
			return watchlist.TravellerDocument{Number: d.Number, Issuer: watchlist.Country(d.Issuer)}
		}),
		Photos: wire.MapOrNil(in.Photos, func(p gen.TravellerPhoto) watchlist.TravellerPhoto {
			if p.OfDocument {
				return watchlist.TravellerPhoto{Image: p.Image, Source: watchlist.SourceDocument}
			}
			return watchlist.TravellerPhoto{Image: p.Image, Source: watchlist.SourceLive}
		}),
	}
}

func attachedTravellerOut(t *watchlist.Traveller) gen.Traveller {
	return gen.Traveller{
		Names: t.Names, Birth: t.Birth, BirthPlace: t.BirthPlace, Sex: gen.Sex(t.Sex),
		Nationality: string(t.Nationality), Parents: wire.ParentsOut(t.Parents),
		Documents: wire.MapOrNil(t.Documents, func(d watchlist.TravellerDocument) gen.TravellerDocument {
			return gen.TravellerDocument{Number: d.Number, Issuer: string(d.Issuer)}
		}),
		Photos: wire.MapOrNil(t.Photos, func(p watchlist.TravellerPhoto) gen.TravellerPhoto {
			return gen.TravellerPhoto{Image: p.Image, OfDocument: p.Source == watchlist.SourceDocument}
		}),
	}
}

const (
	// shiftHours is how far back a shift reaches unless the request says otherwise.
	shiftHours = 12
	// ShiftPage is how many audit events are read at once to count a shift.
	ShiftPage = 2000
)

// ListMyReferrals lists what became of the caller's own leads, and can wait for a change.
func (h *Handler) ListMyReferrals(ctx context.Context, req gen.ListMyReferralsRequestObject) (gen.ListMyReferralsResponseObject, error) {
	c, p := request.CallOf(ctx), req.Params
	waiting, cancel := h.untilStopping(ctx)
	defer cancel()
	found, current, err := h.Referrals.Referrals(waiting, watchlist.ReferralQuery{
		By: c.Caller.ID, Post: h.ColleaguesPost(c), Within: time.Duration(cmp.Or(p.Hours, shiftHours)) * time.Hour,
		Seen: p.Seen, Wait: time.Duration(p.Wait) * time.Second,
	})
	if err != nil {
		return nil, err
	}
	v, err := h.Access.VisibilityOf(c)
	if err != nil {
		return nil, err
	}
	out := gen.ListMyReferrals200JSONResponse{
		Items: make([]gen.Referral, len(found)), Version: watchlist.ReferralsVersion(found), Current: current,
	}
	for i, r := range found {
		if out.Items[i], err = h.referralOut(c, v, r); err != nil {
			return nil, err
		}
	}
	if p.Wait > 0 && out.Version == p.Seen {
		c.Event.Kind = "" // Nothing new was disclosed, and the next request waits again.
	}
	return out, nil
}

// untilStopping returns a context that also ends when the server begins to stop, so that a waiting request does not
// hold up the stop.
func (h *Handler) untilStopping(ctx context.Context) (context.Context, context.CancelFunc) {
	ctx, cancel := context.WithCancel(ctx)
	go func() {
		defer cancel()
		for ctx.Err() == nil && !h.Stopping.Load() {
			select {
			case <-ctx.Done():
			case <-time.After(pollInterval):
			}
		}
	}()
	return ctx, cancel
}

// referralOut converts a referral. One that may lead to a measure is checked against this node's list first.
func (h *Handler) referralOut(c *request.Call, v access.Visibility, r watchlist.Referral) (out gen.Referral, err error) {
	listing := h.Records.FindListing(&watchlist.Encounter{Entry: r.Entry, Node: r.Details.Node}, r.Details.Ended).ForCaller(c)
	var now *gen.EntryNow
	if r.Status == watchlist.VerdictPossible || r.Status == watchlist.VerdictConfirmed || r.Details.Ended != "" {
		r.End(listing.Ended)
		now = h.Records.DescribeListing(c, v, listing, r.Details.Revision)
		if r.Single && watchlist.Action(now.Action).NeedsTwo() {
			now.Action = "" // One person's word orders no arrest, even if the entry has come to ask for one.
		}
	}
	out = gen.Referral{
		Id: string(r.ID), EntryId: string(r.Entry), Status: gen.Verdict(r.Status), Awaits: r.Awaits, Measure: gen.Measure(r.Measure),
		SearchedAt: wire.TimeAt(r.SearchedAt), ChangedAt: wire.TimeAt(r.ChangedAt), EntryNow: now, Colleague: r.Details.Colleague,
	}
	if r.Document = r.Document || h.Records.IsReport(r.Entry); r.Document {
		out.Document = h.Records.DescribeDocument(r.Entry)
	} else if now != nil || listing.Ended == "" {
		out.EntryName = access.VisibleName(v, listing.Entry)
	}
	if out.Advice = nextStepOut(r); now != nil && now.MayHaveExpired {
		out.Advice = adviseCheck(out.Status, out.Advice)
	} else if now != nil {
		out.Advice = cmp.Or(now.Advice, out.Advice)
	}
	if r.Details.Confirmable {
		out.Receipt, err = h.Receipts.Reissue(c, &r)
	}
	return out, err
}

// nextStepOut returns the advice on what to do next about a referral.
func nextStepOut(r watchlist.Referral) gen.Advice {
	if r.Document {
		return wire.AdviceOut(watchlist.DocumentNextStep(r.Status, r.Awaits))
	}
	return wire.AdviceOut(watchlist.NextStep(r.Status, r.Awaits, r.Single))
}

// GetMyShift counts an account's searches in this node's audit log, from the newest event backwards.
func (h *Handler) GetMyShift(ctx context.Context, req gen.GetMyShiftRequestObject) (gen.GetMyShiftResponseObject, error) {
	account := request.CallOf(ctx).Caller.ID
	since := h.Now().Add(-time.Duration(cmp.Or(req.Params.Hours, shiftHours)) * time.Hour).UnixMilli()
	out := gen.GetMyShift200JSONResponse{Since: wire.TimeAt(since)}
	for last := h.AuditReader.Count(); last > 0 && ctx.Err() == nil; {
		first := last - min(last, ShiftPage) + 1
		events, err := h.AuditReader.Read(first, int(last-first+1))
		if err != nil {
			return nil, err
		}
		for _, e := range slices.Backward(events) {
			if e.Time < since {
				return out, nil
			}
			// A page begins later than asked if old events were dropped, and then reaches into the page after it.
			if e.Seq > last || e.Principal != account || e.Kind != watchlist.AuditSearch || e.Outcome != "ok" || e.LeadOutcome == "" {
				continue
			}
			if out.Searches++; e.LeadOutcome == watchlist.OutcomeRefer {
				out.Alerts++
			}
		}
		if len(events) == 0 || events[0].Seq > first {
			break
		}
		last = first - 1
	}
	return out, ctx.Err()
}
