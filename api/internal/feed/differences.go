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

// DifferenceLister groups by person what people may have decided otherwise than a restored cluster has it.
type DifferenceLister struct {
	*request.Env
	Records *access.Records
}

// List returns the persons that the caller may know of, the most urgent first, and how many more there are. It notes their entries in
// the audit event.
func (l *DifferenceLister) List(c *request.Call) (persons []client.DifferingPerson, more int, _ error) {
	all, err := l.Node.Partners.ListDifferences()
	if err != nil || len(all) == 0 {
		return nil, 0, err
	}
	filter := l.Records.Access
	v := filter.VisibilityOf(c)
	own := filter.Node.Cluster.Origin()
	places := map[string]int{}
	for _, d := range all {
		if d.Entry != "" && !l.Node.Records.IsReport(d.Entry) && filter.HidesEntry(v, d.Entry, own.Country) {
			continue
		}
		key := l.findPerson(&d)
		if _, isKnown := places[key]; !isKnown {
			places[key] = len(places)
		}
		at := places[key]
		if at >= maxDifferingPersons {
			continue
		}
		if at == len(persons) {
			persons = append(persons, client.DifferingPerson{Name: l.findName(v, &d), Urgent: d.IsUrgent})
		}
		persons[at].Differences = append(persons[at].Differences, l.describe(&d))
		if d.Entry != "" && len(c.Event.Entries) < request.MaxAudited && !slices.Contains(c.Event.Entries, d.Entry) {
			c.RecordSubject(d.Entry, l.Node.Records.IsReport(d.Entry))
		}
	}
	return persons, len(places) - len(persons), nil
}

// findPerson returns a key that is the same for all warrants of one person.
func (l *DifferenceLister) findPerson(d *upkeep.Difference) string {
	if d.Entry == "" {
		return d.Account
	}
	if e, err := l.Records.Access.FindEntry(d.Entry); err == nil {
		return string(e.PersonID())
	}
	return string(d.Entry)
}

func (l *DifferenceLister) findName(v access.Visibility, d *upkeep.Difference) string {
	if d.Entry == "" {
		return l.Records.FindLogin(d.Account)
	}
	// A record keeps the name of an entry that has left the list.
	a, err := l.Node.Records.Adjudication(d.Record)
	if err != nil {
		a = watchlist.Adjudication{Encounter: watchlist.Encounter{Entry: d.Entry}}
	}
	if name := access.NameAlert(v, l.Node.Records.FindAlert(&a), a.Compared); name != "" {
		return name
	}
	blocked, _ := l.Node.Registry.SentCopy(d.Entry) // Without a refused copy, the person has no name here.
	return access.VisibleName(v, blocked.Entry)
}

func (l *DifferenceLister) describe(d *upkeep.Difference) client.Difference {
	return client.Difference{
		Topic: d.Topic, State: d.State, EntryId: string(d.Entry), Record: string(d.Record), Post: d.Post,
		By: cmp.Or(l.Records.FindLogin(d.By), d.By), At: wire.OptionalTime(d.At), Text: wire.AdviceOut(d.Text),
	}
}
