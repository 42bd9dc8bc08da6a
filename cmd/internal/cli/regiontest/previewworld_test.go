package regiontest

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"vigie/api/client"
)

// world is what people can see of a country and of its partner, without any preview. Each set holds ids.
type world struct {
	// stored and inForce are the entries and reported documents at the country. atPartner are its own ones in force at the partner.
	stored, inForce, atPartner map[string]bool
	actions                    map[string]client.Action
	// toldPartner holds the id and outcome of each hit report that the partner has got.
	toldPartner, machines, invitations map[string]bool
	terms                              map[string]client.PartnerTerms
	country                            *client.CountryStatus
}

// sides are a country that makes a change, and its partner.
type sides struct {
	own, other               string
	ownAccount, otherAccount *Account
}

func (p *player) readItems(who *Account) (stored, inForce map[string]bool, actions map[string]client.Action) {
	stored, inForce, actions = map[string]bool{}, map[string]bool{}, map[string]client.Action{}
	for _, e := range send[client.EntryList](p, who, "GET", "entries?limit=200", nil).Items {
		stored[e.Id], actions[e.Id] = true, e.Action
		if e.Status == "active" {
			inForce[e.Id] = true
		}
	}
	for _, r := range send[client.ReportList](p, who, "GET", "documents?limit=200", nil).Items {
		stored[r.Id] = true
		if !r.Withdrawn {
			inForce[r.Id] = true
		}
	}
	return stored, inForce, actions
}

func (p *player) readWorld(s sides) *world {
	w := &world{
		toldPartner: map[string]bool{}, machines: map[string]bool{}, invitations: map[string]bool{},
		terms: map[string]client.PartnerTerms{},
	}
	w.stored, w.inForce, w.actions = p.readItems(s.ownAccount)
	_, w.atPartner, _ = p.readItems(s.otherAccount)
	maps.DeleteFunc(w.atPartner, func(id string, _ bool) bool { return !strings.HasPrefix(id, s.own) })
	for _, r := range send[client.HitReportList](p, s.otherAccount, "GET", "hit-reports", nil).Items {
		if strings.HasPrefix(r.Id, s.own) {
			w.toldPartner[fmt.Sprint(r.Id, r.Verdict, r.Measure)] = true
		}
	}
	for _, post := range send[client.EdgePostList](p, s.ownAccount, "GET", "edge-posts", nil).Items {
		switch {
		case !post.RemovedAt.IsZero():
		case post.JoinedAt.IsZero():
			w.invitations[post.Name] = true
		default:
			w.machines[post.Name] = true
		}
	}
	if terms := send[client.SharingPolicy](p, s.ownAccount, "GET", "sharing-policy", nil).Terms; terms != nil {
		for _, t := range *terms {
			w.terms[t.Partner] = t
		}
	}
	w.country = send[client.CountryStatus](p, s.ownAccount, "GET", "country", nil)
	return w
}

// countLost counts the ids of before that after lacks, and that pass keep.
func countLost(before, after map[string]bool, keep func(id string) bool) (n int) {
	for id := range before {
		if !after[id] && (keep == nil || keep(id)) {
			n++
		}
	}
	return n
}

// describeChange words what has happened between two worlds as summariseEffects words a cost.
func describeChange(s sides, before, after *world) string {
	isOwn := func(id string) bool { return strings.HasPrefix(id, s.own) }
	counts := map[string]int{
		"unlisted":           countLost(before.inForce, after.inForce, nil),
		"listed":             countLost(after.inForce, before.inForce, nil),
		"erased":             countLost(before.stored, after.stored, isOwn),
		"unshared" + s.other: countLost(before.atPartner, after.atPartner, func(id string) bool { return after.inForce[id] }),
		"reported" + s.other: countLost(after.toldPartner, before.toldPartner, nil),
		"machine":            countLost(before.machines, after.machines, nil),
		"invitations":        countLost(before.invitations, after.invitations, nil),
	}
	for id := range after.inForce {
		if before.inForce[id] && before.actions[id] != after.actions[id] {
			counts["other_action"]++
		}
	}
	was, now := before.terms[s.other], after.terms[s.other]
	for _, action := range was.AskFirst {
		if !slices.Contains(now.AskFirst, action) {
			counts["unasked"+s.other]++
		}
	}
	for kind, hasHappened := range map[string]bool{
		"no_bureau" + s.other: was.Bureau != "" && now.Bureau == "",
		"no_partnerMWI":       before.terms["MWI"].Partner == "" && after.terms["MWI"].Partner != "",
		"halted" + s.other:    before.country.Epoch != after.country.Epoch,
		"keys":                !before.country.KeysUnsigned && after.country.KeysUnsigned,
	} {
		if hasHappened {
			counts[kind] = 1
		}
	}
	var effects []client.CostEffect
	for kind, count := range counts {
		if count > 0 {
			effects = append(effects, client.CostEffect{Kind: kind, Count: count})
		}
	}
	return summariseEffects(effects)
}

func summariseEffects(effects []client.CostEffect) string {
	var words []string
	for _, e := range effects {
		words = append(words, fmt.Sprint(e.Kind, e.Recipient, "=", e.Count))
	}
	slices.Sort(words)
	return strings.Join(words, " ")
}
