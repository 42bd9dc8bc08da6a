package harness

import (
	"bytes"
	"compress/gzip"
	"crypto/sha256"
	"encoding/csv"
	"encoding/hex"
	"fmt"
	"io"
	"iter"
	"os"
	"strconv"
	"strings"

	"vigie/watchlist"
)

// ReadCSV gives the rows of a file, less its header if it has one, and the file's SHA-256 in hexadecimal.
// A file that ends in .gz is unpacked.
func ReadCSV(path string, header bool) (rows [][]string, hash string, err error) {
	b, err := os.ReadFile(path)
	if err != nil {
		return nil, "", err
	}
	var in io.Reader = bytes.NewReader(b)
	if strings.HasSuffix(path, ".gz") {
		if in, err = gzip.NewReader(in); err != nil {
			return nil, "", fmt.Errorf("unpack %s: %w", path, err)
		}
	}
	r := csv.NewReader(in)
	r.FieldsPerRecord, r.LazyQuotes = -1, true
	if rows, err = r.ReadAll(); err != nil {
		return nil, "", fmt.Errorf("%s: %w", path, err)
	}
	if header && len(rows) > 0 {
		rows = rows[1:]
	}
	sum := sha256.Sum256(b)
	return rows, hex.EncodeToString(sum[:]), nil
}

// YieldEntries gives a list in the form from which an index is rebuilt.
func YieldEntries(list []*watchlist.Entry) iter.Seq2[*watchlist.Entry, error] {
	return func(yield func(*watchlist.Entry, error) bool) {
		for _, e := range list {
			if !yield(e, nil) {
				return
			}
		}
	}
}

// ReadProcField gives the value of the line "key: value" in a file of /proc, or "" without one.
func ReadProcField(file, key string) string {
	b, _ := os.ReadFile(file) // What can't be read has no such line.
	for line := range strings.Lines(string(b)) {
		if k, v, ok := strings.Cut(line, ":"); ok && strings.TrimSpace(k) == key {
			return strings.TrimSpace(v)
		}
	}
	return ""
}

// ReadKilobytes gives the number in the line "key: number kB" of a file of /proc, or 0 without one.
func ReadKilobytes(file, key string) int {
	kb, _ := strconv.Atoi(strings.TrimSuffix(ReadProcField(file, key), " kB"))
	return kb
}
