package main

import (
	"context"
	"fmt"
	"log/slog"

	"vigie/benchmarks/evalfaces"
	"vigie/matcher/face"
)

// encodeWithInstalled gives the templates of the test photos by dlib and, if it is installed, the recommended encoder.
func encodeWithInstalled(ctx context.Context, f faceFlags) (*evalfaces.Set, error) {
	second, err := f.second()
	if err != nil {
		return nil, err
	}
	engine, err := face.NewEngine(face.Options{ModelDir: f.models, Second: second, Queue: 1000, Logger: slog.New(slog.DiscardHandler)})
	if err != nil {
		return nil, fmt.Errorf("start the face engine: %w", err)
	}
	defer func() { _ = engine.Close() }()
	var o evalfaces.Options
	if f.templates != "" {
		if o.Cache, err = evalfaces.OpenCache(f.templates, engine.Model()); err != nil {
			return nil, err
		}
		defer func() { _ = o.Cache.Close(true) }()
	}
	return evalfaces.Load(ctx, f.photos, engine, o)
}
