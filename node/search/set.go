package search

import (
	"errors"
	"slices"

	"vigie/index/face"
	"vigie/matcher"
	"vigie/models"
	"vigie/watchlist"
)

// Galleries is all galleries of a node. Its methods are safe for concurrent use.
type Galleries struct {
	// First compares dlib's templates and answers searches.
	First *Manager
	// Second holds the photos that both encoders have seen (ADR 0012). It is nil without a second encoder.
	Second *Manager
}

// All returns the managers of the set, First first.
func (s Galleries) All() []*Manager {
	if s.Second == nil {
		return []*Manager{s.First}
	}
	return []*Manager{s.First, s.Second}
}

// Each calls f for every manager and joins the errors.
func (s Galleries) Each(f func(*Manager) error) (err error) {
	for _, m := range s.All() {
		err = errors.Join(err, f(m))
	}
	return err
}

// Templates returns the number of templates that a probe is compared with.
func (s Galleries) Templates() (n int) {
	return watchlist.Sum(s.All(), func(m *Manager) int { return m.Stats().Templates })
}

// Start starts the managers. Every space of First gets a matcher that is configured as base, plus that space's
// gallery and calibration and the second encoder.
func (s Galleries) Start(reg Registry, base matcher.Config) error {
	stamped := func() uint64 { return base.Stamper.Stamp().AppliedIndex }
	if s.Second != nil {
		noMatcher := func(*models.Calibration, *face.Gallery) (Matcher, error) { return nil, nil }
		if err := s.Second.start(reg, stamped, noMatcher); err != nil {
			return err
		}
	}
	return s.First.start(reg, stamped, func(c *models.Calibration, g *face.Gallery) (Matcher, error) {
		conf := base
		conf.Gallery, conf.Replayer, conf.Oldest = g, g, g.Oldest
		conf.Calibration, conf.Strangers = c, c
		if s.Second != nil {
			second, release, err := s.holdSecond()
			if err != nil {
				return nil, err
			}
			defer release() // matcher.New looks only at the models and their parts.
			conf.Second, conf.HoldSecond = second, s.holdSecond
		}
		return matcher.New(conf)
	})
}

// holdSecond pins the second encoder's gallery and calibration for one search.
func (s Galleries) holdSecond() (second *matcher.Second, release func(), err error) {
	h, err := s.Second.hold()
	if err != nil {
		return nil, nil, err
	}
	return &matcher.Second{
		Gallery:     h.Gallery,
		Replayer:    h.Gallery,
		Calibration: h.Calibration,
		Strangers:   h.Calibration,
		Oldest:      func() uint64 { return max(h.Gallery.Oldest(), h.Since) },
	}, h.Release, nil
}

// Apart lists the places of faces that look like none of the others. It compares an entry's faces in the second encoder's space if that
// encoder has seen all of them, and otherwise by dlib's part of each template.
func (s Galleries) Apart(faces []watchlist.Face) []int {
	lacksSecond := func(f watchlist.Face) bool { return !f.IsPictureOnly() && f.Model != s.Second.Model() }
	if s.Second == nil || slices.ContainsFunc(faces, lacksSecond) {
		return s.First.outliers(faces)
	}
	return s.Second.outliers(faces)
}
