package eval

import (
	"bytes"
	"compress/gzip"
	"crypto/sha256"
	"encoding/csv"
	"fmt"
	"io"
	"iter"
	"os"
	"strconv"
	"strings"

	"vigie/watchlist"
)

// ReadFile gives the content of a file, unpacked if its name ends in .gz, and the file's SHA-256 in hexadecimal.
func ReadFile(path string) (content []byte, hash string, err error) {
	content, err = os.ReadFile(path)
	hash = fmt.Sprintf("%x", sha256.Sum256(content))
	if err != nil || !strings.HasSuffix(path, ".gz") {
		return content, hash, err
	}
	in, err := gzip.NewReader(bytes.NewReader(content))
	if err == nil {
		content, err = io.ReadAll(in)
	}
	if err != nil {
		return nil, "", fmt.Errorf("unpack %s: %w", path, err)
	}
	return content, hash, nil
}

// ReadCSV is ReadFile for the rows of a table, less its header if it has one.
func ReadCSV(path string, header bool) (rows [][]string, hash string, err error) {
	b, hash, err := ReadFile(path)
	if err != nil {
		return nil, "", err
	}
	r := csv.NewReader(bytes.NewReader(b))
	r.FieldsPerRecord, r.LazyQuotes = -1, true
	if rows, err = r.ReadAll(); err != nil {
		return nil, "", fmt.Errorf("%s: %w", path, err)
	}
	if header && len(rows) > 0 {
		rows = rows[1:]
	}
	return rows, hash, nil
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
