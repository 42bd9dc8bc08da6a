package feed

import (
	"cmp"
	"slices"

	"vigie/api/client"
	"vigie/api/internal/access"
	"vigie/api/internal/request"
	"vigie/api/internal/wire"
	"vigie/node/upkeep"
	"vigie/watchlist"
)

// maxDifferingPersons is as in the contract.
const maxDifferingPersons = 1000

// listDifferences groups by person what people may have decided otherwise than a restored cluster has it. It returns the persons that the
// caller may know of, the most urgent first, and how many more there are. It notes their entries in the audit event.
func (h *Handler) listDifferences(c *request.Call) (persons []client.DifferingPerson, more int, _ error) {
	all, err := h.Node.Partners.ListDifferences()
	if err != nil || len(all) == 0 {
		return nil, 0, err
	}
	v := h.Access.VisibilityOf(c)
	own := h.Node.Cluster.Origin()
	places := map[string]int{}
	for _, d := range all {
		if d.Entry != "" && !h.Node.Records.IsReport(d.Entry) && h.Access.HidesEntry(v, d.Entry, own.Country) {
			continue
		}
		key := h.findPerson(&d)
		if _, isKnown := places[key]; !isKnown {
			places[key] = len(places)
		}
		at := places[key]
		if at >= maxDifferingPersons {
			continue
		}
		if at == len(persons) {
			persons = append(persons, client.DifferingPerson{Name: h.findName(v, &d), Urgent: d.IsUrgent})
		}
		persons[at].Differences = append(persons[at].Differences, h.describeDifference(&d))
		if d.Entry != "" && len(c.Event.Entries) < request.MaxAudited && !slices.Contains(c.Event.Entries, d.Entry) {
			c.RecordSubject(d.Entry, h.Node.Records.IsReport(d.Entry))
		}
	}
	return persons, len(places) - len(persons), nil
}

// findPerson returns a key that is the same for all warrants of one person.
func (h *Handler) findPerson(d *upkeep.Difference) string {
	if d.Entry == "" {
		return d.Account
	}
	if e, err := h.Access.FindEntry(d.Entry); err == nil {
		return string(e.PersonID())
	}
	return string(d.Entry)
}

func (h *Handler) findName(v access.Visibility, d *upkeep.Difference) string {
	if d.Entry == "" {
		return h.Records.FindLogin(d.Account)
	}
	// A record keeps the name of an entry that has left the list.
	a, err := h.Node.Records.Adjudication(d.Record)
	if err != nil {
		a = watchlist.Adjudication{Encounter: watchlist.Encounter{Entry: d.Entry}}
	}
	if name := access.NameAlert(v, h.Node.Records.FindAlert(&a), a.Compared); name != "" {
		return name
	}
	blocked, _ := h.Node.Registry.SentCopy(d.Entry) // Without a refused copy, the person has no name here.
	return access.VisibleName(v, blocked.Entry)
}

func (h *Handler) describeDifference(d *upkeep.Difference) client.Difference {
	return client.Difference{
		Topic: d.Topic, State: d.State, EntryId: string(d.Entry), Record: string(d.Record), Post: d.Post,
		By: cmp.Or(h.Records.FindLogin(d.By), d.By), At: wire.OptionalTime(d.At), Text: wire.AdviceOut(d.Text),
	}
}
