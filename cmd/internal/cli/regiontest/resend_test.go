package regiontest

import (
	"encoding/json"
	"fmt"
	"strings"
	"testing"

	"vigie/api/client"
	"vigie/internal/testkit"
)

func TestListsThatComeAgain(t *testing.T) {
	testkit.MarkSize(t, testkit.Medium)
	r := Start(t, GuideShare)
	s := newSender(t, r, "Douanes")
	s.correctEndings()
	s.resumeWarrants()
	s.shareNamesWith(newSender(t, r, "Gendarmerie"))
	s.resendRegister()
	s.returnDamagedTables()
	s.returnReviewSheet()
}

func (s sender) correctEndings() {
	id := s.sendWarrant("W-1", describeWarrant("Ana Specimen", "W-1")).Id
	s.endWarrant("first", "W-1", "executed")
	s.expect(s.endWarrant("second", "W-1", "mistaken"), "replaced", "ending_corrected")
	s.expect(s.endWarrant("first", "W-1", "executed"), "unchanged", "decision_kept")
	s.OK("entry", "withdraw", id, "--kind", "lifted", "--reason", "the court's letter")
	s.expect(s.endWarrant("third", "W-1", "mistaken"), "unchanged", "decision_kept")
	s.expect(s.endWarrant("third", "W-1", "executed"), "rejected", "as lifted")
	s.Has(encodeJSON(s.readEntry(id)), `"lifted"`)
}

func (s sender) resumeWarrants() {
	e := describeWarrant("Ben Specimen", "W-2")
	e.Facts = "one\r\ntwo"
	line := client.ImportLine{Line: 1, Reference: "W-2 ", Entry: e}
	s.sendLines("undone", line)
	s.OK("import", "undo", "undone", "--reason", "wrong run")
	s.expect(s.sendLines("undone", line)[0], "entry_withdrawn")
	id := s.expect(s.sendWarrant("W-2", e), "created").Id

	s.OK("entry", "edit", id, "--set", "status=suspended", "--set", `warnings=["armed"]`)
	e.Status = "suspended"
	s.expect(s.sendWarrant("W-2", e), "unchanged")
	e.Status, e.Warnings = "active", []client.SafetyWarning{"escape_risk"}
	s.sendWarrant("W-2", e)
	s.Has(encodeJSON(s.readEntry(id)), `"status":"active"`, `["armed","escape_risk"]`)
	s.Has(s.OK("entry", "list", "--search", "Ben Specimen 14/03/1980", "--purpose", "investigation", "--reason", "upkeep"), id)
	s.expect(s.endWarrant("last", "W-2", "lifted"), "replaced", id)
}

// shareNamesWith lets another service use the same name for a run, and take the id of a reference.
func (s sender) shareNamesWith(other sender) {
	line := client.ImportLine{Line: 1, Reference: "W-3", Entry: describeWarrant("Cem Specimen", "W-3")}
	dry, in := &client.ImportEntriesParams{DryRun: true}, client.ImportRequest{Lines: []client.ImportLine{line}}
	derived := decodeAnswer[client.ImportReport](s.t)(s.API.ImportEntries(s.t.Context(), "dry", dry, in)).Results[0].Id
	other.expect(other.sendLines("2027-01-02", client.ImportLine{Line: 1, Id: derived, Entry: line.Entry})[0], "created")
	id := s.expect(s.sendLines("2027-01-02", line)[0], "created").Id
	other.OK("import", "undo", "2027-01-02", "--reason", "wrong run")
	s.expect(s.sendLines("2027-01-03", line)[0], "unchanged", id)
	s.expect(s.endWarrant("2027-01-02", "W-3", "lifted"), "replaced", id)
}

func (s sender) resendRegister() {
	writeRegister := func(numbers ...string) string {
		table := "type;number;issuer;status;reported;reference\n"
		for _, number := range numbers {
			table += "passport;" + number + ";SEN;stolen;2026-03-01;PV 12\n"
		}
		return s.WriteFile("register.csv", table)
	}
	s.OK("document", "import", writeRegister("B1000001"), "--batch", "wrong")
	s.OK("document", "undo", "wrong", "--reason", "wrong file")
	s.Has(s.OK("document", "import", writeRegister("B1000001", "B2000022", "00300333")), "3 reports created")
	ids := map[string]string{}
	for _, r := range decodeAnswer[client.ReportList](s.t)(s.API.ListReports(s.t.Context(), nil)).Items {
		if r.Counts {
			ids[r.Number] = r.Id
		}
	}
	s.OK("document", "remove", ids["B1000001"], "--reason", "found")
	s.editReport(ids["B2000022"], func(in *client.ReportInput) { in.Number = "B2000099" })
	_, out, _ := s.Run("document", "import", writeRegister("B4004444", "B1000001", "B2000022", "300333"))
	s.Has(out, "1 reports created, 0 replaced, 2 unchanged", "was withdrawn")

	var twin client.ReportWritten
	s.Decode(&twin, "document", "add", "00300333", "--issuer", "SEN", "--status", "lost", "--reported", "2026-04-01", "--reference", "PV 13")
	s.Has(encodeJSON(twin), ids["00300333"])
	s.Has(s.OK("document", "remove", ids["00300333"], "--reason", "found"), "also reported as "+twin.Id)
}

func (s sender) returnDamagedTables() {
	const edition = "Nom;Né le;Dossier;Service à contacter;Père\nƊemmba Essai;25/07/1971;12/2026;0022177000009;محمد\n"
	id := s.sendEdition("mbour", edition).Id
	retype := strings.NewReplacer("12/2026", "déc-26", "0022177", "22177", "محمد", "????")
	s.expect(s.sendEdition("mbour", retype.Replace(edition)), "unchanged", id, "cell_damaged")

	table := strings.ReplaceAll(retype.Replace(s.exportTable("", id)), "Ɗ", "?")
	table = fillCells(s.t, table, 1, map[string]string{"extension_assessment": "Toujours en fuite selon la brigade"})
	headers, row, _ := strings.Cut(table, "\n")
	result := s.sendFile(client.ListRequest{Kind: "entries", File: []byte(strings.ToUpper(headers) + "\n" + row)})
	s.expect(result, "unchanged", "/names", "/case_reference", "/contact", "/parents", "assessment_unused")

	for table, question := range map[string]string{
		"Nom;Né le\n?aa?a Test;15/04/1975\n":                               "lost letters",
		"Nom;Né le;Date d'expiration\nEva Exemple;16/05/1976;27/01/2099\n": "when the search ends",
	} {
		_, out, _ := s.Run("import", "file", s.WriteFile("list.csv", table), "--dry-run", "--set", "category=smuggler", "--set", "action=locate",
			"--set", "legal_basis=warrant", "--set", "offence=smuggling", "--set", "case_reference=C-1", "--set", "expires_at=2099-12-31")
		s.Has(out, "QUESTION", question)
	}
}

func (s sender) returnReviewSheet() {
	const grounds = "Toujours en fuite selon la brigade de "
	next := fmt.Sprint("02/01/", senderDay.Year()+2)
	cases := []struct{ decision, assessment, next, want string }{
		{"Garder", grounds + "Rosso", "", "update"},
		{"", grounds + "Kidira", next, "update"},
		{"levée", "Mainlevée du juge", "", "update"},
		{"", "", "", "left_out"},
		{"garder", grounds + "Rosso", "", "rejected"},
		{"", grounds + "Mbour", "", "rejected"},
		{"ne pas garder", grounds + "Podor", "", "rejected"},
		{"garder", "Mandat levé, personne acquittée", "", "rejected"},
	}
	var ids []string
	for i := range cases {
		ids = append(ids, s.sendWarrant(fmt.Sprint("R-", i), describeWarrant("Ɓuuɓa Specimen", fmt.Sprint("R-", i))).Id)
	}
	s.Has(s.OK("today"), "within 30 days: 8.")
	table := s.exportTable("fr", ids...)
	for i, c := range cases {
		table = fillCells(s.t, table, i+1, map[string]string{"Décision": c.decision, "Appréciation": c.assessment, "Prochaine": c.next})
	}
	_, out, _ := s.Run("import", "file", s.WriteFile("review.csv", strings.ReplaceAll(table, "Ɓuuɓa", "?uu?a")), "--json")
	var report struct {
		Plan struct {
			Steps []struct{ Outcome, Entry string }
		}
	}
	if err := json.Unmarshal([]byte(out), &report); err != nil || len(report.Plan.Steps) != len(cases) {
		s.t.Fatalf("%v: %s", err, out)
	}
	steps := report.Plan.Steps
	for i, c := range cases {
		if steps[i].Outcome != c.want {
			s.t.Errorf("%+v: %s", c, steps[i].Outcome)
		}
	}
	s.Has(encodeJSON(s.readEntry(steps[1].Entry)), "Ɓuuɓa", fmt.Sprint(`"review_by":"`, senderDay.Year()+2, "-01-02"), grounds+"Kidira")
	s.Has(encodeJSON(s.readEntry(steps[2].Entry)), `"lifted"`)
	_, out, _ = s.Run("import", "file", s.WriteFile("again.csv", table))
	s.Has(out, "0 updated, 3 unchanged")
}
