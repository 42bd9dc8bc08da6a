package evalnames

import (
	"errors"
	"fmt"
	"hash/fnv"
	"io/fs"
	"path/filepath"
	"slices"

	"vigie/matcher/eval"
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

// reader reads the files of a folder and notes their digests.
type reader struct {
	dir   string
	files []score.CohortFile
}

// rows gives the records of a CSV file without its header.
func (r *reader) rows(name string, header bool) ([][]string, error) {
	rows, hash, err := eval.ReadCSV(filepath.Join(r.dir, filepath.FromSlash(name)), header)
	if err != nil {
		return nil, fmt.Errorf("name data: %w", err)
	}
	r.files = append(r.files, score.CohortFile{Name: name, SHA256: hash})
	if len(rows) == 0 {
		return nil, fmt.Errorf("name data: %s is empty", name)
	}
	return rows, nil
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
	r := &reader{dir: dir}
	d := &data{}
	region, err := r.region()
	if err != nil {
		return nil, err
	}
	d.region = drawRegion(region)
	if d.ofac, err = r.readAliases("ofac/ofac_individual_alias_pairs.csv", ""); err != nil {
		return nil, err
	}
	if d.un, err = r.readAliases("un/un_individual_alias_pairs.csv", "Good"); err != nil {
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

// readAliases reads rows of id, name, quality and alias. With a quality, it keeps only the aliases that have it.
func (r *reader) readAliases(file, quality string) (people []fitPerson, err error) {
	rows, err := r.rows(file, true)
	rows = slices.DeleteFunc(rows, func(row []string) bool { return len(row) < 4 || quality != "" && row[2] != quality })
	for _, own := range eval.GroupBy(rows, func(row []string) string { return row[0] }) {
		p := fitPerson{fold: foldOf(own[0][0]), names: []watchlist.Name{full(own[0][1])}}
		for _, row := range own {
			p.names = append(p.names, full(row[3]))
		}
		people = append(people, p)
	}
	return people, err
}
