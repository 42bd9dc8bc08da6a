package evalnames

import (
	"fmt"
	"path/filepath"
	"slices"

	"vigie/matcher/eval"
	"vigie/matcher/score"
)

// Data reads the labelled names under a folder, the names folder of the test
// data, and remembers the hash of every file read. It is for one goroutine.
type Data struct {
	dir string
	// files holds the SHA-256 of each file read, with its path under the folder.
	files []score.CohortFile
}

// OpenData names the folder; files are read when they are asked for.
func OpenData(dir string) *Data { return &Data{dir: dir} }

// rows reads a CSV file without its header, if it has one. A file that ends in .gz is unpacked.
func (d *Data) rows(path string, hasHeader bool) ([][]string, error) {
	rows, hash, err := eval.ReadCSV(filepath.Join(d.dir, filepath.FromSlash(path)), hasHeader)
	if err != nil {
		return nil, fmt.Errorf("name data: %w", err)
	}
	if file := (score.CohortFile{Name: path, SHA256: hash}); !slices.Contains(d.files, file) {
		d.files = append(d.files, file)
	}
	if len(rows) == 0 {
		return nil, fmt.Errorf("name data: %s is empty", path)
	}
	return rows, nil
}

// column gives one column of a file; rows that are too short are left out.
func (d *Data) column(path string, n int, hasHeader bool) ([]string, error) {
	rows, err := d.rows(path, hasHeader)
	if err != nil {
		return nil, err
	}
	var out []string
	for _, r := range rows {
		if n < len(r) {
			out = append(out, r[n])
		}
	}
	return out, nil
}
