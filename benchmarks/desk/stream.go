package desk

import (
	"fmt"
	"math/rand/v2"
	"time"

	"vigie/benchmarks/fitnames"
	"vigie/watchlist"
)

// What a list knows of its persons, in shares of the entries. These are assumptions about a border post.
const (
	entryFullBirth = 0.50
	entryYear      = 0.35 // the rest have no date of birth
	entryDocument  = 0.40
	// renewed is the share of listed persons whose passport is not the one that the list may have.
	renewed = 0.50
	// registerDefault is the share of people whose papers give 1 January for an unknown day.
	registerDefault = 0.06
)

var countries = []struct {
	code  watchlist.Country
	share float64
}{{"SEN", 0.40}, {"GMB", 0.12}, {"MLI", 0.14}, {"GIN", 0.14}, {"MRT", 0.10}, {"GNB", 0.10}}

// person is what is true of a made-up person.
type person struct {
	name        fitnames.Written
	birth       watchlist.PartialDate
	nationality watchlist.Country
	passport    string
}

// listedPerson is a person with what the list knows.
type listedPerson struct {
	person
	// listedBirth is the full date, the year, or zero.
	listedBirth watchlist.PartialDate
	hasDocument bool
	face        *subject // nil without a photo
	// id is the entry's id on the node that is being measured.
	id string
}

// papers is what a traveller shows at the desk.
type papers struct {
	person
	written string
	// face is the template of the traveller's photo, nil without one.
	face []float32
}

// stream draws lists and travellers.
type stream struct {
	r     *rand.Rand
	names *fitnames.Region
}

func (s *stream) drawPerson() person {
	day := time.Date(1960+s.r.IntN(25)+s.r.IntN(22), time.January, 1+s.r.IntN(365), 0, 0, 0, 0, time.UTC)
	p := person{name: s.names.Person(s.r), passport: s.drawPassport(), nationality: countries[0].code}
	p.birth = watchlist.PartialDate{Year: day.Year(), Month: int(day.Month()), Day: day.Day()}
	if s.r.Float64() < registerDefault {
		p.birth.Month, p.birth.Day = 1, 1
	}
	x := s.r.Float64()
	for _, c := range countries {
		if x -= c.share; x < 0 {
			p.nationality = c.code
			break
		}
	}
	return p
}

func (s *stream) drawPassport() string { return fmt.Sprintf("A%08d", s.r.IntN(100_000_000)) }

func (s *stream) drawListed() listedPerson {
	p := listedPerson{person: s.drawPerson(), hasDocument: s.r.Float64() < entryDocument}
	switch x := s.r.Float64(); {
	case x < entryFullBirth:
		p.listedBirth = p.birth
	case x < entryFullBirth+entryYear:
		p.listedBirth.Year = p.birth.Year
	}
	return p
}

// strangerPapers are the papers of somebody who is not on the list.
func (s *stream) strangerPapers() papers {
	p := s.drawPerson()
	return papers{person: p, written: p.name.Recorded()}
}

// ownPapers are a listed person's own papers: respelt, and perhaps renewed.
func (s *stream) ownPapers(p person) papers {
	if s.r.Float64() < renewed {
		p.passport = s.drawPassport()
	}
	return papers{person: p, written: s.names.Respell(s.r, p.name)}
}
