package desk

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"time"

	"vigie/matcher/eval/evalnames"
	"vigie/watchlist"
)

// What a list knows of its persons, in shares of the entries. These are assumptions about a border post.
const (
	entryFullBirth = 0.50
	entryYear      = 0.35 // the rest have no date of birth
	entryDocument  = 0.40
	// entryPhoto and entryParents are undated entries with a name and only that.
	entryPhoto   = 0.05
	entryParents = 0.05
	// datedWithParents and datedWithPlace are the shares of the dated entries that name the parents and the place of birth.
	datedWithParents = 0.20
	datedWithPlace   = 0.20
	// minorityShare is the share of the entries that are a minority's, where there is one.
	minorityShare = 0.10
	// renewed is the share of listed persons whose passport is not the one that the list may have.
	renewed = 0.50
	// registerDefault is the share of people whose papers give 1 January or 31 December for an unknown day.
	registerDefault = 0.20
	// womenShare is the share of people whose entries and papers say that they are women. The others state no sex.
	womenShare = 0.25
	// unableEvery says that one in so many innocent travellers cannot answer any question.
	unableEvery = 20
)

var countries = []struct {
	code  watchlist.Country
	share float64
}{{"SEN", 0.40}, {"GMB", 0.12}, {"MLI", 0.14}, {"GIN", 0.14}, {"MRT", 0.10}, {"GNB", 0.10}}

// places are where people are born; the capital stands several times.
var places = strings.Fields(`Dakar Dakar Dakar Dakar Pikine Pikine Touba Thiès Kaolack Mbour
	Ziguinchor Kolda Louga Matam Tambacounda Podor`)

// minorityCountry is the nationality of the minority, whose people share twenty given names and twenty surnames that
// Vigie's tables mostly lack.
const minorityCountry watchlist.Country = "ETH"

var minorityNames = evalnames.NewRegion(
	strings.Fields(`Abebe Tesfaye Girma Mulugeta Berhanu Getachew Yohannes Tadesse Dawit Fikru
		Hailu Kassahun Mesfin Negash Tilahun Wondimu Zerihun Endale Sisay Biruk`),
	strings.Fields(`Bekele Kebede Alemayehu Gebremariam Woldemichael Desta Assefa Mengistu Tsegaye Worku
		Shiferaw Demissie Ayele Teshome Legesse Mekonnen Yilma Tefera Abera Gizaw`),
)

// womensNames are the officials' given names that no man bears. The choice is model-labelled.
var womensNames = strings.Fields(`Fatou Ndèye Ndeye Ndéye Aminata Marie Marième Khady Coumba Khadidiatou Rokhaya Sophie Awa Sokhna Seynabou
	Maimouna Bintou Thioro Aïssatou Soda Ramatoulaye Kiné Oumou Mbossé Abibatou Adji`)

// person is what is true of a made-up person.
type person struct {
	name        evalnames.Written
	birth       watchlist.PartialDate
	nationality watchlist.Country
	passport    string
	sex         watchlist.Sex
	// father has the child's surname.
	father string
	mother evalnames.Written
	place  string
}

func (p person) isWoman() bool { return p.sex == watchlist.SexFemale }

// listedPerson is a person with what the list knows.
type listedPerson struct {
	person
	// listedBirth is the full date, the year, or zero.
	listedBirth                       watchlist.PartialDate
	hasDocument, hasParents, hasPlace bool
	// byPhoto tells that the person is listed by name and photo alone.
	byPhoto bool
	face    *subject // nil without a photo
	// twin is the given name of the person's twin, if there is one.
	twin string
	// isInvented tells that no table holds the person's names.
	isInvented bool
	// id is the entry's id on the node that is being measured.
	id string
}

// papers is what a traveller shows at the desk.
type papers struct {
	person
	written string
	// face is the template of the traveller's photo, nil without one.
	face []float32
	// mothersName is how the traveller gives it when asked; tellsParents and tellsPlace say what the probe holds.
	mothersName              string
	tellsParents, tellsPlace bool
	// cannotAnswer holds the codes of the questions that the traveller could not answer.
	cannotAnswer []string
}

// stream draws lists and travellers.
type stream struct {
	r     *rand.Rand
	names *evalnames.Region
	// minority makes the list Senegalese but for minorityShare, and all strangers the minority's.
	minority bool
	// youngMen makes everybody a man of 18 to 40, as most are at a land crossing.
	youngMen bool
}

// Young men are born in youngYears years from firstYoungYear, most of them in the middle.
const firstYoungYear, youngYears = 1986, 23

// drawName draws a name of the region, or a given name and a surname of the minority.
func (s *stream) drawName(minority bool) evalnames.Written {
	if !minority {
		return s.names.Person(s.r)
	}
	for {
		if name := minorityNames.Person(s.r); strings.Count(name.Recorded(), " ") == 1 {
			return name
		}
	}
}

// drawBirth draws a full date in a year.
func (s *stream) drawBirth(year int) watchlist.PartialDate {
	switch x := s.r.Float64(); {
	case x < registerDefault/2:
		return watchlist.PartialDate{Year: year, Month: 1, Day: 1}
	case x < registerDefault:
		return watchlist.PartialDate{Year: year, Month: 12, Day: 31}
	}
	day := time.Date(year, time.January, 2+s.r.IntN(363), 0, 0, 0, 0, time.UTC)
	return watchlist.PartialDate{Year: year, Month: int(day.Month()), Day: day.Day()}
}

func (s *stream) drawPerson(minority bool) person {
	p := person{name: s.drawName(minority), mother: s.drawName(minority), passport: s.drawPassport(), nationality: countries[0].code}
	p.father = s.drawFather(p.name, minority)
	p.place = places[s.r.IntN(len(places))]
	p.birth = s.drawBirth(1960 + s.r.IntN(25) + s.r.IntN(22))
	if s.r.Float64() < womenShare {
		p.sex = watchlist.SexFemale
	}
	if s.youngMen {
		const half = (youngYears + 1) / 2
		p.birth = s.drawBirth(firstYoungYear + s.r.IntN(half) + s.r.IntN(half))
		p.sex = watchlist.SexMale
	}
	if minority {
		p.nationality = minorityCountry
	}
	if s.minority {
		return p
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
	p := listedPerson{person: s.drawPerson(s.minority && s.r.Float64() < minorityShare), hasDocument: s.r.Float64() < entryDocument}
	switch x := s.r.Float64(); {
	case x < entryFullBirth:
		p.listedBirth = p.birth
	case x < entryFullBirth+entryYear:
		p.listedBirth.Year = p.birth.Year
	case x < entryFullBirth+entryYear+entryPhoto:
		p.byPhoto, p.hasDocument = true, false
	case x < entryFullBirth+entryYear+entryPhoto+entryParents:
		p.hasParents, p.hasDocument = true, false
	}
	if !p.listedBirth.IsZero() {
		p.hasParents, p.hasPlace = s.r.Float64() < datedWithParents, s.r.Float64() < datedWithPlace
	}
	return p
}

// strangerPapers are the papers of somebody who is not on the list.
func (s *stream) strangerPapers() papers {
	p := s.drawPerson(s.minority)
	return papers{person: p, written: p.name.Recorded(), mothersName: p.mother.Recorded()}
}

// ownPapers are a listed person's own papers: respelt, and perhaps renewed.
func (s *stream) ownPapers(p person) papers {
	if s.r.Float64() < renewed {
		p.passport = s.drawPassport()
	}
	return papers{person: p, written: s.names.Respell(s.r, p.name), mothersName: s.names.Respell(s.r, p.mother)}
}

// exactPapers are a listed person's new passport, with the name as it is listed.
func (s *stream) exactPapers(p person) papers {
	p.passport = s.drawPassport()
	return papers{person: p, written: p.name.Recorded(), mothersName: p.mother.Recorded()}
}
