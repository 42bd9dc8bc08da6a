package api

import (
	"context"
	"encoding/json"
	"slices"
	"strings"
	"testing"

	"vigie/api/client"
	"vigie/api/internal/request"
	"vigie/watchlist"
)

// The tests of this file are named by the requirements in PRIVACY.md.

// TestL1SearchNeedsPurposeAndReason: nobody is searched for without saying why.
func TestL1SearchNeedsPurposeAndReason(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	for _, path := range []string{"/v1/match", "/v1/entries/search"} {
		for _, missing := range []string{"purpose", "reason"} {
			body := probeInput()
			if path != "/v1/match" {
				body = searchInput()
			}
			delete(body, missing)
			p := r.problem("invalid_request", ask{method: "POST", path: path, role: admin, body: body})
			if len(p.Errors) == 0 || p.Errors[0].Pointer != "/"+missing {
				t.Errorf("%s without %s: %+v", path, missing, p.Errors)
			}
		}
	}
	if len(r.tap.probes) != 0 {
		t.Error("it was searched all the same")
	}
}

// TestL2EveryCallIsOneEvent: each operation that the contract wants audited makes one
// event, whoever may call it and however it ends.
func TestL2EveryCallIsOneEvent(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	for key, op := range r.s.pipeline.Operations {
		// one for each time that it tells something: TestFollow
		if op.Audit == "" || op.Permission == "public" || op.ID == "followAdjudications" {
			continue
		}
		method, path, _ := strings.Cut(key, " ")
		a := ask{method: method, path: samplePath.Replace(path), role: admin}
		if len(op.Consumes) > 0 {
			a.body, a.kind = "{}", op.Consumes[0]
			if a.kind == request.MediaMultipart {
				a.kind = request.MediaJSON
			}
		}
		before := r.eventCount()
		rec := r.do(a)
		if n := r.eventCount() - before; n != 1 {
			t.Errorf("%s: %d events for the answer %d", op.ID, n, rec.Code)
			continue
		}
		e := r.lastEvent()
		if e.Operation != op.ID || e.Principal == "" || e.Role != admin || e.Outcome == "" || (e.Outcome == "ok") != (rec.Code < 300) {
			t.Errorf("%s, answered %d: %+v", op.ID, rec.Code, e)
		}
	}
}

// TestL4SearchEventSaysWhatItSaw: list, models and threshold of every search can be told
// later, and so can who asked, and what was shown.
func TestL4SearchEventSaysWhatItSaw(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	r.tap.match = func(context.Context, watchlist.Probe) (*watchlist.Lead, error) { return r.sampleLead(), nil }
	r.want(200, ask{method: "POST", path: "/v1/match", role: officer, body: probeInput()})
	e := r.lastEvent()
	if e.Index == 0 || e.StateHash == "" || e.Threshold == 0 || len(e.Models) == 0 || e.Query == "" || len(e.Entries) == 0 || e.Time == 0 {
		t.Errorf("%+v", e)
	}
}

// TestL12EntryNeedsItsGrounds: no record without its legal basis, offence and dates; the
// owner is the cluster's.
func TestL12EntryNeedsItsGrounds(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	for _, missing := range []string{"legal_basis", "offence", "case_reference", "issued", "review_by", "expires_at", "category", "action"} {
		in := entryInput()
		delete(in, missing)
		p := r.problem("invalid_request", ask{method: "POST", path: "/v1/entries", role: admin, body: in})
		if !slices.ContainsFunc(p.Errors, func(f client.FieldProblem) bool { return f.Pointer == "/"+missing }) {
			t.Errorf("without %s: %+v", missing, p.Errors)
		}
	}
	if e := r.entry(r.enrolled()); e.Origin.Country == "" || e.Origin.Authority == "" {
		t.Errorf("%+v", e.Origin)
	}
}

// TestL15FactsAndAssessmentsAreApart: what is established and what somebody thinks have
// fields of their own, and neither is in a lead.
func TestL15FactsAndAssessmentsAreApart(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	id := r.enrolled(map[string]any{"facts": "Convicted in 2024.", "assessments": "May be armed."})
	rec := r.want(200, ask{method: "GET", path: "/v1/entries/" + id, role: admin})
	var e struct{ Facts, Assessments string }
	if err := json.Unmarshal(rec.Body.Bytes(), &e); err != nil || e.Facts != "Convicted in 2024." || e.Assessments != "May be armed." {
		t.Errorf("%+v %v", e, err)
	}
	for field := range contractDoc(t).Components.Schemas["Candidate"].Value.Properties {
		if field == "facts" || field == "assessments" {
			t.Errorf("a candidate has %s", field)
		}
	}
}
