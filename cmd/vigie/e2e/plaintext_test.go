//go:build e2e

package e2e

import (
	"encoding/json"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"vigie/api/client"
	"vigie/cluster/clustertest"
)

// telltales match common words of one language that the others do not have.
var telltales = map[string]*regexp.Regexp{
	"en": regexp.MustCompile(`(?i)\b(the|of|by|is|and|not|entry|name|born|node|lead|with|smuggler|locate|record)\b`),
	"fr": regexp.MustCompile(`(?i)\b(le|les|une|par|pas|fiche|nom|naissance|piste|sur|dossier)\b`),
	"pt": regexp.MustCompile(`(?i)\b(uma|por|registo|ficha|nome|nascimento|pista|com|pessoa|processo)\b`),
}

// TestE2EOneLanguage: what is printed about entries, leads, hits and manifests is in the locale's language alone.
func TestE2EOneLanguage(t *testing.T) {
	t.Parallel()
	c := startNodes(t, clustertest.Options{Nodes: 1})
	v, dir := newCLI(t, c), t.TempDir()
	e := detailedEntry()
	e.Facts, e.Caveats, e.Births = "Passengers: 12\n3 boats", []string{"TLP:AMBER"}, []client.Birth{{Date: "1984-05-17"}}
	e.Documents = []client.Document{{Type: "passport", Number: "A00123456", Issuer: "SEN", Status: "stolen"}}
	var w client.EntryWritten
	call(t, c, 0, "POST", "/v1/entries", mustJSON(t, e)).decode(t, &w)
	v.ok("entry", "edit", w.Id, "--set", "action=refuse")
	why := []string{"--purpose", "test", "--reason", "123"}
	match := append([]string{"match", "document", "A00123456", "--issuer", "SEN", "--name", "Mamadu Djallo", "--birth", "1984"}, why...)
	second := newAccount(t, c, "x.second", "supervisor", 0)
	lead := writeFile(t, filepath.Join(dir, "lead.json"), []byte(second.ok(append(match, "--json")...)))
	var taken client.VerdictTaken
	must(t, json.Unmarshal([]byte(second.ok("hit", "report", "--lead", lead, "--verdict", "possible", "--json")), &taken))
	manifest := writeFile(t, filepath.Join(dir, "bus.csv"), []byte("Surname;DOB;Passport\nMamadou DIALLO;1984-05-17;A00123456\nSOW;x1;\n"))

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
	v.fails(exitUsage, "--reason : le caractère 4", "entry", "withdraw", w.Id, "--reason", "abc\x1b[2J")
	v.fails(exitFailure, "/facts : le caractère 2", "entry", "edit", w.Id, "--set", `facts="a\u202eb"`)
	v.fails(exitUsage, "--authority: character 2", "init", "--authority", "D\u202eFAP", "--config", filepath.Join(dir, "vigie.yaml"))
}

// TestE2EReleasedControlCharacters: what the release stored reaches no terminal and no export, and blocks no change.
func TestE2EReleasedControlCharacters(t *testing.T) {
	t.Parallel()
	c := startReleased(t, clustertest.Options{Nodes: 1})
	e := plainEntry()
	e.Facts, e.Caveats, e.Reason = "a\u202eb", []string{"c\u2066d"}, "e\x1b[2J\x00\u009bf"
	var w client.EntryWritten
	call(t, c, 0, "POST", "/v1/entries", mustJSON(t, e)).decode(t, &w)
	upgradeNode(t, c, 0)
	v, file := newCLI(t, c), filepath.Join(t.TempDir(), "list.csv")
	v.until([]string{"a\ufffdb"}, "entry", "get", w.Id)
	v.ok("export", "--to", file, "--format", "csv", "--reason", "end-to-end test")
	shown := string(readFile(t, file))
	v.has(v.ok("import", "file", file, "--json"), `"unchanged": 1`)
	v.ok("entry", "edit", w.Id, "--set", "offence=another")
	v.ok("entry", "withdraw", w.Id, "--reason", "levé")
	for _, args := range [][]string{{"entry", "get", w.Id}, {"entry", "history", w.Id}, {"audit", "list"}} {
		shown += v.ok(args...) + v.ok(append(args, "--json")...)
	}
	if v.has(shown, "e\ufffd[2J\ufffd\ufffdf", `a\u{202e}b`, `a\u202eb`); strings.ContainsAny(shown, "\x1b\x00\u009b\u202e\u2066") {
		t.Errorf("%+q", shown)
	}
}
