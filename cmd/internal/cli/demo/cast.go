package demo

import (
	"context"
	"fmt"
	"time"

	"vigie/api/client"
	"vigie/cmd/internal/cli"
	"vigie/cmd/internal/cli/list"
	"vigie/watchlist"
)

// listSize is the number of entries at home, without those of --faces.
const listSize = 300

// person is somebody who is listed.
type person struct {
	entry watchlist.Entry
	// portrait is the photo for the list, and second is another photo of the same person. Either may be nil.
	portrait, second []byte
	// id is the entry's id, once the entry is written.
	id string
	// revision is the entry's as it was written. Any other is a visitor's work.
	revision int64
}

// cast holds the listed persons. The console's examples, in api/console/web/src/examples, look for them too.
type cast struct {
	byFace, byName, byPassport person
	// namesake has a common name and no date of birth, so that travellers of that name are asked a question.
	namesake person
	// latecomer is listed while the leader is dead, and foreigner is listed by the neighbour.
	latecomer, foreigner person
	// guests come from --faces.
	guests []*person
	// crowd fills the list.
	crowd []watchlist.Entry
	// caught were wanted and handed over in the past month.
	caught []*person
	// stranger is the photo of a man who is not listed, or nil.
	stranger []byte
	// cases counts the case references that are taken.
	cases int
}

func newCast(now time.Time) *cast {
	entries := SpecimenEntries(listSize-2, now.AddDate(0, 0, -historyDays-1))
	number := len(entries)
	newMan := func(name string, action watchlist.Action, born watchlist.PartialDate) person {
		e := SpecimenPerson(number, name, now.AddDate(0, 0, -historyDays-1))
		number++
		e.Category, e.Action, e.Sex = watchlist.CategorySmuggler, action, watchlist.SexMale
		if born.Year != 0 {
			e.Births = []watchlist.Birth{{From: born}}
		}
		return person{entry: e}
	}
	c := &cast{
		byName:     person{entry: entries[KnownName]},
		byPassport: person{entry: entries[KnownDocument]},
		crowd:      entries[KnownDocument+1:],
		byFace:     newMan("Victor Almeran", watchlist.ActionArrest, watchlist.PartialDate{Year: 1993, Month: 2, Day: 11}),
		namesake:   newMan("Mamadou Ndiaye", watchlist.ActionLocate, watchlist.PartialDate{}),
		latecomer:  newMan("Ousmane Camara-Démo", watchlist.ActionLocate, watchlist.PartialDate{Year: 1976, Month: 7, Day: 4}),
		foreigner:  newMan("Karim Belvarez", watchlist.ActionArrest, watchlist.PartialDate{Year: 1988, Month: 10, Day: 23}),
	}
	c.namesake.entry.Parents = watchlist.Parents{Father: "Birame Ndiaye", Mother: "Coumba Senghor"}
	c.foreigner.entry.ReleasableTo = []watchlist.Country{homeCode}
	for i, name := range []string{"Idrissa Kalmero", "Boubacar Zentaré", "Lassana Orvadé", "Yaya Mirandou"} {
		p := newMan(name, watchlist.ActionArrest, watchlist.PartialDate{Year: 1971 + 5*i, Month: 3 + i, Day: 9 + i})
		p.entry.Specimen = false // The reports count no stop of a specimen.
		c.caught = append(c.caught, &p)
	}
	c.cases = number
	return c
}

// newCaseReference returns a reference that no entry has yet.
func (c *cast) newCaseReference() string {
	c.cases++
	return fmt.Sprintf("%s-%04d", SpecimenMark, c.cases)
}

// comeToDesk returns a traveller who gives the person's name and birth.
func (p *person) comeToDesk(photo []byte) traveller {
	return traveller{name: p.name(), birth: p.entry.Births[0].From.String(), photo: photo, listed: p}
}

func (p *person) name() string { return p.entry.Names[0].Full }

// takePhoto returns the person as seen at the desk: the second photo, an altered copy of the portrait, or nil without a portrait.
func (p *person) takePhoto() ([]byte, error) {
	if p.second != nil || p.portrait == nil {
		return p.second, nil
	}
	return SpecimenProbe(p.portrait)
}

// enrol writes the person's entry with the portrait, and returns the write's index.
func (p *person) enrol(ctx context.Context, admin *client.Client) (int64, error) {
	in := list.EntryInput(&p.entry)
	if p.portrait != nil {
		in.Faces = []client.FaceInput{{Photo: client.PhotoInput{Image: p.portrait}}}
	}
	params := &client.CreateEntryParams{IdempotencyKey: "demo-" + p.entry.CaseReference}
	written, err := cli.Answer[client.EntryWritten](admin.CreateEntry(ctx, params, in))
	if err != nil {
		return 0, fmt.Errorf("write entry %s: %w", p.entry.CaseReference, err)
	}
	p.id, p.revision = written.Id, written.Revision
	return written.Index, nil
}

// withdraw ends the person's warrant.
func (p *person) withdraw(ctx context.Context, admin *client.Client, kind client.EndKind) error {
	params := &client.WithdrawEntryParams{IdempotencyKey: cli.IdempotencyKey()}
	in := client.ReasonInput{Kind: kind, Reason: "Dossier clos (SPÉCIMEN)"}
	if err := cli.Check(admin.WithdrawEntry(ctx, p.id, params, in)); err != nil {
		return fmt.Errorf("withdraw entry %s: %w", p.entry.CaseReference, err)
	}
	return nil
}
