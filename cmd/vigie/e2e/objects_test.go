//go:build e2e

package e2e

import (
	"encoding/json"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"vigie/api/client"
	"vigie/cluster/clustertest"
)

// TestE2EObjects follows boats, vehicles and phones from an office's list to the officer, and through an edited export.
func TestE2EObjects(t *testing.T) {
	t.Parallel()
	c, dir := startNodes(t, clustertest.Options{Nodes: 1, Country: "SEN"}), t.TempDir()
	admin, officer := newCLI(t, c), newAccount(t, c, "agent", "officer", 0)
	list := "Nom;Prénom;Date de naissance;Passeport;Mesure;N° parquet;Pirogue;Véhicule;Téléphone\n" +
		"XOLVANE;Ibrahima;1980-03-14;709182736;arrest;1/26;Ndèye Xolé (SL-4471);Hilux blanc DK-4471-AB;+221 70 000 12 34\n" +
		"WXOWATCH;Samba;1975-06-21;;discreet_check;2/26;;;70 000 12 34 / 70 000 56 78\n"
	admin.ok("import", "file", writeFile(t, filepath.Join(dir, "list.csv"), []byte(list)), "--set", "category=smuggler",
		"--set", "legal_basis=test", "--set", "offence=test", "--set", "expires_at="+time.Now().AddDate(1, 0, 0).Format(time.DateOnly))
	search := func(who *cli, kind, value string) string {
		return who.ok("match", kind, value, "--purpose", "border_check", "--reason", "patrol")
	}
	for _, probe := range [][2]string{
		{"boat", "pirogue ndeye xole"},
		{"boat", "SL4471"},
		{"vehicle", "dk 4471 ab"},
		{"phone", "700001234"},
		{"phone", "\u202a+221 70 000 12 34\u202c"},
	} {
		out := search(officer, probe[0], probe[1])
		if officer.has(out, "XOLVANE", "identifies nobody"); strings.Contains(out, "REFER") || strings.Contains(out, "WXOWATCH") {
			t.Errorf("%s: %s", probe, out)
		}
	}
	for _, probe := range [][2]string{
		{"phone", "+224700001234"}, {"phone", "709182736"}, {"document", "700001234"}, {"vehicle", "SL4471"}, {"phone", "700005678"},
	} {
		officer.has(search(officer, probe[0], probe[1]), "No candidate")
	}
	until(t, patience, "the discreet alert", func() bool {
		return strings.Contains(string(call(t, c, 0, "GET", "/v1/adjudications", nil).body), `"carried_by":["object"]`)
	})

	export := filepath.Join(dir, "export.csv")
	newAccount(t, c, "awa", "administrator", 0).ok("export", "--format", "csv", "--to", export, "--reason", "to correct the list")
	table, err := os.ReadFile(export)
	must(t, err)
	edited := strings.NewReplacer("| XOLVANE |", "| XOLBANE |", "1980-03-14", "17/11/1981").Replace(string(table))
	admin.ok("import", "file", writeFile(t, export, []byte(edited)))
	officer.has(search(officer, "boat", "SL-4471"), "Ibrahima XOLBANE, 1981-11-17")

	// Another service, whose rule does not name the objects, finds the one that it asks for and reads none.
	setPolicy(t, c, "grants: []\nservices:\n  - service: Douane\n    groups: [identity, templates, documents, photo, case]\n")
	var lead client.Lead
	probe := `{"purpose":"investigation","reason":"test","objects":[{"kind":"boat","value":"SL4471"}]}`
	call(t, c, 0, "POST", "/v1/match", []byte(probe)).decode(t, &lead)
	if len(lead.Objects) != 1 || len(lead.Candidates) > 0 || lead.Receipt != "" {
		t.Fatalf("the lead: %+v", lead)
	}
	id := lead.Objects[0].EntryId
	admin.has(admin.ok("entry", "get", id), "Hilux blanc", "70 000 12 34")
	var key struct{ Secret string }
	must(t, json.Unmarshal([]byte(admin.ok("key", "create", "desk", "--role", "administrator", "--service", "Douane", "--json")), &key))
	customs := func(method, path string, body []byte) string {
		return string(call(t, c, 0, method, path, body, "Authorization", "Bearer "+key.Secret).body)
	}
	out := customs("POST", "/v1/match", []byte(probe)) + customs("GET", "/v1/entries/"+id, nil)
	if admin.has(out, "SL4471", "Hilux blanc"); strings.Contains(out, "Xolé") {
		t.Errorf("another service reads the objects: %s", out)
	}

	// A client that knows no objects keeps them, and a patch removes them.
	var in client.EntryInput
	must(t, json.Unmarshal(call(t, c, 0, "GET", "/v1/entries/"+id, nil).body, &in))
	in.Objects = nil
	if r := call(t, c, 0, "PUT", "/v1/entries/"+id, mustJSON(t, in), "If-Match", `"2"`); r.status != http.StatusOK {
		t.Fatalf("replace: %s", r.body)
	}
	officer.has(search(officer, "boat", "SL-4471"), "identifies nobody")
	admin.ok("entry", "edit", id, "--set", "objects=null")
	officer.has(search(officer, "boat", "SL-4471"), "No candidate")
}

// makeLoneVehicle returns the command that lists a vehicle without its owner, for arrest.
func makeLoneVehicle() []string {
	return []string{
		"entry", "add", "--vehicle", "TH 7305 XC", "--category", "smuggler", "--action", "arrest", "--legal-basis", "test",
		"--offence", "test", "--case", "7/26", "--until", time.Now().AddDate(1, 0, 0).Format(time.DateOnly), "--json",
	}
}

// TestE2EObjectWithoutOwner checks that nobody is referred for such a vehicle, and that its owner can be named later.
func TestE2EObjectWithoutOwner(t *testing.T) {
	t.Parallel()
	c := startNodes(t, clustertest.Options{Nodes: 1, Country: "SEN"})
	admin, officer := newCLI(t, c), newAccount(t, c, "agent", "officer", 0)
	add := makeLoneVehicle()
	admin.fails(exitFailure, "a date of birth needs a name", append(add, "--birth", "2015")...)
	var entry client.EntryWritten
	if must(t, json.Unmarshal([]byte(admin.ok(add...)), &entry)); len(entry.Warnings) > 0 {
		t.Errorf("the keeper is warned: %+v", entry.Warnings)
	}
	admin.has(admin.ok("entry", "list"), "TH 7305 XC")
	search := func(kind, value string) string {
		return officer.ok("match", kind, value, "--purpose", "border_check", "--reason", "patrol")
	}
	out := search("vehicle", "th-7305-xc")
	if officer.has(out, "an unnamed person", "no ground to arrest or hold anybody"); strings.Contains(out, "REFER") {
		t.Errorf("its driver is referred: %s", out)
	}
	admin.ok("entry", "edit", entry.Id, "--set", `names=[{"kind":"primary","full":"Ibrahima XOLVANE"}]`)
	officer.has(search("vehicle", "TH7305XC"), "Ibrahima XOLVANE")
}

func TestE2EObjectWithoutOwnerAtAnOlderPost(t *testing.T) {
	t.Parallel()
	o := newOutpostOf(t, clustertest.Options{})
	o.opt.Binary = findLastRelease(t)
	o.join()
	o.homeV.ok(makeLoneVehicle()...)
	probe := []byte(`{"purpose":"border_check","reason":"patrol","objects":[{"kind":"vehicle","value":"TH7305XC"}]}`)
	var lead client.Lead
	o.until("the vehicle", func() bool {
		call(t, o.post, 0, "POST", "/v1/match", probe).decode(t, &lead)
		return len(lead.Objects) > 0
	})
	if lead.Outcome == client.LeadOutcomeRefer || len(lead.Candidates) > 0 {
		t.Errorf("its driver is referred: %+v", lead)
	}
}
