//go:build e2e

package e2e

import (
	"path/filepath"
	"testing"
	"time"

	"vigie/cluster/clustertest"
)

// TestE2ENothingGoesUnread: a passport in a remark finds a bus's driver, while one that may be another's is reported and finds nobody.
func TestE2ENothingGoesUnread(t *testing.T) {
	t.Parallel()
	v := newCLI(t, startNodes(t, clustertest.Options{Nodes: 1}))
	list := writeFile(t, filepath.Join(t.TempDir(), "list.csv"), []byte("Nom;Prénom;Né le;Observations\n"+
		"XOL;Ali;14/03/1981;Passeport A07712093\nXAR;Omar;15/04/1979;Voyage avec le passeport B05530418\n"+
		"XEL;Aly;16/05/1970;Vu à Joal\nXIR;Musa;17/06/1971;Vu à Joal\nXUL;Baye;18/07/1972;Vu à Joal\n"))
	report := v.ok("import", "file", list, "--set", "category=smuggler", "--set", "action=refuse", "--set", "legal_basis=test",
		"--set", "offence=smuggling", "--set", "case_reference=T-1",
		"--set", "expires_at="+time.Now().AddDate(1, 0, 0).Format(time.DateOnly))
	v.has(report, "(1 in all), such as: B05530418", "line 3: Observations")

	bus := writeFile(t, filepath.Join(t.TempDir(), "bus.csv"), []byte("Chauffeur : Modou WXO, passeport A07712093\n"+
		"Nom;Prénom;Passeport\nSOW;Awa;B05530418\nBA;Fatou;A07712093/SN\n"))
	result := v.ok("match", "manifest", bus, "--purpose", "border_check", "--reason", "bus from Banjul")
	v.has(result, "Refer: 2.", "REFER: traveller 2, line 4", "REFER: traveller 3, line 1")
}
