package api

import (
	"strings"
	"testing"

	"vigie/watchlist"
)

func TestALinkRevealsNoHiddenEntry(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	hidden, own := r.keptEntry("b", watchlist.ActionDiscreetCheck), r.keptEntry("c", watchlist.ActionArrest)
	own.Origin.Authority, own.Person = "Douanes", hidden.ID
	r.plantEntries(own)
	customs := r.of("Douanes", admin)
	read := ask{path: "/v1/entries/" + string(own.ID), token: customs}
	if body := r.want(200, read).Body.String(); !strings.Contains(body, string(hidden.ID)) {
		t.Errorf("without rules: %s", body)
	}
	r.limitCustoms("", 0)
	if body := r.want(200, read).Body.String(); strings.Contains(body, string(hidden.ID)) || strings.Contains(body, "other_warrants") {
		t.Errorf("with rules: %s", body)
	}
	link := ask{method: "POST", path: "/v1/entries", token: customs, body: entryInput(map[string]any{"same_person_as": hidden.ID})}
	if body := r.do(link).Body.String(); !strings.Contains(body, "not_linkable") {
		t.Errorf("a link with the hidden entry: %s", body)
	}
}
