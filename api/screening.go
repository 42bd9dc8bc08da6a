package api

import (
	"cmp"
	"context"
	"errors"
	"log/slog"
	"runtime"
	"slices"
	"strings"
	"sync"
	"sync/atomic"

	"golang.org/x/sync/errgroup"

	"vigie/api/gen"
	"vigie/watchlist"
	"vigie/watchlist/manifest"
)

// partSize is how many travellers of a manifest are searched, audited and sent together.
const partSize = 100

var searchFailed = gen.Advice{
	Fr: "La recherche n’a pas abouti. Contrôlez ce voyageur au guichet, ou renvoyez le fichier.",
	En: "The search did not complete. Check this traveller at the desk, or send the file again.",
	Pt: "A pesquisa não foi concluída. Controle este viajante no balcão ou envie de novo o ficheiro.",
}

// screening searches the travellers of one manifest, a part at a time. Each traveller gets a call of their own, which passes
// through the same code and leaves the same audit event as a request to /v1/match.
type screening struct {
	service *service
	id      string
	request *gen.ManifestRequest
	persons []manifest.Person
	// next is the index of the first person of the next part, and screened counts the persons who got an outcome.
	next, screened int
	// failure is the first error that would strike every further search too. Nobody is searched after it.
	failure atomic.Pointer[apiError]
}

// travellerSearch is the search for one traveller. It ends with a lead or an error, or with neither if there was nothing to search.
type travellerSearch struct {
	person *manifest.Person
	// call is nil if the search never began.
	call *call
	lead *gen.Lead
	err  *apiError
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
func (r *screening) screenPart(ctx context.Context) []gen.ManifestTraveller {
	searches := make([]travellerSearch, min(partSize, len(r.persons)-r.next))
	// One search per core leaves most of the node's search slots to the desks.
	var searchers errgroup.Group
	searchers.SetLimit(runtime.GOMAXPROCS(0))
	for i := range searches {
		searchers.Go(func() error { searches[i] = r.search(ctx, &r.persons[r.next+i]); return nil })
	}
	_ = searchers.Wait() // Each search keeps its own error.
	// Events that are appended at the same time share a sync of the audit log.
	var auditors sync.WaitGroup
	for i := range searches {
		auditors.Go(func() { r.audit(ctx, &searches[i]) })
	}
	auditors.Wait()

	c := callOf(ctx)
	out := make([]gen.ManifestTraveller, len(searches))
	for i, search := range searches {
		out[i] = travellerOut(search.person, r.next+i+1, search.lead)
		if search.lead != nil {
			r.screened++
			c.padLatency = c.padLatency || search.call.padLatency
		}
		if search.err != nil {
			warning := gen.ManifestWarning{Code: search.err.code, Advice: cmp.Or(search.err.advice, searchFailed)}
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
	if r.service.stopping.Load() {
		r.stop(ctx, fail("not_ready"))
	} else if ctx.Err() != nil {
		r.stop(ctx, asAPIError(ctx.Err()))
	}
	if failure := r.failure.Load(); failure != nil {
		return travellerSearch{person: p, err: failure}
	}
	out := travellerSearch{person: p, call: callOf(ctx).fork(watchlist.AuditEvent{
		Kind: watchlist.AuditSearch, Operation: "match", Subject: r.id,
		Purpose: watchlist.Purpose(r.request.Purpose), Reason: r.request.Reason,
	})}
	// This goroutine is outside the middleware that catches the panics of requests.
	err := r.service.catchPanic(out.call, func() (err error) {
		out.lead, err = r.match(withCall(ctx, out.call), p)
		return err
	})
	if err != nil {
		if out.err = asAPIError(err); !concernsOnePerson(err) {
			r.stop(ctx, out.err)
		}
	}
	return out
}

// match searches for a person. A name that the matcher can't compare is left out, so that the documents are still searched.
func (r *screening) match(ctx context.Context, p *manifest.Person) (*gen.Lead, error) {
	probe := &watchlist.Probe{
		Names: p.Names, Birth: p.Birth, Sex: p.Sex, Nationality: p.Nationality, Documents: p.Documents,
		Purpose: watchlist.Purpose(r.request.Purpose), Reason: r.request.Reason,
		Limit: cmp.Or(r.request.Limit, defaultLimit), Explain: r.request.Explain,
	}
	event := &callOf(ctx).event
	event.Evidence = listEvidenceKinds(probe)
	lead, err := r.service.searchProbe(ctx, probe, false)
	if !pointsInto(err, "/names") {
		return lead, err
	}
	if p.Warnings = append(p.Warnings, manifest.WarnUnusableName(p.Line)); len(p.Documents) == 0 {
		return nil, err
	}
	probe.Names = nil
	event.Evidence = listEvidenceKinds(probe)
	return r.service.searchProbe(ctx, probe, false)
}

// audit records a search. A lead whose event can't be written is withheld.
func (r *screening) audit(ctx context.Context, search *travellerSearch) {
	if search.call == nil {
		return
	}
	outcome := "ok"
	if search.err != nil {
		outcome = search.err.code
	}
	if err := r.service.record(ctx, search.call, outcome); err != nil {
		search.lead, search.err = nil, asAPIError(err)
		r.stop(ctx, search.err)
	}
}

// stop ends the searches. It logs a fault of the node, because an answer that has begun is not logged as failed.
func (r *screening) stop(ctx context.Context, e *apiError) {
	if r.failure.CompareAndSwap(nil, e) && e.status() >= 500 && e.cause != nil {
		r.service.opt.Logger.ErrorContext(ctx, "the screening of a manifest stopped",
			slog.String("trace", callOf(ctx).trace), slog.String("code", e.code), slog.Any("error", e.cause))
	}
}

// concernsOnePerson reports whether an error was caused by a person's values, so that the next person can be searched.
func concernsOnePerson(err error) bool {
	return errors.Is(err, errPanic) || pointsInto(err, "/names", "/birth", "/sex", "/nationality", "/documents")
}

// pointsInto reports whether the matcher refused one of the given parts of a probe.
func pointsInto(err error, parts ...string) bool {
	fields, _ := errors.AsType[watchlist.ValidationError](err)
	return slices.ContainsFunc(fields, func(f watchlist.FieldError) bool {
		return slices.ContainsFunc(parts, func(part string) bool { return strings.HasPrefix(f.Pointer, part) })
	})
}
