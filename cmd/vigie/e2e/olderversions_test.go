//go:build e2e

package e2e

import (
	"net/http"
	"path/filepath"
	"strings"
	"testing"

	"vigie/api/client"
	"vigie/cluster/clustertest"
	"vigie/watchlist"
	"vigie/watchlist/command"
)

// These tests run 1.4.0, which is too old to work beside this tree.

const listedLater = "Ottokar Wxolater"

// askDoctor returns what this tree's doctor says of a cluster of any version.
func askDoctor(t *testing.T, c *clustertest.Cluster) string {
	_, said, _ := newCLI(t, c).run(t.Context(), "", "doctor", "--config", filepath.Join(c.Dir(0), "vigie.yaml"))
	return said
}

// awaitUpgradeNotice waits until the old program has logged why it is refused. It logs one failure of a kind in a row, which may
// have been the stop of the other side, so it is restarted first.
func awaitUpgradeNotice(t *testing.T, old *clustertest.Cluster) {
	t.Helper()
	must(t, old.Stop(0))
	must(t, old.Restart(t.Context(), 0))
	until(t, patience, "the old program logs no refusal", func() bool {
		return strings.Contains(string(readFile(t, old.LogFile(0))), "upgrade all nodes here to Vigie 1.5.0 or later")
	})
}

// upgradeListener upgrades a sole node that posts or partners ask, and waits until it takes writes.
func upgradeListener(t *testing.T, c *clustertest.Cluster) {
	keepPartnerPort(t, c)
	upgradeNode(t, c, 0)
	until(t, patience, "the upgraded node takes no writes", func() bool { return clusterStatus(t, c, 0).Reader == int(command.Level) })
}

// workApart has a post arrest somebody and its home list another man, of which neither learns. The returned function waits until both have.
func workApart(o *outpost, d *desk) (awaitExchange func()) {
	hit := d.arrestByName(referredName)
	o.enrols(listedLater, watchlist.ActionArrest)
	d.second.has(d.second.ok("hit", "list", "--all"), "not sent yet")
	if o.finds(listedLater) || call(o.t, o.home, 0, "GET", "/v1/adjudications/"+hit, nil).status != http.StatusNotFound {
		o.t.Fatal("the post and its home still exchange")
	}
	return func() {
		o.until("the list", func() bool { return o.finds(listedLater) })
		o.until("the arrest", func() bool {
			var a client.Adjudication
			if r := call(o.t, o.home, 0, "GET", "/v1/adjudications/"+hit, nil); r.status == http.StatusOK {
				r.decode(o.t, &a)
			}
			return a.Status == client.VerdictConfirmed && len(a.FollowUps) == 1 && a.FollowUps[0].Measure == "arrested"
		})
		atHome := *d
		atHome.second = newAccount(o.t, o.home, "centre.chief", "supervisor", 0)
		atHome.awaitTraveller(hit)
		o.homeV.lacks(o.homeV.ok("status")+o.postV.ok("status"), "1.5.0, so")
	}
}

func TestE2EOlderPostIsCutOffAndLosesNothing(t *testing.T) {
	t.Parallel()
	o := newOutpostOf(t, clustertest.Options{Binary: findSeventhRelease(t)})
	d := o.staffPost(referredName)
	o.homeV.has(askDoctor(t, o.home), "the post kidira is not known to run 1.5.0")

	upgradeListener(t, o.home)
	awaitUpgradeNotice(t, o.post)
	o.postV.has(o.postV.ok("status"), "NO LINK")
	o.homeV.until([]string{"kidira runs a version older than 1.5.0"}, "cluster", "post", "list")
	o.homeV.has(o.homeV.ok("status"), "kidira runs a version older than 1.5.0")
	o.homeV.has(askDoctor(t, o.home), "kidira runs a version older than 1.5.0")
	awaitExchange := workApart(o, d)

	upgradeNode(t, o.post, 0)
	awaitExchange()
}

// TestE2EDoctorNamesAnOlderPostBeforeTheUpgrade: the home runs the last release, which does not judge versions itself.
func TestE2EDoctorNamesAnOlderPostBeforeTheUpgrade(t *testing.T) {
	t.Parallel()
	o := newOutpostOf(t, clustertest.Options{Binary: findLastRelease(t)})
	o.join()
	startNodes(t, clustertest.Options{Nodes: 1, Binary: findSeventhRelease(t), Feed: o.homeV.invitePostAt("diama", o.served)})
	o.homeV.until([]string{seventhRelease, eighthRelease}, "cluster", "post", "list")
	said := askDoctor(t, o.home)
	o.homeV.has(said, "the post diama is not known to run 1.5.0")
	o.homeV.lacks(said, "the post kidira is not known", "the member")
}

func TestE2EPostKeepsItsWorkForAnOlderHome(t *testing.T) {
	t.Parallel()
	o := newOutpostOf(t, clustertest.Options{Binary: findSeventhRelease(t)})
	d := o.staffPost(referredName)
	upgradeNode(t, o.post, 0)
	o.postV.until([]string{"THE HOME RUNS A VERSION OLDER THAN 1.5.0"}, "status")
	o.postV.has(askDoctor(t, o.post), "the home runs a version older than 1.5.0")
	awaitExchange := workApart(o, d)

	upgradeListener(t, o.home)
	awaitExchange()
}

func startOlderCountries(t *testing.T) (senegal, mali *clustertest.Cluster) {
	start := func(code string) *clustertest.Cluster {
		opt := describeCountry(code)
		opt.Binary = findSeventhRelease(t)
		return startNodes(t, opt)
	}
	return start("SEN"), start("MLI")
}

// TestE2EOlderPartnerIsCutOffAndLosesNothing: what the older partner publishes is still read, so that its withdrawals free people here.
func TestE2EOlderPartnerIsCutOffAndLosesNothing(t *testing.T) {
	t.Parallel()
	senegal, mali := startOlderCountries(t)
	sen, mli := newCLI(t, senegal), newCLI(t, mali)
	addSenegal, addMali := initCountry(sen, "--address", partnerAddr(t, senegal, 0)), initCountry(mli, "--address", partnerAddr(t, mali, 0))
	sen.ok(append(addMali, "--share", guideShare)...)
	mli.ok(append(addSenegal, "--share", guideShare)...)
	ours, theirs := &listOwner{t, senegal, "MLI", []*clustertest.Cluster{mali}}, &listOwner{t, mali, "SEN", []*clustertest.Cluster{senegal}}
	ours.enrol(referredName)
	theirs.enrol(otherName)
	sen.has(askDoctor(t, senegal), "the partner MLI is not known to run 1.5.0")

	upgradeListener(t, senegal)
	keepPartnerPort(t, mali)
	awaitUpgradeNotice(t, mali)
	sen.has(sen.ok("partner", "status"), "MLI has not shown that it runs Vigie 1.5.0")
	sen.has(askDoctor(t, senegal), "MLI has not shown that it runs Vigie 1.5.0")
	sen.has(sen.ok("status"), "NOTHING IS SENT TO MLI")
	arrest := func(c *clustertest.Cluster, name string) string {
		d := newDesk(t, c, newAccount(t, c, "first.line", "officer", 0), newAccount(t, c, "second.line", "supervisor", 0))
		return d.arrestByName(name)
	}
	ours.holders = nil
	later, ourHit := ours.enrol(listedLater), arrest(senegal, otherName)
	ours.awaitReport(arrest(mali, referredName), "arrested")
	theirs.withdraw(theirs.enrol("Pantaleone Wxolifted"), "lifted")
	mli.lacks(string(mli.get("/v1/entries"))+string(mli.get("/v1/hit-reports")), later, ourHit)

	upgradeListener(t, mali)
	awaitEntry(t, mali, "the entry that was held back", later, func(*client.Entry) bool { return true })
	theirs.awaitReport(ourHit, "arrested")
	sen.lacks(sen.ok("partner", "status"), "1.5.0")
}

func TestE2EOlderPartnerGetsNoFileUntilItsUpgrade(t *testing.T) {
	t.Parallel()
	senegal, mali := startOlderCountries(t)
	sen, mli := pairByCourier(t, senegal, mali, guideShare)
	onTheRoad := sen.work()
	upgradeListener(t, senegal)
	sen.fails(exitFailure, "has not shown that it runs Vigie 1.5.0", "partner", "export", "MLI", filepath.Join(t.TempDir(), "week.feed"))
	sen.read(mli.work())
	sen.checkListOf(mli)

	upgradeListener(t, mali)
	mli.read(onTheRoad)
	mli.checkListOf(sen)
	sen.ok("partner", "body-version", "MLI", "8")
	mli.read(sen.work())
	mli.checkListOf(sen)
	sen.read(mli.work()) // Senegal's file has told Mali its version.
	sen.checkListOf(mli)
}

// TestE2EOlderMembersUpgradeTogether: until the last old member is upgraded or removed, an upgraded one signs people in, searches and keeps
// their verdicts, and writes nothing else.
func TestE2EOlderMembersUpgradeTogether(t *testing.T) {
	t.Parallel()
	c := startNodes(t, clustertest.Options{Nodes: 3, Binary: findSeventhRelease(t)})
	v := newCLI(t, c)
	d := newDesk(t, c, newAccount(t, c, "first.line", "officer", 0), newAccount(t, c, "second.line", "supervisor", 0))
	d.enrols(referredName, watchlist.ActionArrest)
	newAccount(t, c, "night.admin", "administrator", 0)
	v.has(askDoctor(t, c), "upgrade all members together")

	upgradeNode(t, c, 0)
	upgradeNode(t, c, 1)
	v.until([]string{"NO WRITES", "Upgrade or remove " + c.Name(2) + "."}, "status")
	if r := call(t, c, 0, "POST", "/v1/entries", mustJSON(t, plainEntry())); r.code() != "upgrade_unfinished" {
		t.Fatalf("a write gets %d %s", r.status, r.body)
	}
	if tryPassword(t, c, "night.admin", "another long sentence") == nil {
		t.Error("nobody can sign in to finish the upgrade")
	}
	hit := d.arrestByName(referredName)

	must(t, c.Stop(2))
	v.ok("cluster", "remove", c.Name(2), "--yes")
	until(t, patience, "the kept arrest is not replicated", func() bool {
		return strings.Contains(string(call(t, c, 1, "GET", "/v1/adjudications/"+hit, nil).body), `"arrested"`)
	})
	d.enrols(otherName, watchlist.ActionArrest)
}
