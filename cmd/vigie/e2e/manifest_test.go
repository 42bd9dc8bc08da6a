//go:build e2e

package e2e

import (
	"bytes"
	"encoding/json"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"vigie/api/client"
	"vigie/cluster/clustertest"
	"vigie/watchlist"
)

// TestE2EManifest: an officer screens a bus that is far beyond the account's budget, refers its one alert and is not stopped.
// The second line alone learns of a discreet check, every traveller is counted as a search, and the node keeps nobody.
func TestE2EManifest(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	c := startNodes(t, clustertest.Options{Nodes: 1, Dir: dir, Set: map[string]string{"watch.searches_per_day": "2", "watch.stop_at": "2"}})
	officer, boss := newAccount(t, c, "manifest.awa", "officer", 0), newAccount(t, c, "manifest.bineta", "administrator", 0)
	h := &hitWorld{t: t, c: c}
	wanted, watched := h.enrols("Zerbinetta Wxohalt", watchlist.ActionArrest), h.enrols("Quirinella Wxowatch", watchlist.ActionDiscreetCheck)
	h.unmarkSpecimen(wanted)
	screen := func(content string, more ...string) []string {
		file := writeFile(t, filepath.Join(t.TempDir(), "list"), []byte(content))
		return append([]string{"match", "manifest", file, "--purpose", "border_check", "--reason", "bus from Banjul"}, more...)
	}

	const innocents = 120
	bus := "Nom;Prénom;Date de naissance\n" + strings.Repeat("PLANTEDNAME;Awa;17/05/1984\n", innocents) +
		"WXOHALT;Zerbinetta;31/02/1974\nWXOWATCH;Quirinella;\n"
	var result client.ManifestResult
	must(t, json.Unmarshal([]byte(officer.ok(screen(bus, "--json")...)), &result))
	if len(result.Travellers) != innocents+2 {
		t.Fatalf("%d travellers", len(result.Travellers))
	}
	for i, traveller := range result.Travellers {
		if alert := i == innocents; traveller.Line != i+2 || (traveller.Outcome != "none") != alert || (len(traveller.Candidates) > 0) != alert {
			t.Fatalf("traveller %d: %+v", i+1, traveller)
		}
	}
	alert := result.Travellers[innocents]
	if alert.Outcome != "refer" || alert.Candidates[0].EntryId != wanted || alert.Warnings[0].Field != "birth" {
		t.Fatalf("the wanted person: %+v", alert)
	}
	h.report(officer, string(mustJSON(t, alert)), "possible")
	if referred, discreet := h.waits(0, wanted, 1), h.waits(0, watched, 0); referred.QueryId != alert.QueryId || !discreet.Discreet {
		t.Errorf("the second line has %+v and %+v", referred, discreet)
	}

	const flight = "UNH+1+PAXLST:D:05B:UN'TDT+20+XX401'\nNAD+FL+++PLANTEDNAME:AWA'\nNAD+FL+++WXOHALT:ZERBINETTA'\nNAD+FL'\nCNT+42:9'UNT+7+1'"
	officer.has(officer.screenInPart(screen(flight)...), "Refer: 1.", "XX401", "declares 9 and holds 3", "REFER: traveller 2, line 3",
		"NOT SCREENED: traveller 3, line 4", wanted)
	officer.ok("match", "name", "Nobody", "Atall", "--purpose", "test", "--reason", "not stopped")
	officer.fails(exitFailure, "at most 5000 persons", screen("Nom;Prénom\n"+strings.Repeat("SOW;Awa\n", 5001))...)

	var counts client.Statistics
	must(t, json.Unmarshal([]byte(boss.ok("statistics", "--exact", "--by-year", "--json")), &counts))
	if all := counts.Rows[len(counts.Rows)-1]; all.Searches != innocents+2+2+1 || all.Leads != 2 || all.Possible != 1 {
		t.Errorf("exact statistics: %+v", all)
	}
	boss.has(boss.ok("audit", "list", "--newest", "--json"), result.Id)

	must(t, c.Stop(0))
	files := 0
	must(t, filepath.WalkDir(dir, func(path string, entry fs.DirEntry, err error) error {
		if err != nil || !entry.Type().IsRegular() {
			return err
		}
		content, err := os.ReadFile(path)
		if files++; bytes.Contains(content, []byte("PLANTEDNAME")) {
			t.Errorf("%s holds a traveller's name", path)
		}
		return err
	}))
	if files == 0 {
		t.Error("the node's files were not found")
	}
}
