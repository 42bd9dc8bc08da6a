//go:build e2e

package e2e

import (
	"encoding/json"
	"fmt"
	"net/http"
	"path/filepath"
	"strings"
	"testing"

	"vigie/api/client"
	"vigie/cluster/clustertest"
	"vigie/watchlist"
)

const scar = "Cicatrice au menton"

// TestE2EMarks: distinguishing marks come from a list, outlast whoever does not know them, and reach the people who compare.
func TestE2EMarks(t *testing.T) {
	t.Parallel()
	d, _, admin := newRosso(t)
	path := filepath.Join(t.TempDir(), "list.csv")
	importText := func(text string, flags ...string) {
		admin.ok(append([]string{"import", "file", writeFile(t, path, []byte(text)), "--yes"}, flags...)...)
	}
	var e client.Entry
	expect := func(after, marks string) {
		t.Helper()
		id := e.Id
		e = client.Entry{}
		if call(t, d.c, 0, "GET", "/v1/entries/"+id, nil).decode(t, &e); e.Marks != marks {
			t.Fatalf("after %s, the marks are %q, want %q", after, e.Marks, marks)
		}
	}
	importText("Nom complet;Né le;Dossier;Signes particuliers\n"+referredName+";14/03/1984;D-1;"+scar+"\n",
		"--set", "category=smuggler", "--set", "action=arrest", "--set", "legal_basis=mandat", "--set", "offence=trafic",
		"--set", "expires_at=2099-01-01")
	var page client.EntryList
	call(t, d.c, 0, "GET", "/v1/entries", nil).decode(t, &page)
	e.Id = page.Items[0].Id
	expect("an import", scar)
	admin.has(admin.ok("entry", "list", "--text", "marks:menton", "--purpose", "test", "--reason", "end-to-end test"), e.Id)

	// A program of 1.5.0 replaces an entry without naming them.
	older := client.EntryInput{
		Category: e.Category, Action: e.Action, Names: e.Names, Births: e.Births, LegalBasis: "mandat 2", Offence: e.Offence,
		CaseReference: e.CaseReference, Issued: e.Issued, ReviewBy: e.ReviewBy, ExpiresAt: e.ExpiresAt,
	}
	r := call(t, d.c, 0, "PUT", "/v1/entries/"+e.Id, mustJSON(t, older), "If-Match", fmt.Sprintf(`"%d"`, e.Revision))
	if r.status != http.StatusOK {
		t.Fatalf("replace: %d %s", r.status, r.body)
	}
	expect("a replacement", scar)

	export := func() string {
		to := filepath.Join(t.TempDir(), "export.csv")
		admin.ok("export", "--format", "csv", "--to", to, "--reason", "end-to-end test")
		return string(readFile(t, to))
	}
	importText(strings.NewReplacer(",marks", "", ","+scar, "", "mandat 2", "mandat 3").Replace(export()))
	if expect("an export without the column", scar); e.LegalBasis != "mandat 3" {
		t.Errorf("the export without the column was not imported: %s", e.LegalBasis)
	}
	importText(strings.Replace(export(), scar, "", 1))
	expect("an export with an empty cell", "")

	search := []string{"match", "name", referredName, "--birth", "1984-03-14", "--purpose", "test", "--reason", "end-to-end test"}
	weigh := func() float64 {
		var lead client.Lead
		must(t, json.Unmarshal([]byte(d.second.ok(append(search, "--json")...)), &lead))
		return lead.Candidates[0].LogOdds
	}
	unmarked := weigh()
	admin.ok("entry", "edit", e.Id, "--set", "marks="+scar)
	if marked := weigh(); marked != unmarked || marked == 0 {
		t.Errorf("the candidate weighs %v with marks, and %v without", marked, unmarked)
	}
	d.officer.has(d.officer.ok(append(search, "--lang", "fr")...), "signes particuliers : "+scar)
	hit := d.makeHit(d.officer.ok(append(search, "--json")...))
	d.second.has(d.second.ok("hit", "traveller", hit), scar)
	for language, label := range map[string]string{"fr": "signes particuliers", "en": "distinguishing marks", "pt": "sinais particulares"} {
		d.second.has(d.printHandover(hit, language), label, scar)
	}
	d.patchEntry(e.Id, `{"marks":null}`)
	expect("a patch", "")
}

func TestE2EMarksReachAnEdgePost(t *testing.T) {
	t.Parallel()
	o := newOutpost(t)
	o.enrols(referredName, watchlist.ActionArrest)
	o.homeV.ok("entry", "edit", o.entries[referredName], "--set", "marks="+scar)
	o.join()
	o.until("the list", func() bool { return o.finds(referredName) })
	officer := newAccount(t, o.post, "first.line", "officer", 0)
	o.until("the marks", func() bool { return strings.Contains(o.matchPapers(officer, referredName), scar) })
}

// TestE2EMarksWaitForEveryMember: a member of the last release would drop them.
func TestE2EMarksWaitForEveryMember(t *testing.T) {
	t.Parallel()
	c := startNodes(t, clustertest.Options{Nodes: 2, Binary: findLastRelease(t)})
	id := newDesk(t, c, nil, nil).enrols(referredName, watchlist.ActionArrest)
	upgradeNode(t, c, 0)
	addMarks := func() reply {
		return call(t, c, 0, "PATCH", "/v1/entries/"+id, mustJSON(t, map[string]string{"marks": scar}),
			"If-Match", `"1"`, "Content-Type", "application/merge-patch+json")
	}
	until(t, patience, "marks are not refused beside an older member", func() bool {
		r := addMarks()
		if r.status == http.StatusOK {
			t.Fatal("marks were written beside an older member")
		}
		return strings.Contains(string(r.body), "upgrad")
	})
	upgradeNode(t, c, 1)
	until(t, patience, "marks are refused after the upgrade", func() bool { return addMarks().status == http.StatusOK })
}
