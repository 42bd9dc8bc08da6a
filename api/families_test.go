package api

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"vigie/api/client"
	"vigie/cluster/registry"
	"vigie/watchlist"
	"vigie/watchlist/names"
)

const changesPath = "/v1/name-families/changes"

func familyInput(change func(map[string]any)) map[string]any {
	m := map[string]any{
		"kind": "extend", "family": "Jallow", "spellings": []string{"Djaloo"},
		"source": "civil register of Ziguinchor", "justification": "both sides of the border",
	}
	if change != nil {
		change(m)
	}
	return m
}

func TestFamilyLifecycle(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	awa, binta := r.account("awa", admin), r.account("binta", admin)
	for _, name := range []string{"Mamadou DIALLO", "Awa JALLOW", "Omar FALL"} {
		r.enrolled(map[string]any{"names": []any{map[string]any{"kind": "primary", "full": name}}})
	}
	dry := decode[client.FamilyProposal](t, r.want(200, ask{method: "POST", path: changesPath, role: admin, body: familyInput(func(m map[string]any) { m["dry_run"] = true })}))
	if dry.Number != 0 || dry.Preview.Nearer != 2 || dry.Preview.Family != "surname/Diallo" || dry.Preview.Version != names.Version || dry.Preview.Then != names.Version+"+1" ||
		!dry.Preview.Spellings[0].New || dry.Preview.Spellings[1].New || !strings.Contains(dry.Preview.Notice.Fr,
		"0 sur 3") || len(mustRead(registry.FamilyChanges.List(r.node.Registry))) != 0 {
		t.Errorf("dry run %+v", dry)
	}
	got := decode[client.FamilyProposal](t, r.want(200, ask{method: "POST", path: changesPath, token: awa, body: familyInput(nil), header: map[string]string{"Idempotency-Key": "family-key-1"}}))
	if e := r.lastEvent(); got.Number != 1 || e.Kind != watchlist.AuditPolicy || e.Subject != "family-change:1" || e.Principal != "awa" || e.Reason != "both sides of the border" {
		t.Errorf("%+v, event %+v", got, e)
	}
	one := changesPath + "/1"
	detail := decode[client.FamilyChangeDetail](t, r.want(200, ask{method: "GET", path: one, role: watchlist.RoleAuditor}))
	if detail.Change.Status != "proposed" || detail.Change.ProposedBy != "awa" || detail.Change.Family != "surname/Diallo" || detail.Preview.Entries != 3 {
		t.Errorf("detail %+v", detail)
	}
	verdict := map[string]any{"accept": true, "reason": "seen in the register", "revision": 0}
	if p := r.problem("same_person", ask{method: "POST", path: one + "/review", token: awa, body: verdict}); p.Advice.Pt == "" {
		t.Error("no advice")
	}
	r.problem("people_only", ask{method: "POST", path: one + "/review", role: admin, body: verdict})
	r.problem("people_only", ask{method: "POST", path: changesPath, role: admin, body: familyInput(nil)})
	if p := r.problem("families_conflict", ask{method: "POST", path: one + "/review", token: binta, body: map[string]any{"accept": true, "reason": "seen in the register", "revision": 4}}); p.Revision != 0 {
		t.Errorf("problem %+v", p)
	}
	done := decode[client.FamilyReviewed](t, r.want(200, ask{method: "POST", path: one + "/review", token: binta, body: verdict}))
	if e := r.lastEvent(); done.Version != names.Version+"+1" || done.Status != "accepted" || !slices.Contains(e.Changes, "names="+names.Version+"->"+names.Version+"+1") {
		t.Errorf("%+v, event %+v", done, e)
	}
	r.problem("bad_transition", ask{method: "POST", path: one + "/review", token: binta, body: map[string]any{"accept": false, "reason": "seen in the register", "revision": 1}})
	table := decode[client.NameFamilies](t, r.want(200, ask{method: "GET", path: "/v1/name-families?spelling=djaloo", role: watchlist.RoleSupervisor}))
	last := table.Items[0].Spellings[len(table.Items[0].Spellings)-1]
	if table.Revision != 1 || len(table.Items) != 1 || table.Items[0].Id != "surname/Diallo" || last.Spelling != "Djaloo" || last.Change != 1 {
		t.Errorf("table %+v", table)
	}
	if all := decode[client.NameFamilies](t, r.want(200, ask{method: "GET", path: "/v1/name-families", role: admin})); len(all.Items) != len(names.Families()) {
		t.Errorf("%d families", len(all.Items))
	}
}

// TestFamilyHistoryPages: withdrawing is a proposal like any other, and the history
// comes page by page.
func TestFamilyHistoryPages(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	awa, binta := r.account("awa", admin), r.account("binta", admin)
	for i := range 3 {
		in := map[string]any{"kind": "add", "part": "given", "spellings": []string{fmt.Sprintf("Wxo%cta", 'a'+i), fmt.Sprintf("Quo%czi", 'a'+i)}, "per_million": 90, "source": "civil register", "justification": "both sides of the border"}
		r.want(200, ask{method: "POST", path: changesPath, token: awa, body: in})
		r.want(200, ask{method: "POST", path: fmt.Sprint(changesPath, "/", i+1, "/review"), token: binta, body: map[string]any{"accept": i < 2, "reason": "seen in the register", "revision": i}})
	}
	more := map[string]any{"kind": "extend", "family": "change/1", "spellings": []string{"Zyppel"}, "source": "civil register", "justification": "both sides of the border"}
	r.want(200, ask{method: "POST", path: changesPath, token: awa, body: more})
	if got := mustRead(registry.FamilyChanges.List(r.node.Registry))[3]; got.Change != 1 || got.Family != "" || got.Part != "given" {
		t.Errorf("extends %+v", got)
	}
	back := map[string]any{"kind": "withdraw", "change": 2, "source": "letter of the partner", "justification": "two names after all"}
	w := decode[client.FamilyProposal](t, r.want(200, ask{method: "POST", path: changesPath, token: binta, body: back}))
	if !strings.Contains(jsonText(t, w.Preview.Spellings), "Wxobta") || w.Preview.Family != "change/2" {
		t.Errorf("preview of a withdrawal %+v", w.Preview)
	}
	r.want(200, ask{method: "POST", path: changesPath + "/5/review", token: awa, body: map[string]any{"accept": true, "reason": "seen in the letter", "revision": 2}})
	var numbers []int64
	cursor := ""
	for {
		page := decode[client.FamilyChangeList](t, r.want(200, ask{method: "GET", path: changesPath + "?limit=2&cursor=" + cursor, role: admin}))
		for _, c := range page.Items {
			numbers = append(numbers, c.Number)
			if c.Number == 2 && (c.WithdrawnBy != 5 || c.InForce || c.Revision != 2) {
				t.Errorf("withdrawn %+v", c)
			}
		}
		if cursor = page.Next; cursor == "" {
			break
		}
	}
	if !slices.Equal(numbers, []int64{5, 4, 3, 2, 1}) {
		t.Errorf("history %v", numbers)
	}
	refused := decode[client.FamilyChangeList](t, r.want(200, ask{method: "GET", path: changesPath + "?status=refused", role: admin}))
	if len(refused.Items) != 1 || refused.Items[0].Number != 3 {
		t.Errorf("refused %+v", refused)
	}
	r.problem("cursor_invalid", ask{method: "GET", path: changesPath + "?cursor=zzz", role: admin})
	r.problem("not_found", ask{method: "GET", path: changesPath + "/99", role: admin})
	r.problem("not_found", ask{method: "POST", path: changesPath + "/99/review", token: awa, body: map[string]any{"accept": true, "reason": "seen in the letter", "revision": 2}})
}

func TestFamilyProposalsRefused(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	awa := r.account("awa", admin)
	for name, c := range map[string]struct {
		change        func(map[string]any)
		pointer, code string
	}{
		"unknown family":    {func(m map[string]any) { m["family"] = "Nosuchfamily" }, "/family", "unknown_value"},
		"two families":      {func(m map[string]any) { m["family"] = "Lassana" }, "/family", "ambiguous"},
		"no family":         {func(m map[string]any) { delete(m, "family") }, "/family", "required"},
		"other kind":        {func(m map[string]any) { m["part"] = "given" }, "/part", "conflict"},
		"listed":            {func(m map[string]any) { m["spellings"] = []string{"JALLOH"} }, "/spellings/0", "already_listed"},
		"two words":         {func(m map[string]any) { m["spellings"] = []string{"Da Silva"} }, "/spellings/0", "not_a_word"},
		"particle":          {func(m map[string]any) { m["spellings"] = []string{"Djaloo", "Ould"} }, "/spellings/1", "not_a_word"},
		"same but for case": {func(m map[string]any) { m["spellings"] = []string{"Djaloo", "DJALOO"} }, "/spellings/1", "duplicate"},
		"comma":             {func(m map[string]any) { m["spellings"] = []string{"a,b"} }, "/spellings/0", "malformed"},
		"withdraws nothing": {func(m map[string]any) { m["kind"] = "withdraw" }, "/family", "not_allowed"},
		"unknown change": {func(m map[string]any) {
			m["kind"], m["change"] = "withdraw", 7
			delete(m, "family")
			delete(m, "spellings")
		}, "/change", "unknown_value"},
		"change of extend":   {func(m map[string]any) { m["change"] = 1 }, "/change", "not_allowed"},
		"add names a family": {func(m map[string]any) { m["kind"], m["part"] = "add", "surname" }, "/family", "not_allowed"},
	} {
		p := r.problem("invalid", ask{method: "POST", path: changesPath, token: awa, body: familyInput(c.change)})
		if len(p.Errors) == 0 || p.Errors[0].Pointer != c.pointer || p.Errors[0].Code != c.code {
			t.Errorf("%s: %+v, want %s at %s", name, p.Errors, c.code, c.pointer)
		}
	}
	for _, bad := range []func(map[string]any){
		func(m map[string]any) { m["kind"] = "merge" },
		func(m map[string]any) { m["source"] = "me" },
		func(m map[string]any) { m["spellings"] = make([]string, 40) },
		func(m map[string]any) { m["spellings"] = []string{strings.Repeat("x", 41)} },
		func(m map[string]any) { m["per_million"] = -1 },
		func(m map[string]any) { m["accept"] = true },
	} {
		if rec := r.do(ask{method: "POST", path: changesPath, token: awa, body: familyInput(bad)}); rec.Code != 400 {
			t.Errorf("%d %s", rec.Code, rec.Body)
		}
	}
	if n := len(mustRead(registry.FamilyChanges.List(r.node.Registry))); n != 0 {
		t.Errorf("%d changes were proposed", n)
	}
}

// TestFamilyConflict: a spelling of another family is refused with that family's
// name, unless it is meant; the review looks again.
func TestFamilyConflict(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	awa, binta := r.account("awa", admin), r.account("binta", admin)
	shared := func(m map[string]any) { m["family"], m["spellings"] = "Diop", []string{"Djoppe", "Jalloh"} }
	p := r.problem("family_conflict", ask{method: "POST", path: changesPath, token: awa, body: familyInput(shared)})
	if len(p.Errors) != 1 || p.Errors[0].Pointer != "/spellings/1" || !strings.Contains(p.Errors[0].Detail, "surname/Diallo") || p.Advice.Fr == "" {
		t.Errorf("problem %+v", p)
	}
	meant := func(m map[string]any) { shared(m); m["allow_shared"] = true }
	got := decode[client.FamilyProposal](t, r.want(200, ask{method: "POST", path: changesPath, token: awa, body: familyInput(meant)}))
	if s := got.Preview.Shared; len(s) != 1 || s[0].Spelling != "Jalloh" || !slices.Equal(s[0].Families, []string{"surname/Diallo"}) {
		t.Errorf("shared %+v", s)
	}
	// Two proposals take one spelling: the second can't be accepted after the first.
	for _, family := range []string{"Sarr", "Fall"} {
		r.want(200, ask{method: "POST", path: changesPath, token: awa, body: familyInput(func(m map[string]any) { m["family"], m["spellings"] = family, []string{"Sharedde"} })})
	}
	r.want(200, ask{method: "POST", path: changesPath + "/2/review", token: binta, body: map[string]any{"accept": true, "reason": "seen in the register", "revision": 0}})
	r.problem("family_conflict", ask{method: "POST", path: changesPath + "/3/review", token: binta, body: map[string]any{"accept": true, "reason": "seen in the register", "revision": 1}})
	r.want(200, ask{method: "POST", path: changesPath + "/3/review", token: binta, body: map[string]any{"accept": false, "reason": "taken by another family", "revision": 1}})
}

// TestAnswersNameTheTable: a search by name and its event say which table was used,
// and a replay says when it was another.
func TestAnswersNameTheTable(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	find := func() client.EntryList {
		return decode[client.EntryList](t, r.want(200, ask{method: "POST", path: "/v1/entries/search", role: admin, body: searchInput()}))
	}
	if got := find(); got.Names != names.Version || r.lastEvent().Models["names"] != names.Version {
		t.Errorf("names %q, event %v", got.Names, r.lastEvent().Models)
	}
	r.want(200, ask{method: "POST", path: changesPath, token: r.account("awa", admin), body: familyInput(nil)})
	verdict := map[string]any{"accept": true, "reason": "seen in the register", "revision": 0}
	r.want(200, ask{method: "POST", path: changesPath + "/1/review", token: r.account("binta", admin), body: verdict})
	reviewed := mustRead(registry.FamilyChanges.List(r.node.Registry))[0].ReviewedIndex
	if got := find(); got.Names != names.Version+"+1" {
		t.Errorf("names %q", got.Names)
	}
	for index, differs := range map[uint64]bool{reviewed - 1: true, reviewed: false} {
		got := decode[client.Replay](t, r.want(200, replayAsk(admin, map[string]any{"as_of_index": index})))
		if f := got.NameFamilies; f.Differs != differs || f.Now != 1 || f.Notice.Pt == "" || strings.Contains(f.Notice.Fr, "a changé") != differs {
			t.Errorf("as of %d: %+v", index, f)
		}
	}
}
