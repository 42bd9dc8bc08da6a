package search

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"time"

	"vigie/cluster/store/seal"
	"vigie/index/face"
	"vigie/index/face/file"
)

// reloads is how many times the files are loaded.
const reloads = 5

// reload keeps a gallery in sealed files and times how soon a gallery that is made from them answers. The files are in the system's
// cache.
func (b *bench) reload(ctx context.Context, t *truth) error {
	d := t.d
	key, err := seal.NewKey()
	if err != nil {
		return fmt.Errorf("draw a key: %w", err)
	}
	folder, err := os.MkdirTemp(b.Cache, "gallery-")
	if err != nil {
		return fmt.Errorf("make a folder: %w", err)
	}
	defer os.RemoveAll(folder)
	open := func() *face.Keeper {
		k := face.Keep(face.New(d.space, face.Options{}), file.NewDir(filepath.Join(folder, "files"), key), face.KeepOptions{Every: time.Hour})
		k.Recall("bench")
		return k
	}
	k := open()
	if err = k.Rebuild(d.entries(0), 1); err == nil {
		settle(k.Gallery)
		err = k.Save(ctx)
	}
	if err := errors.Join(err, k.Close()); err != nil {
		return fmt.Errorf("write the files: %w", err)
	}
	var times []float64
	for range reloads {
		resident() // gives back what the last one held
		start := time.Now()
		k := open()
		_, _, err := k.Search(ctx, d.listUnbounded("miss")[0][0], nil)
		times = append(times, time.Since(start).Seconds())
		if k.Size() != d.n || k.Applied() != 1 {
			err = errors.Join(err, fmt.Errorf("the files give %d templates of %d", k.Size(), d.n))
		}
		for _, kind := range kinds {
			_, askErr := b.askGallery(k.Gallery, t, kind, d.listUnbounded(kind))(ctx, b.Queries)
			err = errors.Join(err, askErr)
		}
		if err := errors.Join(err, k.Close()); err != nil {
			return fmt.Errorf("load the files: %w", err)
		}
	}
	b.report.ReloadSeconds = median(times)
	return nil
}
