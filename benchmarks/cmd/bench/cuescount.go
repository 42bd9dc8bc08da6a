package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"

	"vigie/matcher/eval/conditions"
	"vigie/matcher/face"
	"vigie/watchlist"
)

// drawEvery says of how many photos one is also judged in a condition.
const drawEvery = 4

// counter counts outcomes by row, which is a group of clean photos or a condition.
type counter struct {
	engine *face.Engine
	rows   map[string]map[string]int
}

func countCues(ctx context.Context, f flags, paths []string) error {
	engine, err := f.startInstalledEngine()
	if err != nil {
		return err
	}
	c := counter{engine: engine, rows: map[string]map[string]int{}}
	for i, path := range paths {
		if err := c.countPhoto(ctx, i, path); err != nil {
			return errors.Join(fmt.Errorf("%s: %w", path, err), engine.Close())
		}
	}
	fmt.Println("detector:", engine.Detector())
	for _, row := range slices.Sorted(maps.Keys(c.rows)) {
		fmt.Println(row, c.rows[row])
	}
	return engine.Close()
}

func (c counter) countPhoto(ctx context.Context, number int, path string) error {
	photo, err := os.ReadFile(path)
	if err != nil {
		return err
	}
	group := filepath.Base(filepath.Dir(filepath.Dir(path)))
	box, err := c.countOutcome(ctx, "clean "+group, photo)
	if err != nil || box == (watchlist.Box{}) || number%drawEvery != 0 {
		return err
	}
	condition := conditions.All[number/drawEvery%len(conditions.All)]
	if photo, _, err = condition.Draw(photo, box, uint64(number)); err != nil {
		return err
	}
	_, err = c.countOutcome(ctx, string(condition), photo)
	return err
}

// countOutcome judges a photo as a probe and as a reference. The box is empty if the probe is refused.
func (c counter) countOutcome(ctx context.Context, row string, photo []byte) (watchlist.Box, error) {
	if c.rows[row] == nil {
		c.rows[row] = map[string]int{}
	}
	counts := c.rows[row]
	counts["all"]++
	sample, err := c.engine.Judge(ctx, watchlist.Photo{Bytes: photo}, false)
	if refusal, refused := errors.AsType[*watchlist.FaceError](err); refused {
		counts[refusal.Code]++
		return watchlist.Box{}, nil
	}
	counts[cmp.Or(sample.Quality.Cue(), "no_cue")]++
	if flags, _ := face.Verdict(sample.Quality, true); slices.Contains(flags, watchlist.FlagLowQualityReference) {
		counts[watchlist.FlagLowQualityReference]++
	}
	return sample.Box, err
}
