//go:build e2e

package e2e

import (
	"slices"
	"testing"

	"vigie/api/client"
)

// findCases returns the active entries by their case.
func (o *listOffice) findCases() map[string]client.Entry {
	var page client.EntryList
	call(o.test, o.nodes, 0, "GET", "/v1/entries?status=active", nil).decode(o.test, &page)
	cases := map[string]client.Entry{}
	for _, item := range page.Items {
		var e client.Entry
		call(o.test, o.nodes, 0, "GET", "/v1/entries/"+item.Id, nil).decode(o.test, &e)
		cases[e.CaseReference] = e
	}
	return cases
}

// checkWarrants checks the cases on which a passport alone is referred, by a search for one person.
func (o *listOffice) checkWarrants(passport string, want ...string) {
	o.test.Helper()
	var lead client.Lead
	probe := `{"purpose":"border_check","reason":"crossing","limit":1,"documents":[{"type":"passport","number":"` + passport + `"}]}`
	call(o.test, o.nodes, 0, "POST", "/v1/match", []byte(probe)).decode(o.test, &lead)
	var got []string
	for reference, e := range o.findCases() {
		if slices.ContainsFunc(lead.Candidates, func(c client.Candidate) bool { return c.EntryId == e.Id }) {
			got = append(got, reference)
		}
	}
	slices.Sort(got)
	if !slices.Equal(got, want) {
		o.test.Fatalf("the passport finds %v, want %v", got, want)
	}
}

// expectRefusal runs a command that must not succeed, and returns all that it prints.
func (o *listOffice) expectRefusal(args ...string) string {
	o.test.Helper()
	code, out, errs := o.run(o.test.Context(), "", args...)
	if code == 0 {
		o.test.Fatalf("%v succeeds:\n%s%s", args, out, errs)
	}
	return out + errs
}

func TestE2ESeveralWarrants(t *testing.T) {
	t.Parallel()
	o := newListOffice(t)
	const passport, man = "A0193456", "Ali XARR;1980-03-14;A0193456;"
	o.has(o.ok(o.makeEdition("dakar", stayingRow, man+"D-1;", man+"D-2;")...), "3 added", "are linked")
	o.has(o.ok(o.makeEdition("ziguinchor", man+"Z-1;")...), "1 added", "are linked")
	o.has(o.ok(o.makeEdition("kolda", "Ali XARR;1980-03-14;;K-1;")...), "1 added", "vigie entry link")
	o.checkWarrants(passport, "D-1", "D-2", "Z-1")
	cases := o.findCases()
	first, sparse := cases["D-1"].Id, cases["K-1"].Id
	o.has(o.expectRefusal("entry", "merge", sparse, "--into", first, "--reason", "one man"), "vigie entry link")
	o.has(o.ok("entry", "link", sparse, "--same-person-as", cases["Z-1"].Id, "--reason", "same prints"), "D-1", "D-2", "Z-1")
	o.checkWarrants(passport, "D-1", "D-2", "K-1", "Z-1")

	// The first entry can leave and come back, and the others stay together.
	o.ok("entry", "link", first, "--remove", "--reason", "his brother")
	if now := o.findCases(); len(now["D-1"].OtherWarrants) != 0 || len(now["K-1"].OtherWarrants) != 2 {
		t.Fatalf("after the removal: %+v", now)
	}
	o.ok("entry", "link", first, "--same-person-as", sparse, "--reason", "himself after all")

	lifting := o.makeEdition("dakar", stayingRow, man+"D-1;levé", man+"D-2;")
	o.has(o.ok(append(lifting, "--not-wanted", "levé")...), "0 added, 0 updated", "1 gone", "lifted: ", "other warrant "+sparse)
	o.erase(first)
	o.checkWarrants(passport, "D-2", "K-1", "Z-1")
	o.listQuestions(o.makeEdition("dakar", stayingRow, man+"D-1;", man+"D-2;", man+"D-3;"), 1)
	o.checkWarrants(passport, "D-2", "D-3", "K-1", "Z-1")

	add := []string{
		"entry", "add", "--name", "Ali XARR", "--passport", passport, "--category", "smuggler", "--action", "arrest", "--case", "T-1",
		"--legal-basis", "warrant", "--offence", "smuggling", "--until", cases["Z-1"].ExpiresAt.Format("2006-01-02"),
	}
	o.has(o.expectRefusal(add...), "--same-person-as")
	o.ok(append(add, "--same-person-as", sparse)...)
	o.has(o.ok("entry", "withdraw", sparse, "--kind", "lifted", "--reason", "by the court"), "T-1", "D-3")
}

func TestE2EMergedEntryTakesWhatItsRowsAgreeOn(t *testing.T) {
	t.Parallel()
	o := newListOffice(t)
	command := o.makeEdition("mbour")
	write := func(a, b string) {
		const header = "Prénoms et nom;Date de naissance;Dossier;Mesure;Base légale\n"
		writeFile(t, o.path, []byte(header+"Baye XOL;1981;D-1;"+a+"\nAli XARR;1980-03-14;D-1;"+b))
	}
	check := func(action client.Action, basis string) {
		t.Helper()
		if e := o.findCases()["D-1"]; e.Action != action || e.LegalBasis != basis || len(e.Names) != 2 || len(e.Births) != 2 {
			t.Fatalf("%+v, want %s by %s", e, action, basis)
		}
	}
	write("arrest;mandat 1", "arrest;mandat 1")
	o.ok(command...)
	o.mergeAndErase("Baye XOL", "Ali XARR")
	write("locate;mandat 2", "arrest;mandat 2")
	o.has(o.expectRefusal(command...), "1 updated", "1 held", "differs in action")
	check("arrest", "mandat 2")
	write("locate;mandat 2", "locate;mandat 2")
	o.ok(command...)
	check("locate", "mandat 2")
	o.has(o.ok(command...), "2 unchanged")
}
