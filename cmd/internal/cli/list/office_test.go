package list

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"vigie/api/client"
	"vigie/cmd/internal/cli/clitest"
)

const stayingRow = "Modou XEF;1975-08-22;;;"

// listOffice is an administrator who keeps the list of a new node.
type listOffice struct {
	*clitest.User
	t    *testing.T
	node *clitest.Node
}

func newListOffice(t *testing.T) *listOffice {
	o := &listOffice{clitest.NewUser(t, EntryCmd, DocumentCmd, ImportCmd, ExportCmd), t, clitest.StartNode(t)}
	o.Env["VIGIE_CONTEXT"] = o.node.ContextFile
	return o
}

// makeImport writes a list, and returns the command that imports it.
func (o *listOffice) makeImport(name string, rows []string, flags ...string) []string {
	path := o.WriteFile(name, "Prénoms et nom;Date de naissance;Passeport;Dossier;Observations\n"+strings.Join(rows, "\n"))
	return append([]string{
		"import", "file", path, "--set", "category=smuggler", "--set", "action=locate", "--set", "legal_basis=warrant",
		"--set", "offence=smuggling", "--set", "case_reference=none", "--set", fmt.Sprintf("expires_at=%d-12-31", time.Now().Year()+2),
	}, flags...)
}

func (o *listOffice) makeEdition(source string, rows ...string) []string {
	return o.makeImport("list", rows, "--source", source, "--withdraw-gone")
}

// makeForeign is makeEdition for another service's list of persons written as "id=name".
func (o *listOffice) makeForeign(persons ...string) []string {
	command := o.makeImport("list", nil, "--all", "--set", "status=active", "--withdraw-gone")
	var file strings.Builder
	for _, p := range persons {
		id, name, _ := strings.Cut(p, "=")
		fmt.Fprintf(&file, `{"id":%q,"schema":"Person","datasets":["sea"],"properties":{"name":[%q]}}`+"\n", id, name)
	}
	o.WriteFile("list", file.String())
	return command
}

func (o *listOffice) readEntry(id string) *client.Entry {
	o.t.Helper()
	e, err := client.Answer[client.Entry](o.node.API.GetEntry(o.t.Context(), id, nil))
	if err != nil {
		o.t.Fatal(err)
	}
	return e
}

func (o *listOffice) listActive() (page client.EntryList) {
	o.Decode(&page, "entry", "list", "--status", "active", "--limit", "500")
	return page
}

// findActive returns the id of the active entry with a primary name, or "".
func (o *listOffice) findActive(name string) string {
	for _, e := range o.listActive().Items {
		if e.Names[0].Full == name {
			return e.Id
		}
	}
	return ""
}

// checkActiveRows compares the active entries with the rows of a list.
func (o *listOffice) checkActiveRows(want []string) {
	o.t.Helper()
	var got []string
	for _, item := range o.listActive().Items {
		e := o.readEntry(item.Id)
		got = append(got, strings.Join([]string{
			e.Names[0].Full, e.Births[0].Date, append(e.Documents, client.Document{})[0].Number,
			strings.TrimPrefix(e.CaseReference, "none"), strings.TrimPrefix(e.Facts, "Observations : "),
		}, ";"))
	}
	if d := cmp.Diff(slices.Sorted(slices.Values(want)), slices.Sorted(slices.Values(got))); d != "" {
		o.t.Fatalf("the list (+) is not the file (-):\n%s", d)
	}
}

// listQuestions runs an import that must ask about some persons who were taken off, and returns the ids of its questions.
func (o *listOffice) listQuestions(command []string, want int) []string {
	o.t.Helper()
	code, out, errs := o.Run(command...)
	ids := slices.Compact(regexp.MustCompile(`withdrawn-[0-9a-f]{8}`).FindAllString(out, -1))
	if code != exitHeld || len(ids) != want {
		o.t.Fatalf("exit %d, want %d questions:\n%s%s", code, want, out, errs)
	}
	return ids
}

func (o *listOffice) erase(id string) { o.OK("entry", "erase", id, "--reason", "by order") }

func (o *listOffice) mergeAndErase(duplicate, into string) {
	id, stays := o.findActive(duplicate), o.readEntry(o.findActive(into))
	o.OK("entry", "edit", id, "--set", "case_reference="+stays.CaseReference)
	o.OK("entry", "merge", id, "--into", stays.Id, "--reason", "same person")
	o.Has(o.OK("entry", "show", id), "merged into", stays.Id)
	o.erase(id)
}
