package main

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"strings"

	"vigie/matcher/eval"
	"vigie/matcher/eval/conditions"
	"vigie/watchlist"
)

// person has papers, the photo of his entry, and the one with which he travels.
type person struct {
	papers       papers
	listed, live photo
}

// photo is a clean photo and its spoilt copies.
type photo struct {
	image  []byte
	spoilt map[conditions.Condition][]byte
}

// readPersons reads those of a group who have two photos with a face that a node takes.
func readPersons(ctx context.Context, n *node, folder string, most int) (persons []person, _ error) {
	folders, err := filepath.Glob(filepath.Join(folder, "*"))
	if err != nil {
		return nil, err
	}
	for _, one := range folders {
		paths, err := filepath.Glob(filepath.Join(one, "*.jpg"))
		if err != nil {
			return nil, err
		}
		if len(paths) < 2 || len(persons) == most {
			continue
		}
		var photos [2]photo
		seed := 2 * uint64(len(persons))
		err = eval.RunOnAllCores(len(photos), func(i int) (err error) {
			photos[i], err = readPhoto(ctx, n, paths[i], seed+uint64(i))
			return err
		})
		if err != nil {
			return nil, err
		}
		if photos[0].image != nil && photos[1].image != nil {
			persons = append(persons, person{papers: makePapers(len(persons)), listed: photos[0], live: photos[1]})
		}
	}
	if len(persons) < 2 {
		return nil, fmt.Errorf("%s has fewer than two persons with two photos: name a folder of <group>/<person>/<photo>.jpg", folder)
	}
	return persons, nil
}

// readPhoto reads a photo and draws the faults on it. It returns the zero value for a photo that the node refuses.
func readPhoto(ctx context.Context, n *node, path string, seed uint64) (photo, error) {
	image, err := os.ReadFile(path)
	if err != nil {
		return photo{}, err
	}
	box, err := n.findFace(ctx, image)
	if err != nil || box == (watchlist.Box{}) {
		return photo{}, err
	}
	p := photo{image: image, spoilt: map[conditions.Condition][]byte{}}
	for _, fault := range conditions.Faults {
		if p.spoilt[fault], _, err = fault.Draw(image, box, seed); err != nil {
			return photo{}, fmt.Errorf("%s: %w", path, err)
		}
	}
	return p, nil
}

// papers are a made-up name and a year of birth.
type papers struct {
	name string
	year int
}

// An ordinary name and a year refer a traveller on a short list, unless his face speaks against the entry.
var (
	givenNames = strings.Fields(`Mamadou Ibrahima Moussa Ousmane Abdoulaye Aliou Oumar Babacar Samba Cheikh Modou Amadou Lamine Malick
		Souleymane Idrissa Demba`)
	surnames = strings.Fields("NDIAYE DIOP DIALLO FALL SOW FAYE GUEYE SARR CISSE CAMARA DIOUF BA MBAYE NIANG SECK THIAM KANE SY NDAO")
)

// makePapers returns another name for each of the first 323 numbers.
func makePapers(number int) papers {
	return papers{givenNames[number%len(givenNames)] + " " + surnames[number%len(surnames)], 1960 + number%41}
}
