package api

import (
	"context"
	"fmt"
	"strings"
	"testing"

	"vigie/api/client"
	"vigie/watchlist"
)

func askNames(names ...client.ProbeName) ask {
	body := map[string]any{"purpose": "border_check", "reason": "lane 3", "names": names}
	return ask{method: "POST", path: "/v1/match", role: officer, body: body}
}

func findNobody(context.Context, watchlist.Probe) (*watchlist.Lead, error) {
	return &watchlist.Lead{Outcome: watchlist.OutcomeNone}, nil
}

func TestZoneInANameFieldIsSearchedAsAZone(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	r.tap.match = findNobody
	zone := utopia[0] + "\r\n" + utopia[1]
	for _, names := range [][]client.ProbeName{
		{{Full: zone}},
		{{Full: zone, Surname: zone}},
		{{Full: "x", Given: zone}},
		{{Full: "Anna " + zone, Given: "Anna", Surname: zone}},
		{{Full: zone, Given: "ANNA", Surname: "ERIKSSON"}},
		{{Full: zone, Given: "Anna", Surname: "Eriksson"}},
		{{Full: zone, Surname: utopia[0]}},
		{{Full: utopia[1] + " " + utopia[0], Surname: utopia[0], Given: utopia[1]}},
		{{Full: utopia[0]}, {Full: utopia[1]}},
	} {
		lead := decode[client.Lead](t, r.want(200, askNames(names...)))
		p := r.tap.probes[len(r.tap.probes)-1]
		if p.Names[0].Full != "ERIKSSON ANNA MARIA" || p.Birth.From.Year != 1974 || len(p.Documents) == 0 ||
			p.Documents[0].Number != "L898902C3" || lead.Outcome != "none" || (lead.Mrz.Format == "TD3") != (len(names) == 1) {
			t.Errorf("%q: %+v, %+v", names, p, lead)
		}
	}
}

func TestDataLineAloneAsksForTheName(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	r.tap.match = findNobody
	lead := decode[client.Lead](t, r.want(200, askNames(client.ProbeName{Full: utopia[1]})))
	if lead.Outcome != "need_more" || lead.AskFor[0].Code != watchlist.SettleNameOfTraveller || r.lastEvent().LeadOutcome != "need_more" {
		t.Errorf("%+v", lead)
	}
}

func TestUnreadableZoneInANameIsRefused(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	for code, text := range map[string]string{
		"mrz_malformed":   utopia[0] + utopia[1][:20],
		"mrz_check_digit": utopia[0] + strings.Replace(utopia[1], "740812", "740813", 1),
	} {
		p := r.problem(code, askNames(client.ProbeName{Full: "Awa Sow"}, client.ProbeName{Full: text, Given: text}))
		if p.Errors[0].Pointer != "/names/1/given" || p.Errors[0].Advice.Fr == "" || p.Advice.Pt == "" || len(r.tap.probes) > 0 ||
			strings.Contains(fmt.Sprint(p, r.log.String()), "ERIKSSON") {
			t.Errorf("%+v", p)
		}
	}
}
