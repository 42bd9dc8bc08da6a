package api

import (
	"context"
	"net/url"
	"strings"
	"testing"

	"vigie/api/client"
	"vigie/cluster/registry"
	"vigie/watchlist"
	"vigie/watchlist/sharing"
)

const kept = "KEPTBACK"

// keptEntry has words to look for in all fields that are not in the core.
func (r *rig) keptEntry(n string, action watchlist.Action) *watchlist.Entry {
	e := &watchlist.Entry{
		ID: watchlist.EntryID("SEN-0192f0c1-3333-7abc-8def-0123456789a" + n), Origin: watchlist.Origin{Country: testOwner, Authority: "CENTIF"},
		Status: watchlist.StatusActive, ExpiresAt: testNow.UnixMilli() + 1, Revision: 3, Category: watchlist.CategorySmuggler, Action: action, Caveats: []string{"armed"},
		Names:     []watchlist.Name{{Kind: watchlist.NamePrimary, Full: kept + " name"}},
		Births:    []watchlist.Birth{{From: watchlist.PartialDate{Year: 1984}, Place: kept}},
		Documents: []watchlist.Document{{Type: "passport", Number: kept + "1"}},
		Faces:     []watchlist.Face{{ID: "0192f0c1-4444-7abc-8def-0123456789ab", Model: testModel, Photo: r.storePhoto([]byte("jpeg"))}},
		Facts:     kept, Assessments: kept, LegalBasis: kept, Offence: kept, CaseReference: kept,
	}
	r.plantEntries(e)
	return e
}

// TestServicesSeeTheirPart: what the rules between services withhold is in no answer, the
// officer learns all the same that the traveller is a lead and whom to call, and the audit
// log says what was shown.
func TestServicesSeeTheirPart(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	e := r.keptEntry("b", watchlist.ActionArrest)
	r.plantRecords(watchlist.Adjudication{ID: "SEN-0192f0c1-6666-8abc-8def-0123456789ab", Encounter: watchlist.Encounter{Entry: e.ID, Revision: 3}})
	r.tap.match = func(context.Context, watchlist.Probe) (*watchlist.Lead, error) {
		return &watchlist.Lead{Query: "q-1", Stamp: r.stamp(), Candidates: []watchlist.Candidate{{Rank: 1, Entry: e, Band: watchlist.BandStrong, Evidence: []watchlist.Evidence{
			{Kind: watchlist.EvidenceName, LLR: 3, Code: "name_same", Reason: "Même nom.", Pairs: []watchlist.TokenPair{{Probe: "x", Entry: kept}}},
			{Kind: watchlist.EvidenceDocument, LLR: 3, Code: "document_same", Reason: "Même numéro.", Params: map[string]string{"type": kept}},
		}}}}, nil
	}
	path := "/v1/entries/" + string(e.ID)
	asks := map[string]ask{
		"read":    {path: path},
		"list":    {path: "/v1/entries"},
		"by name": {method: "POST", path: "/v1/entries/search", body: searchInput(map[string]any{"q": kept})},
		"by text": {method: "POST", path: "/v1/entries/search", body: map[string]any{"text": kept, "purpose": "investigation", "reason": "case review"}},
		"photo":   {path: path + "/faces/0192f0c1-4444-7abc-8def-0123456789ab/photo"},
		"search":  {method: "POST", path: "/v1/match", body: probeInput(map[string]any{"explain": true})},
		"dossier": {method: "POST", path: "/v1/adjudications/SEN-0192f0c1-6666-8abc-8def-0123456789ab/dossier", body: map[string]any{"recipient": "court", "reason": "asked for"}},
		"history": {path: path + "/changes"},
		"impact":  {method: "POST", path: path + "/impact", body: map[string]any{"purpose": "investigation", "reason": "case review"}},
	}
	customs, centif := r.of("Douanes", admin), r.of("CENTIF", admin)
	all := func(token string) map[string]string {
		out := map[string]string{}
		for name, a := range asks {
			a.token = token
			out[name] = r.do(a).Body.String()
		}
		return out
	}
	for name, body := range all(customs) {
		if name != "photo" && name != "dossier" && name != "impact" && name != "history" && !strings.Contains(body, kept) {
			t.Errorf("%s: without a rule another service sees less than the owner: %s", name, body)
		}
	}
	for _, g := range []sharing.Groups{0, sharing.Core} {
		r.limitCustoms("CENTIF", g)
		for name, body := range all(customs) {
			if strings.Contains(body, kept) || strings.Contains(body, "jpeg") || strings.Contains(body, "PK\x03\x04") {
				t.Errorf("%v, %s: withheld and shown: %s", g, name, body)
			}
		}
		a := asks["search"]
		a.token = r.of("Douanes", officer)
		c := decode[client.Lead](t, r.want(200, a)).Candidates
		if len(c) != 1 || c[0].Action != "arrest" || c[0].Caveats[0] != "armed" || c[0].Origin.Authority != "CENTIF" || !strings.Contains(c[0].Limited.Notice.Fr, "CENTIF") || len(c[0].Evidence) != 2 {
			t.Errorf("%v: the officer is told less than whom to call: %+v", g, c)
		}
		if ev := r.lastEvent(); ev.Authority != "Douanes" || len(ev.Limited) != 1 || ev.Limited[0] != (watchlist.Limited{Entry: e.ID, Groups: "core"}) {
			t.Errorf("%v: the audit event says %+v", g, ev)
		}
	}
	if body := all(centif)["read"]; !strings.Contains(body, kept) {
		t.Errorf("the owner sees %s", body)
	}
	r.limitCustoms("CENTIF", sharing.Identity|sharing.Photo)
	got := all(customs)
	read := decode[client.Entry](t, r.want(200, ask{path: path, token: customs}))
	if read.Names[0].Full != kept+" name" || read.Facts+read.Offence != "" || len(read.Documents) != 0 || len(read.Limited.Groups) != 3 || got["photo"] != "jpeg" || !strings.Contains(got["by name"], kept) || strings.Contains(got["by text"], kept) {
		t.Errorf("a part is %+v, %v", read, got)
	}
}

// TestDiscreetAmongServices: of an alert that its owner keeps from a service, nobody there
// learns, of whatever role, and the owner is told.
func TestDiscreetAmongServices(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	e := r.keptEntry("b", watchlist.ActionDiscreetCheck)
	r.limitCustoms("", 0)
	r.tap.match = func(_ context.Context, p watchlist.Probe) (*watchlist.Lead, error) {
		l := &watchlist.Lead{Query: "q-1", Stamp: r.stamp()}
		if x := (watchlist.Candidate{Rank: 1, Entry: e, Band: watchlist.BandStrong}); p.Hidden != nil && p.Hidden(e) {
			l.Withheld = []watchlist.Candidate{x}
		} else {
			l.Candidates = []watchlist.Candidate{x}
		}
		return l, nil
	}
	search := func(token string) client.Lead {
		return decode[client.Lead](t, r.want(200, ask{method: "POST", path: "/v1/match", token: token, body: probeInput()}))
	}
	customs := r.of("Douanes", watchlist.RoleSupervisor)
	if l := search(customs); len(l.Candidates) != 0 || len(l.Stages) != 0 {
		t.Errorf("the second line of another service is shown %+v", l)
	}
	if ev := r.lastEvent(); len(ev.Findings) != 1 || !ev.Findings[0].Encounter.Discreet {
		t.Errorf("the owner is not told: %+v", ev)
	}
	if l := search(r.of("CENTIF", watchlist.RoleSupervisor)); len(l.Candidates) != 1 {
		t.Errorf("the owner is shown %+v", l)
	}
	id := string(watchlist.NewAdjudicationID(testOwner, "q-1", e.ID))
	r.await("the record", func() bool { return r.do(ask{path: "/v1/adjudications/" + id, role: admin}).Code == 200 })
	if l := decode[client.AdjudicationList](t, r.want(200, ask{path: "/v1/adjudications", token: customs})); len(l.Items) != 0 {
		t.Errorf("the list tells: %+v", l)
	}
	if l := decode[client.AdjudicationList](t, r.want(200, ask{path: "/v1/adjudications?since=0.0&wait=1", token: customs})); len(l.Items) != 0 || l.Next != "0.0" {
		t.Errorf("the place in the list tells: %+v", l)
	}
	r.problem("not_found", ask{path: "/v1/adjudications/" + id, token: customs})
	if l := decode[client.AdjudicationList](t, r.want(200, ask{path: "/v1/adjudications", role: admin})); len(l.Items) != 1 {
		t.Errorf("others see %+v", l)
	}
}

// TestMinorsAmongServices: of a child whom the officer is not shown, the second line of the
// service that searched hears, also where the owner shows that service nothing: the child stands before it. A
// child who is to be checked discreetly stays with the owner.
func TestMinorsAmongServices(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	e := r.keptEntry("b", watchlist.ActionLocate)
	e.Births = []watchlist.Birth{{From: watchlist.PartialDate{Year: testNow.Year() - 8}}}
	r.limitCustoms("", 0)
	const id = "SEN-0192f0c1-6666-8abc-8def-0123456789ab"
	customs := r.of("Douanes", watchlist.RoleSupervisor)
	for _, x := range []struct {
		opened, now watchlist.Action
		told        int
	}{
		{watchlist.ActionLocate, watchlist.ActionLocate, 1},
		{watchlist.ActionDiscreetCheck, watchlist.ActionLocate, 0},
		{watchlist.ActionLocate, watchlist.ActionDiscreetCheck, 0},
	} {
		e.Action = x.now
		r.plantEntries(e)
		r.plantRecords(watchlist.Adjudication{
			ID: id, Service: "Douanes", Action: x.opened, Status: watchlist.VerdictPossible, Index: 3,
			Encounter: watchlist.Encounter{Entry: e.ID, Band: watchlist.BandStrong, Discreet: true, At: testNow.UnixMilli()},
		})
		if l := decode[client.AdjudicationList](t, r.want(200, ask{path: "/v1/adjudications", token: customs})); len(l.Items) != x.told {
			t.Errorf("%s, now %s: another service is told of %d", x.opened, x.now, len(l.Items))
		}
	}
	r.problem("not_found", ask{path: "/v1/adjudications/" + id, token: customs})
	e.Action = watchlist.ActionLocate
	r.plantEntries(e)
	if a := decode[client.Adjudication](t, r.want(200, ask{path: "/v1/adjudications/" + id, token: customs})); a.EntryId != string(e.ID) || a.Action != "locate" {
		t.Errorf("%+v", a)
	}
}

// TestServicesLearnNoFigures: how nearly a document's photo is like a listed person, whose photos
// their owner keeps from a service, is not told in a cue either: scores give a template away.
// Nor does a service learn what became abroad of an entry, once that is erased.
func TestServicesLearnNoFigures(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	e := r.keptEntry("b", watchlist.ActionArrest)
	r.limitCustoms("", sharing.Core)
	r.tap.match = func(context.Context, watchlist.Probe) (*watchlist.Lead, error) {
		return &watchlist.Lead{Query: "q-1", Stamp: r.stamp(), Cues: []watchlist.Cue{{Code: "document_photo_resembles_listed", Entry: e.ID, Score: 0.71}, {Code: "document_photo_unlike", Score: 0.2}}}, nil
	}
	report := watchlist.HitReport{ID: "MLI-0192f0c1-6666-8abc-8def-0123456789ab", To: testOwner, Entry: e.ID, Verdict: "confirmed"}
	plantEach(r, registry.HitReports.Put, report)
	for _, x := range []struct {
		service string
		score   float64
		reports int
	}{{"Douanes", 0, 0}, {"CENTIF", 0.71, 0}, {"", 0.71, 1}} {
		a, list := ask{method: "POST", path: "/v1/match", body: probeInput(), role: admin}, ask{path: "/v1/hit-reports", role: admin}
		if x.service != "" {
			a.role, a.token = "", r.of(x.service, admin)
			list.role, list.token = "", a.token
		}
		if c := decode[client.Lead](t, r.want(200, a)).Cues; len(c) != 2 || c[0].Score != x.score || c[1].Score != 0.2 {
			t.Errorf("%q is told %+v", x.service, c)
		}
		plantEach(r, (*registry.Tx).DropEntry, e.ID)
		if l := decode[client.HitReportList](t, r.want(200, list)).Items; len(l) != x.reports {
			t.Errorf("%q is told of %d encounters with an erased entry", x.service, len(l))
		}
		r.plantEntries(e)
	}
}

// TestServicesKeepTheirOwnEntries: an entry belongs to the service of whoever writes it, and
// no other changes it; the cluster's own service says who works for which.
func TestServicesKeepTheirOwnEntries(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	customs := r.of("Douanes", admin)
	theirs := decode[client.EntryWritten](t, r.want(201, ask{method: "POST", path: "/v1/entries", token: customs, body: entryInput()})).Id
	if o := r.entry(theirs).Origin; o.Authority != "Douanes" || o.Country != testOwner {
		t.Errorf("owner %+v", o)
	}
	withdraw := func(id string) ask {
		return ask{method: "POST", path: "/v1/entries/" + id + "/withdraw", body: map[string]any{"reason": "no longer wanted"}}
	}
	a := withdraw(theirs)
	a.role = admin
	if p := r.problem("foreign_origin", a); !strings.Contains(p.Detail, "Douanes") {
		t.Errorf("%+v", p)
	}
	a = withdraw(r.enrolled())
	a.token = customs
	r.problem("foreign_origin", a)
	a = withdraw(theirs)
	a.token = customs
	r.want(200, a)
	r.problem("forbidden", ask{path: "/v1/users", token: customs})

	in := map[string]any{"login": "d.fall", "password": "a long secret sentence", "role": "officer", "authority": "Douanes"}
	u := decode[client.UserWritten](t, r.want(201, ask{method: "POST", path: "/v1/users", role: admin, body: in})).User
	if u.Authority != "Douanes" || r.lastEvent().Changes[1] != "authority=Douanes" {
		t.Errorf("%+v", u)
	}
	patch := ask{method: "PATCH", path: "/v1/users/" + u.Id, role: admin, kind: mediaPatch, body: map[string]any{"authority": " direction NATIONALE"}}
	r.problem("invalid_request", patch)
	patch.body = map[string]any{"authority": "direction NATIONALE"}
	if u = decode[client.UserWritten](t, r.want(200, patch)).User; u.Authority != "" {
		t.Errorf("the cluster's own service is called %q", u.Authority)
	}
	if me := decode[client.Me](t, r.want(200, ask{path: "/v1/me", token: customs})); me.Authority != "Douanes" || strings.Contains(strings.Join(me.Permissions, " "), "cluster.manage") {
		t.Errorf("%+v", me)
	}
}

// TestServiceRules: rules are set, shown and previewed beside the grants to partners.
func TestServiceRules(t *testing.T) {
	t.Parallel()
	r, _ := newPartnerRig(t)
	in := map[string]any{
		"revision": 0, "grants": []any{map[string]any{"partner": "MLI", "groups": []string{"identity"}}}, "caveats": []any{map[string]any{"caveat": "sealed", "withhold": []string{"case"}, "services": true}},
		"services": []any{map[string]any{"service": "Douanes", "of": "CENTIF", "groups": []string{"core", "documents"}}},
	}
	r.want(200, ask{method: "PUT", path: "/v1/sharing-policy", role: admin, body: in})
	got := decode[client.SharingPolicy](t, r.want(200, ask{path: "/v1/sharing-policy", role: admin}))
	if len(got.Grants) != 1 || len(got.Services) != 1 || got.Services[0].Of != "CENTIF" || got.Services[0].Groups[1] != "documents" || !got.Caveats[0].Services {
		t.Errorf("%+v", got)
	}
	e := r.keptEntry("b", watchlist.ActionArrest)
	look := func(service string) client.PartnerPreview {
		return decode[client.PartnerPreview](t, r.want(200, ask{path: "/v1/services/" + url.PathEscape(service) + "/entries/" + string(e.ID), role: admin}))
	}
	if v := look("Douanes"); !v.Shown || v.Groups[1].Shown || v.Groups[1].Detail == "" || v.Entry.Documents[0].Number == "" || len(v.Entry.Names) != 0 {
		t.Errorf("%+v", v)
	}
	if v := look("Police de l'air et des frontières"); !v.Shown || !v.Groups[5].Shown || v.Groups[5].Code != "no_rule" {
		t.Errorf("%+v", v)
	}
}
