package desk

import (
	"strings"

	"vigie/matcher/eval/evalnames"
	"vigie/watchlist"
)

// renamedShare is the share of the entries with a full date that get a twin's name. As many get an invented name.
const renamedShare = 0.03

var nonAnswers = []string{"inconnu", "X", "NSP", "-"}

// twinNames are given to twins by custom.
var twinNames = [][2]string{
	{"Assane", "Ousseynou"}, {"Alassane", "Fousseyni"}, {"Hassan", "Houssein"}, {"Lassana", "Fousseni"}, {"Adama", "Awa"},
}

// renameSome gives a few listed persons the names that twins and rare namesakes need.
func (s *stream) renameSome(p listedPerson) listedPerson {
	if p.listedBirth.Day == 0 || s.minority {
		return p
	}
	switch x := s.r.Float64(); {
	case x < renamedShare:
		pair := twinNames[s.r.IntN(len(twinNames))]
		listed := s.r.IntN(2)
		p.name = p.name.ReplaceGiven(pair[listed])
		p.twin = pair[1-listed]
		p.sex = watchlist.SexUnknown
	case x < 2*renamedShare:
		p.name = evalnames.InventName(s.r)
		p.father = s.drawFather(p.name, false)
		p.isInvented = true
	}
	return p
}

func (p listedPerson) isRenamed() bool { return p.twin != "" || p.isInvented }

// drawNewPapers draws a person's respelt papers with a passport that the list does not have.
func (s *stream) drawNewPapers(p person) papers {
	p.passport = s.drawPassport()
	return s.ownPapers(p)
}

// drawOtherFamily returns the person with other parents and another birthplace.
func (s *stream) drawOtherFamily(p person) person {
	other := p
	for other.father == p.father || other.mother.Recorded() == p.mother.Recorded() || other.place == p.place {
		other.father = s.drawFather(p.name, false)
		other.mother = s.drawName(false)
		other.place = places[s.r.IntN(len(places))]
	}
	return other
}

// drawFather draws a name with the child's surname.
func (s *stream) drawFather(child evalnames.Written, minority bool) string {
	return strings.Fields(s.drawName(minority).Recorded())[0] + " " + child.Surname()
}

// drawOtherBirth draws a full date whose year is from least to most years away.
func (s *stream) drawOtherBirth(birth watchlist.PartialDate, least, most int) watchlist.PartialDate {
	years := least + s.r.IntN(most-least+1)
	if s.r.IntN(2) == 0 {
		years = -years
	}
	return s.drawBirth(birth.Year + years)
}

func (s *stream) drawEvader(p listedPerson) visit {
	v := visit{papers: s.drawNewPapers(p.person), manner: evasive}
	word := nonAnswers[s.r.IntN(len(nonAnswers))]
	v.father, v.mothersName, v.place = word, word, word
	return v
}

func (s *stream) drawLiar(p listedPerson) visit {
	return visit{papers: s.drawNewPapers(s.drawOtherFamily(p.person))}
}

func (s *stream) drawProtester(p listedPerson) visit {
	v := s.drawLiar(p)
	v.manner = protesting
	return v
}

func (s *stream) drawDualNational(p listedPerson) visit {
	for listed := p.nationality; p.nationality == listed; {
		p.nationality = countries[s.r.IntN(len(countries))].code
	}
	return visit{papers: s.drawNewPapers(p.person)}
}

func (s *stream) drawMisdated(p listedPerson) visit {
	p.birth = s.drawOtherBirth(p.birth, 3, 3)
	return visit{papers: s.drawNewPapers(p.person)}
}

func (s *stream) drawWife(p listedPerson) visit {
	p.name = s.names.ReplaceSurname(s.r, p.name)
	return visit{papers: s.drawNewPapers(p.person)}
}

func (s *stream) drawBrother(p listedPerson) visit {
	p.name = s.names.AddGiven(s.r, p.name)
	p.birth = s.drawOtherBirth(p.birth, 2, 10)
	return visit{papers: s.exactPapers(p.person)}
}

func (s *stream) drawBrotherWithParents(p listedPerson) visit {
	v := s.drawBrother(p)
	v.tellsParents = true
	return v
}

func (s *stream) drawTwin(p listedPerson) visit {
	p.name = p.name.ReplaceGiven(p.twin)
	return visit{papers: s.exactPapers(p.person)}
}

func (s *stream) drawNamesake(p listedPerson) visit {
	p.birth = s.drawOtherBirth(p.birth, 3, 15)
	return visit{papers: s.exactPapers(s.drawOtherFamily(p.person))}
}
