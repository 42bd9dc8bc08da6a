package api

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"strings"
	"testing"

	"vigie/api/client"
	"vigie/api/internal/access"
	"vigie/api/internal/search"
	"vigie/api/internal/wire"
	"vigie/watchlist"
	"vigie/watchlist/manifest"
)

// paxlst returns a message whose travellers each have a line of their own, from line 2.
func paxlst(travellers ...string) []byte {
	return []byte("UNH+1+PAXLST:D:05B:UN'\nNAD+FL+++" + strings.Join(travellers, "'\nNAD+FL+++") + "'\nUNT++1'")
}

func crowd(count int) (travellers []string) {
	for i := range count {
		travellers = append(travellers, fmt.Sprintf("PLANTED-DIALLO:AWA'DOC+P+ZZ9PLANT%d", i))
	}
	return travellers
}

func askManifest(role watchlist.Role, file []byte, change ...func(*client.ManifestRequest)) ask {
	body := client.ManifestRequest{File: file, Purpose: client.PurposeBorderCheck, Reason: "ferry"}
	for _, f := range change {
		f(&body)
	}
	return ask{method: "POST", path: "/v1/match/manifest", role: role, body: body}
}

func listOutcomes(m client.ManifestResult) string {
	return strings.Join(wire.Map(m.Travellers, func(t client.ManifestTraveller) string {
		return strings.Join(append([]string{string(t.Outcome)},
			wire.Map(t.Warnings, func(w client.ManifestWarning) string { return w.Code })...), "+")
	}), " ")
}

func TestManifestSearchesEachTravellerAsMatchDoes(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	r.tap.match = func(_ context.Context, p watchlist.Probe) (*watchlist.Lead, error) {
		lead := r.sampleLead()
		lead.Query, lead.Outcome, lead.Cues = "", watchlist.OutcomeRefer, nil
		switch {
		case len(p.Names) == 0:
			lead.Outcome, lead.Candidates = watchlist.OutcomeNone, nil
		case p.Names[0].Surname == "DISCREET" && p.FirstLine:
			lead.Outcome, lead.Candidates, lead.Withheld = watchlist.OutcomeNone, nil, lead.Candidates
		case p.Names[0].Surname == "ИВАНОВ":
			return nil, watchlist.ValidationError{{Pointer: "/names/0/full", Code: "no_letters"}}
		case p.Names[0].Surname == "PANIC":
			panic("a bug")
		}
		return lead, nil
	}
	file := paxlst("PLANTED-DIALLO:AWA'DTM+329:841399", "DISCREET:X", "", "ИВАНОВ:ИВАН'DOC+P+ZZ9PLANT", "ИВАНОВ:ИВАН", "PANIC:X")
	m := decode[client.ManifestResult](t, r.want(200, askManifest(officer, file)))
	const want = "refer+unreadable_value none not_screened+nothing_to_search not_screened+unreadable_value " +
		"not_screened+unreadable_value+invalid not_screened+internal"
	if got := listOutcomes(m); got != want || m.Persons != 6 || m.Travellers[2].Line != 4 || m.Travellers[2].Position != 3 {
		t.Fatalf("%s\n%+v", got, m)
	}
	wanted, discreet := m.Travellers[0], m.Travellers[1]
	if wanted.Candidates[0].Prior != 0 || len(discreet.Candidates) > 0 || discreet.Receipt != "" {
		t.Errorf("an officer is told too much: %+v, %+v", wanted, discreet)
	}
	entry := watchlist.EntryID(wanted.Candidates[0].EntryId)
	if e, err := (&access.Receipts{Env: r.s.pipeline.Env}).Open(wanted.Receipt, entry); err != nil ||
		string(e.Query) != wanted.QueryId {
		t.Errorf("the receipt gives %+v, %v", e, err)
	}

	events := map[string]watchlist.AuditEvent{}
	for _, e := range r.tap.events {
		events[string(e.Query)] = e
		leaks(t, "an audit event", fmt.Sprintf("%+v", e))
		if e.Kind != watchlist.AuditSearch || e.Operation != "match" || e.Subject != m.Id || e.Reason != "ferry" || e.Role != officer {
			t.Errorf("event %+v", e)
		}
	}
	if len(r.tap.events) != 5 || len(events[wanted.QueryId].Entries) != 1 || len(events[discreet.QueryId].Findings) != 1 {
		t.Errorf("events: %+v", r.tap.events)
	}
	leaks(t, "the log", r.log.String())
}

func TestManifestComesInParts(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	const count = 2*search.PartSize + 1
	rec := newRecorder()
	r.s.Handler().ServeHTTP(rec, r.request(askManifest(officer, paxlst(crowd(count)...), func(in *client.ManifestRequest) { in.Stream = true })))
	parts, position := 0, 0
	for line := range strings.Lines(rec.Body.String()) {
		data, ok := strings.CutPrefix(line, "data: ")
		if !ok {
			continue
		}
		var part client.ManifestResult
		if err := json.Unmarshal([]byte(data), &part); err != nil || part.Persons != count {
			t.Fatalf("a part for %d persons: %v", part.Persons, err)
		}
		parts++
		for _, traveller := range part.Travellers {
			if position++; traveller.Position != position || traveller.Person.Documents[0].Number != fmt.Sprint("ZZ9PLANT", position-1) {
				t.Fatalf("traveller %d: %+v", position, traveller)
			}
		}
	}
	if parts != 3 || position != count || r.eventCount() != count {
		t.Errorf("%d parts, %d travellers, %d events", parts, position, r.eventCount())
	}
}

func TestManifestWithholdsWhatIsNotAudited(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	r.tap.match = func(context.Context, watchlist.Probe) (*watchlist.Lead, error) { return r.sampleLead(), nil }
	const audited = search.PartSize + 7
	r.tap.beforeAudit = func() {
		if len(r.tap.events) == audited {
			r.tap.auditErr = errors.New("the disk is gone")
		}
	}
	m := decode[client.ManifestResult](t, r.want(200, askManifest(officer, paxlst(crowd(3*search.PartSize)...))))
	shown := 0
	for _, traveller := range m.Travellers {
		shown += len(traveller.Candidates)
	}
	withheld := strings.Count(listOutcomes(m), "not_screened+audit_unavailable")
	if shown != audited || withheld != 3*search.PartSize-audited || len(r.tap.probes) != 2*search.PartSize {
		t.Errorf("%d shown, %d withheld, %d searched", shown, withheld, len(r.tap.probes))
	}
	r.problem("audit_unavailable", askManifest(officer, paxlst(crowd(2)...)))
}

func TestStoppedAccountScreensManifestsAsBorderChecksOnly(t *testing.T) {
	t.Parallel()
	r := newRig(t, func(o *setup) { o.Spent = func(string) bool { return true } })
	r.tokens[officer] = r.account("0192f0c1-4444-7abc-8def-0123456789a0", officer)
	file := paxlst(crowd(3)...)
	r.problem("budget_spent", askManifest(officer, file, func(in *client.ManifestRequest) { in.Purpose = client.PurposeInvestigation }))
	if len(r.tap.probes) > 0 {
		t.Errorf("%d searches of a stopped account", len(r.tap.probes))
	}
	if got := listOutcomes(decode[client.ManifestResult](t, r.want(200, askManifest(officer, file)))); got != "none none none" {
		t.Errorf("border checks: %s", got)
	}
}

func TestRefusedManifestSearchesNobody(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	for code, file := range map[string][]byte{
		"manifest_too_large":  paxlst(crowd(manifest.MaxPersons + 1)...),
		"manifest_unreadable": []byte("\x89PNG\x00PLANTED-DIALLO"),
	} {
		p := r.problem(code, askManifest(officer, file))
		leaks(t, code, fmt.Sprintf("%+v", p))
		if e := r.lastEvent(); p.Advice.Pt == "" || p.Errors[0].Pointer != "/file" || e.Outcome != code || len(r.tap.probes) > 0 {
			t.Errorf("%+v, event %+v", p, e)
		}
	}
}
