//go:build e2e

package e2e

import (
	"encoding/json"
	"fmt"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"vigie/api/client"
)

// feedLeap passes the end of the first entry of newFeedWorld, and of no other.
const feedLeap = 50 * 24 * time.Hour

func newFeedWorld(t *testing.T) (w *region, home, partner, post *machine) {
	t.Parallel()
	w = newRegion(t, 1, "")
	for _, lasts := range []time.Duration{feedLeap / 2, 4 * feedLeap, 4 * feedLeap} {
		w.enrol(lasts)
	}
	return w, w.machines[0], w.machines[1], w.machines[2]
}

// leapAhead restarts a machine that trusts a wrong date, as after an administrator has confirmed it.
func (w *region) leapAhead(m *machine, offset time.Duration) {
	must(w.t, m.cluster.Stop(0))
	anchor := fmt.Appendf(nil, `{"time_ms":%d}`, time.Now().Add(offset).UnixMilli())
	writeFile(w.t, filepath.Join(m.cluster.Dir(0), "data/identity/trusted-time"), anchor)
	w.restart(m, offset)
}

// awaitEntry waits until the machines find an entry, or no longer do.
func (w *region) awaitEntry(n int, found bool, machines ...*machine) {
	w.t.Helper()
	for _, m := range machines {
		until(w.t, 2*patience, fmt.Sprintf("entry %d found at %s: %v", n, m.cluster.URL(0), found), func() bool {
			return strings.Contains(w.search(m, w.entries[n]), w.entries[n].id) == found
		})
	}
}

// TestE2EDroppedCopiesReturn: a post and a partner whose time has leapt say what they lack, and fetch it after a reset.
func TestE2EDroppedCopiesReturn(t *testing.T) {
	w, home, partner, post := newFeedWorld(t)
	homeV, postV := newCLI(t, w.home), newCLI(t, w.post)
	home.link.LeadTo("")
	for _, m := range []*machine{post, partner} {
		w.leapAhead(m, feedLeap)
		newAccount(t, m.cluster, "post.awa", "officer", 0) // Any write stamps the wrong time.
		w.restart(m, 0)
	}
	home.link.LeadTo(partnerAddr(t, w.home, 0))
	homeV.ok("entry", "withdraw", w.entries[2].id, "--reason", "found")
	w.awaitEntry(2, false, post, partner)
	postV.until([]string{"1 items are MISSING", "ahead of its home's", "vigie clock reset"}, "status")
	newCLI(t, w.partner).until([]string{"were deleted here", "vigie clock reset"}, "partner", "status")
	countHeld := func() int64 {
		var posts client.EdgePostList
		must(t, json.Unmarshal([]byte(homeV.ok("cluster", "post", "list", "--json")), &posts))
		return posts.Items[0].Records
	}
	until(t, patience, "the home counts what the post holds", func() bool { return countHeld() == 1 })
	for _, m := range []*machine{post, partner} {
		postV.has(w.search(m, w.entries[0]), `"unusable":1`, `"late":true`)
		must(t, m.cluster.Stop(0))
		postV.ok("clock", "reset", "--config", filepath.Join(m.cluster.Dir(0), "vigie.yaml"),
			"--reason", "mistyped", "--today", time.Now().UTC().Format(time.DateOnly))
		w.restart(m, 0)
		w.awaitEntry(0, true, m)
		until(t, patience, "nothing is missing", func() bool { return !strings.Contains(w.search(m, w.entries[0]), `"unusable"`) })
	}
	until(t, patience, "the home counts the whole list", func() bool { return countHeld() == 2 })
}

// TestE2ERestoreAfterLeap: withdrawals of a leapt home arrive and outlast its restore, and endings by its date do not.
func TestE2ERestoreAfterLeap(t *testing.T) {
	w, home, partner, post := newFeedWorld(t)
	homeV, key, file := newCLI(t, w.home), t.TempDir()+"/key", t.TempDir()+"/backup"
	var made struct{ Recipient string }
	must(t, json.Unmarshal([]byte(homeV.ok("backup", "key", "--out", key, "--json")), &made))
	must(t, w.home.Stop(0))
	homeV.ok("backup", "--config", filepath.Join(w.home.Dir(0), "vigie.yaml"), "--to", file, "--recipient", made.Recipient)
	w.leapAhead(home, feedLeap)
	homeV.ok("entry", "withdraw", w.entries[2].id, "--reason", "found")
	for _, m := range []*machine{post, partner} {
		w.awaitEntry(2, false, m)
		w.awaitEntry(0, false, m)
		homeV.has(newCLI(t, m.cluster).ok("status"), "IN DOUBT: it is dated")
		homeV.has(w.search(m, w.entries[0]), `"late":true`)
	}
	status := newCLI(t, w.partner).ok("partner", "status")
	if homeV.has(status, "its clock is ahead"); strings.Contains(status, "Nothing flows from") {
		t.Errorf("entries flow:\n%s", status)
	}
	must(t, w.home.Stop(0))
	addr := freeAddr(t)
	restored := serveRestored(t, homeV, file, key, addr)
	home.link.LeadTo(addr)
	restored.until([]string{"1 to be looked at"}, "partner", "show", "MLI")
	w.awaitEntry(0, true, post) // So the post has not followed the leap either.
	restored.until([]string{w.entries[2].id}, "country", "returned")
	restored.has(restored.ok("entry", "get", w.entries[0].id), "active, revision")
	restored.has(restored.ok("entry", "get", w.entries[2].id), "suspended, revision")
}

// TestE2EPartnerIsWitness: after both were off for weeks, a country in doubt still sends withdrawals, and its partner ends the doubt.
func TestE2EPartnerIsWitness(t *testing.T) {
	w, home, partner, _ := newFeedWorld(t)
	w.restart(home, feedLeap)
	partnerLink := partner.link
	partnerLink.LeadTo("")
	partner.link = nil
	w.leapAhead(partner, feedLeap)
	newCLI(t, w.home).ok("entry", "withdraw", w.entries[2].id, "--reason", "found")
	w.awaitEntry(2, false, partner)
	newCLI(t, w.partner).until([]string{"its clock is behind or in doubt"}, "partner", "status")
	w.awaitEntry(0, true, home)
	partnerLink.LeadTo(partnerAddr(t, w.partner, 0))
	w.awaitEntry(0, false, home)
}

// TestE2EJoinWithClockAhead: a machine whose clock is ahead becomes no post, and keeps its invitation.
func TestE2EJoinWithClockAhead(t *testing.T) {
	t.Parallel()
	o := newOutpost(t)
	var in client.EdgePostInvitation
	must(t, json.Unmarshal([]byte(o.homeV.ok("cluster", "post", "add", "kidira", "--address", o.link.Addr(), "--json")), &in))
	for _, ahead := range []time.Duration{feedLeap, time.Hour, 0} {
		dir := t.TempDir()
		out, err := exec.CommandContext(t.Context(), shiftedBinary(t, ahead),
			"join", "--feed", in.Invitation, "--config", dir+"/vigie.yaml",
			"--data-dir", dir+"/data", "--context", dir+"/context.json", "--api", freeAddr(t), "--cluster", freeAddr(t)).CombinedOutput()
		if isRefused := ahead > 0; (err != nil) != isRefused || strings.Contains(string(out), "this machine's clock says") != isRefused {
			t.Errorf("%s ahead: %v\n%s", ahead, err, out)
		}
	}
}
