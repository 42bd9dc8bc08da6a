//go:build e2e

package e2e

import (
	"encoding/json"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"vigie/cluster/clustertest"
	"vigie/models"
	"vigie/node/stop/dossier"
)

// testE2EL28PrivacyDossier: the file for the data protection authority says what is in
// force on the node, and what nobody has told it.
func testE2EL28PrivacyDossier(t *testing.T, c *clustertest.Cluster) {
	v, file := newCLI(t, c), filepath.Join(t.TempDir(), "cdp.html")
	v.fails(exitUsage, "--to", "dossier", "privacy")
	v.ok("key", "create", "dossier-gate", "--role", "officer")
	v.has(v.ok("dossier", "privacy", "--to", file, "--controller", "DPAF, Dakar", "--contact", "BP 12, Dakar"),
		"number of the authorisation", "--processors")
	b, err := os.ReadFile(file)
	must(t, err)
	shipped, err := models.DefaultCalibration()
	must(t, err)
	page := string(b)
	for _, want := range []string{
		"DPAF, Dakar", "BP 12, Dakar", "contrôle frontalier", "passeur", "effacée au bout de 30 jours",
		"Afrique de l&#39;Ouest", "Aucun pays partenaire", "À compléter avant le dépôt", "node1", "Personnes qui demandent", "dossier-gate",
	} {
		if !strings.Contains(page, want) {
			t.Errorf("the page lacks %q", want)
		}
	}
	var facts dossier.Privacy
	must(t, json.Unmarshal([]byte(v.ok("dossier", "privacy", "--json", "--controller", "x")), &facts))
	if strings.Contains(page, shipped.Version()) || facts.Calibration.Version != shipped.Version() {
		t.Errorf("the calibration's id belongs in the facts, which have %q, and not on the page", facts.Calibration.Version)
	}
	if facts.TargetFPIR != 0.01 || len(facts.Calibration.Groups) == 0 || facts.Calibration.Groups[0].Persons == 0 || len(facts.Members) != c.Len() || len(facts.Todo) != 3 || facts.Roles[2].Accounts == 0 {
		t.Errorf("%+v", facts)
	}
	publicPage(t, c, v)
}

// publicPage: whoever may read statistics writes the page for the public, which names nobody.
func publicPage(t *testing.T, c *clustertest.Cluster, admin *cli) {
	auditor, file := newAccount(t, c, "dossier.auditor", "auditor", 1), filepath.Join(t.TempDir(), "public.html")
	auditor.fails(exitUsage, "--to", "dossier", "public")
	auditor.has(auditor.ok("dossier", "public", "--to", file), "is written", "--contact")
	auditor.ok("dossier", "public", "--to", file, "--contact", "BP 12, Dakar", "--by-year", "--since", "2025-01")
	b, err := os.ReadFile(file)
	must(t, err)
	for _, want := range []string{"BP 12, Dakar", "Afrique de l&#39;Ouest", "1,0 %", "au bout de 1825 jours", "aucune catégorie pour les migrants"} {
		if !strings.Contains(string(b), want) {
			t.Errorf("the page lacks %q", want)
		}
	}
	for _, never := range []string{"node1", "dossier.auditor", "dossier-gate"} {
		if strings.Contains(string(b), never) {
			t.Errorf("the page tells of %q", never)
		}
	}
	admin.ok("dossier", "public", "--json")
}
