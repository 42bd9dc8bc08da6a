//go:build e2e

package e2e

import (
	"encoding/json"
	"path/filepath"
	"strings"
	"testing"

	"vigie/api/client"
	"vigie/watchlist"
)

func (c *cli) endEntry(id, kind string) string {
	c.t.Helper()
	return c.ok("entry", "withdraw", id, "--kind", kind, "--reason", "as the court has written")
}

// TestE2EWrongPrisoner: the papers outlive a correction and a ruling out, and the owner lists the wanted person again.
func TestE2EWrongPrisoner(t *testing.T) {
	t.Parallel()
	d, _, keeper := newRosso(t)
	entry := d.enrols(referredName, watchlist.ActionArrest)
	keeper.ok("entry", "edit", entry, "--set", `births=[{"date":"1984"}]`)
	hit := d.arrestByName(referredName)
	d.second.ok("hit", "follow-up", hit, "--measure", "handed_over")
	keeper.has(keeper.ok("entry", "edit", entry, "--set", `births=[{"date":"1985"}]`), "under the former identity")
	d.second.has(d.printHandover(hit, "en"), "corrected after the handover", plantedName)

	keeper.fails(exitFailure, "has not ended", "entry", "relist", entry, "--reason", "too early")
	keeper.endEntry(entry, "executed")
	d.decide(hit, "not_same_person")
	d.second.ok("hit", "follow-up", hit, "--measure", "released")
	d.second.has(d.printHandover(hit, "en"), "not to be the wanted person", "no ground to hold")
	file := filepath.Join(t.TempDir(), "file.zip")
	keeper.ok("hit", "export", hit, "--to", file, "--recipient", "Parquet", "--reason", "requisition 112/2026")
	keeper.has(keeper.ok("audit", "verify", file), "digest at the handover")

	keeper.has(keeper.ok("today"), "entry relist "+entry)
	keeper.has(string(keeper.get("/v1/today")), "list_again", entry)
	var again client.EntryWritten
	must(t, json.Unmarshal([]byte(keeper.ok("entry", "relist", entry, "--reason", "another man", "--json")), &again))
	keeper.fails(exitFailure, again.Id, "entry", "relist", entry, "--reason", "a colleague does the same")
	keeper.has(d.match(d.officer, referredName), again.Id)
	if out := keeper.ok("entry", "stops"); strings.Contains(out, entry) {
		t.Errorf("something is left to do: %s", out)
	}
}

// TestE2EHandoverListsEachWarrant also shows that an owner's task outlives the erasure of its entry.
func TestE2EHandoverListsEachWarrant(t *testing.T) {
	t.Parallel()
	d, _, keeper := newRosso(t)
	first, second := d.enrols(referredName, watchlist.ActionArrest), d.enrols(strings.ToUpper(referredName), watchlist.ActionArrest)
	discreet := d.enrols(strings.ToLower(referredName), watchlist.ActionDiscreetCheck)
	hit := d.arrestByName(referredName)
	page := d.printHandover(hit, "en")
	d.second.has(page, first, second, "in force, identity not confirmed")
	if strings.Contains(page, discreet) {
		t.Error("the page names a discreet alert")
	}
	entry := d.readRecord(hit).EntryId
	keeper.endEntry(entry, "expired")
	keeper.ok("entry", "erase", entry, "--reason", "ended")
	keeper.has(keeper.ok("entry", "stops"), "TO DO: call", "(ticket ", "Waited:", entry)
}

func TestE2EPlanWarnsOfAPrisonersIdentity(t *testing.T) {
	t.Parallel()
	d, _, keeper := newRosso(t)
	path := filepath.Join(t.TempDir(), "list.csv")
	load := func(passports string, flags ...string) string {
		rows := []string{referredName + ";1984-03-12;" + passports + "1;;", "Modou XEF;1975-08-22;" + passports + "2;;"}
		return keeper.ok(makeImport(t, path, rows, append(flags, "--source", "dakar")...)...)
	}
	load("A0481937")
	d.referName()
	if plan := load("B7720415", "--dry-run"); strings.Count(plan, "under the former identity") != 1 {
		t.Errorf("want one warning: %s", plan)
	}
}
