package faces

import (
	"cmp"
	"context"
	"crypto/sha256"
	"encoding/binary"
	"errors"
	"fmt"
	"math"
	"os"
	"path/filepath"
	"slices"

	"vigie/matcher/eval"
	"vigie/matcher/eval/conditions"
	"vigie/matcher/eval/evalfaces"
	"vigie/models/calibrate"
	"vigie/watchlist"
)

const (
	pressGroup = "press"
	// pressMiddle is the middle of a press photo, where its labelled face is, in pixels.
	pressMiddle = 125
	// Persons are divided by a number from 0 to 99 that follows from their label. Press photos below pressLearned go
	// into the calibrations, and the rest are measured on.
	pressLearned = 45
	// West Africans from travellersFrom on, and all with two photos, travel in each condition.
	travellersFrom = 88
	// West Africans below degradedBelow, and others below a third of it, lend degraded copies to the calibrations.
	degradedBelow = 10
)

// Cohort holds the templates of all photos.
type Cohort struct {
	Model  string
	Photos []Photo
	// Same holds the pairs of labels that may be one person.
	Same        calibrate.Pairs
	InputSHA256 string
}

// Photo is one photo of a person. The first of a person is listed, and the last travels.
type Photo struct {
	Group, Person   string
	IsFirst, IsLast bool
	// Picked tells that the photo shows several faces, of which the labelled one was picked by its box.
	Picked bool
	// Samples holds the photo as it is under "", and its degraded copies.
	Samples map[conditions.Condition]Sample
}

// Sample is what the engine makes of a photo. Reference is nil if the photo was refused.
type Sample struct {
	Probe     watchlist.FaceSample
	Reference []float32
}

func hashOf(text string) uint64 {
	sum := sha256.Sum256([]byte(text))
	return binary.BigEndian.Uint64(sum[:])
}

func (p Photo) lot() uint64 { return hashOf(p.Person) % 100 }

func (p Photo) isMated() bool { return !p.IsFirst || !p.IsLast }

func (p Photo) isUnseenPress() bool { return p.Group == pressGroup && p.lot() >= pressLearned }

func (p Photo) isTraveller() bool {
	return p.Group == calibrate.DefaultAnchor && (p.isMated() || p.lot() >= travellersFrom)
}

func (p Photo) needsCopies() bool {
	switch {
	case p.isTraveller():
		return p.IsFirst || p.IsLast
	case p.Group == calibrate.DefaultAnchor:
		return p.lot() < degradedBelow
	}
	return p.IsFirst && p.lot() < degradedBelow/3
}

// Load encodes portraits/GROUP/PERSON/PHOTO and press/PERSON/PHOTO.
func Load(ctx context.Context, engine evalfaces.Engine, portraits, press string) (*Cohort, error) {
	pressPaths, err := filepath.Glob(filepath.Join(press, "*", "*.jpg"))
	if err != nil || len(pressPaths) == 0 {
		return nil, fmt.Errorf("no press photos in %q: CONTRIBUTING.md says where to get them", press)
	}
	set, err := evalfaces.Load(ctx, portraits, engine, evalfaces.Options{})
	if err != nil {
		return nil, err
	}
	portraitPaths, err := filepath.Glob(filepath.Join(portraits, "*", "*", "*"))
	if err != nil {
		return nil, err
	}
	paths := slices.Concat(portraitPaths, pressPaths)
	c := &Cohort{Model: engine.Model(), Same: set.Corrected(), Photos: make([]Photo, len(paths))}
	digests := make([][sha256.Size]byte, len(paths))
	err = eval.RunOnAllCores(len(paths), func(i int) error {
		folder := filepath.Dir(paths[i])
		p := &c.Photos[i]
		p.Person, p.Group = filepath.Base(folder), pressGroup
		if i < len(portraitPaths) {
			p.Group = filepath.Base(filepath.Dir(folder))
		}
		p.IsFirst = i == 0 || filepath.Dir(paths[i-1]) != folder
		p.IsLast = i == len(paths)-1 || filepath.Dir(paths[i+1]) != folder
		content, err := os.ReadFile(paths[i])
		if err != nil {
			return err
		}
		digests[i] = sha256.Sum256(content)
		return p.encode(ctx, engine, content)
	})
	c.InputSHA256 = fmt.Sprintf("%x", sha256.Sum256(fmt.Appendf(nil, "%s %x", set.InputSHA256, digests)))
	return c, err
}

// encode fills in the samples of a photo.
func (p *Photo) encode(ctx context.Context, engine evalfaces.Engine, content []byte) error {
	clean, boxes, err := encodeSample(ctx, engine, watchlist.Photo{Bytes: content})
	if len(boxes) > 0 && p.Group == pressGroup {
		middle := slices.MinFunc(boxes, func(a, b watchlist.Box) int { return cmp.Compare(distanceFromMiddle(a), distanceFromMiddle(b)) })
		p.Picked = true
		clean, _, err = encodeSample(ctx, engine, watchlist.Photo{Bytes: content, Face: &middle})
	}
	p.Samples = map[conditions.Condition]Sample{"": clean}
	if err != nil || clean.Reference == nil || !p.needsCopies() {
		return err
	}
	for _, condition := range conditions.All {
		degraded, _, err := condition.Draw(content, clean.Probe.Box, hashOf(string(content)))
		if err != nil {
			return err
		}
		p.Samples[condition], _, err = encodeSample(ctx, engine, watchlist.Photo{Bytes: degraded})
		if err != nil {
			return err
		}
	}
	return nil
}

// encodeSample takes a refusal for a result: an empty sample, and the boxes if there were several faces.
func encodeSample(ctx context.Context, engine evalfaces.Engine, photo watchlist.Photo) (Sample, []watchlist.Box, error) {
	probe, reference, _, err := engine.Both(ctx, photo)
	if refusal, ok := errors.AsType[*watchlist.FaceError](err); ok && refusal.Code != watchlist.FaceEngineOverload {
		return Sample{}, refusal.Boxes, ctx.Err()
	}
	return Sample{Probe: probe, Reference: reference}, nil, err
}

func distanceFromMiddle(b watchlist.Box) float64 {
	return math.Hypot(float64(b.Left+b.Right)/2-pressMiddle, float64(b.Top+b.Bottom)/2-pressMiddle)
}

// filter gives the photos that keep accepts.
func (c *Cohort) filter(keep func(Photo) bool) []Photo {
	return slices.DeleteFunc(slices.Clone(c.Photos), func(p Photo) bool { return !keep(p) })
}
