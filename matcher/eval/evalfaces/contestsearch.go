package evalfaces

import (
	"context"
	"errors"

	"vigie/matcher/eval"
	"vigie/matcher/eval/conditions"
	"vigie/models"
	"vigie/models/calibrate"
)

// triedConditions are those in which each person travels. The first is the photo as it is.
var triedConditions = [...]conditions.Condition{"", conditions.Dusk, conditions.Cloth, conditions.Sunglasses}

// noScore is below every score. A refused photo keeps it.
const noScore = -2

// crossing is one search with a person's last photo, in the list of everybody's first photo.
type crossing struct {
	wasMade bool
	// own is the score of the person's own entry, and stranger the best of all others.
	own, stranger float64
}

// crossings holds the searches of each member in each condition.
type crossings [][len(triedConditions)]crossing

// searcher makes the searches of one contender.
type searcher struct {
	*encoded
	members  []member
	excluded calibrate.Pairs
	results  crossings
}

func newSearcher(e *encoded) *searcher {
	s := &searcher{encoded: e, members: listMembers(e.set.files), excluded: e.set.Corrected()}
	s.results = make(crossings, len(s.members))
	for i, m := range s.members {
		for k := range triedConditions {
			s.results[i][k] = crossing{wasMade: k == 0 || e.copies[m.last] != nil, own: noScore, stranger: noScore}
		}
	}
	return s
}

// searchAsCalibrated makes all searches in the space of a calibration.
func (s *searcher) searchAsCalibrated(c *models.Calibration) (crossings, error) {
	everybody := make([]int, len(s.members))
	for i := range everybody {
		everybody[i] = i
	}
	return s.results, s.compare(c.Project, everybody, func(int, int) bool { return true })
}

// searchUnseen compares any two persons in a space that was fitted without both.
func (s *searcher) searchUnseen(ctx context.Context) (crossings, error) {
	in := s.makeInput(false)
	options := calibrate.Options{MinPersons: minMated, MinSide: 1}
	return s.results, calibrate.Spaces(in, options, contestFolds, func(space *calibrate.FoldSpace) error {
		folds := map[string]int{}
		for i, sample := range in.Groups[0].Samples {
			folds[sample.Person] = space.Fold(0, i)
		}
		var unseen []int
		for i, m := range s.members {
			if fold := folds[m.person]; fold == space.X || fold == space.Y {
				unseen = append(unseen, i)
			}
		}
		// A fold is compared with itself in the space that also lacks the next fold. So all scores come from fits of one size.
		isDue := func(a, b int) bool {
			x, y := folds[s.members[a].person], folds[s.members[b].person]
			if x == y {
				y = (x + 1) % contestFolds
			}
			return min(x, y) == space.X && max(x, y) == space.Y
		}
		return errors.Join(ctx.Err(), s.compare(space.Project, unseen, isDue))
	})
}

// compare scores the pairs among some members that are due.
func (s *searcher) compare(project func([]float32) ([]float32, error), among []int, isDue func(traveller, listed int) bool) (err error) {
	references := map[int][]float32{}
	for _, i := range among {
		if template := s.photos[s.members[i].first].Template; template != nil {
			if references[i], err = project(template); err != nil {
				return err
			}
		}
	}
	for _, i := range among {
		for k, condition := range triedConditions {
			template := s.findProbe(s.members[i].last, condition)
			if template == nil {
				continue
			}
			probe, err := project(template)
			if err != nil {
				return err
			}
			result := &s.results[i][k]
			for j, reference := range references {
				switch {
				case !isDue(i, j):
				case i == j:
					result.own = eval.Dot(probe, reference)
				case !s.excluded[[2]string{s.members[i].person, s.members[j].person}]:
					result.stranger = max(result.stranger, eval.Dot(probe, reference))
				}
			}
		}
	}
	return nil
}

func (e *encoded) findProbe(photo int, condition conditions.Condition) []float32 {
	if condition != "" {
		return e.copies[photo][condition]
	}
	return e.photos[photo].Probe
}
