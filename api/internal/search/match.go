package search

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"strconv"
	"strings"

	"vigie/cluster/registry"
	searches "vigie/node/search"

	"vigie/api/client"
	"vigie/api/gen"
	"vigie/api/internal/access"
	"vigie/api/internal/request"
	"vigie/api/internal/wire"
	"vigie/index/listing"
	"vigie/watchlist"
	"vigie/watchlist/command"
	"vigie/watchlist/stop/lifecycle"
)

// Handler serves searches and the reading of documents.
type Handler struct {
	*request.Env
	Access   *access.Filter
	Receipts *access.Receipts
	Audit    *request.Recorder
	Photos   *request.Photos
	Matcher  searches.Matcher
}

// DefaultLimit is how many candidates a lead has at most unless the request says otherwise.
const DefaultLimit = 10

// Match answers a probe with a lead. The probe lives in this call alone: nothing of it is logged, counted or audited but which kinds
// of evidence it held.
func (h *Handler) Match(ctx context.Context, req gen.MatchRequestObject) (gen.MatchResponseObject, error) {
	c := request.CallOf(ctx)
	in := req.JSONBody
	if req.MultipartBody != nil {
		in = new(client.MatchRequest)
		if err := h.Photos.ReadProbeForm(req.MultipartBody, "MatchRequest", in, &in.Photos); err != nil {
			return nil, err
		}
	}
	c.Event.Purpose, c.Event.Reason = watchlist.Purpose(in.Purpose), in.Reason
	p, zone, err := h.buildProbe(in)
	if err != nil {
		return nil, err
	}
	c.Event.Evidence = listEvidenceKinds(p)
	for _, question := range p.CannotAnswer {
		c.Event.Changes = append(c.Event.Changes, "cannot_answer="+question)
	}
	if c.Caller.Role == watchlist.RoleOfficer && len(in.Templates) > 0 && !c.Caller.Templates {
		e := request.FailField("forbidden", "/templates", "not_allowed", "send photos, or have an administrator make a key with templates")
		e.Detail = "Whoever chooses templates can work out a listed person's: it takes an API key that was made for it."
		return nil, e
	}
	if in.MinIndex > 0 {
		if err := h.WaitIndex(ctx, uint64(in.MinIndex)); err != nil {
			return nil, err
		}
	}
	out, err := h.searchProbe(ctx, p, findNameGap(p, len(in.Names) > 0, zone != nil))
	if err != nil {
		return nil, convertMatchError(err, in)
	}
	out.Mrz = watchlist.ValueOf(zone)
	if hasChip(in.Chip) {
		out.Chip = makeChipNotice()
	}
	out.OpenReferrals = h.findOpenReferrals(ctx, out)
	return gen.Match200JSONResponse(*out), nil
}

// searchProbe searches for one traveller and returns the lead as the caller may see it, with its receipt. It fills in the
// audit event of the call in ctx, which must be recorded before the lead leaves the node.
func (h *Handler) searchProbe(ctx context.Context, p *watchlist.Probe, gap nameGap) (*client.Lead, error) {
	c := request.CallOf(ctx)
	v := h.Access.VisibilityOf(c)
	p.FirstLine, p.Hidden = c.Caller.Role == watchlist.RoleOfficer, v.HiddenEntries()
	p.Program = c.Caller.Machine
	var lead *watchlist.Lead
	search := func() (err error) {
		lead, err = h.Matcher.Match(ctx, *p)
		return err
	}
	if err := h.Scheduler.RunSearch(ctx, p, search); err != nil {
		return nil, err
	}
	if lead.Query == "" {
		id := h.NewID()
		lead.Query = watchlist.QueryID(id)
	}
	askForName(lead, p, gap)
	// A program gets namesakes in order to ask about them, which is over once the questions are.
	if p.FirstLine && len(p.CannotAnswer) > 0 && lead.Outcome != watchlist.OutcomeNeedMore {
		lead.Candidates = slices.DeleteFunc(lead.Candidates, func(x watchlist.Candidate) bool { return !x.AboveThreshold && !x.Unsettled })
	}
	h.auditLead(c, lead)
	h.Metrics.ObserveLead(lead)
	if p.FirstLine || p.Hidden != nil {
		h.Receipts.Withhold(c, lead)
	}
	receipt, err := h.Receipts.Issue(c, lead)
	if err != nil {
		return nil, err
	}
	out := h.Access.LimitLead(c, v, lead, p.Explain)
	if p.FirstLine {
		access.RemoveFigures(&out)
		// A program that does not send cannot_answer may not know the value "withheld". It is shown namesakes anyway.
		if !p.Program || len(p.CannotAnswer) > 0 {
			access.ConcealCandidates(&out)
		}
	}
	out.Receipt = receipt
	if out.QuestionReceipt, err = h.Receipts.IssueQuestion(c, lead); err != nil {
		return nil, err
	}
	return &out, h.Receipts.IssueSightings(c, lead, out.Objects)
}

// auditLead adds to the audit event which list a lead saw and what it showed.
func (h *Handler) auditLead(c *request.Call, l *watchlist.Lead) {
	c.SetStamp(l.Stamp)
	auditSearch(c, l.Query, l.Models, l.OperatingPoint, l.SecondPoint)
	c.Event.Suppressed, c.Event.LeadOutcome, c.Event.Decision = l.Suppressed, l.Outcome, l.Decision
	for _, x := range l.Candidates {
		c.Event.Entries = append(c.Event.Entries, x.Entry.ID)
	}
	if slices.Contains(c.Event.Evidence, watchlist.EvidenceFace) {
		lifecycle.NoteFaceScores(&c.Event, slices.Concat(l.Candidates, l.Withheld))
	}
	for _, x := range l.Documents {
		c.Event.Reports = append(c.Event.Reports, x.Report.ID)
	}
	for _, x := range l.Objects {
		c.Event.Entries = watchlist.AppendMissing(c.Event.Entries, x.Entry.ID)
	}
	for _, x := range l.Cues {
		if _, isPoorPhoto := watchlist.CueAdvice(x.Code); isPoorPhoto {
			c.Event.Changes = append(c.Event.Changes, "cue="+x.Code)
		}
		if x.Entry != "" && !slices.Contains(c.Event.Entries, x.Entry) {
			c.Event.Entries = append(c.Event.Entries, x.Entry)
		}
	}
}

// buildProbe converts a request. It also returns what the request's MRZ says, or nil.
func (h *Handler) buildProbe(in *client.MatchRequest) (*watchlist.Probe, *client.MrzResult, error) {
	p := &watchlist.Probe{
		Sex: watchlist.Sex(in.Sex), Nationality: watchlist.Country(in.Nationality),
		Purpose: watchlist.Purpose(in.Purpose), Reason: in.Reason, Limit: in.Limit, Explain: in.Explain,
		FromDocument: wire.CastAll[watchlist.EvidenceKind](in.FromDocument), CannotAnswer: wire.CastAll[string](in.CannotAnswer),
	}
	p.Limit = cmp.Or(p.Limit, DefaultLimit)
	var errs watchlist.ValidationError
	p.Birth = wire.BirthIn(in.Birth.Date, in.Birth.To, strings.TrimSpace(in.Birth.Place), "/birth", &errs)
	p.Parents, p.Objects = wire.ParentsIn(in.Parents), watchlist.Map(in.Objects, wire.ObjectIn)
	wire.CountryIn(in.Nationality, "/nationality", &errs)
	for i, d := range in.Documents {
		wire.CountryIn(d.Issuer, "/documents/"+strconv.Itoa(i)+"/issuer", &errs)
		document := wire.ProbeDocumentIn(d)
		document.Expiry = wire.DateIn(d.Expiry, "/documents/"+strconv.Itoa(i)+"/expiry", &errs)
		p.Documents = append(p.Documents, document)
	}
	if len(errs) > 0 {
		return nil, nil, errs
	}
	err := request.CheckBirth(p.Birth, "/birth/date", h.Now())
	if err != nil {
		return nil, nil, err
	}
	if p.Photos, p.Templates, err = h.Photos.ConvertFaces(in.Photos, in.Templates); err != nil {
		return nil, nil, err
	}
	inNames, err := h.readNames(in.Names, p)
	if err != nil {
		return nil, nil, err
	}
	zone, err := h.readDocument(in, p)
	if err != nil {
		return nil, nil, err
	}
	for _, d := range inNames {
		if d.Probe(p); zone == nil && d.Format != "" {
			zone = mrzOut(&d, "/mrz", h.Now())
		}
	}
	return p, zone, nil
}

func listEvidenceKinds(p *watchlist.Probe) []watchlist.EvidenceKind {
	var out []watchlist.EvidenceKind
	for _, k := range []struct {
		kind watchlist.EvidenceKind
		has  bool
	}{
		{watchlist.EvidenceFace, len(p.Photos)+len(p.Templates) > 0},
		{watchlist.EvidenceName, len(p.Names) > 0},
		{watchlist.EvidenceBirth, !p.Birth.From.IsZero()},
		{watchlist.EvidenceSex, p.Sex != watchlist.SexUnknown},
		{watchlist.EvidenceNationality, p.Nationality != ""},
		{watchlist.EvidenceDocument, len(p.Documents) > 0},
		{watchlist.EvidenceParents, p.Parents != watchlist.Parents{}},
		{watchlist.EvidenceBirthPlace, p.Birth.Place != ""},
		{watchlist.EvidenceObject, len(p.Objects) > 0},
	} {
		if k.has {
			out = append(out, k.kind)
		}
	}
	return out
}

// pointedError is an error that knows which part of the probe it is about.
type pointedError interface{ JSONPointer() string }

// convertMatchError points the matcher's errors at the request as it was sent, whose lists lack the names and documents that came
// from an MRZ.
func convertMatchError(err error, in *client.MatchRequest) error {
	if _, ok := errors.AsType[*watchlist.FaceError](err); ok {
		return pointAtChip(convertFaceError(err, len(in.Photos), len(in.Templates)), in)
	}
	var list watchlist.ValidationError
	if !errors.As(err, &list) {
		return err
	}
	moved := make(watchlist.ValidationError, len(list))
	for i, f := range list {
		f.Pointer = redirectToMRZ(f.Pointer, "/names/", len(in.Names))
		f.Pointer = redirectToMRZ(f.Pointer, "/documents/", len(in.Documents))
		moved[i] = f
	}
	return moved
}

// convertFaceError points a face error at its photo, in a probe with the given numbers of photos and templates.
func convertFaceError(err error, photos, templates int) error {
	var where pointedError
	switch {
	case errors.As(err, &where):
		return request.PointAtPhoto(err, where.JSONPointer())
	case photos == 1 && templates == 0:
		return request.PointAtPhoto(err, "/photos/0")
	}
	return err
}

func redirectToMRZ(pointer, prefix string, sent int) string {
	rest, ok := strings.CutPrefix(pointer, prefix)
	if !ok {
		return pointer
	}
	number, _, _ := strings.Cut(rest, "/")
	if n, err := strconv.Atoi(number); err == nil && n >= sent {
		return "/mrz/lines"
	}
	return pointer
}

// auditSearch adds a search's id, models and thresholds to the audit event. second is nil without a second encoder.
func auditSearch(
	c *request.Call, id watchlist.QueryID, models map[string]string, first watchlist.OperatingPoint, second *watchlist.OperatingPoint,
) {
	c.Event.Query, c.Event.Models, c.Event.Threshold = id, models, wire.Finite(first.Threshold)
	if second != nil {
		c.Event.SecondThreshold = wire.Finite(second.Threshold)
	}
}

// subjectLimit is how many entries a search for a claimant returns at most: as many as a step of a case can name.
const subjectLimit = watchlist.MaxNames

// SearchForSubject searches for what is held about a claimant, by the claimant's own data. It also finds entries that match no
// traveller.
func (h *Handler) SearchForSubject(ctx context.Context, req gen.SearchForSubjectRequestObject) (gen.SearchForSubjectResponseObject, error) {
	c := request.CallOf(ctx)
	c.Event.Subject, c.Event.Purpose = "case:"+req.Case, watchlist.PurposeInvestigation
	c.Event.Reason = "request " + req.Case + " of a person about their own data"
	if c.Caller.Machine {
		return nil, request.FailWithAdvice("people_only")
	}
	if err := h.CatchUp(ctx); err != nil {
		return nil, err
	}
	k, err := registry.Cases.Get(h.Node.Accounts, watchlist.CaseID(req.Case))
	if err != nil {
		return nil, err
	}
	if k.Claimant == nil {
		return nil, watchlist.ErrNotFound
	}
	// Drafts, suspended entries and those that have ended match no traveller, but are held all the same.
	now := h.Now().UnixMilli()
	pickInactive := func(g listing.Group) []*listing.Row { return g[:len(g)-len(g.SkipInactive(now))] }
	unsearched := func(yield func(*watchlist.Entry, error) bool) {
		// They are picked after the search, so that an entry that ends meanwhile is not missed.
		h.Node.Imports.EachEntry(ctx, listing.PickRows(h.Node.Listing.ListGroups(), pickInactive))(yield)
	}
	p := &watchlist.Probe{
		Names: k.Claimant.Names, Birth: k.Claimant.Birth, Documents: k.Claimant.Documents,
		Purpose: c.Event.Purpose, Reason: c.Event.Reason, Limit: subjectLimit, Besides: unsearched,
	}
	if p.Photos, _, err = h.Photos.ConvertFaces(req.Body.Photos, nil); err != nil {
		return nil, err
	}
	c.Event.Evidence = listEvidenceKinds(p)
	v := h.Access.VisibilityOf(c)
	p.Hidden = v.HiddenEntries()
	var lead *watchlist.Lead
	search := func() (err error) {
		lead, err = h.Matcher.Match(ctx, *p)
		return err
	}
	if err := h.Scheduler.Run(ctx, request.LongJobs, search); err != nil {
		return nil, convertFaceError(err, len(p.Photos), 0)
	}
	h.auditLead(c, lead)
	if p.Hidden != nil {
		h.Receipts.Withhold(c, lead)
	}
	step := watchlist.CaseStep{
		Act: watchlist.CaseSearched, Text: "by their own data", Entries: c.Event.Entries[:min(len(c.Event.Entries), subjectLimit)],
	}
	step.ID = h.NewID()
	if _, err := h.Propose(ctx, request.Idempotency{}, command.CaseAdd{ID: k.ID, Step: step}); err != nil {
		return nil, err
	}
	out := h.Access.LimitLead(c, v, lead, false)
	return gen.SearchForSubject200JSONResponse(out), nil
}
