package evalnames

import (
	"math/rand/v2"
	"slices"
)

// InventName makes up a given name and a surname that no table holds.
func InventName(r *rand.Rand) Written {
	return Written{[]family{inventFamily(r), inventFamily(r)}}
}

// Surname returns the surname as a register has it.
func (w Written) Surname() string { return w.words[len(w.words)-1].canonical }

// ReplaceGiven returns the name with one given name in place of all that it has.
func (w Written) ReplaceGiven(given string) Written {
	return Written{[]family{{canonical: given}, w.words[len(w.words)-1]}}
}

// AddGiven returns the name with one more given name, which stands before the surname.
func (g *Region) AddGiven(r *rand.Rand, w Written) Written {
	return Written{slices.Insert(slices.Clone(w.words), len(w.words)-1, w.drawOther(r, g.given))}
}

// ReplaceSurname returns the name with another surname.
func (g *Region) ReplaceSurname(r *rand.Rand, w Written) Written {
	words := slices.Clone(w.words)
	words[len(words)-1] = w.drawOther(r, g.surnames)
	return Written{words}
}

// drawOther draws a word that the name lacks. The list must have one.
func (w Written) drawOther(r *rand.Rand, list []family) family {
	for {
		other := draw(r, list)
		if !slices.ContainsFunc(w.words, func(f family) bool { return f.canonical == other.canonical }) {
			return other
		}
	}
}
