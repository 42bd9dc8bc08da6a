package list

import (
	"encoding/csv"
	"encoding/json"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"vigie/api/client"
	"vigie/cmd/internal/cli"
	"vigie/internal/testkit"
	"vigie/watchlist/roster"
)

// exportRows returns the cells of an export or a review sheet, with the rows sorted.
func (o *listOffice) exportRows(flags ...string) [][]string {
	o.t.Helper()
	path := filepath.Join(o.t.TempDir(), "list.csv")
	o.OK(append([]string{"export", "--format", "csv", "--to", path, "--reason", "yearly review"}, flags...)...)
	text, err := os.ReadFile(path)
	if err != nil {
		o.t.Fatal(err)
	}
	rows, err := csv.NewReader(strings.NewReader(strings.TrimPrefix(string(text), "\ufeff"))).ReadAll()
	if err != nil {
		o.t.Fatal(err)
	}
	slices.SortFunc(rows[1:], func(a, b []string) int { return strings.Compare(strings.Join(a, ";"), strings.Join(b, ";")) })
	return rows
}

func (o *listOffice) writeRows(rows [][]string) string {
	var text strings.Builder
	if err := csv.NewWriter(&text).WriteAll(rows); err != nil {
		o.t.Fatal(err)
	}
	return o.WriteFile("returned.csv", text.String())
}

// planRows returns the steps of a dry run.
func (o *listOffice) planRows(rows [][]string) []planStep {
	o.t.Helper()
	_, out, errs := o.Run("import", "file", o.writeRows(rows), "--dry-run", "--json")
	var report struct{ Plan struct{ Steps []planStep } }
	if err := json.Unmarshal([]byte(out), &report); err != nil || len(report.Plan.Steps) != len(rows)-1 {
		o.t.Fatalf("%v: %s%s", err, out, errs)
	}
	return report.Plan.Steps
}

func (o *listOffice) rename(id, name string) {
	o.OK("entry", "edit", id, "--set", `names=[{"kind":"primary","full":"`+name+`"}]`)
}

// confusable are strangers, brothers, twins with near names, namesakes, and two warrants of one man. They are sorted.
var confusable = []string{
	"Amadou XA;1988-06-15;;PV 3;", "Ibou XOL;1979-01-20;;PV 4;", "Mamadou XA;1988-06-15;;PV 3;", "Moïse XANDÉ;1966-01-22;;12/2026;",
	"Omar XOL;1982-11-05;;PV 4;", "Ousmane XARR;1980-03-14;;PV 5;", "Ousmane XARR;1980-03-14;;PV 6;", "Ousmane XARR;1980-03-24;;PV 5;",
	"Thérèse XENDY;1968-09-14;;12/2026;", "سالم العربي;1971;;0042;", "نوري عواد;1971;;0042;",
}

func TestARowWithAnotherPersonsCodeIsRejected(t *testing.T) {
	testkit.MarkSize(t, testkit.Medium)
	t.Parallel()
	o := newListOffice(t)
	o.OK(o.makeEdition("mbour", confusable...)...)
	review, export := o.exportRows("--review-sheet", "fr"), o.exportRows()
	for _, row := range review[1:] {
		row[5], row[6] = "levée", "Mandat levé par le juge"
	}
	check := func(what string) {
		for _, table := range [][][]string{review, export} {
			code := max(slices.Index(table[0], "vigie_id"), slices.Index(table[0], "Code Vigie (ne pas modifier)"))
			for shift := range len(confusable) {
				shifted := [][]string{table[0]}
				for i, row := range table[1:] {
					row = slices.Clone(row)
					row[code] = table[1+(i+shift)%len(confusable)][code]
					shifted = append(shifted, row)
				}
				for i, step := range o.planRows(shifted) {
					stored := o.readEntry(step.Entry).Names[0].Full
					if step.IsOtherPerson != (shift > 0) || !strings.HasPrefix(step.Person, stored) {
						t.Errorf("%s, %s: %s with the code of %s: %+v", what, table[0][code], confusable[i], stored, step)
					}
				}
			}
		}
	}
	check("as exported")
	o.rename(o.findActive("Amadou XA"), "Ahmed Tidiane XA")
	o.rename(o.findActive("Ibou XOL"), "Ibrahima XOLL")
	check("after corrections")

	review[4][9], review[9][9] = review[9][9], review[4][9]
	o.Fails(cli.ExitFailure, "the code is that of Thérèse XENDY, born 1968-09-14", "import", "file", o.writeRows(review[:5]))
	if o.findActive("Thérèse XENDY") == "" || o.findActive("Moïse XANDÉ") == "" {
		t.Error("a row has ended another person's entry")
	}
}

func TestADamagedOrCorrectedRowKeepsItsCode(t *testing.T) {
	t.Parallel()
	o := newListOffice(t)
	o.OK(o.makeEdition("mbour", confusable...)...)
	review, export := o.exportRows("--review-sheet", "fr"), o.exportRows()
	for at, cells := range map[int][]string{
		9: {
			";;", "Th?r?se XENDY;14/09/1968;déc-26", "ThÃ©rÃ¨se XENDY;9/14/68;01/12/2026", "Th‚rŠse XENDY;25095;46357",
			"XENDY Therese;####;-", "Thérèse XENDI;1968;12/2026", "Thé\u200brèse\u0085 XENDY;14-sept.-68;Dec-26",
		},
		10: {"???? ??????;1971;42", "Ø³Ø§Ù„Ù… Ø§Ù„Ø¹Ø±Ø¨ÙŠ;24/05/1905;0042"},
	} {
		for _, text := range cells {
			row := slices.Clone(review[at])
			copy(row, strings.Split(text, ";"))
			row[5], row[6] = "garder", "Toujours en fuite selon la brigade"
			step := o.planRows([][]string{review[0], row})[0]
			if step.Outcome != "update" || !strings.HasPrefix(step.Person, review[at][0]) {
				t.Errorf("%s: %+v", text, step)
			}
		}
	}
	for change, want := range map[string]string{
		"XENDY>XALL": "update", "Thérèse XENDY>Awa XIT": "update", "1968-09-14>1975": "update", "12/2026>PV 4": "update",
		"XENDY>XENDI>1968-09-14>1968-09-15>12/2026>13/2026": "update", "Thérèse XENDY>Awa XIT>1968-09-14>1975": "rejected",
		"Thérèse XENDY>Omar XOL": "rejected",
	} {
		row := strings.Split(strings.NewReplacer(strings.Split(change, ">")...).Replace(strings.Join(export[9], "\t")), "\t")
		if step := o.planRows([][]string{export[0], row})[0]; string(step.Outcome) != want {
			t.Errorf("%s: %+v", change, step)
		}
	}
}

// askOfVanished runs an import that must ask about respelt persons, and returns the answers "same" and "other" of each question.
func (o *listOffice) askOfVanished(command []string) (same, other []string) {
	o.t.Helper()
	code, out, errs := o.Run(command...)
	same, other = regexp.MustCompile(`same-\w{8}-\w{12}`).FindAllString(out, -1), regexp.MustCompile(`other-\w{8}`).FindAllString(out, -1)
	if code != exitHeld || len(same) == 0 {
		o.t.Fatalf("exit %d, want a question:\n%s%s", code, out, errs)
	}
	return same, slices.Compact(other)
}

func TestARespeltPersonIsAQuestion(t *testing.T) {
	t.Parallel()
	o := newListOffice(t)
	rows := []string{
		stayingRow, "Souleymane CISSOKHO;1984-03-12;;PV 1;", "El Hadji MBAYE;1975;;PV 2;", "Assane XOL;1988-06-15;;PV 3;",
		"Mamadou DIALLO;1990-07-08;;;", "Ibou XIT;1979-01-20;;PV 4;",
	}
	o.OK(o.makeEdition("mbour", rows...)...)
	id, twin := o.findActive("Souleymane CISSOKHO"), o.findActive("Assane XOL")
	o.OK("entry", "edit", id, "--set", `warnings=["armed"]`, "--set", `documents=[{"type":"identity_card","number":"1751198401238"}]`)
	o.OK("entry", "edit", o.findActive("El Hadji MBAYE"), "--set", `births=[{"date":"1969-02-03"}]`)
	next := []string{
		stayingRow, "Souleymane SISSOKO;1984-03-12;;PV 1;", "Elhadj M'BAYE;1975;;PV 2;", "Ousseynou XOL;1988-06-15;;PV 3;",
		"Momodou JALLOW;1990-07-08;;;", "Omar XIT;1982-11-05;;PV 4;", "Awa XUM;1990-07-08;;;",
	}
	command := o.makeEdition("mbour", next...)
	same, other := o.askOfVanished(command)
	if len(same) != 4 || o.findActive("Ibou XIT") != "" || len(o.listActive().Items) != len(next) {
		t.Fatalf("the brother must replace his brother, and the others must wait: %v, %+v", same, o.listActive().Items)
	}
	o.OK(append(command, "--wanted", same[0], "--wanted", same[1], "--wanted", other[2], "--not-wanted", other[3])...)
	o.Has(o.OK("entry", "show", id), "SISSOKO", "armed", "1751198401238")
	if o.readEntry(twin).Status != "withdrawn" || o.findActive("Ousseynou XOL") == "" || len(o.listActive().Items) != len(next)-1 {
		t.Errorf("the twin must have an entry of his own, and who is not wanted none: %+v", o.listActive().Items)
	}
	o.rename(id, "Souleymane CISSOKHO")
	o.Has(o.OK(command...), "0 added, 0 updated, 6 unchanged", "0 gone")
}

func TestAnEditionTakesNothingFromAnEntryByHand(t *testing.T) {
	t.Parallel()
	o := newListOffice(t)
	in := client.EntryInput{}
	o.OK(o.makeEdition("mbour", stayingRow)...)
	model := o.readEntry(o.findActive("Modou XEF"))
	in.Category, in.Action, in.LegalBasis, in.Offence, in.CaseReference = model.Category, "arrest", "warrant", "smuggling", "PV 1"
	in.Issued, in.ReviewBy, in.ExpiresAt, in.Facts = model.Issued, model.ReviewBy, model.ExpiresAt, "vu à Joal"
	in.Names, in.Births = []client.Name{{Kind: "primary", Full: "Ali XARR"}}, []client.Birth{{Date: "1980-03-14"}}
	in.Documents = []client.Document{{Type: "passport", Number: "A0193455"}, {Type: "passport", Number: "C5519077"}}
	made, err := client.Answer[client.EntryWritten](o.node.API.CreateEntry(t.Context(), nil, in))
	if err != nil {
		t.Fatal(err)
	}
	o.OK("entry", "edit", made.Id, "--set",
		`documents=[{"type":"passport","number":"A0193456"},{"type":"passport","number":"C5519077"}]`)
	for _, row := range []string{"A0193455;PV 1;barbu", ";PV 1;barbu", "B7719021;PV 1;", ";PV 1;"} {
		o.OK(o.makeEdition("mbour", stayingRow, "Ali XARR;1980-03-14;"+row)...)
		shown := o.OK("entry", "show", made.Id)
		o.Has(shown, "A0193456", "C5519077", "vu à Joal", "arrest")
		for _, word := range []string{"B7719021", "barbu"} {
			if strings.Contains(shown, word) != strings.Contains(row, word) || strings.Contains(shown, "A0193455") {
				t.Errorf("after %s:\n%s", row, shown)
			}
		}
	}
}

func TestTwoCorrectionsLeaveOneValue(t *testing.T) {
	t.Parallel()
	o := newListOffice(t)
	send := func(row string) string {
		command := o.makeEdition("mbour")
		o.WriteFile("list", "Prénoms et nom;Dossier;Date de naissance;Passeport;Nationalité\nAli XARR;PV 1;"+row)
		return o.OK(command...)
	}
	send("vers 1980;A0193455;SEN")
	id := o.findActive("Ali XARR")
	o.OK("entry", "edit", id, "--set", `births=[{"date":"1981-07-14"}]`, "--set", `nationalities=["GMB"]`,
		"--set", `documents=[{"type":"passport","number":"C5519077"},{"type":"passport","number":"A0193456","expiry":"2031"}]`)
	if out := send("1978/1985;A0193465;MLI"); strings.Count(out, "replaces it") != 3 || strings.Contains(out, "only repeats") {
		t.Errorf("want one warning for each field:\n%s", out)
	}
	e := o.readEntry(id)
	got, _ := json.Marshal([]any{e.Births, e.Nationalities, e.Documents})
	const want = `[[{"date":"1978","to":"1985"}],["MLI"],[{"number":"C5519077","type":"passport"},{"number":"A0193465","type":"passport"}]]`
	if string(got) != want {
		t.Errorf("%s, want %s", got, want)
	}
}

func (o *listOffice) listReports() map[string]client.Report {
	var page client.ReportList
	o.Decode(&page, "document", "list")
	reports := map[string]client.Report{}
	for _, r := range page.Items {
		reports[r.Number] = r
	}
	return reports
}

func (o *listOffice) makeRegister(table string, flags ...string) []string {
	return append([]string{
		"document", "import", o.WriteFile("register.csv", table), "--set", "type=passport", "--set", "issuer=SEN", "--set", "status=lost",
		"--set", "reported=2026-03-01", "--set", "reference=register",
	}, flags...)
}

func TestARegisterTakesNothingFromAReport(t *testing.T) {
	t.Parallel()
	o := newListOffice(t)
	o.OK("document", "add", "A05556667", "--issuer", "SEN", "--status", "stolen", "--reported", "2026-02-01", "--reference", "PV 13",
		"--releasable-to", "MLI", "--keep-until", "2040-01-01")
	o.OK(o.makeRegister("number;status;reference;expiry;releasable_to\nB1000001;stolen;PV 14;2031-05-06;GIN\n")...)
	before := o.listReports()
	for _, table := range []string{
		"number\nA05556667\nB1000001\n", "number;status;reference;releasable_to\nA05556667;lost;PV 99;\nB1000001;;;GIN\n",
		"number;releasable_to\nA05556667;MLI\n", "number\nB1000001\nA05556667\n",
	} {
		o.Has(o.OK(o.makeRegister(table)...), "0 reports created, 0 replaced")
	}
	o.Has(o.OK(o.makeRegister("number\nB1000001\n", "--set", "releasable_to=MRT")...), "keeps its recipients", "0 replaced")
	o.OK(o.makeRegister("number;expiry;releasable_to\nA05556667;2032-01-02;MLI/GMB\nB1000001;;\n")...)
	after := o.listReports()
	byHand, imported := after["A05556667"], after["B1000001"]
	hasGained := len(byHand.ReleasableTo) == 2 && byHand.Expiry != ""
	if !hasGained || byHand.Status != "stolen" || byHand.KeepUntil != before["A05556667"].KeepUntil {
		t.Errorf("the register must only add: %+v", byHand)
	}
	if imported.Expiry != "" || len(imported.ReleasableTo) > 0 || imported.Reference != "PV 14" {
		t.Errorf("an emptied cell must clear what the register had sent: %+v", imported)
	}
}

func TestAFoundDocumentStaysFoundAfterItsErasure(t *testing.T) {
	t.Parallel()
	o := newListOffice(t)
	erase := func(number string) { o.erase(o.listReports()[number].Id) }
	o.OK(o.makeRegister("number\nB1000001\n", "--batch", "wrong")...)
	o.OK("document", "undo", "wrong", "--reason", "wrong file")
	erase("B1000001")
	o.OK(o.makeRegister("number\n00300333\n")...)
	o.OK("document", "remove", o.listReports()["00300333"].Id, "--reason", "found")
	erase("00300333")
	next := o.makeRegister("number\nB1000001\n300333\n")
	o.Fails(cli.ExitFailure, "line 3: /number: refused by the node: report_withdrawn", next...)
	if reports := o.listReports(); len(reports) != 1 || !reports["B1000001"].Counts {
		t.Errorf("only the document of the undone import must be reported: %+v", reports)
	}
	o.OK("document", "add", "00300333", "--issuer", "SEN", "--status", "stolen", "--reported", "2026-04-01", "--reference", "PV 13")
	o.Has(o.OK(next...), "2 unchanged")
}

func TestInvisibleCharactersAreDroppedFromNames(t *testing.T) {
	t.Parallel()
	o := newListOffice(t)
	command := o.makeEdition("mbour")
	o.WriteFile("list", "Nom;Prénom;Alias;Père;Né le\nXA\u200bRR;A\u2060li;Ba\ufeffye;Dem\u200bba XARR;1980-03-14\n")
	o.OK(command...)
	o.Has(o.OK("entry", "show", o.findActive("Ali XARR")), "Baye", "Demba XARR")
}

func TestAReviewSheetHasTheLimitOfRows(t *testing.T) {
	t.Parallel()
	o := newListOffice(t)
	table := "Code Vigie;Decision;Assessment;Next review;New end\n" + strings.Repeat("x;;;;\n", roster.DefaultMaxRows+1)
	if _, out, errs := o.Run("import", "file", o.WriteFile("review.csv", table)); !strings.Contains(errs, "more than 200000 rows") {
		t.Errorf("%.300s%s", out, errs)
	}
}
