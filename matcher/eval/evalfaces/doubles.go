package evalfaces

import (
	"context"
	"slices"

	"vigie/matcher/eval"
	"vigie/models"
)

const (
	// likePicture is the likeness of two pictures (likeness) from which they are one
	// photograph. On the test data's 180 most alike pairs, re-encoded, cut and
	// rescaled photographs have 0.934 to 1, different ones of a person 0.893 or less.
	likePicture = 0.95
	// doublesSize is the long side that photos are brought to before they are laid on
	// each other, pixels; doublesGrid the points of a side that are compared.
	doublesSize, doublesGrid = 512, 40
)

// double are two photos, by their numbers among those of all groups.
type double struct{ a, b int }

// findDoubles finds photographs that the folder holds under two labels, and counts the
// two as a known fault. Whether they are one photograph is judged by their pixels alone,
// laid on each other; the templates only say which pairs are worth a look. A photograph
// shows one person, so that nothing that the engine confuses is hidden by this.
func (s *Set) findDoubles(ctx context.Context, engine Engine, c *models.Calibration, o Options) error {
	var photos []PhotoResult // as s.files
	for _, g := range s.Groups {
		photos = append(photos, g.Photos...)
	}
	candidates, err := s.alike(ctx, photos, c, o.workers())
	if err != nil {
		return err
	}
	patches := map[int]*facePatch{}
	patch := func(photo int) (*facePatch, error) {
		if p, ok := patches[photo]; ok {
			return p, nil
		}
		p, err := newFacePatch(ctx, engine, s.files[photo])
		patches[photo] = p
		return p, err
	}
	same, apart := newPictures(len(photos)), map[double]bool{}
	for _, d := range candidates {
		if two := same.of(d); apart[two] {
			continue
		} else if two.a != two.b {
			a, err := patch(d.a)
			if err != nil {
				return err
			}
			b, err := patch(d.b)
			if err != nil {
				return err
			}
			if a == nil || b == nil || likeness(a, b) < likePicture {
				apart[two] = true
				continue
			}
			same[two.a] = two.b
		}
		if one, two := photos[d.a].Person, photos[d.b].Person; !s.Faults[[2]string{one, two}] {
			s.Faults.Add(one, two)
			s.Doubles++
		}
	}
	return nil
}

// pictures joins photos that show one picture: of many copies each is laid on one other,
// not on all. Each photo leads to an earlier one of its picture, the first to itself.
type pictures []int

func newPictures(n int) pictures {
	p := make(pictures, n)
	for i := range p {
		p[i] = i
	}
	return p
}

// of gives the first photos of the two pictures that a double shows, the later one in
// front; they are equal when it is known to show one.
func (p pictures) of(d double) double {
	first := func(i int) int {
		for p[i] != i {
			i = p[i]
		}
		return i
	}
	a, b := first(d.a), first(d.b)
	return double{max(a, b), min(a, b)}
}

// alike lists the photos of two labels whose templates are as alike as those of one
// picture, in whatever groups.
func (s *Set) alike(ctx context.Context, photos []PhotoResult, c *models.Calibration, workers int) ([]double, error) {
	vectors := make([][]float32, len(photos))
	for i, p := range photos {
		if p.Template == nil {
			continue
		}
		var err error
		if vectors[i], err = c.Project(p.Template); err != nil {
			return nil, err
		}
	}
	found := make([][]double, len(photos))
	err := inParallel(ctx, workers, len(photos), func(_ context.Context, i int) error {
		if vectors[i] == nil {
			return nil
		}
		for j, other := range vectors[:i] {
			if other == nil || eval.Dot(vectors[i], other) <= samePicture {
				continue
			}
			if pair := [2]string{photos[i].Person, photos[j].Person}; pair[0] != pair[1] && !s.Excluded[pair] && !s.Faults[pair] {
				found[i] = append(found[i], double{i, j})
			}
		}
		return nil
	})
	return slices.Concat(found...), err
}
