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
	a, err := s.clearing(ctx, c, req.Adjudication, in.Reason)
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
	out, err := s.clear(ctx, req.Adjudication, idempotentFor(req.Params.IdempotencyKey, req.Adjudication, same), x)
	return gen.ClearTraveller200JSONResponse(out), err
}

// WithdrawClearance forgets the traveller again.
func (s *service) WithdrawClearance(ctx context.Context, req gen.WithdrawClearanceRequestObject) (gen.WithdrawClearanceResponseObject, error) {
	c, in := callOf(ctx), req.Body
	a, err := s.clearing(ctx, c, req.Adjudication, in.Reason)
	if err != nil {
		return nil, err
	}
	c.event.Changes = []string{"withdrawn"}
	i := idempotentFor(req.Params.IdempotencyKey, req.Adjudication, in)
	out, err := s.clear(ctx, req.Adjudication, i, watchlist.Clearance{Adjudication: a.ID, Reason: strings.TrimSpace(in.Reason)})
	return gen.WithdrawClearance200JSONResponse(out), err
}

// clearing begins a decision on a record.
func (s *service) clearing(ctx context.Context, c *call, id, reason string) (watchlist.Adjudication, error) {
	c.event.Reason, c.event.Subject = reason, "adjudication:"+id
	if c.who.Machine {
		return watchlist.Adjudication{}, verdictFail("people_only")
	}
	a, err := s.adjudication(ctx, id)
	if err == nil && s.isAboutDocument(&a) {
		return a, &apiError{code: "bad_transition", detail: aboutDocument}
	}
	if err == nil {
		c.event.Entries = []watchlist.EntryID{a.Encounter.Entry}
	}
	return a, err
}

func (s *service) clear(ctx context.Context, id string, i idempotent, x watchlist.Clearance) (gen.ClearanceWritten, error) {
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
	return gen.Cleared{At: millis(c.At), Until: millis(c.Until), MisusedIdentity: c.Misused, Advice: adviceOut(c.Notice())}
}

// clearedLineOut is clearedOut for a lead that does not show the entry.
func clearedLineOut(c *watchlist.Clearance) gen.Cleared {
	out := clearedOut(c)
	if c != nil {
		out.Advice = adviceOut(c.Line())
	}
	return out
}

// clearanceOf gives that of a record, the zero value for none.
func (s *service) clearanceOf(a *watchlist.Adjudication) (gen.Clearance, error) {
	all, err := s.deps.Adjudications.Clearances(a.Encounter.Entry)
	for _, c := range all {
		if c.Adjudication == a.ID {
			return gen.Clearance{At: millis(c.At), Until: millis(c.Until), By: c.By, Reason: c.Reason, MisusedIdentity: c.Misused, Documents: len(c.Marks)}, nil
		}
	}
	return gen.Clearance{}, err
}
