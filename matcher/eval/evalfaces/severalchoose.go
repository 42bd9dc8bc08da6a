package evalfaces

import (
	"vigie/models/calibrate"
	"vigie/watchlist"
)

const (
	// shotsMost is how many photos of a person are compared, the first ones. The ways to
	// take two of them, and two against two, grow with the second and the fourth power:
	// one person with hundreds would stand for everybody, and take hours.
	shotsMost = 8
	// pairsMost bounds a group's comparisons of two photos of a person with one of
	// another; they take some hundred bytes each.
	pairsMost = 2_000_000
)

// taken tells which photos of a group are compared: those of persons who have several
// come first.
func taken(samples []calibrate.Sample) []bool {
	var few GroupSet
	number := make([]int, len(samples)) // of the photo among its person's
	seen := map[string]int{}
	for i, s := range samples {
		seen[s.Person]++
		if number[i] = seen[s.Person]; number[i] <= shotsMost {
			few.Photos = append(few.Photos, PhotoResult{Person: s.Person})
		}
	}
	for few.pairs()*len(few.Photos) > pairsMost {
		few = few.atMost(len(few.Photos) * 7 / 8)
	}
	here := watchlist.NewSetBy(few.Photos, func(p PhotoResult) string { return p.Person })
	out := make([]bool, len(samples))
	for i, s := range samples {
		out[i] = here[s.Person] && number[i] <= shotsMost
	}
	return out
}

// pairs counts the pairs of photos of one person.
func (g GroupSet) pairs() (n int) {
	seen := map[string]int{}
	for _, p := range g.Photos {
		n += seen[p.Person]
		seen[p.Person]++
	}
	return n
}
