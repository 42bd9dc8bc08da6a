//go:build e2e

package e2e

import (
	"encoding/json"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"vigie/api/client"
	"vigie/cluster/clustertest"
	"vigie/cluster/store/seal"
	"vigie/node/audit"
	"vigie/node/audit/tamper"
	"vigie/watchlist"
)

// staffPost lists persons at home, and makes a post at which an officer and a supervisor find them.
func (o *outpost) staffPost(names ...string) *desk {
	for _, name := range names {
		o.entries[name] = newDesk(o.t, o.home, nil, nil).enrols(name, watchlist.ActionArrest)
	}
	o.join()
	d := newDesk(o.t, o.post, newAccount(o.t, o.post, "first.line", "officer", 0), newAccount(o.t, o.post, "second.line", "supervisor", 0))
	o.appointSupervisor("second.line")
	o.until("the list", func() bool { return o.finds(names[len(names)-1]) })
	return d
}

// spoilEvents flips a bit in the chosen events of a log in the data folder of a stopped node.
func spoilEvents(t *testing.T, c *clustertest.Cluster, pattern string, isChosen func(watchlist.AuditEvent) bool) {
	dirs, _ := filepath.Glob(filepath.Join(c.Dir(0), "data", pattern))
	key, err := seal.Load(filepath.Join(c.Dir(0), "data", "keys", "node.key"))
	must(t, err)
	var chosen []bool
	_, err = audit.Walk(dirs[0], key, func(e watchlist.AuditEvent) error {
		chosen = append(chosen, isChosen(e))
		return nil
	})
	if err != nil || !slices.Contains(chosen, true) {
		t.Fatalf("no event is chosen: %v", err)
	}
	segments, err := tamper.Segments(dirs[0])
	must(t, err)
	for _, path := range segments {
		header, events, err := tamper.Split(path)
		must(t, err)
		for i, event := range events {
			if chosen[i] {
				event[len(event)/2] ^= 1
			}
		}
		chosen = chosen[len(events):]
		must(t, tamper.Join(path, header, events))
	}
}

// rotateNodeKey returns once the first node has sealed everything anew.
func rotateNodeKey(t *testing.T, c *clustertest.Cluster) {
	countRetired := func() int { return strings.Count(string(readFile(t, c.LogFile(0))), "node_key_retired") }
	before := countRetired()
	newCLI(t, c).ok("cluster", "rotate", "node", "--reason", "a test")
	until(t, patience, "the earlier key is not retired", func() bool { return countRetired() > before })
}

const spoiltReason = "the disk loses this search"

func isSpoilt(e watchlist.AuditEvent) bool { return e.Reason == spoiltReason }

// holdsCopyOfSpoilt reports whether a running node has the event of searchToSpoil in its copy of another log.
func holdsCopyOfSpoilt(t *testing.T, c *clustertest.Cluster, node int) (isHeld bool) {
	key, err := seal.Load(filepath.Join(c.Dir(node), "data", "keys", "node.key"))
	must(t, err)
	dirs, _ := filepath.Glob(filepath.Join(c.Dir(node), "data", "audit-copies", "*"))
	for _, dir := range dirs {
		_, _ = audit.Walk(dir, key, func(e watchlist.AuditEvent) error { // A copy may just be begun.
			isHeld = isHeld || isSpoilt(e)
			return nil
		})
	}
	return isHeld
}

func (d *desk) searchToSpoil() {
	d.officer.ok("match", "name", "Personne Wxonone", "--purpose", "test", "--reason", spoiltReason)
}

func makeVerifyArgs(c *clustertest.Cluster) []string {
	return []string{"audit", "verify", "--config", filepath.Join(c.Dir(0), "vigie.yaml")}
}

// exportWithGap fails unless a hit's court file names a gap, and has the events of an account all the same.
func (c *cli) exportWithGap(hit, login string) {
	c.until([]string{plantedName}, "hit", "traveller", hit)
	file := filepath.Join(c.t.TempDir(), "dossier.zip")
	c.ok("hit", "export", hit, "--to", file, "--recipient", "Parquet", "--reason", "requisition 1/2027")
	c.has(c.ok("audit", "verify", file), "a part that is damaged")
	c.has(string(readZip(c.t, file)["dossier.html"]), "endommagé", "<tr><td>"+login)
}

// TestE2EGapCostsOneEvent: a cut-off post loses a search between two arrests.
func TestE2EGapCostsOneEvent(t *testing.T) {
	t.Parallel()
	o := newOutpost(t)
	d := o.staffPost(referredName, otherName)
	restoreLink := o.dropLink()
	before := d.arrestByName(referredName)
	d.searchToSpoil()
	rotateNodeKey(t, o.post) // That closes the segment.
	must(t, o.post.Stop(0))
	spoilEvents(t, o.post, "audit", isSpoilt)
	must(t, o.post.Restart(t.Context(), 0))

	d.second.has(d.second.ok("hit", "list", "--at-post"), before, "arrested", "A verdict or a measure may have been lost")
	rotateNodeKey(t, o.post)
	o.postV.fails(exitFailure, "a gap at event", makeVerifyArgs(o.post)...)
	after := d.arrestByName(otherName)
	restoreLink()

	admin := newAccount(t, o.home, "list.keeper", "administrator", 0)
	admin.until([]string{after}, "hit", "list", "--all")
	admin.until([]string{"arrested"}, "hit", "show", after)
	admin.has(admin.ok("hit", "show", before), "arrested")
	admin.until([]string{"the audit log has a gap", "data on the disk was damaged"}, "incident", "list")
	o.until("the later searches", func() bool { return admin.countSearches() == o.postV.countSearches() })
	admin.has(admin.ok(makeVerifyArgs(o.home)...), "MISSING", "kidira", "a gap at event")
	admin.exportWithGap(before, "kidira/second.line")
	o.until("a later hit's whole file", func() bool {
		code, _, _ := admin.run(t.Context(), "", "hit", "export", after, "--require-complete",
			"--to", filepath.Join(t.TempDir(), "d.zip"), "--recipient", "Parquet", "--reason", "requisition 2/2027")
		return code == exitOK
	})
}

// loseVerdicts has a cut-off post arrest a man on two warrants, and lose all verdicts on him.
func (o *outpost) loseVerdicts() (d *desk, hits []string, restoreLink func()) {
	t := o.t
	d = o.staffPost(referredName, referredName+"e")
	restoreLink = o.dropLink()
	lead := d.match(d.officer, referredName)
	for _, entry := range o.entries {
		var taken client.VerdictTaken
		_, out, _ := d.officer.run(t.Context(), lead,
			"hit", "report", "--lead", "-", "--entry", entry, "--verdict", "confirmed", "--ground", "face_compared", "--json")
		must(t, json.Unmarshal([]byte(out), &taken))
		d.decide(taken.Id, "confirmed")
		d.second.ok("hit", "follow-up", taken.Id, "--measure", "arrested")
		hits = append(hits, taken.Id)
	}
	must(t, o.post.Stop(0))
	spoilEvents(t, o.post, "audit", func(e watchlist.AuditEvent) bool { return len(e.Findings) > 0 && e.Findings[0].Step != nil })
	must(t, o.post.Restart(t.Context(), 0))
	return d, hits, restoreLink
}

func TestE2EArrestsOutliveTheirVerdicts(t *testing.T) {
	t.Parallel()
	o := newOutpost(t)
	d, hits, restoreLink := o.loseVerdicts()
	d.second.has(d.second.ok("hit", "list", "--at-post"), hits...)
	restoreLink()
	o.homeV.until(hits, "hit", "list", "--at-post")
	o.homeV.has(o.homeV.ok("hit", "show", hits[0]), "arrested", "are missing from the record")
	d.second.ok("hit", "follow-up", hits[0], "--measure", "released")
	o.homeV.until([]string{"released"}, "hit", "show", hits[1])
}

// TestE2EDamagedCopyIsBackedUpAndMended: a home and its post each mend the other's damage.
func TestE2EDamagedCopyIsBackedUpAndMended(t *testing.T) {
	t.Parallel()
	o := newOutpost(t)
	d, admin := o.staffPost(referredName), newAccount(t, o.home, "list.keeper", "administrator", 0)
	hit := d.makeHit(d.match(d.officer, referredName))
	d.searchToSpoil()
	d.second.ok("hit", "follow-up", hit, "--measure", "arrested")
	o.until("the searches", func() bool { return admin.countSearches() == o.postV.countSearches() })
	admin.until([]string{"arrested"}, "hit", "list", "--all")
	admin.until([]string{plantedName}, "hit", "traveller", hit)
	admin.ok("hit", "export", hit, "--to", filepath.Join(t.TempDir(), "d.zip"), "--recipient", "Parquet", "--reason", "for checkpoints")
	restoreLink := o.dropLink()
	must(t, o.home.Stop(0))
	spoilEvents(t, o.home, "audit-copies/*kidira*", isSpoilt)
	must(t, o.home.Restart(t.Context(), 0))
	o.served = partnerAddr(t, o.home, 0)

	admin.until([]string{"DAMAGE in the log of kidira"}, "status")
	admin.fails(exitFailure, "a gap at event", makeVerifyArgs(o.home)...)
	admin.exportWithGap(hit, "kidira/second.line")
	restored := (&disaster{outpost: o}).backUp(o.home.Dir(0))()
	signInRestored(restored, "next.keeper").exportWithGap(hit, "kidira/second.line")

	awaitMended := func(c *clustertest.Cluster, kept string) {
		o.until("the mending", func() bool {
			code, out, _ := admin.run(t.Context(), "", makeVerifyArgs(c)...)
			return code == exitOK && !strings.Contains(out, "MISSING")
		})
		if files, _ := filepath.Glob(filepath.Join(c.Dir(0), "data", kept)); len(files) != 1 {
			t.Errorf("the damaged bytes are kept in %v", files)
		}
	}
	restoreLink()
	awaitMended(o.home, "audit-copies/*/*.damaged")
	must(t, o.post.Stop(0))
	spoilEvents(t, o.post, "audit", isSpoilt)
	must(t, o.post.Restart(t.Context(), 0))
	awaitMended(o.post, "audit/*.damaged")
}

// TestE2EVotersMendAndBackUpEachOther: the backup of one voter has the traveller that another holds.
func TestE2EVotersMendAndBackUpEachOther(t *testing.T) {
	t.Parallel()
	c := startNodes(t, clustertest.Options{Nodes: 3})
	d := newDesk(t, c, newAccount(t, c, "first.line", "officer", 0), newAccount(t, c, "second.line", "supervisor", 0))
	admin := newAccount(t, c, "list.keeper", "administrator", 1)
	d.enrols(referredName, watchlist.ActionArrest)
	hit, waiting := d.arrestByName(referredName), d.referName()
	d.searchToSpoil()
	admin.exportHit(hit)
	restored := signInRestored((&disaster{outpost: &outpost{t: t, homeV: admin}}).backUp(c.Dir(1))(), "next.keeper")
	restored.has(restored.ok("hit", "traveller", hit), plantedName)
	restored.has(restored.ok("hit", "traveller", waiting, "--json"), `"absent"`)

	until(t, patience, "the search is not copied", func() bool { return holdsCopyOfSpoilt(t, c, 1) || holdsCopyOfSpoilt(t, c, 2) })
	must(t, c.Stop(0))
	spoilEvents(t, c, "audit", isSpoilt)
	must(t, c.Restart(t.Context(), 0))
	admin.until([]string{"data on the disk was damaged"}, "incident", "list")
	until(t, patience, "the log is not mended", func() bool {
		code, _, _ := admin.run(t.Context(), "", makeVerifyArgs(c)...)
		return code == exitOK
	})
	admin.exportHit(hit)
}

// TestE2ERestoreKeepsTheOrderOfFacts: a post releases one prisoner and hands another over while its home is lost.
func TestE2ERestoreKeepsTheOrderOfFacts(t *testing.T) {
	t.Parallel()
	o := &disaster{outpost: newOutpost(t)}
	d := o.staffPost(referredName, otherName)
	restore := o.backUp(o.home.Dir(0))
	hits := map[client.Measure]string{"released": d.arrestByName(referredName), "handed_over": d.arrestByName(otherName)}
	o.until("the arrests", func() bool { return !strings.Contains(d.second.ok("hit", "list", "--all"), "not sent yet") })
	destroyNode(t, o.home, 0)
	o.untilSays(o.postV, "NO LINK", "status")
	for measure, hit := range hits {
		d.second.ok("hit", "follow-up", hit, "--measure", string(measure))
	}
	o.homeV = signInRestored(restore(), "next.keeper")
	o.reconnect(o.homeV, "post/kidira")
	o.homeV.ok("cluster", "confirm", "--post", "kidira", "--reason", "head of post called")
	for measure, hit := range hits {
		for _, side := range []*desk{newDesk(t, nil, nil, o.homeV), d} {
			side.second.until([]string{hit}, "hit", "list", "--all")
			o.until("both measures", func() bool { return len(side.readRecord(hit).FollowUps) == 2 && !side.readRecord(hit).Unsent })
			if a := side.readRecord(hit); a.FollowUps[1].Measure != measure || a.Stop.AtPost || a.Conflict != "" || len(a.Steps) != 3 {
				t.Errorf("%s: %+v", measure, a)
			}
		}
	}
}

// TestE2EPromotionUndoesNoDismissal: during an outage the home promotes an officer, and the post disables him.
func TestE2EPromotionUndoesNoDismissal(t *testing.T) {
	t.Parallel()
	o := newOutpost(t)
	o.join()
	mustSignIn(t, o.post, "first.line", o.addStaff("first.line", "officer"))
	restoreLink := o.dropLink()
	o.homeV.ok("user", "edit", "first.line", "--role", "supervisor")
	o.postV.ok("user", "disable", "first.line")
	restoreLink()
	awaitAccount(o.homeV, "first.line", func(u client.User) bool { return u.Disabled })
	if tryPassword(t, o.post, "first.line", chosenAtPost) != nil {
		t.Error("he signs in")
	}
}

// TestE2EPostGoesOnWithANewLog: after each loss of its raft log, a post takes writes and its home's news.
func TestE2EPostGoesOnWithANewLog(t *testing.T) {
	t.Parallel()
	o := newOutpost(t)
	d := o.staffPost(referredName)
	for i, lost := range []string{"raft/wal-meta.db", "raft"} {
		must(t, o.post.Stop(0))
		must(t, os.RemoveAll(filepath.Join(o.post.Dir(0), "data", lost)))
		name := []string{otherName, provisionalName}[i]
		o.entries[name] = newDesk(t, o.home, nil, nil).enrols(name, watchlist.ActionArrest)
		must(t, o.post.Restart(t.Context(), 0))
		o.until("the news", func() bool { return o.finds(name) })
		o.homeV.until([]string{d.arrestByName(name)}, "hit", "list", "--at-post")
	}
	o.homeV.until([]string{"data on the disk was damaged"}, "incident", "list")
}
