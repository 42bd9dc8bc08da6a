package main

import (
	"bytes"
	"cmp"
	"context"
	"encoding/csv"
	"errors"
	"flag"
	"os"
	"path/filepath"
	"regexp"
	"strings"
)

var versionSuffix = regexp.MustCompile(`_[^_]*$`)

// layout collects what to copy. Reading goes on after an error; err holds them all.
type layout struct {
	src     string
	photos  map[string][]string // source files by "group/person"
	exclude string
	err     error
}

// layOutFaces copies the face sets of the test data into the layout that the other areas read: -faces/GROUP/PERSON/PHOTO. It also writes
// exclude.csv, with the pairs of persons who may be one and the same.
func layOutFaces(_ context.Context, f flags) error {
	src, out := flag.Arg(0), f.faces
	if flag.NArg() != 1 || out == "" {
		return errors.New("give -faces OUT and the folder TESTDATA/faces (make var/faces does)")
	}
	l := &layout{src: src, photos: map[string][]string{}, exclude: "person_1,person_2\n"}
	l.addWestAfricans()
	l.addAmericans()
	if l.err != nil {
		return l.err
	}
	for person, files := range l.photos {
		for _, file := range files {
			to := filepath.Join(out, person, filepath.Base(filepath.Dir(file))+"-"+filepath.Base(file))
			photo, err := os.ReadFile(filepath.Join(src, file))
			if err != nil {
				return err
			}
			if err := errors.Join(os.MkdirAll(filepath.Dir(to), 0o755), os.WriteFile(to, photo, 0o644)); err != nil {
				return err
			}
		}
	}
	return os.WriteFile(filepath.Join(out, "exclude.csv"), []byte(l.exclude), 0o644)
}

func (l *layout) add(person string, files ...string) {
	l.photos[person] = append(l.photos[person], files...)
}

// addWestAfricans adds the two sets of Nigerian officials. In the first, a file is named ID_VERSION.jpg,
// and only checked pairs count as one person: other second versions are left out.
func (l *layout) addWestAfricans() {
	const first, second, group = "nigeria_officials/", "nigeria_officials2/", "west_african/"
	idOf := func(file string) string { return versionSuffix.ReplaceAllString(file, "") }
	mated, paired := map[string]string{}, map[string]bool{} // mated maps an id to the lower id of its pair
	for _, r := range l.readTable(first + "mated_pairs.csv") {
		a, b := idOf(r["file_1"]), idOf(r["file_2"])
		mated[max(a, b)] = min(a, b)
		paired[r["file_1"]], paired[r["file_2"]], paired[a], paired[b] = true, true, true, true
	}
	personOf := func(file string) string { return cmp.Or(mated[idOf(file)], idOf(file)) }
	inFirst := map[string]bool{}
	for _, file := range l.listFiles(first + "img_250") {
		if inFirst[idOf(file)] = true; paired[file] || strings.HasSuffix(file, "_0.jpg") && !paired[idOf(file)] {
			l.add(group+personOf(file), first+"img_250/"+file)
		}
	}

	asInFirst, owner := map[string]string{}, map[string]string{}
	for _, r := range l.readTable(second + "people.csv") {
		owner[r["file"]] = r["person"]
		for id := range strings.FieldsFuncSeq(r["existing_ids"], func(c rune) bool { return strings.ContainsRune("; |", c) }) {
			if inFirst[id] {
				asInFirst[r["person"]] = cmp.Or(mated[id], id)
			}
		}
	}
	for _, r := range l.readTable(second + "pairs.csv") {
		person := asInFirst[r["person"]]
		if !paired[person] {
			delete(l.photos, group+person) // the first set's only photo may be one of this pair
			person = "n2-" + r["person"]
		}
		l.add(group+person, second+"img/"+r["file_1"], second+"img/"+r["file_2"])
	}
	for _, r := range l.readTable(second + "exclude_pairs.csv") {
		if a, b := owner[r["file_1"]], owner[r["file_2"]]; a != "" && b != "" {
			l.exclude += "n2-" + a + ",n2-" + b + "\n"
		}
	}
	for _, r := range l.readTable(first + "exclude_pairs.csv") {
		l.exclude += personOf(r["file_1"]) + "," + personOf(r["file_2"]) + "\n"
	}
}

// addAmericans adds Black officials as one group, and the other members of Congress as another.
func (l *layout) addAmericans() {
	const black, newer, older = "us_black_officials/", "congress/a_2017_2021_512/", "congress/b_2014_200x250/"
	for _, r := range l.readTable(black + "pairs.csv") {
		l.add("us_black/"+r["person"], black+"img/"+r["file_1"], black+"img/"+r["file_2"])
	}
	for _, r := range l.readTable("congress/pairs.csv") {
		if r["kind"] == "distinct_photo" && l.photos["us_black/"+r["bioguide"]] == nil {
			l.add("us/"+r["bioguide"], newer+r["a_file"], older+r["b_file"])
		}
	}
	for _, file := range l.listFiles(newer) {
		if id, _, _ := strings.Cut(file, "_"); l.photos["us_black/"+id] == nil && l.photos["us/"+id] == nil {
			l.add("us/"+id, newer+file)
		}
	}
}

func (l *layout) listFiles(dir string) (names []string) {
	files, err := os.ReadDir(filepath.Join(l.src, dir))
	l.err = errors.Join(l.err, err)
	for _, f := range files {
		names = append(names, f.Name())
	}
	return names
}

// readTable returns the rows of a CSV file, each by the names of its columns.
func (l *layout) readTable(file string) (rows []map[string]string) {
	text, readErr := os.ReadFile(filepath.Join(l.src, file))
	lines, err := csv.NewReader(bytes.NewReader(text)).ReadAll()
	l.err = errors.Join(l.err, readErr, err)
	for i := 1; i < len(lines); i++ {
		rows = append(rows, map[string]string{})
		for column, name := range lines[0] {
			rows[i-1][name] = lines[i][column]
		}
	}
	return rows
}
