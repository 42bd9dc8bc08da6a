//go:build e2e

package e2e

import (
	"encoding/json"
	"path/filepath"
	"strings"
	"testing"

	"vigie/watchlist"
)

// TestE2EEdgePostHomeRestored: what a post had sent to its home after the backup that the home is
// restored from, a verdict and a discreet alert, is there again; and the post notes that, so that
// it sends it no third time. So it is when the same backup is restored once more.
func TestE2EEdgePostHomeRestored(t *testing.T) {
	t.Parallel()
	o, dir := newOutpost(t), t.TempDir()
	const wanted, watched = "Zerbinetta Wxohalt", "Quirinella Wxowatch"
	o.enrols(wanted, watchlist.ActionArrest)
	o.enrols(watched, watchlist.ActionDiscreetCheck)
	o.join()
	o.until("the list", func() bool { return o.finds(wanted) })

	key, file := filepath.Join(dir, "key.txt"), filepath.Join(dir, "b.vigie")
	var made struct{ Recipient string }
	must(t, json.Unmarshal([]byte(o.homeV.ok("backup", "key", "--out", key, "--json")), &made))
	must(t, o.home.Stop(0))
	o.homeV.ok("backup", "--config", filepath.Join(o.home.Dir(0), "vigie.yaml"), "--to", file, "--recipient", made.Recipient)
	must(t, o.home.Restart(t.Context(), 0))
	o.link.LeadTo(partnerAddr(t, o.home, 0))

	officer := newAccount(t, o.post, "post.awa", "officer", 0)
	there, here := &hitWorld{t: t, c: o.post}, &hitWorld{t: t, c: o.home}
	given := there.report(officer, o.matchPapers(officer, wanted), "confirmed")
	o.matchPapers(officer, watched)
	here.waits(0, o.entries[wanted], 1)
	here.waits(0, o.entries[watched], 0)
	must(t, o.home.Stop(0))

	for times := 1; times <= 2; times++ { // the second of the same backup knows nothing of the first
		addr := freeAddr(t)
		restored := serveRestored(t, o.homeV, file, key, addr)
		o.link.LeadTo(addr)
		o.until("what was found", func() bool {
			list := restored.ok("hit", "list", "--all")
			return strings.Contains(list, given.Id) && strings.Contains(list, o.entries[watched])
		})
		restored.has(restored.ok("hit", "show", given.Id), "kidira/")
		restored.has(restored.ok("hit", "list"), "FROM BEFORE A RESTORE")
		o.until("the note", func() bool {
			return strings.Count(string(readFile(t, o.post.LogFile(0))), "home_told_again") == times
		})
	}
}
