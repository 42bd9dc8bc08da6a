package api

import (
	"context"
	"crypto/hmac"
	"encoding/base64"
	"errors"
	"slices"
	"strconv"

	"vigie/api/gen"
	"vigie/watchlist"
)

// Referrals keeps the attachments of referrals, and tells accounts what became of their own referrals.
type Referrals interface {
	// Attach stores an attachment on this node. Errors: watchlist.ValidationError, watchlist.ErrReferralClosed,
	// ErrUpgrading, ErrOverloaded, ErrDiskFull.
	Attach(a *watchlist.Attachment) error
	// Attachment returns the attachment of a record from whichever node holds it, or nil and the reason why not.
	Attachment(ctx context.Context, record *watchlist.Adjudication) (*watchlist.Attachment, watchlist.AttachmentState, error)
	// Referrals answers as soon as the list differs from the one seen, or when the wait or ctx ends. current is false
	// while the link is down.
	Referrals(ctx context.Context, q watchlist.ReferralQuery) (list []watchlist.Referral, current bool, err error)
}

// signReferral returns the MACs that prove that an account referred a record, the newest key's first. The signed text can't be
// taken for a receipt, which is a CBOR array.
func (s *service) signReferral(id watchlist.AdjudicationID, account string) ([][]byte, error) {
	return s.sign([]byte("vigie/attach/1\n" + string(id) + "\n" + account))
}

// issueAttachToken returns the token that lets the account that searched attach the traveller to a record, and "" for
// anybody else. The record may not be on this node yet, so the token is the only proof of a referral. A token that can't
// be made must not fail the verdict.
func (s *service) issueAttachToken(c *call, id watchlist.AdjudicationID, e *watchlist.Encounter) string {
	marks, err := s.signReferral(id, c.caller.ID)
	if err != nil || e.By != c.caller.ID {
		return ""
	}
	return base64.RawURLEncoding.EncodeToString(marks[0])
}

// AttachTraveller stores the photo and data of a referred traveller. The audit event gets nothing of them.
func (s *service) AttachTraveller(ctx context.Context, req gen.AttachTravellerRequestObject) (gen.AttachTravellerResponseObject, error) {
	c, id := callOf(ctx), watchlist.AdjudicationID(req.Adjudication)
	c.event.Subject = "adjudication:" + req.Adjudication
	marks, err := s.signReferral(id, c.caller.ID)
	if err != nil {
		return nil, err
	}
	token, err := base64.RawURLEncoding.DecodeString(req.Body.Token)
	if err != nil || !slices.ContainsFunc(marks, func(m []byte) bool { return hmac.Equal(token, m) }) {
		return nil, failField("invalid", "/token", "not_genuine", "not your attach_token for this record: refer the lead first")
	}
	traveller := attachedTravellerIn(&req.Body.Traveller)
	if err := s.makeAttachable(ctx, traveller.Photos); err != nil {
		return nil, err
	}
	err = s.deps.Referrals.Attach(&watchlist.Attachment{Record: id, By: c.caller.ID, At: s.opt.Now().UnixMilli(), Traveller: traveller})
	if errors.Is(err, watchlist.ErrReferralClosed) {
		const detail = "The referral is decided, is older than 72 hours, or its entry was erased. Nothing of the traveller was kept."
		return nil, &apiError{code: "bad_transition", detail: detail}
	}
	return gen.AttachTraveller204Response{}, err
}

// makeAttachable converts, in place, the photos that are too large for an attachment or that a browser can't show. A
// photo that this node can't convert stays as it is, and Attach refuses it.
func (s *service) makeAttachable(ctx context.Context, photos []watchlist.TravellerPhoto) error {
	for i, p := range photos {
		if p.Attachable() {
			continue
		}
		converted, err := s.convertToJPEG(ctx, p.Image)
		if err == nil {
			photos[i].Image = converted
			continue
		}
		switch asAPIError(err).code {
		case watchlist.FaceEngineAbsent, watchlist.FaceUnsupported, watchlist.FaceCorrupt:
		default:
			return pointAtPhoto(err, "/traveller/photos/"+strconv.Itoa(i)+"/image")
		}
	}
	return nil
}

// GetAttachment shows a referred traveller to a person of the second line.
func (s *service) GetAttachment(ctx context.Context, req gen.GetAttachmentRequestObject) (gen.GetAttachmentResponseObject, error) {
	c := callOf(ctx)
	c.event.Subject = "adjudication:" + req.Adjudication
	if c.caller.Machine {
		return nil, &apiError{code: "people_only", detail: "Only a person of the second line sees a traveller: sign in with an account."}
	}
	record, err := s.find(ctx, req.Adjudication)
	if err != nil {
		return nil, err
	}
	c.recordSubject(record.Encounter.Entry, s.isAboutDocument(&record))
	a, state, err := s.deps.Referrals.Attachment(ctx, &record)
	if err != nil {
		return nil, err
	}
	c.event.Query, c.event.Changes = record.Encounter.Query, []string{"attachment=" + string(state)}
	out := gen.GetAttachment200JSONResponse{State: gen.AttachmentState(state)}
	if a != nil {
		out.KeepUntil, out.Traveller = timeAt(record.AttachmentUntil()), attachedTravellerOut(&a.Traveller)
	}
	return out, nil
}

func attachedTravellerIn(in *gen.Traveller) watchlist.Traveller {
	return watchlist.Traveller{
		Names: in.Names, Birth: in.Birth, BirthPlace: in.BirthPlace, Sex: watchlist.Sex(in.Sex),
		Nationality: watchlist.Country(in.Nationality), Parents: parentsIn(in.Parents),
		Documents: mapOrNil(in.Documents, func(d gen.TravellerDocument) watchlist.TravellerDocument {
			return watchlist.TravellerDocument{Number: d.Number, Issuer: watchlist.Country(d.Issuer)}
		}),
		Photos: mapOrNil(in.Photos, func(p gen.TravellerPhoto) watchlist.TravellerPhoto {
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
		Nationality: string(t.Nationality), Parents: parentsOut(t.Parents),
		Documents: mapOrNil(t.Documents, func(d watchlist.TravellerDocument) gen.TravellerDocument {
			return gen.TravellerDocument{Number: d.Number, Issuer: string(d.Issuer)}
		}),
		Photos: mapOrNil(t.Photos, func(p watchlist.TravellerPhoto) gen.TravellerPhoto {
			return gen.TravellerPhoto{Image: p.Image, OfDocument: p.Source == watchlist.SourceDocument}
		}),
	}
}
