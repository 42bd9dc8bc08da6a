package audit

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"strconv"
	"strings"

	"vigie/api/client"
	"vigie/api/gen"
	"vigie/api/internal/request"
	"vigie/api/internal/wire"
	"vigie/cluster/registry"
	"vigie/watchlist"
	"vigie/watchlist/command"
)

// listCases lists incidents or subject requests. Those with a running deadline come first, the earliest on top.
func (h *Handler) listCases(ctx context.Context, requests bool, minIndex int64) (client.CaseList, error) {
	out := client.CaseList{Items: []client.Case{}}
	if err := h.PrepareRead(ctx, false, minIndex); err != nil {
		return out, err
	}
	all, err := registry.Cases.List(h.Node.Accounts)
	if err != nil {
		return out, err
	}
	all = slices.DeleteFunc(all, func(c watchlist.Case) bool { return c.Export != nil || c.Kind.Request() != requests })
	slices.SortStableFunc(all, func(a, b watchlist.Case) int {
		if runs := a.MetAt == 0; runs != (b.MetAt == 0) {
			return map[bool]int{true: -1, false: 1}[runs]
		} else if runs {
			return cmp.Compare(a.Due, b.Due)
		}
		return cmp.Compare(b.KnownAt, a.KnownAt)
	})
	now := h.Now().UnixMilli()
	out.Items = wire.Map(all, func(c watchlist.Case) client.Case {
		one := caseOut(&c, now)
		for i := range one.Steps {
			one.Steps[i].ByName = h.Node.Papers.NameActor(one.Steps[i].By)
		}
		return one
	})
	return out, nil
}

// openCase begins a case with a first note.
func (h *Handler) openCase(ctx context.Context, i request.Idempotency, in watchlist.Case, text string) (out client.CaseWritten, err error) {
	c := request.CallOf(ctx)
	if c.Caller.Machine {
		return out, request.FailWithAdvice("people_only")
	}
	step := watchlist.CaseStep{Act: watchlist.CaseNote, Text: text}
	step.ID = h.DeriveID(c, i, "case")
	in.Steps = []watchlist.CaseStep{step}
	r, err := h.Propose(ctx, i, command.CaseOpen{Case: in})
	if err != nil {
		return out, err
	}
	c.Event.Subject = "case:" + string(r.Case)
	return client.CaseWritten{Id: string(r.Case), Index: int64(r.Index), Replayed: r.Replayed}, nil
}

// addStep adds a step to an incident or to a subject request.
func (h *Handler) addStep(
	ctx context.Context, id string, key string, requests bool, in *client.CaseStepInput,
) (out client.CaseWritten, err error) {
	c := request.CallOf(ctx)
	c.Event.Subject, c.Event.Changes = "case:"+id, []string{"act=" + string(in.Act)}
	if c.Caller.Machine {
		return out, request.FailWithAdvice("people_only")
	}
	if strings.HasPrefix(id, "D") != requests {
		return out, watchlist.ErrNotFound
	}
	i := request.NewIdempotency(key, id, in)
	step := watchlist.CaseStep{Act: watchlist.CaseAct(in.Act), Text: in.Text, Reply: watchlist.CaseReply(in.Reply), InError: in.InError}
	if in.InError {
		c.Event.Changes = append(c.Event.Changes, "in_error")
	}
	if !in.Due.IsZero() {
		step.Due = in.Due.UnixMilli()
	}
	step.ID = h.DeriveID(c, i, "step")
	r, err := h.Propose(ctx, i, command.CaseAdd{ID: watchlist.CaseID(id), Step: step})
	if refused := (*request.Error)(nil); errors.As(err, &refused) && refused.Code == "same_person" {
		refused.Detail = "The incident is about what your own account did: another administrator must call it harmless, or close it."
	}
	if request.HasCode(err, "bad_transition") {
		return out, request.FailDetail("bad_transition", "The case does not take this step: read it again. A closed case takes none. "+
			"Closing, and marking an error, need an act that has met the deadline. Only a running deadline is extended.")
	}
	return client.CaseWritten{Id: id, Index: int64(r.Index), Replayed: r.Replayed}, err
}

// ListIncidents lists incidents.
func (h *Handler) ListIncidents(ctx context.Context, req gen.ListIncidentsRequestObject) (gen.ListIncidentsResponseObject, error) {
	out, err := h.listCases(ctx, false, req.Params.MinIndex)
	return gen.ListIncidents200JSONResponse(out), err
}

// OpenIncident records an incident; its clock began when it was noticed.
func (h *Handler) OpenIncident(ctx context.Context, req gen.OpenIncidentRequestObject) (gen.OpenIncidentResponseObject, error) {
	in := req.Body
	i := request.NewIdempotency(req.Params.IdempotencyKey, "", in)
	out, err := h.openCase(ctx, i, watchlist.Case{Kind: watchlist.CaseIncident, Title: in.Title, KnownAt: in.KnownAt.UnixMilli()}, in.Text)
	return gen.OpenIncident200JSONResponse(out), err
}

// AddIncidentStep records what was done about an incident.
func (h *Handler) AddIncidentStep(ctx context.Context, req gen.AddIncidentStepRequestObject) (gen.AddIncidentStepResponseObject, error) {
	out, err := h.addStep(ctx, req.Case, req.Params.IdempotencyKey, false, req.Body)
	return gen.AddIncidentStep200JSONResponse(out), err
}

// ListSubjectRequests lists what people asked about their own data.
func (h *Handler) ListSubjectRequests(
	ctx context.Context, req gen.ListSubjectRequestsRequestObject,
) (gen.ListSubjectRequestsResponseObject, error) {
	out, err := h.listCases(ctx, true, req.Params.MinIndex)
	return gen.ListSubjectRequests200JSONResponse(out), err
}

// OpenSubjectRequest records a request of a person about their own data.
func (h *Handler) OpenSubjectRequest(
	ctx context.Context, req gen.OpenSubjectRequestRequestObject,
) (gen.OpenSubjectRequestResponseObject, error) {
	in := req.Body
	var errs watchlist.ValidationError
	p := in.Claimant
	who := &watchlist.Claimant{
		Names: wire.Map(p.Names, wire.ProbeNameIn), Contact: p.Contact, Proof: p.Proof,
		Birth: wire.BirthIn(p.Birth.Date, p.Birth.To, strings.TrimSpace(p.Birth.Place), "/claimant/birth", &errs),
	}
	for i, d := range p.Documents {
		wire.CountryIn(d.Issuer, "/claimant/documents/"+strconv.Itoa(i)+"/issuer", &errs)
		who.Documents = append(who.Documents, wire.ProbeDocumentIn(d))
	}
	if len(errs) > 0 {
		return nil, errs
	}
	if err := request.CheckBirth(who.Birth, "/claimant/birth/date", h.Now()); err != nil {
		return nil, err
	}
	c := watchlist.Case{Kind: watchlist.CaseKind(in.Kind), Title: in.Title, KnownAt: in.ReceivedAt.UnixMilli(), Claimant: who}
	if c.Due = c.KnownAt + watchlist.RequestTerm; !in.Due.IsZero() {
		c.Due = in.Due.UnixMilli()
	}
	out, err := h.openCase(ctx, request.NewIdempotency(req.Params.IdempotencyKey, "", in), c, "received")
	return gen.OpenSubjectRequest200JSONResponse(out), err
}

// AddSubjectRequestStep records what was done about a request.
func (h *Handler) AddSubjectRequestStep(
	ctx context.Context, req gen.AddSubjectRequestStepRequestObject,
) (gen.AddSubjectRequestStepResponseObject, error) {
	out, err := h.addStep(ctx, req.Case, req.Params.IdempotencyKey, true, req.Body)
	return gen.AddSubjectRequestStep200JSONResponse(out), err
}

func caseOut(c *watchlist.Case, now int64) client.Case {
	out := client.Case{
		Id: string(c.ID), Kind: client.CaseKind(c.Kind), Title: c.Title, KnownAt: wire.TimeAt(c.KnownAt),
		Due: wire.TimeAt(c.Due), Late: c.Late(now), Open: c.ClosedAt == 0, Watch: c.Watch, EdgePost: c.EdgePost,
		Steps: wire.Map(c.Steps, func(x watchlist.CaseStep) client.CaseStep {
			return client.CaseStep{
				Act: client.CaseAct(x.Act), InError: x.InError,
				Text: x.Text, By: x.By, At: wire.TimeAt(x.At), Reply: client.CaseReply(x.Reply),
				Due: wire.OptionalTime(x.Due), Entries: wire.CastAll[string](x.Entries),
			}
		}),
		MetAt: wire.OptionalTime(c.MetAt), ClosedAt: wire.OptionalTime(c.ClosedAt),
	}
	if p := c.Claimant; p != nil {
		out.Claimant = client.Claimant{
			Names: wire.Map(p.Names, func(n watchlist.Name) client.ProbeName {
				return client.ProbeName{Full: n.Full, Surname: n.Surname, Given: n.Given, Script: client.Script(n.Script)}
			}),
			Contact: p.Contact, Proof: p.Proof,
			Documents: watchlist.Map(p.Documents, func(d watchlist.Document) client.ProbeDocument {
				return client.ProbeDocument{Type: client.DocumentType(d.Type), Number: d.Number, Issuer: string(d.Issuer)}
			}),
		}
		if !p.Birth.From.IsZero() {
			out.Claimant.Birth = client.ProbeBirth{Date: p.Birth.From.String(), To: p.Birth.To.String()}
		}
		out.Claimant.Birth.Place = p.Birth.Place
	}
	return out
}

// ListCanaries lists the decoy entries.
func (h *Handler) ListCanaries(ctx context.Context, req gen.ListCanariesRequestObject) (gen.ListCanariesResponseObject, error) {
	if err := h.PrepareRead(ctx, false, req.Params.MinIndex); err != nil {
		return nil, err
	}
	all, err := h.Node.Accounts.Canaries()
	return gen.ListCanaries200JSONResponse{Items: wire.Map(all, func(c watchlist.Canary) client.Canary {
		return client.Canary{
			EntryId: string(c.Entry), Reason: c.Reason, By: c.By, ByName: h.Node.Papers.NameActor(c.By), At: wire.TimeAt(c.At),
		}
	})}, err
}

// MarkCanary marks an entry as a decoy, or removes the mark.
func (h *Handler) MarkCanary(ctx context.Context, req gen.MarkCanaryRequestObject) (gen.MarkCanaryResponseObject, error) {
	c, in := request.CallOf(ctx), req.Body
	// The event does not name the entry as one: who reads the log would learn of it.
	c.Event.Subject, c.Event.Reason = "canary", in.Reason
	i := request.NewIdempotency(req.Params.IdempotencyKey, "", in)
	canary := watchlist.Canary{Entry: watchlist.EntryID(in.EntryId), Reason: in.Reason}
	r, err := h.Propose(ctx, i, command.CanaryPut{Canary: canary, Drop: in.Drop})
	return gen.MarkCanary200JSONResponse{Id: in.EntryId, Index: int64(r.Index), Replayed: r.Replayed}, err
}
