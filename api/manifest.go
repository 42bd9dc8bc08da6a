package api

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"time"

	"vigie/api/gen"
	"vigie/watchlist"
	"vigie/watchlist/manifest"
)

// MatchManifest screens every traveller of a carrier's manifest. The file and its persons live in this call alone.
func (s *service) MatchManifest(ctx context.Context, req gen.MatchManifestRequestObject) (gen.MatchManifestResponseObject, error) {
	c, in := callOf(ctx), req.Body
	c.event.Purpose, c.event.Reason = watchlist.Purpose(in.Purpose), in.Reason
	m, err := manifest.Read(in.File, manifest.Options{Today: s.opt.Now(), DateOrder: string(in.DateOrder)})
	if err != nil {
		return nil, convertManifestError(err)
	}
	if in.MinIndex > 0 {
		if err := s.waitIndex(ctx, uint64(in.MinIndex)); err != nil {
			return nil, err
		}
	}
	id, err := s.opt.NewID()
	if err != nil {
		return nil, err
	}
	stamp := s.deps.Consistency.Stamp()
	c.setStamp(stamp)
	out := manifestOut(m, "manifest-"+id, stamp)
	run := &screening{service: s, id: out.Id, request: in, persons: m.Persons}

	// The first part is searched before the answer begins, so that a caller who may not search gets a plain refusal.
	out.Travellers = run.screenPart(ctx)
	if err := run.earlyFailure(); err != nil {
		return nil, err
	}
	c.event.Kind = "" // Each traveller has an event, so the request needs none.
	if in.Stream {
		return manifestStream(func(w http.ResponseWriter) error { return s.streamManifest(ctx, w, run, out) }), nil
	}
	for !run.done() {
		out.Travellers = append(out.Travellers, run.screenPart(ctx)...)
	}
	return gen.MatchManifest200JSONResponse(out), nil
}

// manifestStream writes the answer part by part.
type manifestStream func(w http.ResponseWriter) error

// VisitMatchManifestResponse implements gen.MatchManifestResponseObject.
func (f manifestStream) VisitMatchManifestResponse(w http.ResponseWriter) error { return f(w) }

// streamManifest writes the first part, and then each further part as soon as it is searched and audited.
func (s *service) streamManifest(ctx context.Context, w http.ResponseWriter, run *screening, part gen.ManifestResult) error {
	w.Header().Set("Content-Type", mediaEvents)
	w.WriteHeader(http.StatusOK)
	control := http.NewResponseController(w)
	for {
		b, err := json.Marshal(part)
		if err != nil {
			return fmt.Errorf("encode a part of a manifest: %w", err)
		}
		// Each part gets the time that a whole answer has. A writer without deadlines needs none.
		_ = control.SetWriteDeadline(time.Now().Add(s.opt.AnswerTimeout))
		if _, err := fmt.Fprintf(w, "event: part\ndata: %s\n\n", b); err != nil || control.Flush() != nil || run.done() {
			return nil // The client has gone, or has everything.
		}
		part.Travellers = run.screenPart(ctx)
		padLatency(ctx, callOf(ctx))
	}
}

// convertManifestError converts the reason why a file is refused.
func convertManifestError(err error) error {
	refused, ok := errors.AsType[*manifest.Error](err)
	if !ok {
		return err
	}
	e := failField("manifest_unreadable", "/file", refused.Code, refused.Error())
	if refused.TooLarge {
		e.code = "manifest_too_large"
	}
	e.detail, e.advice = "Nobody was searched.", adviceOut(refused.Advice)
	return e
}

// manifestOut converts everything of a manifest but its travellers.
func manifestOut(m *manifest.Manifest, id string, stamp watchlist.ListStamp) gen.ManifestResult {
	return gen.ManifestResult{
		Id:        id,
		Format:    gen.ManifestResultFormat(m.Format),
		Transport: m.Transport,
		Persons:   len(m.Persons),
		Notice:    leadNotice,
		Columns: mapOrNil(m.Columns, func(c manifest.Column) gen.ManifestColumn {
			return gen.ManifestColumn{Header: c.Header, Field: c.Field}
		}),
		Warnings: mapAll(m.Warnings, manifestWarningOut),
		Stamp:    stampOut(stamp),
	}
}

func manifestWarningOut(w manifest.Warning) gen.ManifestWarning {
	return gen.ManifestWarning{Code: w.Code, Field: w.Field, Line: w.Line, Advice: adviceOut(w.Advice)}
}

// travellerOut converts a person. lead is nil for a person who was not searched. A person who was only partly read is not
// screened, unless what was read is enough to refer.
func travellerOut(p *manifest.Person, position int, lead *gen.Lead) gen.ManifestTraveller {
	out := gen.ManifestTraveller{
		Position:   position,
		Sheet:      p.Sheet,
		Line:       p.Line,
		Person:     manifestPersonOut(p),
		Outcome:    gen.ManifestTravellerOutcomeNotScreened,
		Candidates: []gen.Candidate{},
		Warnings:   mapAll(p.Warnings, manifestWarningOut),
	}
	if lead != nil {
		out.Outcome, out.QueryId, out.Receipt = gen.ManifestTravellerOutcome(lead.Outcome), lead.QueryId, lead.Receipt
		out.Candidates, out.Truncated, out.Documents, out.AskFor = lead.Candidates, lead.Truncated, lead.Documents, lead.AskFor
		out.Cues, out.Cleared = append(out.Cues, lead.Cues...), lead.Cleared
		if p.PartlyRead() && out.Outcome != gen.ManifestTravellerOutcomeRefer {
			out.Outcome = gen.ManifestTravellerOutcomeNotScreened
		}
	}
	return out
}

func manifestPersonOut(p *manifest.Person) gen.ManifestPerson {
	out := gen.ManifestPerson{
		Role:        gen.ManifestPersonRole(p.Role),
		Birth:       gen.ProbeBirth{Date: p.Birth.From.String(), To: p.Birth.To.String(), Place: p.Birth.Place},
		Sex:         gen.Sex(p.Sex),
		Nationality: string(p.Nationality),
		Documents: mapOrNil(p.Documents, func(d watchlist.Document) gen.ProbeDocument {
			return gen.ProbeDocument{Type: gen.DocumentType(d.Type), Number: d.Number, Issuer: string(d.Issuer), Expiry: d.Expiry.String()}
		}),
	}
	if len(p.Names) > 0 {
		out.Name, out.Surname, out.Given = p.Names[0].Full, p.Names[0].Surname, p.Names[0].Given
	}
	return out
}
