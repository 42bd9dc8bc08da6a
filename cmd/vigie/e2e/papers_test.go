//go:build e2e

package e2e

import (
	"encoding/json"
	"fmt"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"vigie/api/client"
	"vigie/cluster/clustertest"
	"vigie/watchlist/mrz"
)

// papersMapping reads the list of TestE2EPapers; it takes the date of issue.
const papersMapping = `delimiter: ";"
case_reference: DOSSIER
category: {value: smuggler}
action: {value: locate}
legal_basis: {value: mandat}
offence: {value: trafic}
issued: {value: "%s"}
expires_at: {plus_days: 300}
names: [{full: NOM}]
births: [{date: NAISSANCE}]
documents: [{type: {value: identity_card}, number: CNI, issuer: {value: SEN}}]
parents: {father: PERE, mother: MERE}
warnings: {column: DANGER, split: ","}
contact: APPELER
`

// TestE2EPapers imports a list as a clerk writes it into a running node, and then follows an
// administrator and an officer through the command line.
func TestE2EPapers(t *testing.T) {
	t.Parallel()
	v := newCLI(t, startNodes(t, clustertest.Options{Nodes: 1}))
	dir := t.TempDir()
	mapping := writeFile(t, filepath.Join(dir, "m.yaml"), fmt.Appendf(nil, papersMapping, time.Now().UTC().Format(time.DateOnly)))
	list := writeFile(t, filepath.Join(dir, "list.csv"), []byte("DOSSIER;NOM;NAISSANCE;CNI;PERE;MERE;DANGER;APPELER\n"+
		"D-1;Ansou MARENA;1979-03-12;CNI n° 1751197904418 du 12/03/2020;Sékou;Saran KEITA;armed, violent;Brigade 800 00 17\n"))
	v.ok("import", "csv", list, "--mapping", mapping)
	var entries client.EntryList
	if err := json.Unmarshal([]byte(v.ok("entry", "list", "--json")), &entries); err != nil || len(entries.Items) != 1 {
		t.Fatalf("%d entries, %v", len(entries.Items), err)
	}
	id := entries.Items[0].Id
	testParentsAndWarnings(t, v, id)
	testZonesAndNumbers(t, v, id)
}

func testParentsAndWarnings(t *testing.T, v *cli, id string) {
	t.Helper()
	v.has(v.ok("entry", "get", id), "Sékou", "Saran KEITA", "WARNING", "armed", "violent", "Brigade 800 00 17")
	v.ok("entry", "edit", id, "--set", `parents={"mother":"Awa SY"}`, "--set", `warnings=["escape_risk"]`)
	v.has(v.ok("entry", "get", id), "Sékou", "Awa SY", "escape_risk", "Brigade 800 00 17")
	v.has(v.ok("entry", "history", id), "father: Sékou mother: Saran KEITA", "father: Sékou mother: Awa SY", "armed; violent")
}

func testZonesAndNumbers(t *testing.T, v *cli, id string) {
	t.Helper()
	piped := func(in string, args ...string) string {
		t.Helper()
		code, out, errs := v.run(t.Context(), in, args...)
		if code != exitOK {
			t.Fatalf("%v: exit %d\n%s%s", args, code, out, errs)
		}
		return out
	}
	match := func(in string, args ...string) string {
		t.Helper()
		return piped(in, append(append([]string{"match"}, args...), "--purpose", "test", "--reason", "end-to-end")...)
	}
	passport := func(surname, given, expiry, optional string) []string {
		t.Helper()
		lines, err := mrz.Compose(mrz.TD3, mrz.Fields{
			Code: "P", Issuer: "SEN", Nationality: "SEN", Surname: surname, Given: given, Number: "A04719025",
			Birth: "790312", Expiry: expiry, Sex: "M", Optional: optional,
		})
		must(t, err)
		return lines
	}
	v.has(match("", "document", "NIN 1 751 1979 04418", "--issuer", "SEN"), id, "document_same")

	expired := strings.Join(passport("Wxyzt", "Qqqvj", "200101", "1751197904418"), "")
	v.has(v.ok("mrz", "read", "--lang", "en", expired), "EXPIRED", "2020-01-01", "Expired document", "1751197904418")
	v.has(match(strings.ToLower(strings.ReplaceAll(expired, "<", "«")), "mrz", "-"), id, "document_same", "document_expired")

	valid := passport("Marena", "Ansou", "600101", "")
	misread := "P<SENMARENAKKANSOU<<<K<<KKKK<K\r\n" + valid[1][:10] + " " + valid[1][10:] + "\r\n"
	out := piped(strings.Join(valid, "\n"), "mrz", "read", "-") + match(misread, "mrz", "-")
	v.has(out, id, "name_exact")
	if strings.Contains(strings.ToLower(out), "expired") {
		t.Errorf("a valid passport is called expired:\n%s", out)
	}

	french := []string{"IDFRAMENDY<DA<COSTA<<<<<<<<<<<751042", "1603751044182JEAN<LUC<<NOE<9102284M0"}
	v.ok("document", "add", "CNI 160375104418 (volée)", "--type", "identity_card", "--issuer", "FRA", "--status", "stolen",
		"--reported", "2026", "--reference", "PV 5")
	v.has(match("", "mrz", french[0], french[1], "--lang", "fr"), "Ce document est signalé volé.", "Émetteur du document signalé : FRA.")
}
