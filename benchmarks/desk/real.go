package desk

import (
	"context"
	"errors"
	"fmt"
	"path/filepath"
	"slices"
	"strconv"

	"vigie/benchmarks"
	"vigie/matcher/eval"
	"vigie/matcher/eval/evalnames"
	"vigie/watchlist"
	"vigie/watchlist/cell"
)

// realFolds is the number of parts into which the public figures are dealt. One part travels while the others are listed.
const realFolds = 4

// RunReal measures on the public figures that no weight was fitted on. They are dealt into folds Options.Splits times.
func RunReal(ctx context.Context, o Options) (*RealReport, error) {
	read := func(file string, hasHeader bool) ([][]string, error) {
		rows, _, err := eval.ReadCSV(filepath.Join(o.Names, file), hasHeader)
		return rows, err
	}
	corpus, err := evalnames.ReadCorpus(read)
	if err != nil {
		return nil, err
	}
	ofac, err := evalnames.ReadOFAC(read)
	if err != nil {
		return nil, err
	}
	report := &RealReport{Seed: o.Seed, Splits: o.Splits}
	people, random := corpus.Measured, o.makeRandom(splitsStream)
	for number := range o.countRounds() {
		o.Progress(fmt.Sprintf("real names, round %d of %d", number+1, o.countRounds()))
		if number%realFolds == 0 {
			random.Shuffle(len(people), func(i, j int) { people[i], people[j] = people[j], people[i] })
		}
		all := realRound{binary: o.Binary, people: people, fold: number % realFolds}
		if err := all.measure(ctx, &report.WestAfrica, nil, nil); err != nil {
			return nil, err
		}
		region := realRound{binary: o.Binary, fold: all.fold}
		region.people = slices.DeleteFunc(slices.Clone(people), func(p evalnames.Person) bool { return !p.IsOfRegion() })
		if err := region.measure(ctx, &report.Region, ofac, &report.WithOFAC); err != nil {
			return nil, err
		}
	}
	return report, nil
}

// realRound is one node that lists all folds of some public figures but one.
type realRound struct {
	binary string
	people []evalnames.Person
	fold   int

	node *node
	// ids has the entries' ids by the persons' places.
	ids map[int]string
}

// measure counts into one row and then, with the foreign persons listed too, into another.
func (r *realRound) measure(ctx context.Context, row *realRow, foreign []evalnames.Sanctioned, withForeign *realRow) (err error) {
	if r.node, err = startNode(ctx, r.binary, dlibAlone(), nil); err != nil {
		return err
	}
	defer func() { err = errors.Join(err, r.node.close()) }()
	if err := r.enrol(ctx); err != nil {
		return err
	}
	row.Entries = len(r.ids)
	if err := r.count(ctx, row); err != nil || len(foreign) == 0 {
		return err
	}
	if _, err := r.node.importEntries(ctx, len(foreign), func(i int) object { return describeSanctioned(foreign[i], i) }); err != nil {
		return err
	}
	withForeign.Entries = len(r.ids) + len(foreign)
	return r.count(ctx, withForeign)
}

// findListedBirth returns what the list knows of the birth of the person at a place: the date for five in ten, and the year for three.
func (r *realRound) findListedBirth(place int) watchlist.PartialDate {
	switch tenth := place / realFolds % 10; {
	case tenth < 5:
		return r.people[place].Birth
	case tenth < 8:
		return watchlist.PartialDate{Year: r.people[place].Birth.Year}
	}
	return watchlist.PartialDate{}
}

func (r *realRound) enrol(ctx context.Context) error {
	var places []int
	for place := range r.people {
		if place%realFolds != r.fold {
			places = append(places, place)
		}
	}
	ids, err := r.node.importEntries(ctx, len(places), func(i int) object {
		p := r.people[places[i]]
		e := benchmarks.MakeEntry(p.Name, nil, "")
		e["nationalities"] = []any{p.Nationality}
		if p.Sex != "" {
			e["sex"] = p.Sex
		}
		if birth := r.findListedBirth(places[i]); !birth.IsZero() {
			e["births"] = []object{{"date": birth}}
		}
		return object{"entry": e}
	})
	r.ids = map[int]string{}
	for i, id := range ids {
		r.ids[places[i]] = id
	}
	return err
}

// describeSanctioned returns the line that imports a person as part of a public list.
func describeSanctioned(p evalnames.Sanctioned, number int) object {
	e := benchmarks.MakeEntry(p.Name, nil, "")
	if code, problem := cell.Country(p.Nationality); problem == nil && code != "" {
		e["nationalities"] = []any{code}
	}
	if len(p.Births) > 0 {
		e["births"] = []object{{"date": p.Births[0]}}
	}
	return object{"entry": e, "source": object{"format": "ftm", "list": "ofac", "id": strconv.Itoa(number)}}
}

// realVisit is a search for the person at a place, with the papers shown and the count that it goes into.
type realVisit struct {
	place  int
	papers evalnames.Record
	count  *Count
}

// listVisits sends the unlisted fold and one listed fold, so that each person comes once in each role.
func (r *realRound) listVisits(row *realRow) (visits []realVisit) {
	for place, p := range r.people {
		send := func(papers evalnames.Record, count *Count) { visits = append(visits, realVisit{place, papers, count}) }
		if place%realFolds == r.fold {
			send(p.Record, row.countInnocents(p.Nationality))
		}
		if place%realFolds != (r.fold+1)%realFolds {
			continue
		}
		if !r.findListedBirth(place).IsZero() {
			send(p.Record, &row.Dated)
		} else if p.IsOfRegion() {
			send(p.Record, &row.Undated)
		}
		for _, variant := range p.ListVariants() {
			send(variant, &row.Variants)
		}
		if at := slices.Index(evalnames.RegionCountries, p.Nationality); at >= 0 {
			step := 1 + place%(len(evalnames.RegionCountries)-1)
			p.Nationality = evalnames.RegionCountries[(at+step)%len(evalnames.RegionCountries)]
			send(p.Record, &row.Neighbour)
		}
	}
	return visits
}

func (r *realRound) count(ctx context.Context, row *realRow) error {
	key, err := r.node.makeKey(ctx, "officer")
	if err != nil {
		return err
	}
	visits := r.listVisits(row)
	leads := make([]lead, len(visits))
	err = eval.RunQueue(desks, len(visits), func(i int) (err error) {
		shown := visits[i].papers
		holder := person{birth: shown.Birth, nationality: shown.Nationality, sex: r.people[visits[i].place].Sex, passport: "A48151623"}
		leads[i], err = r.node.search(ctx, key, papers{person: holder, written: shown.Name})
		return err
	})
	for i, v := range visits {
		if id, isListed := r.ids[v.place]; isListed {
			v.count.add(leads[i].refers(id))
		} else {
			v.count.add(leads[i].isReferral())
		}
	}
	return err
}
