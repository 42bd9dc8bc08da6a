//go:build e2e

package e2e

import (
	"archive/zip"
	"io/fs"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"vigie/cluster/clustertest"
	"vigie/watchlist"
)

// confirmWithCentre has a referral at an edge post confirmed by centre.chief at home and by second.line at the post.
func confirmWithCentre(o *outpost, atHome, atPost []string) (d *desk, hit string) {
	newDesk(o.t, o.home, nil, nil).enrols(referredName, watchlist.ActionArrest)
	o.join()
	officer := newAccount(o.t, o.post, "first.line", "officer", 0)
	d = newDesk(o.t, o.post, officer, newAccount(o.t, o.post, "second.line", "supervisor", 0, atPost...))
	centre := newAccount(o.t, o.home, "centre.chief", "supervisor", 0, atHome...)
	o.appointSupervisor("second.line")
	o.until("the list", func() bool { return strings.Contains(d.match(officer, referredName), referredName) })
	hit = d.referName()
	centre.until([]string{hit}, "hit", "list", "--all")
	centre.until([]string{plantedName}, "hit", "traveller", hit)
	centre.ok("hit", "decide", hit, "--verdict", "confirmed", "--ground", "interview")
	d.second.until([]string{"centre.chief"}, "hit", "show", hit)
	d.decide(hit, "confirmed")
	centre.until([]string{"kidira/second.line"}, "hit", "show", hit)
	return d, hit
}

// TestE2EFullNames: a cut-off post and its home name each other's people, and a new name changes no digest.
func TestE2EFullNames(t *testing.T) {
	t.Parallel()
	o := newOutpostOf(t, clustertest.Options{})
	d, hit := confirmWithCentre(o, []string{"--name", "Centre SPECIMEN"}, []string{"--name", " Poste  SPECIMEN"})
	o.link.Close()
	o.untilSays(o.postV, "NO LINK", "status")
	page := d.printHandover(hit, "en")
	d.second.has(page, "Centre SPECIMEN (centre.chief)", "Poste SPECIMEN (second.line)", "<b>first.line</b>")

	admin := newAccount(t, o.home, "list.keeper", "administrator", 0)
	admin.fails(exitFailure, "brackets", "user", "edit", "centre.chief", "--name", "Somebody (else)")
	admin.ok("user", "edit", "centre.chief", "--name", "Chef SPECIMEN")
	file := filepath.Join(t.TempDir(), "dossier.zip")
	admin.ok("hit", "export", hit, "--to", file, "--recipient", "Parquet", "--reason", "requisition 112/2026")
	digests := digestRE.FindAllString(page, -1)
	admin.has(admin.ok("audit", "verify", file, "--ca", o.home.Admin.CAFile), digests[0], digests[1])
	archive, err := zip.OpenReader(file)
	must(t, err)
	defer archive.Close()
	court, err := fs.ReadFile(archive, "dossier.html")
	must(t, err)
	admin.has(string(court), "<tr><td>Chef SPECIMEN (centre.chief)", "Poste SPECIMEN (kidira/second.line)")

	trail := admin.ok("audit", "search", "--since", time.Now().AddDate(0, 0, -1).Format(time.DateOnly))
	summary, _, _ := strings.Cut(trail, "OPERATION")
	admin.has(summary, "kidira/first.line", "Chef SPECIMEN (centre.chief), from", "1 × decideAdjudication", "1 × updateUser (refused)")
	admin.ok("user", "edit", "centre.chief", "--name", "")
	if out := admin.ok("user", "list") + admin.ok("audit", "list", "--lines"); strings.Contains(out, "Chef SPECIMEN") {
		t.Error("a removed name is still in the accounts or the log")
	}
}
