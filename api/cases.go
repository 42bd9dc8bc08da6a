package api

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"strconv"
	"strings"
	"time"

	"vigie/api/gen"
	"vigie/watchlist"
	"vigie/watchlist/command"
)

// listCases lists incidents or subject requests. Those with a running deadline come first, the earliest on top.
func (s *service) listCases(ctx context.Context, requests bool, minIndex int64) (gen.CaseList, error) {
	out := gen.CaseList{Items: []gen.Case{}}
	if err := s.prepareRead(ctx, false, minIndex); err != nil {
		return out, err
	}
	all, err := s.deps.Cases.Cases()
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
	now := s.opt.Now().UnixMilli()
	out.Items = mapAll(all, func(c watchlist.Case) gen.Case { return caseOut(&c, now) })
	return out, nil
}

// listRunningIncidents returns the incidents of which the data protection authority must still be notified.
func (s *service) listRunningIncidents() ([]gen.RunningCase, error) {
	all, err := s.deps.Cases.Cases()
	if err != nil {
		return nil, err
	}
	now := s.opt.Now().UnixMilli()
	var out []gen.RunningCase
	for _, c := range all {
		if !c.Kind.Request() && c.MetAt == 0 && c.ClosedAt == 0 {
			out = append(out, gen.RunningCase{Id: string(c.ID), Title: c.Title, Due: timeAt(c.Due), Late: c.Late(now)})
		}
	}
	return out, nil
}

// openCase begins a case with a first note.
func (s *service) openCase(ctx context.Context, i idempotency, in watchlist.Case, text string) (out gen.CaseWritten, err error) {
	c := callOf(ctx)
	if c.caller.Machine {
		return out, failWithAdvice("people_only")
	}
	step := watchlist.CaseStep{Act: watchlist.CaseNote, Text: text}
	if step.ID, err = s.deriveID(c, i, "case"); err != nil {
		return out, err
	}
	in.Steps = []watchlist.CaseStep{step}
	r, err := s.propose(ctx, i, command.CaseOpen{Case: in})
	if err != nil {
		return out, err
	}
	c.event.Subject = "case:" + string(r.Case)
	return gen.CaseWritten{Id: string(r.Case), Index: int64(r.Index), Replayed: r.Replayed}, nil
}

// addStep adds a step to an incident or to a subject request.
func (s *service) addStep(ctx context.Context, id string, key string, requests bool, in *gen.CaseStepInput) (out gen.CaseWritten, err error) {
	c := callOf(ctx)
	c.event.Subject, c.event.Changes = "case:"+id, []string{"act=" + string(in.Act)}
	if c.caller.Machine {
		return out, failWithAdvice("people_only")
	}
	if strings.HasPrefix(id, "D") != requests {
		return out, watchlist.ErrNotFound
	}
	i := newIdempotency(key, id, in)
	step := watchlist.CaseStep{Act: watchlist.CaseAct(in.Act), Text: in.Text, Reply: watchlist.CaseReply(in.Reply)}
	if !in.Due.IsZero() {
		step.Due = in.Due.UnixMilli()
	}
	if step.ID, err = s.deriveID(c, i, "step"); err != nil {
		return out, err
	}
	r, err := s.propose(ctx, i, command.CaseAdd{ID: watchlist.CaseID(id), Step: step})
	if refused := (*apiError)(nil); errors.As(err, &refused) && refused.code == "same_person" {
		refused.detail = "The incident is about what your own account did: another administrator must call it harmless, or close it."
	}
	return gen.CaseWritten{Id: id, Index: int64(r.Index), Replayed: r.Replayed}, err
}

// ListIncidents lists incidents.
func (s *service) ListIncidents(ctx context.Context, req gen.ListIncidentsRequestObject) (gen.ListIncidentsResponseObject, error) {
	out, err := s.listCases(ctx, false, req.Params.MinIndex)
	return gen.ListIncidents200JSONResponse(out), err
}

// OpenIncident records an incident; its clock began when it was noticed.
func (s *service) OpenIncident(ctx context.Context, req gen.OpenIncidentRequestObject) (gen.OpenIncidentResponseObject, error) {
	in := req.Body
	i := newIdempotency(req.Params.IdempotencyKey, "", in)
	out, err := s.openCase(ctx, i, watchlist.Case{Kind: watchlist.CaseIncident, Title: in.Title, KnownAt: in.KnownAt.UnixMilli()}, in.Text)
	return gen.OpenIncident200JSONResponse(out), err
}

// AddIncidentStep records what was done about an incident.
func (s *service) AddIncidentStep(ctx context.Context, req gen.AddIncidentStepRequestObject) (gen.AddIncidentStepResponseObject, error) {
	out, err := s.addStep(ctx, req.Case, req.Params.IdempotencyKey, false, req.Body)
	return gen.AddIncidentStep200JSONResponse(out), err
}

// ListSubjectRequests lists what people asked about their own data.
func (s *service) ListSubjectRequests(ctx context.Context, req gen.ListSubjectRequestsRequestObject) (gen.ListSubjectRequestsResponseObject, error) {
	out, err := s.listCases(ctx, true, req.Params.MinIndex)
	return gen.ListSubjectRequests200JSONResponse(out), err
}

// OpenSubjectRequest records a request of a person about their own data.
func (s *service) OpenSubjectRequest(ctx context.Context, req gen.OpenSubjectRequestRequestObject) (gen.OpenSubjectRequestResponseObject, error) {
	in := req.Body
	var errs watchlist.ValidationError
	p := in.Claimant
	who := &watchlist.Claimant{
		Names: mapAll(p.Names, probeNameIn), Contact: p.Contact, Proof: p.Proof,
		Birth: birthIn(p.Birth.Date, p.Birth.To, strings.TrimSpace(p.Birth.Place), "/claimant/birth", &errs),
	}
	for i, d := range p.Documents {
		countryIn(d.Issuer, "/claimant/documents/"+strconv.Itoa(i)+"/issuer", &errs)
		who.Documents = append(who.Documents, probeDocumentIn(d))
	}
	if len(errs) > 0 {
		return nil, errs
	}
	c := watchlist.Case{Kind: watchlist.CaseKind(in.Kind), Title: in.Title, KnownAt: in.ReceivedAt.UnixMilli(), Claimant: who}
	if c.Due = c.KnownAt + watchlist.RequestTerm; !in.Due.IsZero() {
		c.Due = in.Due.UnixMilli()
	}
	out, err := s.openCase(ctx, newIdempotency(req.Params.IdempotencyKey, "", in), c, "received")
	return gen.OpenSubjectRequest200JSONResponse(out), err
}

// AddSubjectRequestStep records what was done about a request.
func (s *service) AddSubjectRequestStep(ctx context.Context, req gen.AddSubjectRequestStepRequestObject) (gen.AddSubjectRequestStepResponseObject, error) {
	out, err := s.addStep(ctx, req.Case, req.Params.IdempotencyKey, true, req.Body)
	return gen.AddSubjectRequestStep200JSONResponse(out), err
}

// subjectLimit is how many entries a search for a claimant returns at most: as many as a step of a case can name.
const subjectLimit = watchlist.MaxNames

// SearchForSubject searches for what is held about a claimant, by the claimant's own data. It also finds entries that match no
// traveller.
func (s *service) SearchForSubject(ctx context.Context, req gen.SearchForSubjectRequestObject) (gen.SearchForSubjectResponseObject, error) {
	c := callOf(ctx)
	c.event.Subject, c.event.Purpose, c.event.Reason = "case:"+req.Case, watchlist.PurposeInvestigation, "request "+req.Case+" of a person about their own data"
	if c.caller.Machine {
		return nil, failWithAdvice("people_only")
	}
	if err := s.catchUp(ctx); err != nil {
		return nil, err
	}
	k, err := s.deps.Cases.Case(watchlist.CaseID(req.Case))
	if err != nil {
		return nil, err
	}
	if k.Claimant == nil {
		return nil, watchlist.ErrNotFound
	}
	// Drafts, suspended entries and those that have ended match no traveller, but are held all the same.
	now := s.opt.Now().UnixMilli()
	unsearched := walkEntries(ctx, s.deps.Entries, func(e *watchlist.Entry) bool { return !e.Matchable(now) })
	p := &watchlist.Probe{Names: k.Claimant.Names, Birth: k.Claimant.Birth, Documents: k.Claimant.Documents, Purpose: c.event.Purpose, Reason: c.event.Reason, Limit: subjectLimit, Besides: unsearched}
	if p.Photos, _, err = s.convertFaces(req.Body.Photos, nil); err != nil {
		return nil, err
	}
	c.event.Evidence = listEvidenceKinds(p)
	v, err := s.visibilityOf(c)
	if err != nil {
		return nil, err
	}
	p.Hidden = v.hiddenEntries()
	var lead *watchlist.Lead
	if err := s.runInSlot(ctx, func() (err error) { lead, err = s.deps.Matcher.Match(ctx, *p); return err }); err != nil {
		return nil, convertFaceError(err, len(p.Photos), 0)
	}
	s.auditLead(c, lead)
	if p.Hidden != nil {
		s.withhold(c, lead)
	}
	step := watchlist.CaseStep{Act: watchlist.CaseSearched, Text: "by their own data", Entries: c.event.Entries[:min(len(c.event.Entries), subjectLimit)]}
	if step.ID, err = s.opt.NewID(); err != nil {
		return nil, err
	}
	if _, err := s.propose(ctx, idempotency{}, command.CaseAdd{ID: k.ID, Step: step}); err != nil {
		return nil, err
	}
	out := s.limitLead(c, v, lead, false)
	return gen.SearchForSubject200JSONResponse(out), nil
}

func caseOut(c *watchlist.Case, now int64) gen.Case {
	out := gen.Case{
		Id: string(c.ID), Kind: gen.CaseKind(c.Kind), Title: c.Title, KnownAt: timeAt(c.KnownAt), Due: timeAt(c.Due), Late: c.Late(now), Open: c.ClosedAt == 0, Watch: c.Watch,
		Steps: mapAll(c.Steps, func(x watchlist.CaseStep) gen.CaseStep {
			return gen.CaseStep{Act: gen.CaseAct(x.Act), Text: x.Text, By: x.By, At: timeAt(x.At), Reply: gen.CaseReply(x.Reply), Due: optionalTime(x.Due), Entries: castAll[string](x.Entries)}
		}),
		MetAt: optionalTime(c.MetAt), ClosedAt: optionalTime(c.ClosedAt),
	}
	if p := c.Claimant; p != nil {
		out.Claimant = gen.Claimant{
			Names: mapAll(p.Names, func(n watchlist.Name) gen.ProbeName {
				return gen.ProbeName{Full: n.Full, Surname: n.Surname, Given: n.Given, Script: gen.Script(n.Script)}
			}),
			Contact: p.Contact, Proof: p.Proof,
			Documents: mapOrNil(p.Documents, func(d watchlist.Document) gen.ProbeDocument {
				return gen.ProbeDocument{Type: gen.DocumentType(d.Type), Number: d.Number, Issuer: string(d.Issuer)}
			}),
		}
		if !p.Birth.From.IsZero() {
			out.Claimant.Birth = gen.ProbeBirth{Date: p.Birth.From.String(), To: p.Birth.To.String()}
		}
		out.Claimant.Birth.Place = p.Birth.Place
	}
	return out
}

// optionalTime converts Unix milliseconds to a time in UTC, and 0 to the zero time, which answers leave out.
func optionalTime(ms int64) time.Time {
	if ms == 0 {
		return time.Time{}
	}
	return timeAt(ms)
}

// CaseReader reads this node's copy of what has a deadline by law.
type CaseReader interface {
	// Case returns watchlist.ErrNotFound for an unknown id.
	Case(id watchlist.CaseID) (watchlist.Case, error)
	Cases() ([]watchlist.Case, error)
	// Canaries lists the entries that nobody has business with.
	Canaries() ([]watchlist.Canary, error)
}
