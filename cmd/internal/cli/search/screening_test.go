package search

import (
	"testing"
	"time"

	"vigie/cmd/internal/cli/clitest"
	"vigie/cmd/internal/cli/list"
	"vigie/cmd/internal/cli/upkeep"
	"vigie/internal/testkit"
)

// newAdministrator returns the administrator of a new node with the given settings.
func newAdministrator(t *testing.T, settings ...string) *clitest.User {
	u := clitest.NewUser(t, MatchCmd, list.ImportCmd, upkeep.StatusCmd)
	u.Env["VIGIE_CONTEXT"] = clitest.StartNode(t, settings...).ContextFile
	return u
}

// TestNothingGoesUnread: a passport in a remark finds a bus's driver, while one that may be another's is reported and finds nobody.
func TestNothingGoesUnread(t *testing.T) {
	testkit.MarkSize(t, testkit.Medium)
	t.Parallel()
	v := newAdministrator(t)
	file := v.WriteFile("list.csv", "Nom;Prénom;Né le;Observations\n"+
		"XOL;Ali;14/03/1981;Passeport A07712093\nXAR;Omar;15/04/1979;Voyage avec le passeport B05530418\n"+
		"XEL;Aly;16/05/1970;Vu à Joal\nXIR;Musa;17/06/1971;Vu à Joal\nXUL;Baye;18/07/1972;Vu à Joal\n")
	report := v.OK("import", "file", file, "--set", "category=smuggler", "--set", "action=refuse", "--set", "legal_basis=test",
		"--set", "offence=smuggling", "--set", "case_reference=T-1",
		"--set", "expires_at="+time.Now().AddDate(1, 0, 0).Format(time.DateOnly))
	v.Has(report, "(1 in all), such as: B05530418", "line 3: Observations")

	bus := v.WriteFile("bus.csv", "Chauffeur : Modou WXO, passeport A07712093\n"+
		"Nom;Prénom;Passeport\nSOW;Awa;B05530418\nBA;Fatou;A07712093/SN\n")
	result := v.OK("match", "manifest", bus, "--purpose", "border_check", "--reason", "bus from Banjul")
	v.Has(result, "Refer: 2.", "REFER: traveller 2, line 4", "REFER: traveller 3, line 1")
}

// TestManifestWithoutKnownHeaders finds the bearer of a listed passport under an unknown header and in a typed list.
func TestManifestWithoutKnownHeaders(t *testing.T) {
	testkit.MarkSize(t, testkit.Medium)
	t.Parallel()
	v := newAdministrator(t)
	v.OK("import", "file", v.WriteFile("list.csv", "Nom;Prénom;Passeport;Mesure;Dossier\nXOLVANE;Ibrahima;A04418273;arrest;1/26\n"),
		"--set", "category=smuggler", "--set", "legal_basis=test", "--set", "offence=test",
		"--set", "expires_at="+time.Now().AddDate(1, 0, 0).Format(time.DateOnly))
	for _, content := range []string{
		"Name;Pièce présentée;Obs\nOmar BA;A04418273;\nAwa SOW;A07718204;remplacée par Aly Sy\n",
		"1. Omar Ba, passeport A04418273\n2. Awa Sow, remplacée par Aly Sy\n",
	} {
		code, out, _ := v.Run("match", "manifest", v.WriteFile("bus.csv", content), "--purpose", "border_check", "--reason", "bus")
		if code != 3 {
			t.Errorf("exit %d with a traveller who is not screened", code)
		}
		v.Has(out, "REFER: traveller 1", "XOLVANE", "NOT SCREENED: traveller 2")
	}
}
