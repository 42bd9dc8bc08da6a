//go:build e2e

package e2e

import (
	"archive/zip"
	"io/fs"
	"path/filepath"
	"testing"
	"time"

	"vigie/cluster/clustertest"
	"vigie/watchlist"
)

// TestE2ECorrectionAtAnotherNode: the correction of a waiting traveller goes to the one node that has his data.
func TestE2ECorrectionAtAnotherNode(t *testing.T) {
	t.Parallel()
	c := startNodes(t, clustertest.Options{Nodes: 2})
	d := newDesk(t, c, newAccount(t, c, "first.line", "officer", 0), newAccount(t, c, "second.line", "supervisor", 1))
	d.enrols(referredName, watchlist.ActionArrest)
	awaitLevel(t, c)
	record := d.referName()
	d.awaitTraveller(record)
	d.second.ok("hit", "correct", record, "--name", "Corrected NAME")
	d.second.ok("hit", "correct", record, "--father", "Ansoumana")
	d.second.has(d.second.ok("hit", "traveller", record), "Corrected NAME", "Ansoumana", plantedName)
	awaitAttachments(t, c, 1)
}

// TestE2ECorrectedTraveller: the second line corrects the traveller of a hit, on every copy. The page and the court's file show both
// versions, also after the entry's erasure.
func TestE2ECorrectedTraveller(t *testing.T) {
	t.Parallel()
	c := startNodes(t, clustertest.Options{Nodes: 2})
	d := newDesk(t, c, newAccount(t, c, "first.line", "officer", 0), newAccount(t, c, "second.line", "supervisor", 1))
	admin := newAccount(t, c, "list.keeper", "administrator", 0)
	entry := d.enrols(referredName, watchlist.ActionArrest)
	d.patchEntry(entry, `{"legal_basis":"Loi 2005-06"}`)
	hit := d.makeHit(d.match(d.officer, referredName))
	awaitAttachments(t, c, 2) // Both nodes keep the traveller of a hit.
	d.officer.fails(exitFailure, "403", "hit", "correct", hit, "--name", "Somebody ELSE")
	d.second.fails(exitFailure, "no such date", "hit", "correct", hit, "--birth", "1972-02-31")
	d.second.ok("hit", "correct", hit, "--name", "Corrected NAME")
	d.second.ok("hit", "correct", hit, "--father", "Ansoumana")
	both := []string{"Corrected NAME", "Ansoumana", plantedName, "second.line"}
	admin.has(admin.ok("hit", "traveller", hit), both...)
	d.second.has(d.second.ok("hit", "traveller", hit), both...)
	awaitAttachments(t, c, 2)

	// The confirmations were of a traveller with another name.
	d.second.fails(exitFailure, "decide first", "hit", "follow-up", hit, "--measure", "arrested")
	d.decide(hit, "confirmed")
	admin.ok("hit", "decide", hit, "--verdict", "confirmed", "--ground", "interview")
	d.second.ok("hit", "follow-up", hit, "--measure", "arrested")
	admin.ok("entry", "withdraw", entry, "--reason", "a released program gives no kind")
	admin.ok("entry", "erase", entry, "--reason", "end of the test")
	d.second.until([]string{hit, "CALL THE OWNER"}, "hit", "list", "--attention")
	d.second.fails(exitFailure, "Call the owner", "hit", "follow-up", hit, "--measure", "handed_over")
	d.second.ok("hit", "follow-up", hit, "--measure", "handed_over", "--validity-checked")
	all := append(both, referredName, "Loi 2005-06", "data:image/jpeg")
	d.second.has(d.printHandover(hit, "en"), append(all, "as agreed with the owner")...)

	file := filepath.Join(t.TempDir(), "dossier.zip")
	admin.ok("hit", "export", hit, "--to", file, "--recipient", "Parquet", "--reason", "requisition 112/2026")
	admin.ok("audit", "verify", file, "--ca", c.Admin.CAFile)
	archive, err := zip.OpenReader(file)
	must(t, err)
	defer archive.Close()
	page, err := fs.ReadFile(archive, "dossier.html")
	must(t, err)
	admin.has(string(page), all...)

	d.decide(hit, "not_same_person")
	awaitAttachments(t, c, 0)
}

// TestE2EMisusedIdentity: only the owner clears a listed document, and sees and revokes that clearance.
func TestE2EMisusedIdentity(t *testing.T) {
	t.Parallel()
	d, _, admin := newRosso(t)
	d.patchEntry(d.enrols(referredName, watchlist.ActionArrest), `{"documents":[{"type":"passport","number":"A0765432"}]}`)
	record := d.referName()
	d.decide(record, "not_same_person")
	until := time.Now().AddDate(0, 1, 0).Format(time.DateOnly)
	command := []string{"hit", "clear", record, "--document", "a 0765432", "--until", until, "--reason", "his passport was copied"}
	admin.fails(exitFailure, "the entry lists this document", command...)
	command = append(command, "--misused-identity")
	d.second.fails(exitFailure, "the entry lists this document", command...)
	admin.ok(command...)
	admin.has(admin.ok("hit", "clearances"), record, referredName, "misused identity", "list.keeper")
	admin.ok("hit", "clear", record, "--withdraw", "--reason", "he has a new passport")
	if a := d.readRecord(record); !a.Clearance.Until.IsZero() {
		t.Errorf("the clearance stays: %+v", a.Clearance)
	}
}
