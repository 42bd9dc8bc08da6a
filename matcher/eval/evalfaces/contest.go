package evalfaces

import (
	"context"
	"errors"
	"fmt"

	"vigie/matcher/eval/conditions"
	"vigie/models"
	"vigie/models/calibrate"
	"vigie/watchlist"
)

const (
	// contestFolds is the number of folds, two of which each fit leaves out.
	contestFolds = 5
	// A comparison needs minCompared persons, of whom minMated have two photos.
	minCompared, minMated = 30, 10
)

// Contender is an engine that is compared with another on the same photos.
type Contender struct {
	Engine Engine
	// Parts divide its templates, and are nil for dlib alone.
	Parts []calibrate.Part
	// Cache may be nil.
	Cache *Cache
}

// encoded holds what a contender made of a folder. Its slices are indexed by the number of the photo.
type encoded struct {
	Contender
	set    *Set
	photos []PhotoResult
	copies []copies
}

// Contest holds a folder's templates by a candidate and by the models in force.
type Contest struct {
	candidate, inForce *encoded
	calibration        *models.Calibration
}

// LoadContest encodes a folder with both contenders. calibration is the one that the models in force use.
func LoadContest(
	ctx context.Context, dir string, candidate, inForce Contender, calibration *models.Calibration, o Options,
) (*Contest, error) {
	l, err := listPhotos(dir)
	if err != nil {
		return nil, fmt.Errorf("face folder: %w", err)
	}
	members := listMembers(l.files)
	if mated := watchlist.Count(members, member.isMated); len(members) < minCompared || mated < minMated {
		return nil, fmt.Errorf("the photos are too few to tell: %d persons, of whom %d have two photos; at least %d and %d are needed",
			len(members), mated, minCompared, minMated)
	}
	c := &Contest{calibration: calibration}
	if c.candidate, err = encodeFolder(ctx, dir, candidate, "photos by the candidate", o); err != nil {
		return nil, err
	}
	if c.inForce, err = encodeFolder(ctx, dir, inForce, "photos by the models in force", o); err != nil {
		return nil, err
	}
	if c.candidate.set.InputSHA256 != c.inForce.set.InputSHA256 {
		return nil, errors.New("the folder changed while it was read: run the command again")
	}
	if err := c.inForce.set.findDoubles(ctx, inForce.Engine, calibration, o); err != nil {
		return nil, fmt.Errorf("look for photos under two labels: %w", err)
	}
	c.candidate.set.Faults = c.inForce.set.Faults
	return c, addCopies(ctx, o, c.candidate, c.inForce)
}

func encodeFolder(ctx context.Context, dir string, c Contender, step string, o Options) (*encoded, error) {
	o.Cache = c.Cache
	if progress := o.Progress; progress != nil {
		o.Progress = func(_ string, done, total int) { progress(step, done, total) }
	}
	set, err := Load(ctx, dir, c.Engine, o)
	if err != nil {
		return nil, err
	}
	e := &encoded{Contender: c, set: set, copies: make([]copies, len(set.files))}
	e.photos = watchlist.FlatMap(set.Groups, func(g GroupSet) []PhotoResult { return g.Photos })
	return e, nil
}

// Fit fits the candidate's calibration on all photos, and on their copies in poor conditions.
func (c *Contest) Fit(anchor string) (*models.Calibration, error) {
	return calibrate.Fit(c.candidate.makeInput(len(c.candidate.set.Groups) > 1), calibrate.Options{Anchor: anchor})
}

// ReadSamples returns a few photos in which the candidate found a face.
func (c *Contest) ReadSamples(count int) (photos [][]byte, _ error) {
	for i, f := range c.candidate.set.files {
		if c.candidate.photos[i].Template == nil || len(photos) == count {
			continue
		}
		content, err := f.read()
		if err != nil {
			return nil, err
		}
		photos = append(photos, content)
	}
	return photos, nil
}

func (e *encoded) makeInput(byGroup bool) calibrate.Input {
	in := calibrate.Input{Model: e.set.Model, Parts: e.Parts, Excluded: e.set.Corrected(), InputSHA256: e.set.InputSHA256}
	for i, p := range e.photos {
		name := models.Ungrouped
		if byGroup {
			name = e.set.files[i].group
		}
		if i == 0 || in.Groups[len(in.Groups)-1].Name != name {
			in.Groups = append(in.Groups, calibrate.Group{Name: name})
		}
		if p.Template == nil {
			continue
		}
		sample := calibrate.Sample{Person: p.Person, Template: p.Template, Probe: p.Probe}
		for _, condition := range conditions.All {
			if template := e.copies[i][condition]; template != nil {
				sample.Degraded = append(sample.Degraded, template)
			}
		}
		group := &in.Groups[len(in.Groups)-1]
		group.Samples = append(group.Samples, sample)
	}
	return in
}
