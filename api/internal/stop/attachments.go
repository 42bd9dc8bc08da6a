package stop

import (
	"cmp"
	"context"
	"crypto/hmac"
	"encoding/base64"
	"errors"
	"slices"
	"strconv"
	"time"

	"vigie/api/client"
	"vigie/api/gen"
	"vigie/api/internal/request"
	"vigie/api/internal/wire"
	"vigie/watchlist"
	"vigie/watchlist/stop/lifecycle"
	"vigie/watchlist/stop/stopview"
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
	if checkTravellerBirth(traveller.Birth, h.Now()) != nil {
		traveller.Birth = "" // The second line still needs the rest, and can correct the birth.
	}
	if err := h.makeAttachable(ctx, traveller.Photos); err != nil {
		return nil, err
	}
	err = h.Node.Referrals.Attach(&watchlist.Attachment{Record: id, By: c.Caller.ID, At: h.Now().UnixMilli(), Traveller: traveller})
	return gen.AttachTraveller204Response{}, explainAttachmentError(err)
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

// GetAttachment shows a referred traveller to a person of the second line, or to an officer of the post where he is.
func (h *Handler) GetAttachment(ctx context.Context, req gen.GetAttachmentRequestObject) (gen.GetAttachmentResponseObject, error) {
	c := request.CallOf(ctx)
	c.Event.Subject = "adjudication:" + req.Adjudication
	if c.Caller.Machine {
		return nil, request.FailDetail("people_only", "Only a person sees a traveller: sign in with an account.")
	}
	record, err := h.Records.Find(ctx, req.Adjudication)
	if err != nil {
		return nil, err
	}
	if err := h.Records.RequireTravellerAtDesk(c, record); err != nil {
		return nil, err
	}
	c.RecordSubject(record.EntryID(), h.Node.Records.IsAboutDocument(&record))
	a, state, err := h.Node.Referrals.Attachment(ctx, &record)
	if err != nil {
		return nil, err
	}
	c.Event.Query, c.Event.Changes = record.Encounter.Query, []string{"attachment=" + string(state)}
	out := gen.GetAttachment200JSONResponse{State: client.AttachmentState(state)}
	if state == watchlist.AttachmentLost {
		out.State, out.Lost = client.AttachmentStateAbsent, true
	}
	if a == nil {
		return out, nil
	}
	sharing, err := lifecycle.ListSharingTraveller(&record, h.Node.Records)
	if err != nil {
		return nil, err
	}
	traveller := a.Current()
	out.KeepUntil = wire.OptionalTime(lifecycle.KeepAttachmentUntil(lifecycle.FindLastKeeper(sharing)))
	out.Traveller = attachedTravellerOut(&traveller)
	if x := a.Correction; x != nil {
		out.OriginalInError = x.SetsAside != ""
		out.Original = attachedTravellerOut(&a.Traveller)
		out.CorrectedAt, out.CorrectedBy = wire.TimeAt(x.At), cmp.Or(h.Records.FindLogin(x.By), x.By)
	}
	if err := h.weighPapers(c, record, a, &out); err != nil {
		return nil, err
	}
	out.Comparison = h.compareTraveller(c, &traveller, &record)
	out.Comparison = slices.DeleteFunc(out.Comparison, func(f client.FieldComparison) bool {
		return hidesField(c, &record, string(f.Field))
	})
	return out, err
}

// weighPapers adds to out the evidence and the warnings of a stop with its attached papers.
func (h *Handler) weighPapers(
	c *request.Call, record watchlist.Adjudication, a *watchlist.Attachment, out *gen.GetAttachment200JSONResponse,
) error {
	v := h.Access.VisibilityOf(c)
	view := h.Records.AssembleView(c, v, h.Node.Records.ReadStop(&record))
	compare := func(t *watchlist.Traveller, e *watchlist.Entry) []watchlist.FieldComparison {
		return slices.DeleteFunc(h.Node.Papers.Compare(t, e), func(f watchlist.FieldComparison) bool { return hidesField(c, &record, f.Field) })
	}
	out.Evidence = watchlist.Map(view.Weigh(stopview.Papers{Attachment: a, Compare: compare}), wire.PersonEvidenceOut)
	out.Warnings = watchlist.Map(view.ListWarningsWith(a), wire.StopWarningOut)
	return nil
}

// hidesField keeps from an officer all of a comparison but what his lead shows of the entry, and that too unless he is asked to confirm.
func hidesField(c *request.Call, a *watchlist.Adjudication, field string) bool {
	if c.Caller.Role.SecondLine() {
		return false
	}
	isInLead := field == "name" || field == "birth"
	return !isInLead || a.IsConcealed() || !lifecycle.AwaitsAccount(a, c.Caller.ID)
}

// FindRecordToCorrect returns a record if the caller may correct its traveller.
func (h *Handler) FindRecordToCorrect(ctx context.Context, id string) (record watchlist.Adjudication, err error) {
	c := request.CallOf(ctx)
	c.Event.Subject = "adjudication:" + id
	if c.Caller.Machine {
		return record, request.FailDetail("people_only", "Only a person of the second line corrects a traveller: sign in with an account.")
	}
	if err := h.Records.RequireAppointed(c); err != nil {
		return record, err
	}
	record, err = h.Records.FindLatest(ctx, id)
	if err != nil {
		return record, err
	}
	return record, h.Records.RequireWholeStop(c, &record)
}

// CorrectTraveller stores the second line's version of a referred traveller. The audit event gets nothing of the traveller.
func (h *Handler) CorrectTraveller(ctx context.Context, req gen.CorrectTravellerRequestObject) (gen.CorrectTravellerResponseObject, error) {
	c := request.CallOf(ctx)
	record, err := h.FindRecordToCorrect(ctx, req.Adjudication)
	if err != nil {
		return nil, err
	}
	c.Event.Query = record.Encounter.Query
	c.RecordSubject(record.EntryID(), h.Node.Records.IsAboutDocument(&record))
	if err := checkTravellerBirth(req.Body.Traveller.Birth, h.Now()); err != nil {
		return nil, err
	}
	traveller := attachedTravellerIn(&req.Body.Traveller)
	if err := h.makeAttachable(ctx, traveller.Photos); err != nil {
		return nil, err
	}
	if err := h.refuseStaleCorrection(ctx, &record, req.Body.CorrectedAt); err != nil {
		return nil, err
	}
	correction, err := h.makeCorrection(c, &record, traveller, req.Body.InError)
	if err != nil {
		return nil, err
	}
	if err := h.voidIfAnotherIdentity(ctx, record, &correction); err != nil {
		return nil, explainAttachmentError(err)
	}
	if err := h.Node.Referrals.Correct(ctx, &record, correction); err != nil || !correction.MarksError() {
		return gen.CorrectTraveller204Response{}, explainAttachmentError(err)
	}
	return gen.CorrectTraveller204Response{}, h.followSetAside(ctx, record.ID)
}

// followSetAside lets a stop's records know which search is set aside now, because lists and reports do not read the attachment.
func (h *Handler) followSetAside(ctx context.Context, id watchlist.AdjudicationID) error {
	record, err := h.Node.Records.Adjudication(id)
	if err != nil {
		return err
	}
	attachment, _, err := h.Node.Referrals.Attachment(ctx, &record)
	if err != nil || attachment == nil {
		return err
	}
	aside := findSetAside(attachment)
	if !h.Node.Records.ReadStop(&record).Has(func(a *watchlist.Adjudication) bool {
		return a.IsSearchAside != lifecycle.IsSetAside(a, aside)
	}) {
		return nil
	}
	return h.recordCorrection(ctx, &record, aside)
}

// refuseStaleCorrection fails if the caller has read another correction than the last one. A zero time is not checked.
func (h *Handler) refuseStaleCorrection(ctx context.Context, record *watchlist.Adjudication, read time.Time) error {
	if read.IsZero() {
		return nil
	}
	a, state, err := h.Node.Referrals.Attachment(ctx, record)
	switch {
	case err != nil:
		return err
	case a == nil && state == watchlist.AttachmentUnreachable:
		return explainAttachmentError(watchlist.ErrMemberAway)
	case a == nil || a.Correction == nil || a.Correction.At != read.UnixMilli():
		return request.FailDetail("revision_conflict", "The traveller's data have changed since you read them: read them again.")
	}
	return nil
}

func (h *Handler) makeCorrection(
	c *request.Call, record *watchlist.Adjudication, traveller watchlist.Traveller, inError client.CorrectionInputInError,
) (watchlist.Correction, error) {
	correction := watchlist.Correction{By: c.Caller.ID, At: h.Now().UnixMilli(), Traveller: traveller, Undo: []watchlist.CorrectionUndo{}}
	switch {
	case inError == "":
		return correction, nil
	case !traveller.IsZero():
		return correction, request.FailField("invalid", "/traveller", "not_allowed", "mark the error with an empty traveller, then correct")
	case inError == client.CorrectionInputInErrorOriginal:
		correction.SetsAside = record.Encounter.Query
	default:
		correction.ErrorsUntil = correction.At
	}
	c.Event.Changes = []string{"in_error=" + string(inError)}
	return correction, nil
}

func checkTravellerBirth(text string, today time.Time) error {
	born, err := watchlist.ParsePartialDate(text)
	if err != nil {
		return request.FailField("invalid", "/traveller/birth", "malformed", "no such date: give YYYY, YYYY-MM or YYYY-MM-DD")
	}
	return request.CheckBirth(watchlist.Birth{From: born}, "/traveller/birth", today)
}

func explainAttachmentError(err error) error {
	switch {
	case errors.Is(err, watchlist.ErrReferralClosed):
		const detail = "The referral is decided, is older than 72 hours, or its entry was erased. Nothing of the traveller was kept."
		return request.FailDetail("bad_transition", detail)
	case errors.Is(err, watchlist.ErrMemberAway):
		return &request.Error{Code: "attachment_away", Cause: err}
	}
	return err
}

func attachedTravellerIn(in *client.Traveller) watchlist.Traveller {
	return watchlist.Traveller{
		Names: in.Names, Birth: in.Birth, BirthPlace: in.BirthPlace, Sex: watchlist.Sex(in.Sex),
		Nationality: watchlist.Country(in.Nationality), Parents: wire.ParentsIn(in.Parents),
		FromDocument: wire.CastAll[watchlist.EvidenceKind](in.FromDocument),
		Documents: watchlist.Map(in.Documents, func(d client.TravellerDocument) watchlist.TravellerDocument {
			return watchlist.TravellerDocument{Number: d.Number, Issuer: watchlist.Country(d.Issuer)}
		}),
		Photos: watchlist.Map(in.Photos, func(p client.TravellerPhoto) watchlist.TravellerPhoto {
			if p.OfDocument {
				return watchlist.TravellerPhoto{Image: p.Image, Source: watchlist.SourceDocument}
			}
			return watchlist.TravellerPhoto{Image: p.Image, Source: watchlist.SourceLive}
		}),
	}
}

func attachedTravellerOut(t *watchlist.Traveller) client.Traveller {
	return client.Traveller{
		Names: t.Names, Birth: t.Birth, BirthPlace: t.BirthPlace, Sex: client.Sex(t.Sex),
		Nationality: string(t.Nationality), Parents: wire.ParentsOut(t.Parents),
		FromDocument: wire.CastAll[client.StatedField](t.FromDocument),
		Documents: watchlist.Map(t.Documents, func(d watchlist.TravellerDocument) client.TravellerDocument {
			return client.TravellerDocument{Number: d.Number, Issuer: string(d.Issuer)}
		}),
		Photos: watchlist.Map(t.Photos, func(p watchlist.TravellerPhoto) client.TravellerPhoto {
			return client.TravellerPhoto{Image: p.Image, OfDocument: p.Source == watchlist.SourceDocument}
		}),
	}
}
