package search

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"log/slog"
	"net/http"
	"runtime"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"vigie/api/client"
	"vigie/api/gen"
	"vigie/api/internal/request"
	"vigie/api/internal/wire"
	"vigie/internal/texts"
	"vigie/watchlist"
	"vigie/watchlist/manifest"
)

// MatchManifest screens every traveller of a carrier's manifest. The file and its persons live in this call alone.
func (h *Handler) MatchManifest(ctx context.Context, req gen.MatchManifestRequestObject) (gen.MatchManifestResponseObject, error) {
	c, in := request.CallOf(ctx), req.Body
	c.Event.Purpose, c.Event.Reason = watchlist.Purpose(in.Purpose), in.Reason
	c.IsBulk = true
	var m *manifest.Manifest
	err := h.Scheduler.Run(ctx, request.LongJobs, func() (err error) {
		m, err = manifest.Read(in.File, manifest.Options{Today: h.LatestTime(), DateOrder: string(in.DateOrder), Done: ctx.Done()})
		return err
	})
	if err != nil {
		return nil, convertManifestError(err)
	}
	if in.MinIndex > 0 {
		if err := h.WaitIndex(ctx, uint64(in.MinIndex)); err != nil {
			return nil, err
		}
	}
	id := h.NewID()
	stamp := h.Node.Consensus.Stamp()
	c.SetStamp(stamp)
	out := manifestOut(m, "manifest-"+id, stamp)
	run := &screening{handler: h, id: out.Id, request: in, persons: m.Persons}

	// The first part is searched before the answer begins, so that a caller who may not search gets a plain refusal.
	out.Travellers = run.screenPart(ctx)
	if err := run.earlyFailure(); err != nil {
		return nil, err
	}
	c.Event.Kind = "" // Each traveller has an event, so the request needs none.
	if in.Stream {
		return manifestStream(func(w http.ResponseWriter) error { return h.streamManifest(ctx, w, run, out) }), nil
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
func (h *Handler) streamManifest(ctx context.Context, w http.ResponseWriter, run *screening, part client.ManifestResult) error {
	w.Header().Set("Content-Type", request.MediaEvents)
	w.WriteHeader(http.StatusOK)
	control := http.NewResponseController(w)
	for {
		b, err := json.Marshal(part)
		if err != nil {
			return fmt.Errorf("encode a part of a manifest: %w", err)
		}
		// Each part gets the time that a whole answer has. A writer without deadlines needs none.
		_ = control.SetWriteDeadline(time.Now().Add(h.AnswerTimeout))
		if _, err := fmt.Fprintf(w, "event: part\ndata: %s\n\n", b); err != nil || control.Flush() != nil || run.done() {
			return nil // The client has gone, or has everything.
		}
		part.Travellers = run.screenPart(ctx)
		request.PadLatency(ctx, request.CallOf(ctx))
	}
}

// convertManifestError converts the reason why a file is refused.
func convertManifestError(err error) error {
	refused, ok := errors.AsType[*manifest.Error](err)
	if !ok {
		return err
	}
	e := request.FailField("manifest_unreadable", "/file", refused.Code, refused.Error())
	if refused.TooLarge {
		e.Code = "manifest_too_large"
	}
	e.Detail, e.Advice = "Nobody was searched.", wire.AdviceOut(refused.Advice)
	return e
}

// manifestOut converts everything of a manifest but its travellers.
func manifestOut(m *manifest.Manifest, id string, stamp watchlist.ListStamp) client.ManifestResult {
	return client.ManifestResult{
		Id:        id,
		Format:    client.ManifestResultFormat(m.Format),
		Transport: m.Transport,
		Persons:   len(m.Persons),
		Notice:    wire.LeadNotice,
		Columns: watchlist.Map(m.Columns, func(c manifest.Column) client.ManifestColumn {
			return client.ManifestColumn{Header: c.Header, Field: c.Field}
		}),
		Warnings: wire.Map(m.Warnings, manifestWarningOut),
		Stamp:    wire.StampOut(stamp),
	}
}

func manifestWarningOut(w manifest.Warning) client.ManifestWarning {
	return client.ManifestWarning{Code: w.Code, Field: w.Field, Line: w.Line, Advice: wire.AdviceOut(w.Advice)}
}

// travellerOut converts a person. lead is nil for a person who was not searched. A person who was only partly read is not
// screened, unless what was read is enough to refer. Nor is one whom the search could not check.
func travellerOut(p *manifest.Person, position int, lead *client.Lead) client.ManifestTraveller {
	out := client.ManifestTraveller{
		Position:   position,
		Sheet:      p.Sheet,
		Line:       p.Line,
		Person:     manifestPersonOut(p),
		Outcome:    client.ManifestTravellerOutcomeNotScreened,
		Candidates: []client.Candidate{},
		Warnings:   wire.Map(p.Warnings, manifestWarningOut),
	}
	if lead != nil {
		out.Outcome, out.QueryId, out.Receipt = client.ManifestTravellerOutcome(lead.Outcome), lead.QueryId, lead.Receipt
		out.Candidates, out.Truncated, out.Documents, out.AskFor = lead.Candidates, lead.Truncated, lead.Documents, lead.AskFor
		out.Cues, out.Cleared, out.OpenReferrals = append(out.Cues, lead.Cues...), lead.Cleared, lead.OpenReferrals
		isUnread := p.PartlyRead() && out.Outcome != client.ManifestTravellerOutcomeRefer
		if isUnread || lead.Outcome == client.LeadOutcomeNotChecked {
			out.Outcome = client.ManifestTravellerOutcomeNotScreened
		}
	}
	return out
}

func manifestPersonOut(p *manifest.Person) client.ManifestPerson {
	out := client.ManifestPerson{
		Role:        client.ManifestPersonRole(p.Role),
		Birth:       client.ProbeBirth{Date: p.Birth.From.String(), To: p.Birth.To.String(), Place: p.Birth.Place},
		Sex:         client.Sex(p.Sex),
		Nationality: string(p.Nationality),
		Documents: watchlist.Map(p.Documents, func(d watchlist.Document) client.ProbeDocument {
			return client.ProbeDocument{
				Type: client.DocumentType(d.Type), Number: d.Number, Issuer: string(d.Issuer), Expiry: d.Expiry.String(),
			}
		}),
	}
	if len(p.Names) > 0 {
		out.Name, out.Surname, out.Given = p.Names[0].Full, p.Names[0].Surname, p.Names[0].Given
	}
	return out
}

// PartSize is how many travellers of a manifest are searched, audited and sent together.
const PartSize = 100

// screening searches the travellers of one manifest, a part at a time. Each traveller gets a call of their own, which passes
// through the same code and leaves the same audit event as a request to /v1/match.
type screening struct {
	handler *Handler
	id      string
	request *client.ManifestRequest
	persons []manifest.Person
	// next is the index of the first person of the next part, and screened counts the persons who got an outcome.
	next, screened int
	// failure is the first error that would strike every further search too. Nobody is searched after it.
	failure atomic.Pointer[request.Error]
}

// travellerSearch is the search for one traveller. It ends with a lead or an error, or with neither if there was nothing to search.
type travellerSearch struct {
	person *manifest.Person
	// call is nil if the search never began.
	call *request.Call
	lead *client.Lead
	err  *request.Error
}

func (r *screening) done() bool { return r.next == len(r.persons) }

// earlyFailure returns the failure if it came before anybody was screened.
func (r *screening) earlyFailure() error {
	if failure := r.failure.Load(); failure != nil && r.screened == 0 {
		return failure
	}
	return nil
}

// screenPart searches the next travellers and returns them once their audit events are durable.
func (r *screening) screenPart(ctx context.Context) []client.ManifestTraveller {
	searches := make([]travellerSearch, min(PartSize, len(r.persons)-r.next))
	// One search per core keeps the node busy, and leaves seats to the desks.
	var searchers sync.WaitGroup
	var taken atomic.Int64
	for range runtime.GOMAXPROCS(0) {
		searchers.Go(func() {
			for i := int(taken.Add(1)) - 1; i < len(searches); i = int(taken.Add(1)) - 1 {
				searches[i] = r.search(ctx, &r.persons[r.next+i])
			}
		})
	}
	searchers.Wait()
	// Events that are appended at the same time share a sync of the audit log.
	var auditors sync.WaitGroup
	for i := range searches {
		auditors.Go(func() { r.audit(ctx, &searches[i]) })
	}
	auditors.Wait()

	c := request.CallOf(ctx)
	out := make([]client.ManifestTraveller, len(searches))
	for i, search := range searches {
		out[i] = travellerOut(search.person, r.next+i+1, search.lead)
		if search.lead != nil {
			r.screened++
			c.PadLatency = c.PadLatency || search.call.PadLatency
		}
		if search.err != nil {
			advice := cmp.Or(search.err.Advice, wire.AdviceOut(texts.Get("manifest.search_failed")))
			warning := client.ManifestWarning{Code: search.err.Code, Advice: advice}
			out[i].Warnings = append(out[i].Warnings, warning)
		}
	}
	r.next += len(searches)
	return out
}

// search searches for one person, unless there is nothing to search or the screening has failed.
func (r *screening) search(ctx context.Context, p *manifest.Person) travellerSearch {
	if !p.Searchable() {
		return travellerSearch{person: p}
	}
	if r.handler.Stopping.Load() {
		r.stop(ctx, request.Fail("not_ready"))
	} else if ctx.Err() != nil {
		r.stop(ctx, request.AsError(ctx.Err()))
	}
	if failure := r.failure.Load(); failure != nil {
		return travellerSearch{person: p, err: failure}
	}
	out := travellerSearch{person: p, call: request.CallOf(ctx).Fork(watchlist.AuditEvent{
		Kind: watchlist.AuditSearch, Operation: "match", Subject: r.id,
		Purpose: watchlist.Purpose(r.request.Purpose), Reason: r.request.Reason,
	})}
	// This goroutine is outside the middleware that catches the panics of requests.
	err := r.handler.CatchPanic(out.call, func() (err error) {
		out.lead, err = r.match(request.WithCall(ctx, out.call), p)
		if err == nil {
			out.lead.OpenReferrals = r.handler.findWaitingPassenger(ctx, out.lead, p)
		}
		return err
	})
	if err != nil {
		if out.err = request.AsError(err); !concernsOnePerson(err) {
			r.stop(ctx, out.err)
		}
	}
	return out
}

// match searches for a person. A name that the matcher can't compare is left out, so that the documents are still searched.
func (r *screening) match(ctx context.Context, p *manifest.Person) (*client.Lead, error) {
	probe := &watchlist.Probe{
		Names: p.Names, Birth: p.Birth, Sex: p.Sex, Nationality: p.Nationality, Documents: p.Documents,
		Purpose: watchlist.Purpose(r.request.Purpose), Reason: r.request.Reason,
		Limit: cmp.Or(r.request.Limit, DefaultLimit), Explain: r.request.Explain,
	}
	event := &request.CallOf(ctx).Event
	event.Evidence = listEvidenceKinds(probe)
	lead, err := r.handler.searchProbe(ctx, probe, findNameGap(probe, false, false))
	if !pointsInto(err, "/names") {
		return lead, err
	}
	if p.Warnings = append(p.Warnings, manifest.WarnUnusableName(p.Line)); len(p.Documents) == 0 {
		return nil, err
	}
	probe.Names = nil
	event.Evidence = listEvidenceKinds(probe)
	return r.handler.searchProbe(ctx, probe, gapNone)
}

// audit records a search. A lead whose event can't be written is withheld.
func (r *screening) audit(ctx context.Context, search *travellerSearch) {
	if search.call == nil {
		return
	}
	outcome := "ok"
	if search.err != nil {
		outcome = search.err.Code
	}
	if err := r.handler.Audit.Record(ctx, search.call, outcome); err != nil {
		search.lead, search.err = nil, request.AsError(err)
		r.stop(ctx, search.err)
	}
}

// stop ends the searches. It logs a fault of the node, because an answer that has begun is not logged as failed.
func (r *screening) stop(ctx context.Context, e *request.Error) {
	if r.failure.CompareAndSwap(nil, e) && e.Status() >= 500 && e.Cause != nil {
		r.handler.Logger.ErrorContext(ctx, "the screening of a manifest stopped",
			slog.String("trace", request.CallOf(ctx).Trace), slog.String("code", e.Code), slog.Any("error", e.Cause))
	}
}

// concernsOnePerson reports whether an error was caused by a person's values, so that the next person can be searched.
func concernsOnePerson(err error) bool {
	return errors.Is(err, request.ErrPanic) || pointsInto(err, "/names", "/birth", "/sex", "/nationality", "/documents")
}

// pointsInto reports whether the matcher refused one of the given parts of a probe.
func pointsInto(err error, parts ...string) bool {
	fields, _ := errors.AsType[watchlist.ValidationError](err)
	return slices.ContainsFunc(fields, func(f watchlist.FieldError) bool {
		return slices.ContainsFunc(parts, func(part string) bool { return strings.HasPrefix(f.Pointer, part) })
	})
}
