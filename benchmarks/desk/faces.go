package desk

import (
	"bytes"
	"crypto/sha256"
	"encoding/json"
	"errors"
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"

	"vigie/benchmarks"
	"vigie/matcher/eval"
	"vigie/matcher/eval/evalfaces"
	"vigie/models/calibrate"
)

// group is the folder of the photos that travellers and listed persons take their faces from.
const group = "west_african"

// subject is a person of the photos. probe is of another photo than reference if mated is set.
type subject struct {
	name             string
	reference, probe []float32
	mated            bool
	// quality is the unified score of the reference.
	quality int
}

// fold is a half of the persons, with a calibration that was fitted without them.
type fold struct {
	// halves divide the persons again: one half is listed while the other travels.
	halves      [2][]subject
	calibration []byte
}

// makeFolds divides the group's persons in two at random, evenly by who has two photos.
func (o Options) makeFolds(e encoders, r *rand.Rand) ([2]fold, error) {
	var folds [2]fold
	people := subjectsOf(o.Faces)
	if len(people) < 8 {
		return folds, errors.New("desk: fewer than 8 usable persons in the group " + group)
	}
	r.Shuffle(len(people), func(i, j int) { people[i], people[j] = people[j], people[i] })
	mated := slices.DeleteFunc(slices.Clone(people), func(s subject) bool { return !s.mated })
	for i, s := range append(mated, slices.DeleteFunc(people, func(s subject) bool { return s.mated })...) {
		half := &folds[i%2].halves[i/2%2]
		*half = append(*half, s)
	}
	for i := range folds {
		var err error
		if folds[i].calibration, err = o.loadCalibration(e, slices.Concat(folds[i].halves[:]...)); err != nil {
			return folds, err
		}
	}
	return folds, nil
}

// makeSplits divides the persons anew for every split, and returns the folds of all. Without photos the folds are empty.
func (o Options) makeSplits(e encoders) (folds []fold, err error) {
	if o.Faces == nil {
		return make([]fold, 2*o.Splits), nil
	}
	r := o.makeRandom(splitsStream)
	for range o.Splits {
		two, err := o.makeFolds(e, r)
		if err != nil {
			return nil, err
		}
		folds = append(folds, two[:]...)
	}
	return folds, nil
}

// subjectsOf gathers the group's persons, without those who may be the same as another.
func subjectsOf(set *evalfaces.Set) (out []subject) {
	doubtful := map[string]bool{}
	for pair := range set.Corrected() {
		doubtful[pair[0]] = true
	}
	for _, g := range set.Groups {
		for _, p := range g.Photos {
			if g.Name != group || p.Refused != "" || doubtful[p.Person] {
				continue
			}
			probe := eval.ChooseProbe(p.Template, p.Probe)
			if last := len(out) - 1; last >= 0 && out[last].name == p.Person {
				out[last].probe, out[last].mated = probe, true
			} else {
				out = append(out, subject{name: p.Person, reference: p.Template, probe: probe, quality: p.Quality.FindUnifiedScore()})
			}
		}
	}
	return out
}

// loadCalibration returns the calibration without some persons from Options.Cache, or fits it and keeps it there.
func (o Options) loadCalibration(e encoders, unseen []subject) ([]byte, error) {
	if o.Cache == "" {
		return calibrateWithout(o.Faces, e, unseen)
	}
	inputs := []string{e.model, o.Faces.InputSHA256}
	for _, s := range unseen {
		inputs = append(inputs, s.name)
	}
	path := filepath.Join(o.Cache, fmt.Sprintf("calibration-%x.json", sha256.Sum256(benchmarks.EncodeJSON(inputs))))
	if file, err := os.ReadFile(path); err == nil && json.Valid(file) {
		return file, nil
	}
	file, err := calibrateWithout(o.Faces, e, unseen)
	if err != nil {
		return nil, err
	}
	return file, os.WriteFile(path, file, 0o600)
}

// calibrateWithout fits a face calibration on all photos but those of some persons, and gives its file.
func calibrateWithout(set *evalfaces.Set, e encoders, unseen []subject) ([]byte, error) {
	rest := evalfaces.Set{Model: set.Model}
	for _, g := range set.Groups {
		g.Photos = slices.DeleteFunc(slices.Clone(g.Photos), func(p evalfaces.PhotoResult) bool {
			return slices.ContainsFunc(unseen, func(s subject) bool { return s.name == p.Person })
		})
		rest.Groups = append(rest.Groups, g)
	}
	in := calibrate.Input{Model: e.model, Parts: e.parts, Groups: rest.Templates(), Excluded: set.Corrected(), InputSHA256: set.InputSHA256}
	for _, g := range in.Groups {
		for i, s := range g.Samples {
			g.Samples[i] = s.Values(0, e.dim)
		}
	}
	c, err := calibrate.Fit(in, calibrate.Options{})
	if err != nil {
		return nil, fmt.Errorf("desk: calibrate without the travellers: %w", err)
	}
	var file bytes.Buffer
	err = c.Data().Write(&file)
	return file.Bytes(), err
}
