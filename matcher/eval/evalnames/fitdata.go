package evalnames

import (
	"errors"
	"hash/fnv"
	"io/fs"

	"vigie/matcher/score"
	"vigie/watchlist"
)

// fitFolds is how many parts the people are dealt into for the test.
const fitFolds = 5

// fitPerson is somebody with several names; the first is the recorded one.
type fitPerson struct {
	fold  int
	names []watchlist.Name
}

// data is everything that is read.
type data struct {
	files                 []score.CohortFile
	region, ofac, un, set []fitPerson
	strangers             []fitPerson
	list                  []Sanctioned
	// figures are the public figures that are set apart for fitting, or nil if the folder lacks them.
	figures []Person
}

// foldOf deals by a key: equal keys, equal fold.
func foldOf(key string) int {
	h := fnv.New32a()
	h.Write([]byte(key))
	return int(h.Sum32() % fitFolds)
}

func full(s string) watchlist.Name { return watchlist.Name{Kind: watchlist.NamePrimary, Full: s} }

// readData reads the folder of names.
func readData(dir string, strangers int) (*data, error) {
	r := OpenData(dir)
	d := &data{}
	region, err := r.readFamilies()
	if err != nil {
		return nil, err
	}
	d.region = drawRegion(region)
	if d.ofac, err = dealAliased(r.ofac()); err != nil {
		return nil, err
	}
	if d.un, err = dealAliased(r.un("Good")); err != nil {
		return nil, err
	}
	bench, err := r.rows("nomenklatura/name_bench_cases.csv", true)
	if err != nil {
		return nil, err
	}
	for _, row := range bench {
		if len(row) > 4 && row[1] == "Person" && row[4] == "true" {
			d.set = append(d.set, fitPerson{fold: foldOf(row[2]), names: []watchlist.Name{full(row[2]), full(row[3])}})
		}
	}
	away, err := r.rows("yente/negatives_global.csv.gz", true)
	if err != nil {
		return nil, err
	}
	for _, row := range away[:min(len(away), strangers)] {
		d.strangers = append(d.strangers, fitPerson{fold: foldOf(row[0]), names: []watchlist.Name{full(row[0])}})
	}
	if d.list, err = ReadOFAC(r.rows); err != nil {
		return nil, err
	}
	corpus, err := ReadCorpus(r.rows)
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return nil, err
	}
	d.figures = corpus.Fitted
	d.files = r.files
	return d, nil
}

// dealAliased deals the people who have an alias into folds. It passes an error on.
func dealAliased(list []listed, err error) (people []fitPerson, _ error) {
	for _, l := range list {
		p := fitPerson{fold: foldOf(l.id), names: []watchlist.Name{full(l.primary)}}
		for _, alias := range l.aliases {
			p.names = append(p.names, full(alias))
		}
		if len(l.aliases) > 0 {
			people = append(people, p)
		}
	}
	return people, err
}
