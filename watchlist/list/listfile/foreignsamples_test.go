package listfile

import (
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"vigie/internal/testkit"
	"vigie/watchlist"
	"vigie/watchlist/docnum"
)

// expected is what the test data says of one sample.
type expected struct {
	Counts struct {
		Persons    int
		NotPersons int `json:"not_persons"`
	}
	Deleted []string
	Persons []struct {
		ID, Name  string
		Aliases   [][2]string
		Births    []string
		Documents []any
	}
	Type10 []struct{ Kind, Sha256 string }
	Faces  any
	Birth  string
}

// eachSample reads the samples in a folder of the test data.
func eachSample(t *testing.T, folder string, check func(*testing.T, *ForeignFile, expected)) {
	dir := testkit.FindData("formats", folder)
	answers, err := os.ReadFile(filepath.Join(dir, "EXPECTED.json"))
	if err != nil {
		fmt.Fprintf(os.Stderr, "*** SKIPPED %s: no samples in %s; set VIGIE_TESTDATA\n", t.Name(), dir)
		t.Skipf("set VIGIE_TESTDATA (%v)", err)
	}
	var all struct{ Files map[string]expected }
	if err := json.Unmarshal(answers, &all); err != nil || len(all.Files) == 0 {
		t.Fatal(err)
	}
	for name, want := range all.Files {
		file, err := os.ReadFile(filepath.Join(dir, name))
		if err != nil {
			t.Fatal(err)
		}
		t.Run(name, func(t *testing.T) { check(t, readForeignFile(t, string(file), options), want) })
	}
}

func checkForeignPersons(t *testing.T, f *ForeignFile, want expected) {
	if len(f.Persons) != want.Counts.Persons || f.Others != want.Counts.NotPersons || !slices.Equal(f.Deleted, want.Deleted) {
		t.Fatalf("%d persons, %d others, deleted %v", len(f.Persons), f.Others, f.Deleted)
	}
	for i, w := range want.Persons {
		p := f.Persons[i]
		e := &p.Entry
		if p.ID != w.ID || e.Names[0].Full != w.Name {
			t.Errorf("%s: read as %s, or with another name", w.ID, p.ID)
		}
		for _, alias := range w.Aliases {
			first := tidy(strings.Split(alias[0], ";")[0])
			if !slices.ContainsFunc(e.Names, func(n watchlist.Name) bool { return n.Full == first }) {
				t.Errorf("%s lacks the alias %q", w.ID, first)
			}
		}
		for _, birth := range w.Births {
			if !slices.ContainsFunc(e.Births, func(b watchlist.Birth) bool {
				return strings.TrimSuffix(b.From.String()+".."+b.To.String(), "..") == birth
			}) {
				t.Errorf("%s lacks the birth %s", w.ID, birth)
			}
		}
		for _, document := range w.Documents {
			written := fmt.Sprint(document)
			if !slices.ContainsFunc(e.Documents, func(d watchlist.Document) bool {
				return strings.Contains(docnum.Normalise(written), docnum.Normalise(d.Number))
			}) {
				t.Errorf("%s lacks the document %s", w.ID, written)
			}
		}
	}
}

func checkFaces(t *testing.T, f *ForeignFile, want expected) {
	var got, digests []string
	for _, picture := range f.Persons[0].Pictures {
		got = append(got, fmt.Sprintf("%x", sha256.Sum256(picture)))
	}
	for _, record := range want.Type10 {
		if record.Kind == "FACE" {
			digests = append(digests, record.Sha256)
		}
	}
	if listed, ok := want.Faces.([]any); ok && len(listed) > 0 {
		digests = []string{fmt.Sprint(listed[0])}
	}
	p := f.Persons[0]
	if !slices.Equal(got, digests) || (p.Refusal == nil) != (len(digests) > 0) || want.Birth != "" &&
		p.Entry.Births[0].From.String() != want.Birth {
		t.Errorf("faces %v, want %v; read as %v", got, digests, describe(p))
	}
}

func TestUNSamples(t *testing.T)             { eachSample(t, "un-xml", checkForeignPersons) }
func TestFollowTheMoneySamples(t *testing.T) { eachSample(t, "ftm", checkForeignPersons) }
func TestNISTSamples(t *testing.T)           { eachSample(t, "nist-itl", checkFaces) }
func TestInterpolSamples(t *testing.T)       { eachSample(t, "inti-xml", checkFaces) }
