package search

import (
	"context"
	"errors"
	"slices"
	"strconv"
	"strings"
	"time"

	"vigie/api/client"
	"vigie/api/gen"
	"vigie/api/internal/request"
	"vigie/api/internal/wire"
	"vigie/watchlist"
	"vigie/watchlist/mrz"
)

// ReadMrz reads an MRZ and proposes other readings. Nothing of it is logged or audited but that it was asked for.
func (h *Handler) ReadMrz(_ context.Context, req gen.ReadMrzRequestObject) (gen.ReadMrzResponseObject, error) {
	now := h.Now()
	d, err := parseMRZ(req.Body.Lines, now)
	if err != nil {
		return nil, convertMRZError(err, "")
	}
	proposals, err := mrz.Propose(req.Body.Lines, now.Year())
	if err != nil {
		return nil, convertMRZError(err, "")
	}
	return gen.ReadMrz200JSONResponse{
		Result: *mrzOut(&d, "", now), Consistent: len(d.Wrong())+len(d.Warnings) == 0,
		Proposals: wire.Map(proposals, func(p mrz.Proposal) client.MrzProposal {
			return client.MrzProposal{Lines: p.Lines, Repairs: repairsOut(p.Repairs, "")}
		}),
	}, nil
}

// parseMRZ is mrz.ParseAt on a given day.
func parseMRZ(lines []string, today time.Time) (mrz.Document, error) {
	d, err := mrz.ParseAt(lines, today.Year())
	d.DropImpossibleBirth(today)
	return d, err
}

// readMRZ adds what MRZ lines say to the probe, whose other fields stay, and returns it for the answer. It returns nil without
// lines.
func (h *Handler) readMRZ(in *client.MrzInput, p *watchlist.Probe) (*client.MrzResult, error) {
	if len(in.Lines) == 0 {
		return nil, nil
	}
	d, err := parseMRZ(in.Lines, h.Now())
	if err != nil {
		return nil, convertMRZError(err, "/mrz")
	}
	if wrong := d.Wrong(); len(wrong) > 0 && !in.AcceptErrors {
		e := &request.Error{
			Code: "mrz_check_digit", Advice: adviseOnMRZ(mrz.AdviceCheck),
			MRZ: &client.MrzResult{Format: string(d.Format), Checks: checksOut(d.Checks, "/mrz")},
		}
		for _, w := range wrong {
			e.Fields = append(e.Fields, client.FieldProblem{
				Pointer: convertLinePointer(w.Pointer, "/mrz"), Code: "wrong_check_digit", Detail: w.Field, Advice: adviseOnMRZ(w.Field),
			})
		}
		return nil, e
	}
	d.Probe(p)
	result := mrzOut(&d, "/mrz", h.Now())
	return result, h.addOtherReadings(in.OtherReadings, p, result)
}

// readNames adds the ordinary names of a request to the probe, and returns the MRZs that stand in the place of the others.
func (h *Handler) readNames(in []client.ProbeName, p *watchlist.Probe) (zones []mrz.Document, _ error) {
	for i, n := range in {
		field := slices.IndexFunc([]string{n.Surname, n.Given, n.Full}, mrz.InName)
		if field < 0 {
			p.Names = append(p.Names, wire.ProbeNameIn(n))
			continue
		}
		pointer := "/names/" + strconv.Itoa(i) + []string{"/surname", "/given", "/full"}[field]
		d, ok := mrz.ParseName(splitNameFields(n), h.Now().Year())
		if !ok {
			return nil, failMRZInName("mrz_malformed", pointer, mrz.CodeInName)
		}
		if wrong := d.Wrong(); len(wrong) > 0 {
			return nil, failMRZInName("mrz_check_digit", pointer, wrong[0].Field)
		}
		d.DropImpossibleBirth(h.Now())
		zones = append(zones, d)
	}
	return zones, nil
}

// splitNameFields returns the texts of a name, each once: clients make the full name of the surname and the given names.
func splitNameFields(n client.ProbeName) []string {
	fields := []string{strings.TrimSpace(n.Surname), strings.TrimSpace(n.Given)}
	rest := n.Full
	for _, part := range fields {
		rest = strings.Replace(rest, part, "", 1)
	}
	if mrz.InName(n.Full) && rest == n.Full {
		return append(fields, n.Full)
	}
	if mrz.InName(rest) || !slices.ContainsFunc(fields, mrz.InName) {
		return []string{n.Full} // The other fields repeat parts of the zone.
	}
	return append(fields, strings.Trim(rest, ", "))
}

// failMRZInName refuses an MRZ in a name field. cause is mrz.CodeInName, or the field whose check digit is wrong.
func failMRZInName(code, pointer, cause string) error {
	e := &request.Error{Code: code, Advice: adviseOnMRZ(mrz.CodeInName)}
	e.Detail = "A name holds a machine-readable zone that can't be read. Nothing was searched."
	problem := client.FieldProblem{Pointer: pointer, Code: cause, Detail: e.Advice.En, Advice: adviseOnMRZ(cause)}
	if cause != mrz.CodeInName {
		problem.Code, problem.Detail = "wrong_check_digit", cause
	}
	e.Fields = append(e.Fields, problem)
	return e
}

// convertMRZError explains why lines are no MRZ. under is the pointer of the object that holds the lines.
func convertMRZError(err error, under string) error {
	var bad watchlist.ValidationError
	if !errors.As(err, &bad) {
		return err
	}
	e := &request.Error{Code: "mrz_malformed", Fields: request.ConvertFields(bad), Advice: adviseOnMRZ(mrz.CodeFormat)}
	for i := range e.Fields {
		e.Fields[i].Pointer = convertLinePointer(e.Fields[i].Pointer, under)
		e.Fields[i].Advice = adviseOnMRZ(e.Fields[i].Code)
	}
	return e
}

// adviseOnMRZ returns the advice for a code in three languages, or the zero value.
func adviseOnMRZ(code string) client.Advice {
	a, _ := mrz.Advice(code)
	return wire.AdviceOut(a)
}

// convertLinePointer turns the parser's "/mrz/1" into the request's "/lines/1" under the object that holds the lines.
func convertLinePointer(p, under string) string {
	if rest, ok := strings.CutPrefix(p, "/mrz"); ok {
		return under + "/lines" + rest
	}
	return p
}

func checksOut(in []mrz.Check, under string) []client.MrzCheck {
	return wire.Map(in, func(c mrz.Check) client.MrzCheck {
		out := client.MrzCheck{Field: c.Field, Status: client.MrzCheckStatus(c.Status), Position: c.Position}
		if c.Pointer != "" {
			out.Pointer = convertLinePointer(c.Pointer, under)
		}
		return out
	})
}

func repairsOut(in []mrz.Repair, under string) []client.MrzRepair {
	return watchlist.Map(in, func(r mrz.Repair) client.MrzRepair {
		return client.MrzRepair{
			Field: r.Field, Pointer: convertLinePointer(r.Pointer, under), Position: r.Position, From: r.From, To: r.To, Sole: r.Sole,
		}
	})
}

func mrzOut(d *mrz.Document, under string, now time.Time) *client.MrzResult {
	out := &client.MrzResult{
		Format: string(d.Format), DocumentCode: d.Code, Issuer: string(d.Issuer), IssuerPrinted: d.IssuerPrinted, Number: d.Number,
		Surname: d.Surname, Given: d.Given, LikelySurname: d.LikelySurname, LikelyGiven: d.LikelyGiven,
		Truncated: d.Truncated, NoSecondary: d.NoSecondary, Nationality: string(d.Nationality), NationalityPrinted: d.NationalityPrinted,
		Birth: client.ProbeBirth{Date: d.Birth.From.String(), To: d.Birth.To.String()},
		Sex:   client.Sex(d.Sex), Expiry: d.Expiry.String(), Checks: checksOut(d.Checks, under),
		Repairs: repairsOut(d.Repairs, under), Warnings: d.Warnings, Expired: d.Expiry.Passed(now),
		OtherNumbers: d.OtherNumbers(),
	}
	codes := slices.Clone(d.Warnings)
	for _, w := range d.Wrong() {
		codes = append(codes, w.Field)
	}
	if out.Expired {
		codes = append(codes, mrz.AdviceExpired)
	}
	for _, code := range codes {
		if a, ok := mrz.Advice(code); ok {
			out.Advice = append(out.Advice, client.MrzAdvice{Code: code, Advice: wire.AdviceOut(a)})
		}
	}
	return out
}

// ReadChip returns the MRZ and the portrait in a chip's files. Both live in this call alone.
func (h *Handler) ReadChip(ctx context.Context, req gen.ReadChipRequestObject) (gen.ReadChipResponseObject, error) {
	if !hasChip(*req.Body) {
		return nil, request.FailField("invalid_request", "/dg1", "required", "send dg1, dg2 or both")
	}
	lines, portrait, err := readDataGroups(*req.Body, "")
	if err != nil {
		return nil, err
	}
	out := client.ChipReading{Lines: lines, Chip: makeChipNotice()}
	if lines != nil {
		d, err := parseMRZ(lines, h.Now())
		if err != nil {
			return nil, replacePointers(convertMRZError(err, ""), "/lines", "/dg1")
		}
		out.Result = *mrzOut(&d, "", h.Now())
	}
	if portrait != nil {
		err = h.Scheduler.Run(ctx, request.PhotoReadings, func() (err error) {
			out.Portrait, err = h.Node.Faces.ConvertToJPEG(ctx, portrait)
			return err
		})
		if err != nil {
			return nil, request.PointAtPhoto(err, "/dg2")
		}
	}
	return gen.ReadChip200JSONResponse(out), nil
}

func hasChip(in client.ChipInput) bool { return len(in.Dg1)+len(in.Dg2) > 0 }

func makeChipNotice() client.ChipNotice {
	return client.ChipNotice{SignatureVerified: false, Advice: adviseOnMRZ(mrz.AdviceChipUnverified)}
}

// readDataGroups returns the lines of DG1 and the image of DG2, each nil if its file is absent. under is the pointer of the object
// that holds the files.
func readDataGroups(in client.ChipInput, under string) (lines []string, portrait []byte, err error) {
	if len(in.Dg1) > 0 {
		if lines, err = mrz.ReadDG1(in.Dg1); err != nil {
			return nil, nil, request.FailField("chip_malformed", under+"/dg1", "chip_malformed", err.Error())
		}
	}
	if len(in.Dg2) > 0 {
		if portrait, err = mrz.ReadDG2(in.Dg2); err != nil {
			return nil, nil, request.FailField("chip_malformed", under+"/dg2", "chip_malformed", err.Error())
		}
	}
	return lines, portrait, nil
}

// readDocument adds the MRZ and the chip of a request to the probe, and returns the MRZ for the answer, or nil.
func (h *Handler) readDocument(in *client.MatchRequest, p *watchlist.Probe) (*client.MrzResult, error) {
	lines, portrait, err := readDataGroups(in.Chip, "/chip")
	switch {
	case err != nil:
		return nil, err
	case lines != nil && len(in.Mrz.Lines) > 0:
		return nil, request.FailField("invalid_request", "/chip/dg1", "not_here", "a search takes one zone: send mrz or chip.dg1")
	case portrait != nil && len(p.Photos) >= request.MaxPhotos:
		return nil, request.FailField("invalid_request", "/chip/dg2", "too_many",
			"at most "+strconv.Itoa(request.MaxPhotos)+" photos, the chip's among them")
	case portrait != nil:
		p.Photos = append(p.Photos, watchlist.Photo{Bytes: portrait, Source: watchlist.SourceDocument})
	}
	if lines == nil {
		return h.readMRZ(&in.Mrz, p)
	}
	zone, err := h.readMRZ(&client.MrzInput{Lines: lines, AcceptErrors: in.Chip.AcceptErrors}, p)
	if err != nil {
		return nil, replacePointers(err, "/mrz/lines", "/chip/dg1")
	}
	zone.Advice = append(zone.Advice, client.MrzAdvice{Code: mrz.AdviceChipUnverified, Advice: adviseOnMRZ(mrz.AdviceChipUnverified)})
	return zone, nil
}

// pointAtChip points an error about the probe's last photo at DG2, if that photo came from there.
func pointAtChip(err error, in *client.MatchRequest) error {
	if len(in.Chip.Dg2) == 0 {
		return err
	}
	return replacePointers(err, "/photos/"+strconv.Itoa(len(in.Photos)), "/chip/dg2")
}

// replacePointers replaces the pointers of a problem that begin with a prefix.
func replacePointers(err error, prefix, pointer string) error {
	if problem, ok := errors.AsType[*request.Error](err); ok {
		for i := range problem.Fields {
			if strings.HasPrefix(problem.Fields[i].Pointer, prefix) {
				problem.Fields[i].Pointer = pointer
			}
		}
	}
	return err
}
