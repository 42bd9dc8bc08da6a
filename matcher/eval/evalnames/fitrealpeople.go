package evalnames

import (
	"crypto/sha256"
	"fmt"
	"slices"

	"vigie/watchlist"
)

// Record is a person as one publisher has them.
type Record struct {
	Name        string
	Birth       watchlist.PartialDate
	Nationality watchlist.Country
}

// Person is a public figure with a full date of birth.
type Person struct {
	Record
	Sex watchlist.Sex
	// Others are the records of other publishers. Most of them equal Record.
	Others []Record
}

// Corpus holds the public figures. A third of them serve to fit weights, and the others to measure them.
type Corpus struct{ Fitted, Measured []Person }

// Reader returns the rows of a table in the folder of labelled names, without its header if it has one.
type Reader func(file string, hasHeader bool) ([][]string, error)

// RegionCountries lists Senegal and its neighbours.
var RegionCountries = []watchlist.Country{"SEN", "GMB", "MLI", "GIN", "GNB", "MRT"}

// IsOfRegion reports whether the nationality is one of Region.
func (r Record) IsOfRegion() bool { return slices.Contains(RegionCountries, r.Nationality) }

// ListVariants returns the distinct records that give the person another name or date.
func (p Person) ListVariants() (out []Record) {
	for _, other := range p.Others {
		if (other.Name != p.Name || other.Birth != p.Birth) && !slices.Contains(out, other) {
			out = append(out, other)
		}
	}
	return out
}

// ReadCorpus reads the public figures who have a full date of birth.
func ReadCorpus(read Reader) (c Corpus, err error) {
	others := map[string][]Record{}
	err = readRecords(read, "real/mated.csv", columns{name: 5, birth: 6, nationality: 7}, func(row []string, r Record) {
		others[row[0]] = append(others[row[0]], r)
	})
	if err != nil {
		return c, err
	}
	err = readRecords(read, "real/people.csv", columns{name: 1, birth: 2, nationality: 4}, func(row []string, r Record) {
		p := Person{Record: r, Sex: watchlist.Sex(row[3]), Others: others[row[0]]}
		if sha256.Sum256([]byte("fitted " + row[0]))[0]%3 == 0 {
			c.Fitted = append(c.Fitted, p)
		} else {
			c.Measured = append(c.Measured, p)
		}
	})
	return c, err
}

// columns are the places of a record's fields in a row, in rising order.
type columns struct{ name, birth, nationality int }

// readRecords calls add for each row with a full date of birth.
func readRecords(read Reader, file string, at columns, add func(row []string, r Record)) error {
	rows, err := read(file, true)
	if err != nil {
		return err
	}
	for i, row := range rows {
		if len(row) <= at.nationality {
			return fmt.Errorf("%s, line %d: columns are missing; get the file again", file, i+2)
		}
		birth, err := watchlist.ParsePartialDate(row[at.birth])
		if err != nil {
			return fmt.Errorf("%s, line %d: write the date of birth as YYYY-MM-DD", file, i+2)
		}
		if birth.Day != 0 {
			add(row, Record{Name: row[at.name], Birth: birth, Nationality: watchlist.Country(row[at.nationality])})
		}
	}
	return nil
}
