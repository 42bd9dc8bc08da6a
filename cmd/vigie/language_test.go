package main

import (
	"encoding/json"
	"path/filepath"
	"regexp"
	"testing"
	"time"

	"vigie/api/client"
	"vigie/cmd/internal/cli"
	"vigie/cmd/internal/cli/clitest"
)

// telltales match common words of one language that the others do not have.
var telltales = map[string]*regexp.Regexp{
	"en": regexp.MustCompile(`(?i)\b(the|of|by|is|and|not|entry|name|born|node|lead|with|smuggler|locate|record)\b`),
	"fr": regexp.MustCompile(`(?i)\b(le|les|une|par|pas|fiche|nom|naissance|piste|sur|dossier)\b`),
	"pt": regexp.MustCompile(`(?i)\b(uma|por|registo|ficha|nome|nascimento|pista|com|pessoa|processo)\b`),
}

// TestOneLanguage: what is printed about entries, leads, hits and manifests is in the locale's language alone.
func TestOneLanguage(t *testing.T) {
	t.Parallel()
	node, files := clitest.StartNode(t), clitest.NewUser(t)
	v := &runner{t, map[string]string{"VIGIE_CONTEXT": node.ContextFile, "HOME": t.TempDir()}}
	w := addDetailedEntry(t, node)
	v.ok("entry", "edit", w.Id, "--set", "action=refuse")
	why := []string{"--purpose", "test", "--reason", "123"}
	match := append([]string{"match", "document", "A00123456", "--issuer", "SEN", "--name", "Mamadu Djallo", "--birth", "1984"}, why...)
	second := signInSupervisor(v, node)
	lead := files.WriteFile("lead.json", second.ok(append(match, "--json")...))
	var taken client.VerdictTaken
	second.decode(&taken, "hit", "report", "--lead", lead, "--verdict", "possible")
	manifest := files.WriteFile("bus.csv", "Surname;DOB;Passport\nMamadou DIALLO;1984-05-17;A00123456\nSOW;x1;\n")

	for locale, language := range map[string]string{"": "en", "fr_SN.UTF-8": "fr", "pt_GW.UTF-8": "pt"} {
		v.env["LANG"], second.env["LANG"] = locale, locale
		for _, args := range [][]string{
			{"entry", "get", w.Id},
			{"entry", "list"},
			{"entry", "history", w.Id},
			{"entry", "impact", w.Id, "--reason", "123"},
			{"entry", "get", w.Id[:len(w.Id)-4] + "0000"},
			append(match, "--explain"),
			append([]string{"match", "manifest", manifest}, why...),
			{"hit", "list"},
			{"hit", "show", taken.Id},
		} {
			who := v
			if args[0] == "hit" {
				who = second
			}
			_, stdout, stderr := who.run(t.Context(), "", args...)
			out := stdout + stderr
			for other, words := range telltales {
				if words.MatchString(out) != (other == language) {
					t.Errorf("%v in %q: words of %s: %q\n%s", args[:2], locale, other, words.FindAllString(out, -1), out)
				}
			}
		}
		v.has(v.ok(match...), "TLP:AMBER")
		if out := v.ok("entry", "get", w.Id); !regexp.MustCompile(`(?s)TLP:AMBER.*Passengers: 12\n +3 boats\n`).MatchString(out) {
			t.Errorf("the caveat or the line break is missing:\n%s", out)
		}
	}
	v.env["LANG"] = "fr_SN.UTF-8"
	v.has(v.ok(append(match, "--lang", "en")...), "REFER to the second line")
	v.fails(cli.ExitUsage, "--reason : le caractère 4", "entry", "withdraw", w.Id, "--reason", "abc\x1b[2J")
	v.fails(cli.ExitFailure, "/facts : le caractère 2", "entry", "edit", w.Id, "--set", `facts="a\u202eb"`)
	config := filepath.Join(t.TempDir(), "vigie.yaml")
	v.fails(cli.ExitUsage, "--authority: character 2", "init", "--authority", "D\u202eFAP", "--config", config)
}

func addDetailedEntry(t *testing.T, node *clitest.Node) *client.EntryWritten {
	now := time.Now()
	e := client.EntryInput{
		Category: "smuggler", Action: "locate", Names: []client.Name{{Kind: "primary", Full: "Mamadou DIALLO"}},
		LegalBasis: "specimen", Offence: "specimen", CaseReference: "SPECIMEN", Specimen: true, ReleasableTo: []string{"MLI"},
		Issued: now, ReviewBy: now.AddDate(0, 6, 0), ExpiresAt: now.AddDate(1, 0, 0),
		Warnings: []client.SafetyWarning{"armed"}, Contact: "DPAF 800 00 00",
		Facts: "Passengers: 12\n3 boats", Caveats: []string{"TLP:AMBER"}, Births: []client.Birth{{Date: "1984-05-17"}},
		Documents: []client.Document{{Type: "passport", Number: "A00123456", Issuer: "SEN", Status: "stolen"}},
	}
	e.Parents.Father = "Specimen Père"
	written, err := client.Answer[client.EntryWritten](node.API.CreateEntry(t.Context(), nil, e))
	if err != nil {
		t.Fatal(err)
	}
	return written
}

func signInSupervisor(administrator *runner, node *clitest.Node) *runner {
	t := administrator.t
	var added struct {
		Password string `json:"one_time_password"`
	}
	administrator.decode(&added, "user", "add", "x.second", "--role", "supervisor")
	supervisor := &runner{t, map[string]string{"HOME": t.TempDir()}}
	typed := added.Password + "\nanother long sentence\n"
	if code, _, errs := supervisor.run(t.Context(), typed, "login", "x.second", "--server", node.URL, "--ca", node.CAFile); code != cli.ExitOK {
		t.Fatalf("login: %s", errs)
	}
	return supervisor
}

// decode runs a command that must succeed with --json, and decodes its output.
func (c *runner) decode(into any, args ...string) {
	c.t.Helper()
	if err := json.Unmarshal([]byte(c.ok(append(args, "--json")...)), into); err != nil {
		c.t.Fatal(err)
	}
}
