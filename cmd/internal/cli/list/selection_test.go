package list

import (
	"fmt"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"vigie/api/client"
	"vigie/cmd/internal/cli"
	"vigie/internal/testkit"
)

// sendPersons imports one person for each case as a program does, and returns their ids.
func (o *listOffice) sendPersons(batch string, cases ...string) (ids []string) {
	o.t.Helper()
	var lines []string
	for i, reference := range cases {
		lines = append(lines, fmt.Sprintf(`{"line":%d,"entry":{"names":[{"kind":"primary","full":"Modou X%c%c"}],"births":[{"date":"%d"}],`+
			`"category":"smuggler","action":"locate","legal_basis":"b","offence":"o","case_reference":%q,`+
			`"issued":"2020-01-01T00:00:00Z","review_by":%[6]q,"expires_at":%[6]q}}`,
			i+1, 'A'+i/26, 'A'+i%26, 1950+i%40, reference, inAYear()))
	}
	for chunk := range slices.Chunk(lines, 100) {
		body := strings.NewReader(`{"lines":[` + strings.Join(chunk, ",") + `]}`)
		res, err := o.node.API.ImportEntriesWithBody(o.t.Context(), batch, nil, "application/json", body)
		report, err := client.Answer[client.ImportReport](res, err)
		if err != nil || report.Created != len(chunk) {
			o.t.Fatalf("%+v: %v", report, err)
		}
		for _, result := range report.Results {
			ids = append(ids, result.Id)
		}
	}
	return ids
}

func inAYear() string { return time.Now().AddDate(1, 0, 0).UTC().Format(time.DateOnly) + "T00:00:00Z" }

// act runs an act on a selection, and checks how many entries it changes, and how many are then active.
func (o *listOffice) act(changed, active int, args ...string) (r setReport) {
	o.t.Helper()
	o.Decode(&r, append(args, "--reason", "by order", "--yes")...)
	if got := len(o.listActive().Items); r.Changed != changed || got != active {
		o.t.Fatalf("%v: %d changed and %d active, want %d and %d", args, r.Changed, got, changed, active)
	}
	return r
}

func TestACaseEndsAndAPartComesBack(t *testing.T) {
	testkit.MarkSize(t, testkit.Medium)
	o := newListOffice(t)
	ids := o.sendPersons("first", slices.Concat(
		slices.Repeat([]string{"DKR-12/1"}, 280), slices.Repeat([]string{"dkr 012/2"}, 20), []string{"DKR-120", "DKR-1"})...)

	end := []string{"entry", "withdraw", "--case", "DKR-12", "--kind", "lifted"}
	o.Fails(cli.ExitUsage, "300 to change", append(end, "--reason", "by order")...)
	unconfirmed := client.SetChange{Act: "end", Filter: client.SetFilter{Case: "DKR-12"}, Reason: "by order"}
	_, err := cli.Answer[client.SetChangeReport](o.node.API.ChangeEntries(t.Context(), "unconfirmed", nil, unconfirmed))
	o.Has(fmt.Sprint(err), "confirm with 300")
	ended := o.act(300, 2, end...)

	o.act(20, 22, "entry", "relist", "--case", "DKR-12/2")
	o.act(2, 24, "entry", "relist", ids[0], ids[1], ids[299])
	o.act(1, 25, "import", "undo", ended.Batch, "--entry", ids[2])
	for _, id := range []string{ids[0], ids[2], ids[299]} {
		if e := o.readEntry(id); e.Status != "active" {
			t.Errorf("%s has not come back under its id", id)
		}
	}
	var story client.PersonCase
	o.Decode(&story, "entry", "case", ids[0])
	if l := story.Warrants[0].Listings; len(l) != 2 || l[0].EndKind != "lifted" || !l[1].Withdrawn.IsZero() {
		t.Errorf("the listings are %+v", l)
	}
	file := filepath.Join(t.TempDir(), "list.jsonl")
	o.Has(o.OK("export", "--batch", ended.Batch, "--format", "jsonl", "--to", file, "--reason", "by order"), "23 entries")

	var rest client.UndoReport
	if o.Decode(&rest, "import", "undo", ended.Batch, "--reason", "by order"); rest.Undone != 277 || rest.Kept != 0 {
		t.Errorf("the rest of the batch: %+v", rest)
	}
}

func TestASelectionIsNeverWiderThanWhatWasTyped(t *testing.T) {
	o := newListOffice(t)
	ids := o.sendPersons("first", "A-1", "A-2", "B-1")
	missing := ids[0][:len(ids[0])-12] + "000000000000"
	for want, args := range map[string][]string{
		"name the entries": {"entry", "withdraw"},
		"--case is empty":  {"entry", "withdraw", "--category", "smuggler", "--case", ""},
		"--entry is empty": {"import", "undo", "first", "--entry", ""},
	} {
		o.Fails(cli.ExitUsage, want, append(args, "--reason", "by order", "--yes")...)
	}
	for want, args := range map[string][]string{
		"none of your entries": {"entry", "withdraw", "--case", "-"},
		"no such batch":        {"entry", "withdraw", "--batch", "second"},
		"no entry " + missing:  {"entry", "withdraw", ids[0], missing},
	} {
		o.Fails(cli.ExitFailure, want, append(args, "--reason", "by order", "--yes")...)
	}
	o.OK("entry", "edit", ids[1], "--set", "offence=another")
	o.Fails(cli.ExitFailure, "1 changed, 0 already so, 1 rejected",
		"import", "undo", "first", "--case", "A", "--reason", "by order", "--yes")
	o.act(0, 2, "import", "undo", "first", "--entry", ids[0])
}

func TestAnAcquittedManDoesNotComeBackWithHisCase(t *testing.T) {
	o := newListOffice(t)
	ids := o.sendPersons("first", "A-1", "A-1", "A-1")
	o.OK("entry", "withdraw", ids[0], "--kind", "lifted", "--reason", "acquitted")
	ended := o.act(2, 0, "entry", "withdraw", "--case", "A-1", "--kind", "lifted")
	o.Fails(cli.ExitFailure, "did not all end together", "entry", "relist", "--case", "A-1", "--reason", "by order", "--yes")
	o.act(2, 2, "entry", "relist", "--case", "A-1", "--batch", ended.Batch)
	if o.readEntry(ids[0]).Status != "withdrawn" {
		t.Error("the acquitted man is wanted again")
	}
}

func TestAPersonWhoComesBackHasOneRowAndOneHistory(t *testing.T) {
	o := newListOffice(t)
	ids := o.sendPersons("first", "A-1", "A-1")
	check := func(way string, endings ...string) {
		t.Helper()
		var page client.EntryList
		o.Decode(&page, "entry", "list", "--per-person")
		if table := o.OK("entry", "list"); *page.Total != 2 || len(page.Items) != 2 || strings.Count(table, "Modou") != 2 {
			t.Fatalf("after %s there are %d persons:\n%s", way, *page.Total, table)
		}
		o.Has(o.OK("entry", "history", o.findActive("Modou XAA")), endings...)
	}
	o.OK("import", "undo", "first", "--reason", "wrong file")
	o.sendPersons("second", "A-1", "A-1")
	check("an import", "wrong file")

	o.OK("entry", "withdraw", o.findActive("Modou XAA"), "--kind", "lifted", "--reason", "lifted in error")
	back := o.act(1, 2, "entry", "relist", "--case", "A-1")
	if successor := back.Results[0].Successor; successor != o.findActive("Modou XAA") {
		t.Errorf("the successor is %q", successor)
	}
	check("a relisting", "wrong file", "lifted in error")

	o.act(0, 2, "entry", "relist", ids[0], ids[1])
	o.act(2, 0, "entry", "withdraw", "--case", "A-1", "--kind", "mistaken")
	o.act(2, 2, "entry", "relist", "--case", "A-1")
	check("an undone ending", "wrong file", "lifted in error", "by order")
}
