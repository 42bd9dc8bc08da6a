package evalfaces

import (
	"slices"
	"strings"

	"golang.org/x/text/unicode/norm"

	"vigie/matcher/eval"
	"vigie/models/calibrate"
)

// Many folders count the persons of each group from 1. So a person's folder in two
// groups may hold one person or two, and nothing but the photos tells which.

// separate gives persons whose name stands in several groups a label of their own in
// each, with the group in front.
func separate(files []photoFile) {
	several := map[string]bool{}
	for _, same := range eval.GroupBy(files, func(f photoFile) string { return norm.NFC.String(f.person) }) {
		several[norm.NFC.String(same[0].person)] = slices.ContainsFunc(same, func(f photoFile) bool { return f.group != same[0].group })
	}
	for i := range files {
		if f := &files[i]; several[norm.NFC.String(f.person)] {
			f.person = f.group + "/" + f.person
		}
	}
}

// folder is the name of the person's folder.
func (f photoFile) folder() string { return f.person[strings.LastIndexByte(f.person, '/')+1:] }

// labels gives the persons by the names of their folders. Some systems write é as one
// letter, others as two: names count as Unicode does.
func labels(files []photoFile) map[string][]string {
	out := map[string][]string{}
	last := ""
	for _, f := range files { // by group and person
		if f.person != last {
			last = f.person
			name := norm.NFC.String(f.folder())
			out[name] = append(out[name], f.person)
		}
	}
	return out
}

// addNamesakes adds the pairs of one name to those that may be one person, and counts
// the names.
func addNamesakes(pairs calibrate.Pairs, files []photoFile) (names int) {
	for _, same := range labels(files) {
		if len(same) < 2 {
			continue
		}
		names++
		for i, a := range same {
			for _, b := range same[:i] {
				pairs.Add(a, b)
			}
		}
	}
	return names
}
