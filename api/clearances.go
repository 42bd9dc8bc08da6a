package api

import (
	"context"
	"crypto/rand"
	"strconv"
	"strings"

	"vigie/api/gen"
	"vigie/watchlist"
	"vigie/watchlist/command"
	"vigie/watchlist/docnum"
)

// ClearTraveller remembers the traveller of a record as another person. The numbers of
// their documents end here: neither log, audit nor idempotency record gets them.
func (s *service) ClearTraveller(ctx context.Context, req gen.ClearTravellerRequestObject) (gen.ClearTravellerResponseObject, error) {
	c, in := callOf(ctx), req.Body
	a, err := s.beginClearance(ctx, c, req.Adjudication, in.Reason)
	if err != nil {
		return nil, err
	}
	salt := make([]byte, watchlist.ClearanceSalt)
	_, _ = rand.Read(salt) // never fails since Go 1.24
	x := watchlist.Clearance{Adjudication: a.ID, Entry: a.Encounter.Entry, Salt: salt, Misused: in.MisusedIdentity, Reason: strings.TrimSpace(in.Reason), Until: in.Until.UnixMilli()}
	var errs watchlist.ValidationError
	for i, n := range in.Documents {
		n = numberIn(n)
		before := len(errs)
		watchlist.CheckDocument(watchlist.Document{Type: "other", Number: n}, "/documents/"+strconv.Itoa(i), &errs)
		if len(errs) == before && !docnum.Identifies(docnum.Normalise(n)) {
			errs = append(errs, watchlist.FieldError{Pointer: "/documents/" + strconv.Itoa(i), Code: "malformed", Detail: "too short or too common to be one document's alone: others would be taken for this traveller"})
		}
		x.Marks = append(x.Marks, watchlist.MarkDocument(salt, x.Entry, n))
	}
	if len(errs) > 0 {
		for i := range errs { // a number is the whole item
			errs[i].Pointer = strings.TrimSuffix(errs[i].Pointer, "/number")
		}
		return nil, errs
	}
	c.event.Changes = []string{"until=" + in.Until.UTC().Format("2006-01-02"), "documents=" + strconv.Itoa(len(in.Documents))}
	if in.MisusedIdentity {
		c.event.Changes = append(c.event.Changes, "misused_identity")
	}
	same := *in
	same.Documents = nil
	out, err := s.putClearance(ctx, req.Adjudication, newIdempotency(req.Params.IdempotencyKey, req.Adjudication, same), x)
	return gen.ClearTraveller200JSONResponse(out), err
}

// WithdrawClearance forgets the traveller again.
func (s *service) WithdrawClearance(ctx context.Context, req gen.WithdrawClearanceRequestObject) (gen.WithdrawClearanceResponseObject, error) {
	c, in := callOf(ctx), req.Body
	a, err := s.beginClearance(ctx, c, req.Adjudication, in.Reason)
	if err != nil {
		return nil, err
	}
	c.event.Changes = []string{"withdrawn"}
	i := newIdempotency(req.Params.IdempotencyKey, req.Adjudication, in)
	out, err := s.putClearance(ctx, req.Adjudication, i, watchlist.Clearance{Adjudication: a.ID, Reason: strings.TrimSpace(in.Reason)})
	return gen.WithdrawClearance200JSONResponse(out), err
}

// beginClearance returns the record that a clearance is about, and refuses API keys and records on documents.
func (s *service) beginClearance(ctx context.Context, c *call, id, reason string) (watchlist.Adjudication, error) {
	c.event.Reason, c.event.Subject = reason, "adjudication:"+id
	if c.caller.Machine {
		return watchlist.Adjudication{}, failWithAdvice("people_only")
	}
	a, err := s.findLatest(ctx, id)
	if err == nil && s.isAboutDocument(&a) {
		return a, &apiError{code: "bad_transition", detail: aboutDocumentDetail}
	}
	if err == nil {
		c.event.Entries = []watchlist.EntryID{a.Encounter.Entry}
	}
	return a, err
}

func (s *service) putClearance(ctx context.Context, id string, i idempotency, x watchlist.Clearance) (gen.ClearanceWritten, error) {
	r, err := s.propose(ctx, i, command.Clear{Clearance: x})
	if err != nil {
		if e := asAPIError(err); e.code == "bad_transition" {
			e.detail = "Only whoever was found not to be the same person is remembered so: decide first."
		}
		return gen.ClearanceWritten{}, err
	}
	return gen.ClearanceWritten{Id: id, Index: int64(r.Index), Replayed: r.Replayed}, nil
}

func clearedOut(c *watchlist.Clearance) gen.Cleared {
	if c == nil {
		return gen.Cleared{}
	}
	return gen.Cleared{At: timeAt(c.At), Until: timeAt(c.Until), MisusedIdentity: c.Misused, Advice: adviceOut(c.Notice())}
}

// clearedLineOut is like clearedOut, for a lead that does not show the entry.
func clearedLineOut(c *watchlist.Clearance) gen.Cleared {
	out := clearedOut(c)
	if c != nil {
		out.Advice = adviceOut(c.Line())
	}
	return out
}

// findClearance returns the clearance of a record, or the zero value.
func (s *service) findClearance(a *watchlist.Adjudication) (gen.Clearance, error) {
	all, err := s.deps.Adjudications.Clearances(a.Encounter.Entry)
	for _, c := range all {
		if c.Adjudication == a.ID {
			return gen.Clearance{At: timeAt(c.At), Until: timeAt(c.Until), By: c.By, Reason: c.Reason, MisusedIdentity: c.Misused, Documents: len(c.Marks)}, nil
		}
	}
	return gen.Clearance{}, err
}
