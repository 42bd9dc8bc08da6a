package evalfaces

import (
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"

	"golang.org/x/text/unicode/norm"

	"vigie/models/calibrate"
	"vigie/watchlist/sheet"
)

// excludeFile is the name of the list of pairs to leave out.
const excludeFile = "exclude.csv"

// exclusions are the lines of excludeFile.
type exclusions struct {
	pairs calibrate.Pairs
	rows  [][]string // of the two persons, as they were written
	// unknown counts the lines that name somebody who is not in the folder.
	unknown int
}

// readExcluded reads pairs of persons: the columns person_1 and person_2 or, without
// these headers, the first two. What else stands in a line is the user's. A name means
// everybody who has it, in whatever group. A row that names one person twice says nothing.
// A missing file means no pairs.
func readExcluded(path string, files []photoFile) (exclusions, error) {
	x := exclusions{pairs: calibrate.Pairs{}}
	b, err := os.ReadFile(path)
	if errors.Is(err, fs.ErrNotExist) {
		return x, nil
	}
	if err != nil {
		return x, plain(err)
	}
	text, err := sheet.Text(b)
	if err != nil {
		return x, err
	}
	one, two := 0, 1
	t, lacks := sheet.Open(text, 0, "person_1", "person_2")
	if t != nil && len(lacks) == 0 {
		one, _ = t.Column("person_1")
		two, _ = t.Column("person_2")
		t.Heads = nil // a line may have more columns
	} else {
		t = sheet.Headless(text)
	}
	persons := labels(files)
	for {
		line, cells, err := t.Next()
		if errors.Is(err, io.EOF) {
			return x, nil
		}
		if err != nil {
			return x, err
		}
		if len(cells) <= max(one, two) {
			return x, fmt.Errorf("line %d names one person; two are needed: person_1,person_2", line)
		}
		row := []string{cells[one], cells[two]}
		x.rows = append(x.rows, row)
		these, those := persons[norm.NFC.String(row[0])], persons[norm.NFC.String(row[1])]
		if len(these) == 0 || len(those) == 0 {
			x.unknown++
		}
		for _, a := range these {
			for _, b := range those {
				if a != b {
					x.pairs.Add(a, b)
				}
			}
		}
	}
}
