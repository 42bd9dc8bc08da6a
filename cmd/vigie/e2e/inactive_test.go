//go:build e2e

package e2e

import (
	"strings"
	"testing"

	"vigie/watchlist"
)

func TestE2EInactiveEntrySaysThatItAlertsNobody(t *testing.T) {
	t.Parallel()
	d, _, admin := newRosso(t)
	entry := d.enrols(referredName, watchlist.ActionArrest)
	if out := admin.ok("entry", "show", entry); strings.Contains(out, "NONE") {
		t.Errorf("an active entry: %s", out)
	}
	admin.ok("entry", "edit", entry, "--set", "status=suspended")
	admin.has(admin.ok("entry", "show", entry), "NONE until", "once active")
	admin.has(admin.ok("entry", "impact", entry, "--reason", "review", "--lang", "fr"), "AUCUNE avant", "une fois active")
	admin.has(admin.ok("entry", "list", "--status", "suspended"), "none (not active)")
}
