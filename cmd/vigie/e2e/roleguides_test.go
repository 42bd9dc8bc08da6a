//go:build e2e

package e2e

import (
	"encoding/json"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"
)

// guideReader types a guide's commands with an account of one role.
type guideReader struct {
	terminal
	// words are pairs of a placeholder and its value.
	words []string
}

var (
	guideCommand = regexp.MustCompile("(?m)(?:^ *|`)(vigie [^`\n]*)")
	printedID    = regexp.MustCompile(`SEN-[0-9a-f-]{36}`)
)

func addGuideReader(admin terminal, login, flags string) *guideReader {
	var made struct {
		Password string `json:"one_time_password"`
	}
	must(admin.t, json.Unmarshal([]byte(admin.ok(strings.Fields("user add "+login+" --json "+flags)...)), &made))
	var link struct{ Server string }
	must(admin.t, json.Unmarshal(readFile(admin.t, admin.env["VIGIE_CONTEXT"]), &link))
	r := newTerminal(admin.t)
	writeFile(r.t, filepath.Join(r.dir, "ca.pem"), readFile(r.t, filepath.Join(admin.dir, "ca.pem")))
	r.typeIn("printf '" + made.Password + "\n" + chosenPassword + "\n' | vigie login " + login + " --ca ca.pem --server " + link.Server)
	return &guideReader{terminal: r}
}

// typeGuide types every command of a page. A rule, found by the start of the command, types it in place of the reader.
func (g *guideReader) typeGuide(page string, rules map[string]func(line string)) {
	text := strings.ReplaceAll(string(readFile(g.t, filepath.Join(repoRoot, "docs/guide", page))), "\\\n", "")
	for _, found := range guideCommand.FindAllStringSubmatch(text, -1) {
		line := strings.NewReplacer(g.words...).Replace(found[1])
		rule := func(line string) { g.typeIn(line) }
		for start, special := range rules {
			if strings.HasPrefix(found[1]+"$", "vigie "+start) {
				rule = special
			}
		}
		rule(line)
	}
}

// complete returns the rule for a command that the guide only names.
func (g *guideReader) complete(rest string) func(string) {
	return func(line string) { g.typeIn(line + " " + strings.NewReplacer(g.words...).Replace(rest)) }
}

// set gives a placeholder its value.
func (g *guideReader) set(word, value string) { g.words = append([]string{word, value}, g.words...) }

// permit is the rule for a command that needs what the test lacks, such as a cut link. The node must not refuse the role.
func (g *guideReader) permit(line string) {
	out, _ := g.command(g.t.Context(), line).CombinedOutput()
	g.lacks(string(out), "forbidden", "--help")
}

func (g *guideReader) addEntry(name, action, reference string) string {
	return printedID.FindString(g.typeIn("vigie entry add --name '" + name + "' --birth 1990-06-14 --category smuggler --action " + action +
		" --legal-basis warrant --offence smuggling --case " + reference + " --until " + formatYearsAhead(3)))
}

func formatYearsAhead(years int) string {
	return time.Now().UTC().AddDate(years, 0, 0).Format(time.DateOnly)
}

// TestE2EGuidesByRole types each role's guide with an account of only that role, in a service that does not run the cluster.
func TestE2EGuidesByRole(t *testing.T) {
	t.Parallel()
	admin := newTerminal(t)
	password := guideWords["PASSWORD"].FindStringSubmatch(admin.startFromReadme("SEN", ""))[1]
	admin.typeIn("printf '" + password + "\n" + chosenPassword + "\n' | vigie login admin")
	keeper := addGuideReader(admin, "keeper", "--role keeper --service Douanes")
	chief := addGuideReader(admin, "chief", "--role administrator --service Douanes")
	keeper.typeKeepersGuide(chief, addGuideReader(admin, "deputy", "--role administrator --service Douanes"))

	wanted := keeper.addEntry("Birame Goudiaby", "arrest", "C-9")
	officer := addGuideReader(admin, "officer", "--role officer --service Douanes --post rosso")
	supervisor := addGuideReader(admin, "supervisor", "--role supervisor --service Douanes --post rosso")
	supervisor.typeIn("vigie entry example >entry.json")
	var record string
	officer.set("ID", wanted)
	officer.typeGuide("officer.md", map[string]func(string){
		"match$": officer.complete("name Birame Goudiaby --birth 1990-06-14 --purpose border_check --reason lane --json >lead.json"),
		"hit$": func(line string) {
			record = printedID.FindString(officer.typeIn(line + " report --lead lead.json --verdict confirmed --ground fingerprints"))
			supervisor.typeIn(line + " decide " + record + " --verdict confirmed --ground fingerprints")
		},
		"provisional add": supervisor.permit, "provisional accept": chief.permit,
		"status":        func(line string) { chief.typeIn(line) },
		"hit follow-up": func(line string) { supervisor.typeIn(line + " " + record + " --measure arrested") },
	})
	keeper.has(keeper.typeIn("vigie today"), "was arrested")
	supervisor.typeIn("vigie hit follow-up " + record + " --measure escaped")
	keeper.has(keeper.typeIn("vigie today"), "has ESCAPED", "Ended on")
	keeper.typeIn("vigie entry edit " + wanted + ` --set 'warnings=["escape_risk"]'`)
	keeper.lacks(keeper.typeIn("vigie today"), "has ESCAPED")

	auditor := addGuideReader(admin, "auditor", "--role auditor")
	auditor.words = []string{"ID", wanted, "RECORD", record, "INDEX", "1", "2026-12-26", formatYearsAhead(0)}
	auditor.typeAuditorsGuide(admin)
}

func (g *guideReader) typeKeepersGuide(chief, deputy *guideReader) {
	const stays = "Name,Birth\nZoumana KONATE,17 May 1984\n"
	for name, table := range map[string]string{
		"november.xlsx": stays + "Landing SAMBOU,23 April 1971\n", "december.xlsx": stays,
		"stolen.xlsx": "type,number,status,reported,reference\npassport,A00777001,stolen,2026-03-01,PV 7\n",
	} {
		writeFile(g.t, filepath.Join(g.dir, name), []byte(table))
	}
	recipient := regexp.MustCompile(`age1\w+`).FindString(g.typeIn("vigie backup key --out export.key"))
	g.words = []string{
		"--review-within 30", "--review-within 400",
		"--photo front.jpg", "", "31/12/2028", formatYearsAhead(2), "2029-12-31", formatYearsAhead(3), "age1…", recipient,
		"TEXT", "'the wrong man was arrested'", "OTHER", g.addEntry("Waly Tendeng", "locate", "C-2"),
		"DUPLICATE", g.addEntry("Waly Tendeng", "locate", "C-1"), "--into ID", "--into " + g.addEntry("Waly Tendeng", "locate", "C-1"),
	}
	makeEntry := func(line string) { g.set("ID", printedID.FindString(g.typeIn(line))) }
	write := func(line string) {
		g.typeIn(line)
		out := g.typeIn(strings.TrimSuffix(line, " --dry-run"))
		g.set("BATCH", regexp.MustCompile(`undo (\S+)`).FindStringSubmatch(out)[1])
	}
	var undoImport string
	g.typeGuide("lists.md", map[string]func(string){
		"login": func(string) {}, "entry add --": makeEntry, "entry relist ID": makeEntry,
		"entry impact":  g.complete("ID --purpose investigation --reason check"),
		"entry example": g.complete(">entry.json"), "entry add$": g.complete("entry.json"),
		"import file november": write, "document import": write, "entry edit-many": write,
		"import undo BATCH": func(line string) { undoImport = line },
		"import undo$":      g.complete("BATCH --reason mistake"), "document undo": g.complete("--reason mistake"),
		"entry extend":               g.complete("ID --until " + formatYearsAhead(4) + " --assessment 'still at large near Rosso'"),
		"entry alert-anyway propose": func(line string) { chief.typeIn("echo yes | " + line) },
		"entry alert-anyway approve": func(line string) { deputy.typeIn("echo yes | " + line) },
		"entry alert-anyway withdraw": func(line string) {
			chief.typeIn(strings.NewReplacer(g.words...).Replace(line + " ID --reason superseded"))
		},
		"import undo --case": g.complete("--yes"), "entry withdraw --case": g.complete("--yes"),
		"entry relist --entry": g.complete("--yes"),
		"entry relist$":        g.complete("DUPLICATE --reason 'they are two cousins'"),
	})
	g.permit(undoImport)
}

func (g *guideReader) typeAuditorsGuide(admin terminal) {
	writeFile(g.t, filepath.Join(g.dir, "probe.jpg"), []byte("no face engine reads this"))
	byAdmin := func(line string) {
		out := admin.typeIn(strings.Replace(line, "dossier.zip", filepath.Join(g.dir, "dossier.zip"), 1))
		if strings.Contains(line, " open ") {
			g.set("ID", regexp.MustCompile(`[A-Z]-[0-9a-f-]{8,}`).FindString(out))
		}
	}
	g.typeGuide("oversight.md", map[string]func(string){
		"login": func(string) {}, "audit search": g.complete("--entry ID --since 2026-12-26"), "audit replay": g.permit,
		"hit export": byAdmin, "incident": byAdmin, "request": byAdmin, "statistics --exact": byAdmin, "today": byAdmin,
	})
}
