package api

import (
	"context"
	"errors"
	"slices"
	"strconv"
	"strings"
	"time"

	"vigie/api/gen"
	"vigie/watchlist"
	"vigie/watchlist/mrz"
)

// ReadMrz reads a zone and proposes other readings. Nothing of it is logged or
// audited but that it was asked for.
func (s *service) ReadMrz(_ context.Context, req gen.ReadMrzRequestObject) (gen.ReadMrzResponseObject, error) {
	now := s.opt.Now()
	year := now.Year()
	d, err := mrz.ParseAt(req.Body.Lines, year)
	if err != nil {
		return nil, convertMRZError(err, "")
	}
	proposals, err := mrz.Propose(req.Body.Lines, year)
	if err != nil {
		return nil, convertMRZError(err, "")
	}
	return gen.ReadMrz200JSONResponse{
		Result: *mrzOut(&d, "", now), Consistent: len(d.Wrong())+len(d.Warnings) == 0,
		Proposals: mapAll(proposals, func(p mrz.Proposal) gen.MrzProposal {
			return gen.MrzProposal{Lines: p.Lines, Repairs: repairsOut(p.Repairs, "")}
		}),
	}, nil
}

// readMRZ adds what MRZ lines say to the probe, whose other fields stay, and returns it for the answer. It returns nil without
// lines.
func (s *service) readMRZ(in *gen.MrzInput, p *watchlist.Probe) (*gen.MrzResult, error) {
	if len(in.Lines) == 0 {
		return nil, nil
	}
	d, err := mrz.ParseAt(in.Lines, s.opt.Now().Year())
	if err != nil {
		return nil, convertMRZError(err, "/mrz")
	}
	if wrong := d.Wrong(); len(wrong) > 0 && !in.AcceptErrors {
		e := &apiError{code: "mrz_check_digit", advice: adviseOnMRZ(mrz.AdviceCheck), mrz: &gen.MrzResult{Format: string(d.Format), Checks: checksOut(d.Checks, "/mrz")}}
		for _, w := range wrong {
			e.fields = append(e.fields, gen.FieldProblem{Pointer: convertLinePointer(w.Pointer, "/mrz"), Code: "wrong_check_digit", Detail: w.Field, Advice: adviseOnMRZ(w.Field)})
		}
		return nil, e
	}
	d.Probe(p)
	result := mrzOut(&d, "/mrz", s.opt.Now())
	return result, s.addOtherReadings(in.OtherReadings, p, result)
}

// readNames adds the ordinary names of a request to the probe, and returns the zones that stand in the place of the others.
func (s *service) readNames(in []gen.ProbeName, p *watchlist.Probe) (zones []mrz.Document, _ error) {
	for i, n := range in {
		field := slices.IndexFunc([]string{n.Surname, n.Given, n.Full}, mrz.InName)
		if field < 0 {
			p.Names = append(p.Names, probeNameIn(n))
			continue
		}
		pointer := "/names/" + strconv.Itoa(i) + []string{"/surname", "/given", "/full"}[field]
		d, ok := mrz.ParseName(splitNameFields(n), s.opt.Now().Year())
		if !ok {
			return nil, failMRZInName("mrz_malformed", pointer, mrz.CodeInName)
		}
		if wrong := d.Wrong(); len(wrong) > 0 {
			return nil, failMRZInName("mrz_check_digit", pointer, wrong[0].Field)
		}
		zones = append(zones, d)
	}
	return zones, nil
}

// splitNameFields returns the texts of a name, each once: clients make the full name of the surname and the given names.
func splitNameFields(n gen.ProbeName) []string {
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

// failMRZInName refuses a zone in a name field. cause is mrz.CodeInName, or the field whose check digit is wrong.
func failMRZInName(code, pointer, cause string) error {
	e := &apiError{code: code, advice: adviseOnMRZ(mrz.CodeInName)}
	e.detail = "A name holds a machine-readable zone that can't be read. Nothing was searched."
	problem := gen.FieldProblem{Pointer: pointer, Code: cause, Detail: e.advice.En, Advice: adviseOnMRZ(cause)}
	if cause != mrz.CodeInName {
		problem.Code, problem.Detail = "wrong_check_digit", cause
	}
	e.fields = append(e.fields, problem)
	return e
}

// convertMRZError explains why lines are no MRZ. under is the pointer of the object that holds the lines.
func convertMRZError(err error, under string) error {
	var bad watchlist.ValidationError
	if !errors.As(err, &bad) {
		return err
	}
	e := &apiError{code: "mrz_malformed", fields: convertFields(bad), advice: adviseOnMRZ(mrz.CodeFormat)}
	for i := range e.fields {
		e.fields[i].Pointer = convertLinePointer(e.fields[i].Pointer, under)
		e.fields[i].Advice = adviseOnMRZ(e.fields[i].Code)
	}
	return e
}

// adviseOnMRZ returns the advice for a code in three languages, or the zero value.
func adviseOnMRZ(code string) gen.Advice {
	a, _ := mrz.Advice(code)
	return adviceOut(a)
}

// convertLinePointer turns the parser's "/mrz/1" into the request's "/lines/1" under
// the object that holds the lines.
func convertLinePointer(p, under string) string {
	if rest, ok := strings.CutPrefix(p, "/mrz"); ok {
		return under + "/lines" + rest
	}
	return p
}

func checksOut(in []mrz.Check, under string) []gen.MrzCheck {
	return mapAll(in, func(c mrz.Check) gen.MrzCheck {
		out := gen.MrzCheck{Field: c.Field, Status: gen.MrzCheckStatus(c.Status), Position: c.Position}
		if c.Pointer != "" {
			out.Pointer = convertLinePointer(c.Pointer, under)
		}
		return out
	})
}

func repairsOut(in []mrz.Repair, under string) []gen.MrzRepair {
	return mapOrNil(in, func(r mrz.Repair) gen.MrzRepair {
		return gen.MrzRepair{Field: r.Field, Pointer: convertLinePointer(r.Pointer, under), Position: r.Position, From: r.From, To: r.To, Sole: r.Sole}
	})
}

func mrzOut(d *mrz.Document, under string, now time.Time) *gen.MrzResult {
	out := &gen.MrzResult{
		Format: string(d.Format), DocumentCode: d.Code, Issuer: string(d.Issuer), IssuerPrinted: d.IssuerPrinted, Number: d.Number,
		Surname: d.Surname, Given: d.Given, LikelySurname: d.LikelySurname, LikelyGiven: d.LikelyGiven,
		Truncated: d.Truncated, NoSecondary: d.NoSecondary, Nationality: string(d.Nationality), NationalityPrinted: d.NationalityPrinted,
		Birth: gen.ProbeBirth{Date: d.Birth.From.String(), To: d.Birth.To.String()},
		Sex:   gen.Sex(d.Sex), Expiry: d.Expiry.String(), Checks: checksOut(d.Checks, under),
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
			out.Advice = append(out.Advice, gen.MrzAdvice{Code: code, Advice: adviceOut(a)})
		}
	}
	return out
}
