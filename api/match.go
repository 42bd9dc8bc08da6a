package api

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"strconv"
	"strings"

	"vigie/api/gen"
	"vigie/watchlist"
	"vigie/watchlist/docnum"
)

// defaultLimit is how many candidates a lead has at most unless the request says otherwise.
const defaultLimit = 10

// maxNumber is the longest document number that is searched. A probe may send more, for the labels and remarks around it.
const maxNumber = 40

// Match answers a probe with a lead. The probe lives in this call alone: nothing
// of it is logged, counted or audited but which kinds of evidence it held.
func (s *service) Match(ctx context.Context, req gen.MatchRequestObject) (gen.MatchResponseObject, error) {
	c := callOf(ctx)
	in := req.JSONBody
	if req.MultipartBody != nil {
		in = new(gen.MatchRequest)
		if err := s.readProbeForm(req.MultipartBody, "MatchRequest", in, &in.Photos); err != nil {
			return nil, err
		}
	}
	c.event.Purpose, c.event.Reason = watchlist.Purpose(in.Purpose), in.Reason
	p, zone, err := s.buildProbe(in)
	if err != nil {
		return nil, err
	}
	c.event.Evidence = listEvidenceKinds(p)
	if c.caller.Role == watchlist.RoleOfficer && len(in.Templates) > 0 && !c.caller.Templates {
		e := failField("forbidden", "/templates", "not_allowed", "send photos, or have an administrator make a key with templates")
		e.detail = "Whoever chooses templates can work out a listed person's: it takes an API key that was made for it."
		return nil, e
	}
	if in.MinIndex > 0 {
		if err := s.waitIndex(ctx, uint64(in.MinIndex)); err != nil {
			return nil, err
		}
	}
	// A name was sent and none is searched if the name field held only the data line of a zone.
	out, err := s.searchProbe(ctx, p, len(in.Names) > 0 && len(p.Names) == 0)
	if err != nil {
		return nil, convertMatchError(err, in)
	}
	if zone != nil {
		out.Mrz = *zone
	}
	if hasChip(in.Chip) {
		out.Chip = makeChipNotice()
	}
	return gen.Match200JSONResponse(*out), nil
}

// searchProbe searches for one traveller and returns the lead as the caller may see it, with its receipt. It fills in the
// audit event of the call in ctx, which must be recorded before the lead leaves the node. With needsName, the caller is
// asked for the traveller's name unless the rest of the probe is enough to refer.
func (s *service) searchProbe(ctx context.Context, p *watchlist.Probe, needsName bool) (*gen.Lead, error) {
	c := callOf(ctx)
	v, err := s.visibilityOf(c)
	if err != nil {
		return nil, err
	}
	p.FirstLine, p.Hidden = c.caller.Role == watchlist.RoleOfficer, v.hiddenEntries()
	p.Program = c.caller.Machine
	var lead *watchlist.Lead
	if err := s.runInSlot(ctx, func() (err error) { lead, err = s.deps.Matcher.Match(ctx, *p); return err }); err != nil {
		return nil, err
	}
	if lead.Query == "" {
		id, err := s.opt.NewID()
		if err != nil {
			return nil, err
		}
		lead.Query = watchlist.QueryID(id)
	}
	if needsName {
		askForName(lead)
	}
	s.auditLead(c, lead)
	s.metrics.observeLead(lead)
	if p.FirstLine || p.Hidden != nil {
		s.withhold(c, lead)
	}
	out := s.limitLead(c, v, lead, p.Explain)
	if p.FirstLine {
		removeFigures(&out)
	}
	if out.Receipt, err = s.issue(c, lead); err != nil {
		return nil, err
	}
	return &out, nil
}

// askForName turns the outcome none into a request for the traveller's name.
func askForName(lead *watchlist.Lead) {
	if cmp.Or(lead.Outcome, watchlist.OutcomeNone) == watchlist.OutcomeNone {
		advice, _ := watchlist.SettleAdvice(watchlist.SettleNameOfTraveller)
		lead.Outcome, lead.AskFor = watchlist.OutcomeNeedMore, []watchlist.Settle{{Code: watchlist.SettleNameOfTraveller, Advice: advice}}
	}
}

// busyDetail is the answer to a search that found no slot, or no place in the gallery's queue.
const busyDetail = "More searches are waiting than this node takes. Nothing was searched: send it again in a moment."

// runInSlot waits for a free slot and runs a search in it, whatever its number of photos. A search that can't have its turn is
// counted and refused.
func (s *service) runInSlot(ctx context.Context, search func() error) error {
	sctx, cancel := context.WithTimeout(ctx, s.opt.MatchPatience)
	defer cancel()
	if err := s.matches.Acquire(sctx, 1); err != nil {
		if ctx.Err() != nil {
			return ctx.Err()
		}
		s.metrics.refused.WithLabelValues(queueSlots).Inc()
		return &apiError{code: "overloaded", detail: busyDetail}
	}
	defer s.matches.Release(1)
	err := search()
	if errors.Is(err, watchlist.ErrOverloaded) {
		s.metrics.refused.WithLabelValues(queueGallery).Inc()
		return &apiError{code: "overloaded", detail: busyDetail}
	}
	return err
}

// auditLead adds to the audit event which list a lead saw and what it showed.
func (s *service) auditLead(c *call, l *watchlist.Lead) {
	c.setStamp(l.Stamp)
	auditSearch(c, l.Query, l.Models, l.OperatingPoint, l.SecondPoint)
	c.event.Suppressed, c.event.LeadOutcome, c.event.Decision = l.Suppressed, l.Outcome, l.Decision
	for _, x := range l.Candidates {
		c.event.Entries = append(c.event.Entries, x.Entry.ID)
	}
	for _, x := range l.Documents {
		c.event.Reports = append(c.event.Reports, x.Report.ID)
	}
	for _, x := range l.Cues {
		if x.Entry != "" && !slices.Contains(c.event.Entries, x.Entry) {
			c.event.Entries = append(c.event.Entries, x.Entry)
		}
	}
}

// buildProbe converts a request. It also returns what the request's MRZ says, or nil.
func (s *service) buildProbe(in *gen.MatchRequest) (*watchlist.Probe, *gen.MrzResult, error) {
	p := &watchlist.Probe{
		Sex: watchlist.Sex(in.Sex), Nationality: watchlist.Country(in.Nationality),
		Purpose: watchlist.Purpose(in.Purpose), Reason: in.Reason, Limit: in.Limit, Explain: in.Explain,
	}
	p.Limit = cmp.Or(p.Limit, defaultLimit)
	var errs watchlist.ValidationError
	p.Birth = birthIn(in.Birth.Date, in.Birth.To, strings.TrimSpace(in.Birth.Place), "/birth", &errs)
	p.Parents = parentsIn(in.Parents)
	countryIn(in.Nationality, "/nationality", &errs)
	for i, d := range in.Documents {
		countryIn(d.Issuer, "/documents/"+strconv.Itoa(i)+"/issuer", &errs)
		document := probeDocumentIn(d)
		document.Expiry = dateIn(d.Expiry, "/documents/"+strconv.Itoa(i)+"/expiry", &errs)
		p.Documents = append(p.Documents, document)
	}
	if len(errs) > 0 {
		return nil, nil, errs
	}
	var err error
	if p.Photos, p.Templates, err = s.convertFaces(in.Photos, in.Templates); err != nil {
		return nil, nil, err
	}
	inNames, err := s.readNames(in.Names, p)
	if err != nil {
		return nil, nil, err
	}
	zone, err := s.readDocument(in, p)
	if err != nil {
		return nil, nil, err
	}
	for _, d := range inNames {
		if d.Probe(p); zone == nil && d.Format != "" {
			zone = mrzOut(&d, "/mrz", s.opt.Now())
		}
	}
	return p, zone, nil
}

// convertFaces checks and converts the photos and templates of a probe.
func (s *service) convertFaces(photos []gen.PhotoInput, templates []gen.TemplateInput) ([]watchlist.Photo, []watchlist.FaceSample, error) {
	var (
		pictures []watchlist.Photo
		samples  []watchlist.FaceSample
	)
	for i, t := range templates {
		sample, err := s.convertTemplate(t, "/templates/"+strconv.Itoa(i))
		if err != nil {
			return nil, nil, err
		}
		samples = append(samples, sample)
	}
	for i, ph := range photos {
		if err := s.checkSize(ph.Image, "/photos/"+strconv.Itoa(i)+"/image"); err != nil {
			return nil, nil, err
		}
		pictures = append(pictures, watchlist.Photo{Bytes: ph.Image, Face: boxIn(ph.Face), Source: watchlist.PhotoSource(ph.Source)})
	}
	return pictures, samples, nil
}

// probeNameIn converts a name of a traveller or claimant.
func probeNameIn(n gen.ProbeName) watchlist.Name {
	return watchlist.Name{
		Kind: watchlist.NamePrimary, Script: watchlist.Script(n.Script),
		Full: strings.TrimSpace(n.Full), Surname: strings.TrimSpace(n.Surname), Given: strings.TrimSpace(n.Given),
	}
}

// probeDocumentIn converts a document of a traveller or claimant, without its expiry.
func probeDocumentIn(d gen.ProbeDocument) watchlist.Document {
	out := watchlist.Document{Type: string(d.Type), Number: docnum.Shorten(numberIn(d.Number), maxNumber), Issuer: watchlist.Country(d.Issuer)}
	out.Type = cmp.Or(out.Type, "other")
	return out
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
func convertMatchError(err error, in *gen.MatchRequest) error {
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
		return pointAtPhoto(err, where.JSONPointer())
	case photos == 1 && templates == 0:
		return pointAtPhoto(err, "/photos/0")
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

// Matcher turns a probe into a lead. Errors: watchlist.ValidationError with
// pointers into the request, *watchlist.FaceError, watchlist.ErrOverloaded.
type Matcher interface {
	Match(ctx context.Context, p watchlist.Probe) (*watchlist.Lead, error)
	// Replay searches an earlier list again. It also fails with a
	// *watchlist.HistoryError.
	Replay(ctx context.Context, q watchlist.ReplayQuery) (*watchlist.Replay, error)
	// Impact says what an entry does to the list. It also fails with
	// watchlist.ErrNotFound.
	Impact(ctx context.Context, q watchlist.ImpactQuery) (*watchlist.Impact, error)
}

// auditSearch adds a search's id, models and thresholds to the audit event. second is nil without a second encoder.
func auditSearch(c *call, id watchlist.QueryID, models map[string]string, first watchlist.OperatingPoint, second *watchlist.OperatingPoint) {
	c.event.Query, c.event.Models, c.event.Threshold = id, models, finite(first.Threshold)
	if second != nil {
		c.event.SecondThreshold = finite(second.Threshold)
	}
}
