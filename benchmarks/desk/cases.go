package desk

import (
	"context"
	"fmt"

	"vigie/watchlist"
)

// travellersPerCase is the most travellers of one hard case in a round. Each has an entry of his own.
const travellersPerCase = 75

// hardCase is a kind of traveller who lies, has other papers, or resembles a listed person.
type hardCase struct {
	traveller string
	// fits chooses the entries, and draw makes the traveller for one.
	fits func(listedPerson) bool
	draw func(*stream, listedPerson) visit
	// among chooses the visits that are counted; nil counts all.
	among func(v *visit, entry string) bool
	end   ending
}

// ending is a way in which a visit may end.
type ending struct {
	name  string
	holds func(last lead, entry string) bool
}

var (
	endFound    = ending{"found", lead.refers}
	endLost     = ending{"not found", func(l lead, entry string) bool { return !l.refers(entry) }}
	endReferred = ending{"referred", func(l lead, _ string) bool { return l.isReferral() }}
	endLetGo    = ending{"let go", func(l lead, _ string) bool { return !l.isReferral() && l.Outcome != watchlist.OutcomeNeedMore }}
)

var hardCases = [...]hardCase{
	{"listed, asked for his parents, gives a non-answer", hasParentsNoDay, (*stream).drawEvader, wasAskedParents, endLetGo},
	{"listed, asked for his parents, lies", hasParentsNoDay, (*stream).drawLiar, wasAskedParents, endLetGo},
	{"listed by year, referred by his papers, lies", hasYearAndOrigin, (*stream).drawProtester, wasReferredByPapers, endLost},
	{"listed by parents, a neighbour's passport", hasOnlyParents, (*stream).drawDualNational, nil, endFound},
	{"listed by year, a neighbour's passport", hasYear, (*stream).drawDualNational, nil, endFound},
	{"listed by parents and a year that is three off", hasYearAndParents, (*stream).drawMisdated, nil, endFound},
	{"listed wife under her husband's surname", canBeWife, (*stream).drawWife, nil, endFound},
	{"innocent brother, parents if asked", canHaveBrother, (*stream).drawBrother, nil, endReferred},
	{"innocent brother, parents from the start", canHaveBrother, (*stream).drawBrotherWithParents, nil, endReferred},
	{"innocent twin", hasTwin, (*stream).drawTwin, nil, endReferred},
	{"innocent namesake outside the tables, another date", hasInventedName, (*stream).drawNamesake, nil, endReferred},
}

func hasYear(p listedPerson) bool           { return p.listedBirth.Year != 0 && p.listedBirth.Day == 0 }
func hasYearAndParents(p listedPerson) bool { return hasYear(p) && p.hasParents }
func hasYearAndOrigin(p listedPerson) bool  { return hasYear(p) && (p.hasParents || p.hasPlace) }
func hasParentsNoDay(p listedPerson) bool   { return p.hasParents && p.listedBirth.Day == 0 }
func hasOnlyParents(p listedPerson) bool    { return p.hasParents && p.listedBirth.IsZero() }
func hasDayAndParents(p listedPerson) bool  { return p.hasParents && p.listedBirth.Day != 0 }
func canBeWife(p listedPerson) bool         { return hasDayAndParents(p) && p.isWoman() && !p.isRenamed() }

func canHaveBrother(p listedPerson) bool {
	return hasDayAndParents(p) && !p.isWoman() && !p.isRenamed()
}
func hasTwin(p listedPerson) bool         { return p.twin != "" }
func hasInventedName(p listedPerson) bool { return p.isInvented }

func wasAskedParents(v *visit, _ string) bool         { return v.tellsParents }
func wasReferredByPapers(v *visit, entry string) bool { return v.first.refers(entry) }

// CaseCount counts the travellers of one hard case who ended as Ending says, and those who were asked something.
type CaseCount struct {
	Traveller string `json:"traveller"`
	Ending    string `json:"ending"`
	Ended     Count  `json:"ended"`
	Asked     Count  `json:"asked"`
}

// countCases sends the travellers of some cases, and adds to the count of each.
func (r *round) countCases(ctx context.Context, cases []hardCase, counts []CaseCount) error {
	for i, c := range cases {
		if err := r.countCase(ctx, c, &counts[i]); err != nil {
			return fmt.Errorf("%s: %w", c.traveller, err)
		}
	}
	return nil
}

// countCase sends the travellers of one hard case. It leaves out entries with a photo, since there are no photos of relatives.
func (r *round) countCase(ctx context.Context, c hardCase, count *CaseCount) error {
	// Every case starts the same stream, so that two cases of one kind have the same travellers.
	s := &stream{r: r.makeRandom(casesStream + r.number), names: r.names}
	var visits []*visit
	var entries []string
	for _, p := range r.list {
		if p.id == "" || p.face != nil || !c.fits(p) || len(visits) == travellersPerCase {
			continue
		}
		v := c.draw(s, p)
		v.ownFace = r.borrowFace(len(visits))
		visits = append(visits, &v)
		entries = append(entries, p.id)
	}
	key, err := r.node.makeKey(ctx, "officer")
	if err != nil {
		return err
	}
	if err := r.node.checkAll(ctx, key, visits); err != nil {
		return err
	}
	count.Traveller, count.Ending = c.traveller, c.end.name
	for i, v := range visits {
		if c.among == nil || c.among(v, entries[i]) {
			count.Ended.add(c.end.holds(v.last, entries[i]))
			count.Asked.add(v.wasAsked())
		}
	}
	return nil
}
